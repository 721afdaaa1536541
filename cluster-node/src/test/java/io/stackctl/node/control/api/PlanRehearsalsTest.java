package io.stackctl.node.control.api;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cluster.ClusterState;
import io.stackctl.fixtures.LargeCluster;
import io.stackctl.fixtures.SpecBuilder;
import io.stackctl.node.control.loop.RandomIds;
import io.stackctl.plan.Contents;
import io.stackctl.plan.DeployOptions;
import io.stackctl.plan.PlacementPreview;
import io.stackctl.plan.PlanContext;
import io.stackctl.plan.Planned;
import io.stackctl.plan.StackPlan;
import io.stackctl.plan.StackPlanner;
import io.stackctl.rehearsal.Forecast;
import io.stackctl.rehearsal.Forecast.Extent;
import io.stackctl.rehearsal.Forecast.TaskChanges;
import io.stackctl.rehearsal.Rehearsal;
import io.stackctl.rehearsal.RehearsedPlan;
import io.stackctl.spec.Constraint;
import io.stackctl.spec.Mode;
import io.stackctl.spec.Restart;
import io.stackctl.spec.Rollout;
import io.stackctl.spec.ServiceSpec;
import io.stackctl.spec.ServiceSpec.Dependencies.Condition;
import io.stackctl.spec.StackSpec;
import io.stackctl.wire.ForecastCodec;
import io.stackctl.wire.proto.PlanMessage;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Checks what a rehearsal reads from the reconciler, and what remains of a plan without one. */
final class PlanRehearsalsTest {
    private ClusterState state = new LargeCluster(3, 0, 0, 0, 0).state();

    @Test
    void anUpdateThatScalesDownCountsTheRemovedTasks() throws Exception {
        deploy(web().replicas(5));
        StackPlan plan = plan(web().image("web:2").replicas(2).update(update(2, Rollout.Order.STOP_FIRST)));

        PlanMessage message = new PlanRehearsals().describe(state, plan);

        assertThat(message.getId()).isEqualTo(plan.id());
        assertThat(message.getDowntime().getChecked()).isTrue();
        assertThat(ForecastCodec.read(message))
                .contains(
                        new Forecast(Extent.COMPLETE, List.of(new TaskChanges("shop_web", 0, 2, 3, 2, false)), false));
    }

    @Test
    void anEmptyPlanIsRehearsedOnlyWhileItsRolloutStillReplacesTasks() throws Exception {
        deploy(web());
        assertThat(new PlanRehearsals().describe(state, plan(web())).hasForecast())
                .isFalse();
        state = state.with(plan(web().image("web:2")).changes());
        StackPlan again = plan(web().image("web:2"));

        PlanMessage message = new PlanRehearsals().describe(state, again);

        assertThat(again.isEmpty()).isTrue();
        assertThat(message.getDowntime().getOutagesCount()).isEqualTo(1);
    }

    @Test
    void aDeployIsRehearsedOnlyIfItChangesSomethingThatExists() throws Exception {
        var rehearsals = new PlanRehearsals();
        assertThat(rehearsals.downtimeOfDeploy(state, plan(web()))).isEmpty();
        deploy(web());
        assertThat(rehearsals.downtimeOfDeploy(state, plan(web()))).isEmpty();
        assertThat(rehearsals.downtimeOfDeploy(
                        state, plan(web(), SpecBuilder.service("shop_api").ofStack("shop"))))
                .isEmpty();

        StackPlan update = plan(web().image("web:2").update(update(1, Rollout.Order.STOP_FIRST)));
        assertThat(rehearsals.downtimeOfDeploy(state, update).orElseThrow())
                .isEqualTo(rehearsals.describe(state, update).getDowntime())
                .matches(downtime -> downtime.getChecked() && downtime.getOutagesCount() == 1);
    }

    @Test
    void aLongDeployIsRehearsedOnlyInPart() throws Exception {
        deploy(web().replicas(120));
        StackPlan update = plan(web().image("web:2").replicas(120).update(update(1, Rollout.Order.STOP_FIRST)));

        assertThat(new PlanRehearsals()
                        .downtimeOfDeploy(state, update)
                        .orElseThrow()
                        .getChecked())
                .isFalse();
    }

    @Test
    void aReplicaLimitMakesSomeReplicasStopFirst() {
        deploy(web().replicas(2));
        RehearsedPlan rehearsed = rehearse(
                web().image("web:2").replicas(2).atMostPerNode(1).update(update(2, Rollout.Order.START_FIRST)));

        assertThat(rehearsed.forecast().services()).containsExactly(new TaskChanges("shop_web", 0, 2, 0, 1, false));
    }

    @Test
    void replacementsWithoutANodeStayPendingAndStartNowhere() {
        deploy(web().replicas(2));
        RehearsedPlan rehearsed = rehearse(web().replicas(2).constraint(nowhere()));

        assertThat(rehearsed.forecast().extent()).isEqualTo(Extent.STALLED);
        assertThat(rehearsed.plan().placement().nodes()).isEmpty();
        assertThat(rehearsed.plan().placement().waiting())
                .extracting(PlacementPreview.Waiting::service)
                .containsExactly("web");
    }

    @Test
    void aGlobalServiceThatLosesAllNodesIsMarked() {
        deploy(web().mode(new Mode.Global()));

        assertThat(rehearse(web().mode(new Mode.Global()).constraint(nowhere()))
                        .forecast()
                        .services())
                .containsExactly(new TaskChanges("shop_web", 0, 0, 3, 0, true));
    }

    @Test
    void aMigrationThatAnotherServiceWaitsForCompletes() {
        var once = new Restart(Restart.Condition.NONE, Duration.ZERO, 0, Duration.ZERO);
        Forecast forecast = rehearse(
                        SpecBuilder.service("shop_migrate").ofStack("shop").restart(once),
                        web().replicas(2).after("migrate", Condition.COMPLETED))
                .forecast();

        assertThat(forecast.extent()).isEqualTo(Extent.COMPLETE);
        assertThat(forecast.of("shop_web").added()).isEqualTo(2);
        assertThat(forecast.nodesMayDiffer()).isTrue();
    }

    @Test
    void beyondTheBoundThePlanKeepsItsEstimates() {
        deploy(web().replicas(5));
        StackPlan plan = plan(web().image("web:2").replicas(4));

        RehearsedPlan rehearsed = RehearsedPlan.of(state, plan, 100, _ -> {});

        assertThat(rehearsed.plan()).isEqualTo(plan);
        assertThat(rehearsed.forecast())
                .isEqualTo(
                        new Forecast(Extent.TOO_LARGE, List.of(new TaskChanges("shop_web", 0, 4, 1, 0, false)), false));
    }

    @Test
    void aBugCostsOnlyTheRehearsalAndFreesItsTurn() throws Exception {
        var rehearsals = new PlanRehearsals(
                (_, _) -> {
                    throw new IllegalStateException("planted");
                },
                Duration.ZERO);
        StackPlan plan = plan(web());

        assertThat(extent(rehearsals.describe(state, plan))).isEqualTo(Extent.FAILED);
        PlanMessage second = rehearsals.describe(state, plan);
        assertThat(extent(second)).isEqualTo(Extent.FAILED);
        assertThat(second.getStepsCount()).isEqualTo(plan.steps().size());
    }

    @Test
    void aPlanDoesNotWaitForAnotherRehearsalForever() throws Exception {
        var entered = new CompletableFuture<Boolean>();
        var result = new CompletableFuture<PlanMessage>();
        var rehearsals = new PlanRehearsals(
                (_, _) -> {
                    entered.complete(true);
                    return result.join();
                },
                Duration.ZERO);
        StackPlan plan = plan(web());
        var first = new FutureTask<>(() -> rehearsals.describe(state, plan));
        Thread.ofVirtual().start(first);
        entered.join();

        PlanMessage second = rehearsals.describe(state, plan);
        result.complete(PlanMessage.getDefaultInstance());

        assertThat(extent(second)).isEqualTo(Extent.BUSY);
        assertThat(first.get()).isEqualTo(PlanMessage.getDefaultInstance());
    }

    private static Extent extent(PlanMessage message) throws Exception {
        return ForecastCodec.read(message).orElseThrow().extent();
    }

    private static Constraint nowhere() {
        return new Constraint("node.labels.edge", Constraint.Operator.EQUAL, "true");
    }

    private static SpecBuilder web() {
        return SpecBuilder.service("shop_web").ofStack("shop").image("web:1");
    }

    private static Rollout update(int parallelism, Rollout.Order order) {
        return SpecBuilder.rollout(parallelism, order, Rollout.OnFailure.PAUSE);
    }

    private void deploy(SpecBuilder service) {
        state = Rehearsal.run(state, plan(service), Rehearsal.WORK_LIMIT, _ -> {})
                .state();
    }

    private RehearsedPlan rehearse(SpecBuilder... services) {
        return RehearsedPlan.of(state, plan(services), Rehearsal.WORK_LIMIT, _ -> {});
    }

    private StackPlan plan(SpecBuilder... services) {
        List<ServiceSpec> specs = Stream.of(services).map(SpecBuilder::build).toList();
        var stack = new StackSpec("shop", specs, List.of(), List.of(), List.of(), List.of(), List.of(), List.of());
        var context = new PlanContext(state.at(), new RandomIds(), "alice", "", Optional.empty());
        return switch (StackPlanner.plan(state, stack, new DeployOptions(false, true), Contents.NONE, context)) {
            case Planned.Accepted(var plan) -> plan;
            case Planned.Refused(var reasons) -> throw new AssertionError(reasons);
        };
    }
}
