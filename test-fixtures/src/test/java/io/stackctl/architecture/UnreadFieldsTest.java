package io.stackctl.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.GeneratedMessage;
import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaMethod;
import io.stackctl.spec.SpecLimits;
import java.lang.reflect.RecordComponent;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Checks that every field that a user can set is read by code that acts on it, and is not silently ignored. */
@Tag("slow")
class UnreadFieldsTest {
    /** Packages that only copy, transport, compare, validate or display a spec, with their subpackages. */
    private static final List<String> CARRIERS = List.of(
            "io.stackctl.spec",
            "io.stackctl.inspect",
            "io.stackctl.policy",
            "io.stackctl.plan.rules",
            "io.stackctl.wire",
            "io.stackctl.convert",
            "io.stackctl.node.engineapi",
            "io.stackctl.cli");

    private static final String MESSAGES = "io.stackctl.wire.proto";

    /**
     * Fields that are read indirectly, by the spec's own methods or through an interface. External networks are looked
     * up through the services attached to them. Nodes enforce a scope through the policy.
     */
    private static final List<String> READ_OTHERWISE = List.of(
            "DeployScope.allowances",
            "DeployScope.stacks",
            "NamedPipe.target",
            "StackSpec.externalNetworks",
            "Valid.constraint");

    private static final Set<String> COMPARING =
            Set.of("ContainerFields", "ServiceFields", "NetworkFields", "NetworkListings", "Fields", "SpecDiff");

    @Test
    void eachPartOfASpecIsReadBySomethingThatActsOnIt() {
        var unread = new TreeSet<String>();
        for (JavaClass type : Modules.CLASSES) {
            // The limits describe specs, and are no part of them.
            boolean limit = type.getName().startsWith(SpecLimits.class.getName());
            if (type.getPackageName().equals("io.stackctl.spec") && type.isRecord() && !limit) {
                Arrays.stream(type.reflect().getRecordComponents())
                        .map(RecordComponent::getName)
                        .filter(name -> readers(type.getMethod(name)).noneMatch(UnreadFieldsTest::acts))
                        .forEach(name -> unread.add(type.getSimpleName() + "." + name));
            }
        }
        assertThat(unread).containsExactlyElementsOf(READ_OTHERWISE);
    }

    @Test
    void eachFieldOfARequestIsReadSomewhere() {
        var unread = new TreeSet<String>();
        for (JavaClass type : Modules.CLASSES) {
            if (type.getSimpleName().endsWith("Request")
                    && type.getPackageName().equals(MESSAGES)
                    && type.isAssignableTo(GeneratedMessage.class)) {
                var read = readGetters(type);
                descriptor(type).getFields().stream()
                        .filter(field -> !field.getOptions().getDeprecated())
                        .map(FieldDescriptor::getName)
                        .filter(name -> read.stream().noneMatch(getter -> isOf(getter, name)))
                        .forEach(name -> unread.add(type.getSimpleName() + "." + name));
            }
        }
        assertThat(unread).isEmpty();
    }

    private static Descriptor descriptor(JavaClass message) {
        try {
            return (Descriptor) message.reflect().getMethod("getDescriptor").invoke(null);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("not a protobuf message: " + message.getName(), e);
        }
    }

    private static List<String> readGetters(JavaClass message) {
        return message.getMethods().stream()
                .filter(method -> method.getName().matches("(get|has).+"))
                .filter(method -> readers(method)
                        .anyMatch(reader -> !reader.getPackageName().equals(MESSAGES)))
                .map(JavaMethod::getName)
                .toList();
    }

    /**
     * Returns whether the getter belongs to the field, as {@code getRestartDelayList} does to {@code restart_delay}.
     */
    private static boolean isOf(String getter, String field) {
        var name = Arrays.stream(field.split("_", -1))
                .map(word -> word.substring(0, 1).toUpperCase(Locale.ROOT) + word.substring(1))
                .collect(Collectors.joining());
        return getter.matches("(get|has)" + name + "(Map|List|Count|OrThrow|OrDefault|Value)?");
    }

    private static Stream<JavaClass> readers(JavaMethod accessor) {
        return Stream.concat(accessor.getCallsOfSelf().stream(), accessor.getReferencesToSelf().stream())
                .map(JavaAccess::getOriginOwner);
    }

    private static boolean acts(JavaClass reader) {
        return CARRIERS.stream().noneMatch(reader.getPackageName()::startsWith)
                && !COMPARING.contains(reader.getSimpleName());
    }
}
