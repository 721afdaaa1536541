package io.stackctl.reconcile;

import io.stackctl.cluster.Change;
import io.stackctl.cluster.Desired;
import io.stackctl.cluster.Node;
import io.stackctl.cluster.Progress;
import io.stackctl.cluster.Service;
import io.stackctl.cluster.SpecVersion;
import io.stackctl.cluster.Task;
import io.stackctl.plan.Refusal;
import io.stackctl.plan.ServicePlans;
import io.stackctl.schedule.Constraints;
import io.stackctl.spec.Mode;
import io.stackctl.spec.Rollout;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** How a rollout ends. The texts are Docker's. */
final class Verdict {
    private static final String ROLLED_BACK = "update rolled back";

    private Verdict() {}

    /** What happens to the service after too many of its slots failed, and with it to its stack. */
    static List<Change> failed(
            Draft draft, Service service, Progress.Rolling rolling, Rollout policy, Standings slots) {
        var culprit = slots.all().stream()
                .flatMap(standing -> standing.failure().stream())
                .map(task -> task.id().value())
                .findFirst()
                .orElseThrow();
        var cause = " due to failure or early termination of task " + culprit;
        if (rolling.direction() == Progress.Direction.BACK) {
            return paused(draft, service, rolling, slots, "rollback paused" + cause);
        }
        var why = ROLLED_BACK + cause;
        if (policy.onFailure() == Rollout.OnFailure.ROLLBACK) {
            var release = Watch.undoable(draft, service);
            if (release.isPresent()) {
                return StackResults.failed(draft, release.get(), service, why);
            }
            if (service.previous().isPresent()) {
                var against = ServicePlans.againstRollback(draft.state(), service, draft.now());
                return against.isEmpty()
                        ? List.of(new Change.PutService(
                                back(draft, service, service.previous().get(), rolling.slots(), why)))
                        : paused(draft, service, rolling, slots, cannotRollBack(why, against));
            }
        }
        return paused(draft, service, rolling, slots, "update paused" + cause);
    }

    /** The reason of a failed update, for when the planner refuses its rollback. */
    static String cannotRollBack(String why, List<Refusal> reasons) {
        var refusal = "; cannot roll back: " + reasons.getFirst().sentence();
        var failure = why.startsWith(ROLLED_BACK) ? "update paused" + why.substring(ROLLED_BACK.length()) : why;
        return failure.endsWith(refusal) ? failure : failure + refusal;
    }

    /** What works is left alone from now on: new tasks that were only about to take over from it go. */
    private static List<Change> paused(
            Draft draft, Service service, Progress.Rolling rolling, Standings slots, String why) {
        var changes = new ArrayList<Change>();
        changes.add(new Change.PutService(service.with(new Progress.Paused(rolling.direction(), why, draft.now()))));
        for (var standing : slots.all()) {
            if (standing.stage() == Standing.Stage.IN_WORK && standing.failure().isEmpty()) {
                Replacement.notYetNeeded(draft, service, standing.place())
                        .forEach(task -> changes.add(new Change.PutTask(Leave.of(draft, task, Desired.SHUTDOWN))));
            }
        }
        return changes;
    }

    /** The service on its way back to that version. */
    private static Service back(Draft draft, Service service, SpecVersion version, int slots, String why) {
        var rollback =
                new Progress.Rolling(Progress.Direction.BACK, draft.now(), draft.nextBirth(), slots, Optional.of(why));
        return service.back(version, rollback, draft.now());
    }

    /** The end of a rollout that replaces nothing; empty when none is under way. */
    static Optional<Change> atOnce(Draft draft, Service service) {
        return service.progress() instanceof Progress.Rolling rolling
                ? Optional.of(new Change.PutService(service.with(end(draft, rolling))))
                : Optional.empty();
    }

    /** What becomes of a rollout that has no slot in work; empty while it still watches or waits for one. */
    static Optional<Progress> whenDone(Draft draft, Service service, Progress.Rolling rolling, Standings slots) {
        boolean watches = slots.count(Standing.Stage.WATCHED) > 0;
        int hopeless = slots.count(Standing.Stage.HOPELESS);
        // A job starts its last slots when others are done; they never come if those hang.
        boolean more = hopeless == 0 && slots.all().size() < expected(draft, service);
        if (watches || more || onlyOnNodesBehind(draft, service)) {
            return Optional.empty();
        }
        if (hopeless > 0) {
            return Optional.of(new Progress.Paused(rolling.direction(), words(hopeless, slots), draft.now()));
        }
        int outdated = slots.count(Standing.Stage.OUTDATED);
        if (outdated > 0) {
            int all = slots.all().size();
            var why = (all - outdated) + " of " + all + " tasks have the new version, as asked for";
            return Optional.of(new Progress.Paused(rolling.direction(), why, draft.now(), true));
        }
        return Optional.of(end(draft, rolling));
    }

    /** Whether all nodes of a global service are behind: to leave them out would be to have done nothing. */
    private static boolean onlyOnNodesBehind(Draft draft, Service service) {
        var spec = draft.spec(service);
        if (service.stopped() || !(spec.mode() instanceof Mode.Global || spec.mode() instanceof Mode.GlobalJob)) {
            return false;
        }
        var nodes = draft.state()
                .nodes()
                .values()
                .filter(node -> node.availability() == Node.Availability.ACTIVE)
                .filter(Constraints.all(spec.placement().constraints()))
                .toList();
        return nodes.stream().anyMatch(Node::behind) && nodes.stream().noneMatch(Node::takesNewTasks);
    }

    private static Progress end(Draft draft, Progress.Rolling rolling) {
        return switch (rolling.direction()) {
            case FORWARD -> Progress.SETTLED;
            case BACK ->
                new Progress.RolledBack(
                        rolling.why().orElse("rolled back" + Progress.RolledBack.ON_REQUEST), draft.now());
        };
    }

    /** The slots that the service asks for, whatever nodes there are. */
    static int expected(Draft draft, Service service) {
        if (service.stopped() || draft.spec(service).schedule().isPresent()) {
            return 0;
        }
        return switch (draft.spec(service).mode()) {
            case Mode.Replicated(int replicas) -> replicas;
            case Mode.ReplicatedJob(int _, int completions) -> completions;
            case Mode.Global _, Mode.GlobalJob _ -> 0;
        };
    }

    private static String words(int hopeless, Standings slots) {
        var example = slots.all().stream()
                .filter(standing -> standing.stage() == Standing.Stage.HOPELESS)
                .findFirst()
                .orElseThrow();
        var count = hopeless == 1 ? "1 task does not come up" : hopeless + " tasks do not come up";
        // The newest task may only wait for its turn; why, the one that failed can tell.
        return count
                + example.failure()
                        .flatMap(Verdict::reason)
                        .or(() -> reason(example.place().newest()))
                        .map(why -> ": " + why)
                        .orElse("");
    }

    private static Optional<String> reason(Task task) {
        return task.status().error().or(task::waiting);
    }
}
