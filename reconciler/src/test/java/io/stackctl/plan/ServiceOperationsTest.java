package io.stackctl.plan;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cluster.CanarySize;
import io.stackctl.cluster.Change;
import io.stackctl.cluster.Limits;
import io.stackctl.cluster.Progress;
import io.stackctl.cluster.Service;
import io.stackctl.cluster.reason.RolloutCause;
import io.stackctl.plan.ServiceOperations.Operation;
import io.stackctl.spec.Mode;
import io.stackctl.spec.ServiceSpec;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests how deploys and service updates interact with manual operations. */
class ServiceOperationsTest {
    private final Deploys deploys = new Deploys("node-a", "node-b");

    @BeforeEach
    void deploy() {
        deploys.deploy(Specs.stack("demo", web("app:1", 4)));
        deploys.settle();
    }

    private static ServiceSpec web(String image, int replicas) {
        var service = Specs.service("demo_web");
        return service.withContainer(service.container().withImage(image)).withMode(new Mode.Replicated(replicas));
    }

    private Service web() {
        return Owners.service(deploys.state(), "demo_web").orElseThrow();
    }

    private void operate(Operation operation) {
        deploys.apply(ServiceOperations.changes(deploys.state(), List.of(web()), operation, Deploys.NOW));
    }

    private void change(ServiceSpec spec) {
        var outcome = ServicePlans.update(deploys.state(), web(), web().version(), spec, true, deploys.context());
        deploys.apply(((ServicePlans.Outcome.Accepted) outcome).changes());
    }

    private static DeployOptions canary(String size) {
        return new DeployOptions(
                false,
                false,
                Optional.empty(),
                Optional.empty(),
                Limits.STACK_REVISIONS,
                CanarySize.parse(size),
                false,
                Optional.empty(),
                List.of(),
                ReportedInputs.NONE,
                List.of(),
                false);
    }

    /** Pauses the update as the reconciler does once the canary tasks are serving. */
    private void canaryServes() {
        deploys.change(new Change.PutService(web().with(new Progress.Paused(
                Progress.Direction.FORWARD, new RolloutCause.Unrecognized("1 of 4", false), Deploys.NOW, true))));
    }

    @Test
    void theSameFilesStartWhatWasStoppedAndTheirPlanReportsIt() {
        operate(Operation.STOP);
        assertThat(web().stopped()).isTrue();
        var plan = deploys.deploy(Specs.stack("demo", web("app:1", 4)));
        assertThat(web().stopped()).isFalse();
        assertThat(plan.steps())
                .filteredOn(PlanStep.Change.class::isInstance)
                .singleElement()
                .isInstanceOfSatisfying(PlanStep.Change.class, change -> {
                    assertThat(change.effect()).isEqualTo(new Effect.Scaled(0, 4));
                    assertThat(change.fields()).extracting(FieldChange::path).containsExactly("stopped");
                });
    }

    @Test
    void aServiceThatIsChangedByItselfStaysStopped() {
        operate(Operation.STOP);
        change(web("app:2", 6));
        assertThat(web().stopped()).isTrue();
        operate(Operation.START);
        assertThat(web().stopped()).isFalse();
        assertThat(deploys.state().spec(web()).mode()).isEqualTo(new Mode.Replicated(6));
    }

    @Test
    void aRollbackOfTheStackStartsIt() {
        deploys.deploy(Specs.stack("demo", web("app:2", 4)));
        deploys.settle();
        operate(Operation.STOP);
        var back = StackRollback.plan(deploys.state(), "demo", Optional.of(2L), false, deploys.context());
        deploys.apply(((Planned.Accepted) back).plan().changes());
        assertThat(web().stopped()).isFalse();
    }

    @Test
    void aCanaryIsForUpdatesThatReplaceTasks() {
        deploys.deploy(Specs.stack("demo", web("app:1", 5)), canary("1"));
        assertThat(web().canary()).isEmpty();
        deploys.deploy(Specs.stack("demo", web("app:2", 5)), canary("1"));
        assertThat(web().canary()).contains(1);
    }

    @Test
    void theSameFilesKeepItExtendItOrPromoteIt() {
        var files = Specs.stack("demo", web("app:2", 4));
        deploys.deploy(files, canary("1"));
        canaryServes();
        assertThat(deploys.deploy(files, canary("1")).isEmpty()).isTrue();
        deploys.deploy(files, canary("2"));
        assertThat(web().canary()).contains(2);
        assertThat(web().progress()).isInstanceOf(Progress.Rolling.class);
        deploys.deploy(files);
        assertThat(web().canary()).isEmpty();
        assertThat(web().progress()).isInstanceOf(Progress.Rolling.class);
    }

    @Test
    void aChangeInPlaceLeavesItWhereItIs() {
        deploys.deploy(Specs.stack("demo", web("app:2", 4)), canary("1"));
        canaryServes();
        change(web("app:2", 8));
        assertThat(web().canary()).contains(1);
        assertThat(web().progress()).isInstanceOf(Progress.Paused.class);
        change(web("app:2", 8));
        assertThat(web().canary()).contains(1);
    }

    @ParameterizedTest
    @CsvSource({"1, 40, 1", "7, 3, 7", "10%, 4, 1", "10%, 40, 4", "10%, 41, 5", "100%, 9, 9", "1%, 0, 1"})
    void aPartOfTheTasksIsRoundedUp(String text, int tasks, int slots) {
        assertThat(CanarySize.parse(text).orElseThrow().slots(tasks)).isEqualTo(slots);
    }

    @ParameterizedTest
    @CsvSource({"0", "-1", "101%", "x", "1.5", "10 %", "99999999999"})
    void anythingElseIsNoSize(String text) {
        assertThat(CanarySize.parse(text)).isEmpty();
    }
}
