package io.stackctl.plan;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cluster.Change;
import io.stackctl.cluster.Progress;
import io.stackctl.cluster.StackRevision;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Tests rolling a stack back to a retained revision, and deploying reviewed plans. */
class StackRollbackTest {
    private final Deploys deploys = new Deploys("node-a", "node-b");

    private void deploy(String image) {
        var service = Specs.service("demo_web");
        deploys.deploy(
                Specs.stack("demo", service.withContainer(service.container().withImage(image))));
        deploys.settle();
    }

    private Planned rollback(Optional<Long> to) {
        return StackRollback.plan(deploys.state(), "demo", to, false, deploys.context());
    }

    @Test
    void aRollbackNamesTheSecretsThatGetAnEarlierValue() {
        var web = Specs.files(Specs.service("demo_web"), List.of("demo_key", "demo_token"), List.of());
        for (String version : List.of("old", "rotated")) {
            var secrets = List.of(Specs.secret("demo_key", "same"), Specs.secret("demo_token", version));
            deploys.deploy(Specs.with(Specs.stack("demo", web), secrets, List.of()));
            deploys.settle();
        }

        StackPlan plan = ((Planned.Accepted) rollback(Optional.empty())).plan();
        assertThat(plan.warnings()).containsExactly("secret demo_token returns to its earlier value");
        assertThat(plan.hazards()).extracting(Hazard::token).containsExactly("secret:demo_token");
    }

    @Test
    void aRollbackCreatesARevisionThatRestoresTheLastSettledOne() {
        deploy("app:1");
        deploy("app:2");

        var plan = ((Planned.Accepted) rollback(Optional.empty())).plan();
        deploys.apply(plan.changes());

        assertThat(plan.from()).isEqualTo(2);
        assertThat(plan.to()).isEqualTo(3);
        var revision = deploys.state()
                .stacks()
                .values()
                .findFirst()
                .flatMap(stack -> stack.current())
                .orElseThrow();
        assertThat(revision.restores()).contains(1L);
        assertThat(revision.result()).isEqualTo(StackRevision.Result.ROLLING);
        var web = Owners.service(deploys.state(), "demo_web").orElseThrow();
        assertThat(deploys.state().spec(web).container().image()).isEqualTo("app:1");
        assertThat(web.progress())
                .isInstanceOfSatisfying(
                        Progress.Rolling.class,
                        rolling -> assertThat(rolling.direction()).isEqualTo(Progress.Direction.BACK));
    }

    @Test
    void aRollbackThatChangesNothingCreatesNoRevisionAndNamesOneThatDiffers() {
        deploy("app:1");
        deploy("app:2");
        deploy("app:1");

        var plan = ((Planned.Accepted) rollback(Optional.of(1L))).plan();

        assertThat(plan.changes()).isEmpty();
        assertThat(plan.to()).isEqualTo(3);
        assertThat(plan.warnings())
                .singleElement()
                .asString()
                .contains("already matches revision 1", "stackctl rollback --to 2 demo");
    }

    @Test
    void anUnknownRevisionIsRefusedWithTheRetainedNumbers() {
        deploy("app:1");
        deploy("app:2");
        assertThat(((Planned.Refused) rollback(Optional.of(7L))).reasons())
                .containsExactly(new Refusal.UnknownRevision("demo", 7, List.of(1L, 2L)));
    }

    @Test
    void aServiceDoesNotRollBackOntoARecreatedNetwork() {
        deploy("app:1");
        var detached = Specs.stack("demo", Specs.service("demo_web").withNetworks(List.of()));
        deploys.deploy(detached);
        deploys.settle();
        var web = Owners.service(deploys.state(), "demo_web").orElseThrow();
        assertThat(ServicePlans.rollback(deploys.state(), web, false, deploys.context()))
                .isInstanceOf(ServicePlans.Outcome.Accepted.class);

        var network = Owners.network(deploys.state(), "demo_default").orElseThrow();
        deploys.change(new Change.PutNetwork(network.markedForRemoval()));
        deploys.deploy(detached);
        deploys.settle();

        assertThat(ServicePlans.rollback(deploys.state(), web, false, deploys.context()))
                .isInstanceOfSatisfying(
                        ServicePlans.Outcome.Refused.class,
                        refused -> assertThat(refused.reasons().getFirst().message())
                                .contains("demo_default", "recreated after revision 1"));
    }

    @Test
    void theFirstRevisionCannotBeRolledBack() {
        deploy("app:1");
        assertThat(((Planned.Refused) rollback(Optional.empty())).reasons())
                .containsExactly(new Refusal.NothingToGoBackTo("demo", false));
    }

    @Test
    void onlyTheReviewedPlanIsApplied() {
        deploy("app:1");
        var stack = Specs.stack("demo", Specs.service("demo_web"));
        var reviewed = ((Planned.Accepted) plan(stack, Optional.empty())).plan().id();

        assertThat(plan(stack, Optional.of(reviewed))).isInstanceOf(Planned.Accepted.class);
        deploy("app:3");
        assertThat(((Planned.Refused) plan(stack, Optional.of(reviewed))).reasons())
                .hasOnlyElementsOfType(Refusal.StalePlan.class);
    }

    private Planned plan(io.stackctl.spec.StackSpec stack, Optional<String> reviewed) {
        var options = new DeployOptions(
                false,
                false,
                reviewed,
                Optional.empty(),
                10,
                Optional.empty(),
                false,
                Optional.empty(),
                List.of(),
                ReportedInputs.NONE,
                List.of(),
                false);
        return StackPlanner.plan(deploys.state(), stack, options, Deploys.contents(stack), deploys.context());
    }
}
