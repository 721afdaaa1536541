package io.stackctl.plan;

import io.stackctl.cluster.Change;
import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.CreationOrder;
import io.stackctl.cluster.Progress;
import io.stackctl.cluster.Service;
import io.stackctl.cluster.Stack;
import io.stackctl.cluster.StackId;
import io.stackctl.cluster.StackRevision;
import io.stackctl.cluster.reason.RolloutCause;
import io.stackctl.release.Release;
import io.stackctl.release.ReleaseOperation;
import io.stackctl.release.ReservedSpecs;
import io.stackctl.release.Transition;
import io.stackctl.spec.project.ProjectLifecycle;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Plans the service operations that do not change the spec. The spec keeps its replica count throughout. */
public final class ServiceOperations {
    /** The available operations. */
    public enum Operation {
        /** Removes the service's tasks and starts no further runs. */
        STOP,
        /** Restores the previous number of tasks. */
        START,
        /** Pauses the service's update or rollback. */
        PAUSE,
        /** Resumes a paused update or rollback, up to the canary size. */
        RESUME,
        /** Extends a canary update to all tasks. */
        PROMOTE
    }

    private ServiceOperations() {}

    /** Returns the changes that apply the operation to the services. Services already in that state produce none. */
    public static List<Change> changes(ClusterState state, List<Service> services, Operation operation, Instant now) {
        var changes = new ArrayList<Change>();
        var reopened = new TreeSet<StackId>();
        for (var live : services) {
            var after = isStopOrPause(operation) && live.preDeploy() ? live : apply(state, live, operation, now);
            if (after.equals(live)) {
                continue;
            }
            changes.add(new Change.PutService(after));
            if (live.progress() instanceof Progress.Paused && after.progress() instanceof Progress.Rolling) {
                pausedStackOf(state, live).map(Stack::id).ifPresent(reopened::add);
            }
        }
        for (var id : reopened) {
            var stack = state.stacks().get(id).orElseThrow();
            var revision = stack.revisions().getLast().with(StackRevision.Result.ROLLING);
            changes.add(new Change.PutStack(Revisions.replaceCurrent(stack, revision)));
        }
        return List.copyOf(changes);
    }

    /**
     * Returns a refusal if the unfinished release of the services' stack does not allow the operation now. An operation
     * on a whole stack leaves its pre-deploy jobs alone.
     */
    public static Optional<Refusal> refusal(
            ClusterState state, List<Service> services, boolean wholeStack, Operation operation) {
        return services.stream()
                .findFirst()
                .flatMap(first -> Release.of(state, first).flatMap(release -> {
                    boolean targetsPreDeploy = !wholeStack && first.preDeploy() && isStopOrPause(operation);
                    var requested = targetsPreDeploy
                            ? ReleaseOperation.EDIT_PRE_DEPLOY
                            : switch (operation) {
                                case STOP, START -> ReleaseOperation.STOP_OR_START;
                                case PAUSE, RESUME -> ReleaseOperation.PAUSE_OR_RESUME;
                                case PROMOTE -> ReleaseOperation.PROMOTE;
                            };
                    Refusal reason = targetsPreDeploy
                            ? new Refusal.PreDeployIsFixed(first.name())
                            : new Refusal.PreDeployRuns(
                                    release.stack().name(), release.revision().number());
                    return Optional.of(reason).filter(_ -> release.on(requested) == Transition.REFUSE);
                }));
    }

    private static boolean isStopOrPause(Operation operation) {
        return operation == Operation.STOP || operation == Operation.PAUSE;
    }

    /** Stops the service as {@code stop} does, which also pauses its rollout. */
    public static Service stopped(Service live, Instant now) {
        return live.stopped(paused(live.progress(), Operation.STOP, now), now);
    }

    /** The error message for a name that matches neither a stack nor a service. */
    public static String unknown(ClusterState state, String name) {
        var known = Stream.concat(
                state.stacks().values().filter(stack -> !stack.removing()).map(Stack::name),
                Owners.services(state).map(Service::name));
        return "no such stack or service: " + name
                + Nearest.to(name, known)
                        .map(suggestion -> "; did you mean \"" + suggestion + "\"?")
                        .orElse("");
    }

    private static Service apply(ClusterState state, Service live, Operation operation, Instant now) {
        return switch (operation) {
            case STOP -> live.isStoppedByUser() ? live : stopped(live, now);
            case START -> started(state, live, now);
            case PAUSE -> live.with(paused(live.progress(), Operation.PAUSE, now));
            case RESUME ->
                live.stopped() || ReservedSpecs.isFinishedJob(live) ? live : live.with(resumed(state, live, now));
            case PROMOTE ->
                live.canary().isEmpty()
                        ? live
                        : live.with(resumed(state, live, now)).withCanary(Optional.empty());
        };
    }

    /** A project's services start in a rollout, which respects their dependency order and also restarts ended tasks. */
    private static Service started(ClusterState state, Service live, Instant now) {
        var spec = state.spec(live);
        boolean rolloutEnded =
                live.progress() instanceof Progress.Settled || live.progress() instanceof Progress.RolledBack;
        if (rolloutEnded
                && ProjectLifecycle.applies(spec)
                && (live.stopped() || EndedSlots.count(state, live, spec, now) > 0)) {
            var born = new CreationOrder(state.revision().next(), 0);
            return live.started(
                    new ServiceTransition(state, false, Optional.empty(), now, born, new TreeSet<>()).newRollout(spec),
                    now);
        }
        return live.stopped() ? live.started(resumed(state, live, now), now) : live;
    }

    /** The message to show if no service can be paused, resumed or promoted; empty otherwise. */
    public static Optional<String> idle(String name, List<Service> services, Operation operation) {
        return switch (operation) {
            case STOP, START -> Optional.empty();
            case PAUSE ->
                services.stream().noneMatch(service -> isRolling(service) || isPaused(service))
                        ? Optional.of("nothing to pause: no update of " + name + " is in progress")
                        : Optional.empty();
            case RESUME ->
                services.stream().noneMatch(ServiceOperations::isPaused)
                        ? Optional.of("nothing to resume: no update of " + name + " is paused")
                        : Optional.empty();
            case PROMOTE ->
                services.stream().allMatch(service -> service.canary().isEmpty())
                        ? Optional.of("nothing to promote: " + name + " has no canary")
                        : Optional.empty();
        };
    }

    private static boolean isRolling(Service service) {
        return service.progress() instanceof Progress.Rolling && !service.preDeploy();
    }

    private static boolean isPaused(Service service) {
        return service.progress() instanceof Progress.Paused && !ReservedSpecs.isFinishedJob(service);
    }

    private static Progress paused(Progress progress, Operation operation, Instant now) {
        if (!(progress instanceof Progress.Rolling rolling)) {
            return progress;
        }
        var cause = new RolloutCause.Interrupted(rolling.isRollingBack(), operation == Operation.STOP, rolling.cause());
        return new Progress.Paused(rolling.direction(), cause, now, true);
    }

    /** A resumed rollback gets back the cause that it had before a user interrupted it. */
    private static Optional<RolloutCause> causeAfterResume(Progress.Paused paused) {
        if (paused.direction() == Progress.Direction.FORWARD) {
            return Optional.empty();
        }
        if (paused.cause() instanceof RolloutCause.Interrupted interrupted
                && interrupted.rollbackCause().isPresent()) {
            return interrupted.rollbackCause();
        }
        return Optional.of(paused.cause());
    }

    private static Progress resumed(ClusterState state, Service live, Instant now) {
        if (!(live.progress() instanceof Progress.Paused paused)) {
            return live.progress();
        }
        return new Progress.Rolling(
                paused.direction(),
                now,
                new CreationOrder(state.revision().next(), 0),
                causeAfterResume(paused),
                TaskCounts.wanted(state, state.spec(live)));
    }

    /**
     * The stack whose current revision is paused and includes this service. Resuming the service sets that revision to
     * ROLLING again.
     */
    private static Optional<Stack> pausedStackOf(ClusterState state, Service service) {
        return Release.of(state, service)
                .filter(release -> release.revision().result() == StackRevision.Result.PAUSED
                        && release.key(service.id()).isPresent())
                .map(Release::stack);
    }
}
