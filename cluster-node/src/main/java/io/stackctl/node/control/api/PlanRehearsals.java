package io.stackctl.node.control.api;

import io.stackctl.cluster.ClusterState;
import io.stackctl.node.control.containment.Bug;
import io.stackctl.outage.Downtime;
import io.stackctl.outage.Outages;
import io.stackctl.outage.ServingHistory;
import io.stackctl.plan.PlanStep;
import io.stackctl.plan.StackPlan;
import io.stackctl.rehearsal.Forecast;
import io.stackctl.rehearsal.Rehearsal;
import io.stackctl.rehearsal.RehearsedPlan;
import io.stackctl.wire.DowntimeCodec;
import io.stackctl.wire.ForecastCodec;
import io.stackctl.wire.PlanCodec;
import io.stackctl.wire.proto.DowntimeMessage;
import io.stackctl.wire.proto.PlanMessage;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Rehearses plans on the threads of their requests, so that the control loop never waits for one. */
final class PlanRehearsals {
    private static final Logger LOG = LoggerFactory.getLogger(PlanRehearsals.class);

    /** A rehearsal occupies a core, and a manager may have only two. */
    private static final int MAX_CONCURRENT = 1;

    private static final Duration MAX_WAIT = Duration.ofSeconds(5);

    /** The reply to a deploy or a rollback that has begun waits for the rehearsal. */
    private static final Duration MAX_WAIT_ONCE_BEGUN = Duration.ofMillis(500);

    /** Every deploy pays for its rehearsal, so a long rollout is rehearsed only in part. */
    private static final long WORK_LIMIT_OF_DEPLOY = Rehearsal.WORK_LIMIT / 8;

    private final Semaphore turns = new Semaphore(MAX_CONCURRENT, true);
    private final BiFunction<ClusterState, StackPlan, PlanMessage> rehearsal;
    private final Duration maxWait;

    PlanRehearsals() {
        this((state, plan) -> rehearse(state, plan, Rehearsal.WORK_LIMIT, true), MAX_WAIT);
    }

    PlanRehearsals(BiFunction<ClusterState, StackPlan, PlanMessage> rehearsal, Duration maxWait) {
        this.rehearsal = rehearsal;
        this.maxWait = maxWait;
    }

    /** Returns the plan's message, with what its rehearsal shows or why there was none. */
    PlanMessage describe(ClusterState state, StackPlan plan) throws InterruptedException {
        return describe(state, plan, rehearsal, maxWait);
    }

    /** Describes a rollback that has begun from {@code before}. It is too late for advice, so none is rehearsed. */
    PlanMessage describeRollback(ClusterState before, StackPlan plan) throws InterruptedException {
        return describe(
                before,
                plan,
                (state, begun) -> rehearse(state, begun, Rehearsal.WORK_LIMIT, false),
                MAX_WAIT_ONCE_BEGUN);
    }

    /**
     * Returns the downtime of a deploy that has begun from {@code before}, with advice for the next one. Empty if the
     * deploy only creates objects, which needs no rehearsal.
     */
    Optional<DowntimeMessage> downtimeOfDeploy(ClusterState before, StackPlan plan) throws InterruptedException {
        if (plan.steps().stream().allMatch(step -> step instanceof PlanStep.Create || step instanceof PlanStep.Keep)) {
            return Optional.empty();
        }
        return Optional.of(describe(
                        before,
                        plan,
                        (state, begun) -> rehearse(state, begun, WORK_LIMIT_OF_DEPLOY, true),
                        MAX_WAIT_ONCE_BEGUN)
                .getDowntime());
    }

    private PlanMessage describe(
            ClusterState state,
            StackPlan plan,
            BiFunction<ClusterState, StackPlan, PlanMessage> chosen,
            Duration patience)
            throws InterruptedException {
        // An empty plan can still list tasks that a running rollout will replace.
        if (plan.isEmpty() && plan.steps().stream().allMatch(PlanStep.Keep.class::isInstance)) {
            return withDowntime(PlanCodec.toMessage(plan), Downtime.NONE);
        }
        if (!turns.tryAcquire(patience.toNanos(), TimeUnit.NANOSECONDS)) {
            return toMessage(RehearsedPlan.estimated(state, plan, Forecast.Extent.BUSY));
        }
        try {
            return Bug.attempt(() -> chosen.apply(state, plan), bug -> {
                LOG.error("internal error while rehearsing a plan of {}: {}", plan.stack(), bug.cause(), bug.trace());
                return toMessage(RehearsedPlan.estimated(state, plan, Forecast.Extent.FAILED));
            });
        } finally {
            turns.release();
        }
    }

    @SuppressWarnings(
            "ThreadPriorityCheck") // Virtual threads are not preempted, and agent sessions share the carriers.
    private static PlanMessage rehearse(ClusterState state, StackPlan plan, long workLimit, boolean advises) {
        Consumer<ClusterState> yielding = _ -> Thread.yield();
        var history = new ServingHistory(plan.stack());
        RehearsedPlan rehearsed = RehearsedPlan.of(state, plan, workLimit, history.andThen(yielding));
        Forecast.Extent extent = rehearsed.forecast().extent();
        return withDowntime(
                toMessage(rehearsed),
                advises
                        ? Outages.of(state, plan, history, extent, yielding)
                        : Outages.withoutAdvice(state, history, extent));
    }

    /** A message without downtime reads as unchecked. */
    private static PlanMessage withDowntime(PlanMessage message, Downtime downtime) {
        return message.toBuilder()
                .setDowntime(DowntimeCodec.toMessage(downtime))
                .build();
    }

    private static PlanMessage toMessage(RehearsedPlan rehearsed) {
        return PlanCodec.toMessage(rehearsed.plan()).toBuilder()
                .setForecast(ForecastCodec.toMessage(rehearsed.forecast()))
                .build();
    }
}
