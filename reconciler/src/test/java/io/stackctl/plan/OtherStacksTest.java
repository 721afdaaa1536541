package io.stackctl.plan;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cluster.Change;
import io.stackctl.cluster.reason.RevisionOrigin;
import io.stackctl.spec.Immutable;
import io.stackctl.spec.MountSpec;
import io.stackctl.spec.Namespace;
import io.stackctl.spec.ServiceSpec;
import io.stackctl.spec.StackSpec;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests a second stack that names the volume of production. */
class OtherStacksTest {
    private static final String WARNING = "volume data is also used by stack prod (prod_db)";

    private final Deploys cluster = new Deploys("node-a");

    @BeforeEach
    void deployProduction() {
        assertThat(cluster.deploy(stack("prod", "postgres:17", "/data", false)).warnings())
                .noneMatch(warning -> warning.contains("also used"));
    }

    @Test
    void anImportedStackThatAlreadySharesIsWarned() {
        var context = new PlanContext(
                Deploys.NOW, cluster.context().ids(), "alice", "", Optional.empty(), new RevisionOrigin.Imported());

        Planned planned = StackPlanner.plan(
                cluster.state(),
                stack("preview", "postgres:17", "/data", false),
                Deploys.PLAIN,
                Contents.NONE,
                context);

        assertThat(planned)
                .isInstanceOfSatisfying(
                        Planned.Accepted.class,
                        accepted -> assertThat(accepted.plan().warnings()).anyMatch(text -> text.startsWith(WARNING)));
    }

    @Test
    void aSecondInstanceIsRefusedWhateverItsVersion() {
        for (String image : List.of("postgres:17", "postgres:18", "docker.io/library/postgres")) {
            assertThat(cluster.refused(stack("preview", image, "/data/", false)))
                    .singleElement()
                    .asString()
                    .contains("second instance on the data of stack \"prod\"", "`external`");
        }
    }

    @Test
    void otherSharingIsAcceptedAndNamesTheStack() {
        for (StackSpec other : List.of(
                stack("preview", "postgres:17", "/data", true),
                stack("preview", "restic:1", "/data", false),
                stack("preview", "postgres:17", "/import", false))) {
            assertThat(cluster.accepted(other, Deploys.PLAIN).warnings()).anyMatch(text -> text.startsWith(WARNING));
        }
    }

    @Test
    void stacksThatAlreadyShareAreWarnedAtEveryDeploy() {
        cluster.deploy(stack("preview", "postgres:17", "/data", true));
        StackSpec same = stack("preview", "postgres:17", "/data", false);

        assertThat(cluster.deploy(same).warnings()).anyMatch(text -> text.startsWith(WARNING));
        assertThat(cluster.deploy(same).warnings()).anyMatch(text -> text.startsWith(WARNING));
        assertThat(cluster.deploy(stack("prod", "postgres:18", "/data", false)).warnings())
                .anyMatch(text -> text.contains("stack preview"));
    }

    @Test
    void aRemovedStackMayReturnUnderAnotherName() {
        cluster.state()
                .services()
                .values()
                .toList()
                .forEach(service -> cluster.change(new Change.PutService(service.markedForRemoval(Deploys.NOW))));

        assertThat(cluster.deploy(stack("shop", "postgres:17", "/data", false)).warnings())
                .noneMatch(warning -> warning.contains("also used"));
    }

    @Test
    void aServiceThatDockersClientCreatesIsCheckedToo() {
        assertThat(create(false))
                .isEqualTo(new ServicePlans.Outcome.Refused(
                        List.of(new Refusal.SecondWriter("preview_db", "prod/prod_db", "volume data"))));

        var accepted = (ServicePlans.Outcome.Accepted) create(true);
        assertThat(ServicePlans.warnings(
                        cluster.state(),
                        cluster.state().with(accepted.changes()).spec(accepted.service()),
                        accepted,
                        true))
                .singleElement()
                .asString()
                .startsWith(WARNING);
    }

    private ServicePlans.Outcome create(boolean external) {
        ServiceSpec spec = database("preview", "postgres:17", "/data", external).withNetworks(List.of());
        return ServicePlans.create(cluster.state(), spec, false, cluster.context());
    }

    private static StackSpec stack(String name, String image, String target, boolean external) {
        return Specs.stack(name, database(name, image, target, external));
    }

    private static ServiceSpec database(String stack, String image, String target, boolean external) {
        Map<String, String> labels = external ? Map.of() : Map.of(Namespace.LABEL, stack);
        var volume = new MountSpec.Volume(
                Optional.of("data"),
                target,
                false,
                false,
                Optional.empty(),
                Immutable.sorted(labels),
                Optional.empty());
        return Specs.labels(
                Specs.mounts(Specs.image(Specs.service(stack + "_db", stack + "_default"), image), volume),
                Namespace.LABEL,
                stack);
    }
}
