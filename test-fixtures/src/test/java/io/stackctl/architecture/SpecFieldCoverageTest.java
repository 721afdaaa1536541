package io.stackctl.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaClass;
import io.stackctl.spec.ServiceSpec;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Names the places that a new component of a service spec has not reached yet. */
@Tag("slow")
class SpecFieldCoverageTest {
    /** Parts with a text form, which is what the classes below use. */
    private static final Set<String> WHOLE = Set.of("Constraint", "ContentVersion", "Ipv4Address", "SubmittedForm");

    /** Plans, exports and Docker's JSON handle whatever these describe; {@code StackExportTest} checks that. */
    private static final Set<String> OPTIONS = Set.of("NumberOption", "TextOption");

    private static final Set<Class<?>> RECORDS = new LinkedHashSet<>();

    static {
        collect(ServiceSpec.class);
    }

    private static void collect(Type type) {
        if (type instanceof ParameterizedType generic) {
            Arrays.stream(generic.getActualTypeArguments()).forEach(SpecFieldCoverageTest::collect);
        } else if (type instanceof Class<?> plain && plain.isInterface() && plain.isSealed()) {
            Arrays.stream(plain.getPermittedSubclasses()).forEach(SpecFieldCoverageTest::collect);
        } else if (type instanceof Class<?> plain
                && plain.isRecord()
                && !WHOLE.contains(plain.getSimpleName())
                && RECORDS.add(plain)) {
            Arrays.stream(plain.getRecordComponents()).forEach(component -> collect(component.getGenericType()));
        }
    }

    /** The components that none of the classes reads, directly or through the record's interface. */
    private static Set<String> unreadBy(String... classes) {
        var unread = new TreeSet<String>();
        for (var record : RECORDS) {
            var type = Modules.CLASSES.get(record);
            for (var component : record.getRecordComponents()) {
                boolean read = Stream.concat(Stream.of(type), type.getRawInterfaces().stream())
                        .flatMap(owner -> owner.tryGetMethod(component.getName()).stream())
                        .flatMap(accessor -> accessor.getAccessesToSelf().stream())
                        .map(access -> outermost(access).getSimpleName())
                        .anyMatch(reader -> List.of(classes).contains(reader) || OPTIONS.contains(reader));
                if (!read) {
                    unread.add(record.getSimpleName() + "." + component.getName());
                }
            }
        }
        return unread;
    }

    private static JavaClass outermost(JavaAccess<?> access) {
        return access.getOriginOwner().getEnclosingClass().orElse(access.getOriginOwner());
    }

    @Test
    void plansShowEveryComponent() {
        assertThat(unreadBy("ContainerFields", "ServiceFields"))
                .containsExactly("ServiceSpec.name", "ServiceSpec.submitted");
    }

    @Test
    void everyComponentIsInDockersJsonOrReportedAsOmitted() {
        assertThat(unreadBy("ContainerDetails", "SpecDetails", "RequestOmissions", "TmpfsLabels"))
                // These belong to a part that is reported as a whole.
                .filteredOn(
                        component -> !component.matches("(Dependencies|Device|DeviceRequest|Hook|Lease|Schedule)\\..*"))
                // The servers are read through ContainerDns.validServers. Only the planner sets the repairs. Docker's
                // JSON
                // has swarm's default for an unset setting.
                .containsExactly(
                        "ContainerDns.servers",
                        "Rollout.onFailureUnset",
                        "Rollout.orderUnset",
                        "ServiceSpec.repairs",
                        "ServiceSpec.submitted");
    }

    @Test
    void exportWritesEveryComponent() {
        assertThat(unreadBy(
                        "ContainerExport",
                        "DeployExport",
                        "HooksExport",
                        "ServiceExport",
                        "VolumeExport",
                        "TmpfsLabels",
                        "TmpfsOptions"))
                // Compose files do not set these.
                .containsExactly(
                        "FileReference.version",
                        "Placement.imagePlatforms",
                        "ServiceSpec.forceUpdate",
                        "ServiceSpec.repairs",
                        "ServiceSpec.submitted");
    }

    /** A shorter constructor still compiles after its record has grown, and resets the new component. */
    @Test
    void specsAreRebuiltOnlyWithTheirFullConstructors() {
        var shortened = RECORDS.stream()
                .flatMap(record -> Modules.CLASSES.get(record).getConstructorCallsToSelf().stream()
                        .filter(call ->
                                call.getTarget().getRawParameterTypes().size() < record.getRecordComponents().length)
                        .filter(call ->
                                outermost(call).getSimpleName().matches(".*(Codec|Reader|Draft|Converter|Definitions)"))
                        .map(call -> outermost(call).getSimpleName() + " -> " + record.getSimpleName()));
        assertThat(shortened).isEmpty();
    }
}
