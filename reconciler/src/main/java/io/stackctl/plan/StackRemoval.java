package io.stackctl.plan;

import io.stackctl.cluster.Change;
import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Network;
import io.stackctl.cluster.Service;
import io.stackctl.cluster.Stack;
import io.stackctl.cluster.StackId;
import io.stackctl.release.ReservedSpecs;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;

/**
 * Plans the removal of a stack. One transaction marks the stack and all of its services for removal. Each network is
 * deleted with its last task, and the secrets, configs and history are deleted with the stack's last task.
 */
public final class StackRemoval {
    /** The result of a request to remove a stack. */
    public sealed interface Outcome {
        /** {@code steps} has one step per removed object, in the order network, secret, config, service. */
        record Removing(List<PlanStep> steps, List<Change> changes) implements Outcome {
            public Removing {
                steps = List.copyOf(steps);
                changes = List.copyOf(changes);
            }
        }

        /** The stack does not exist. */
        record Nothing(Refusal.Unknown why) implements Outcome {}

        /** Services or containers outside the stack still use its objects. */
        record Refused(List<Refusal> reasons) implements Outcome {
            public Refused {
                reasons = List.copyOf(reasons);
            }
        }
    }

    private final ClusterState state;
    private final Stack stack;
    private final List<PlanStep> steps = new ArrayList<>();
    private final List<Change> changes = new ArrayList<>();
    private final List<Refusal> refusals = new ArrayList<>();

    private StackRemoval(ClusterState state, Stack stack) {
        this.state = state;
        this.stack = stack;
    }

    public static Outcome plan(ClusterState state, String name, Instant now) {
        var stack = Owners.stack(state, name);
        if (stack.isEmpty()) {
            var known = state.stacks()
                    .values()
                    .filter(candidate -> !candidate.removing())
                    .map(Stack::name);
            return new Outcome.Nothing(
                    new Refusal.Unknown(new Subject(ObjectKind.STACK, name), Nearest.to(name, known)));
        }
        return new StackRemoval(state, stack.get()).plan(now);
    }

    /** Whether the stack has a service, a running pre-deploy job or a one-off {@code run} service.  */
    static boolean hasMembers(ClusterState state, Stack stack) {
        return Owners.members(state, stack).anyMatch(service -> !ReservedSpecs.isFinishedJob(service));
    }

    /**
     * Returns the removal of one object, followed by the removal of its stack if the stack is then empty. Docker's CLI
     * removes a stack object by object, and has no call for the stack itself.
     */
    static List<Change> withEmptyStack(ClusterState state, Optional<StackId> owner, Change removal) {
        var after = state.with(removal);
        var changes = new ArrayList<>(List.of(removal));
        owner.flatMap(after.stacks()::get)
                .filter(stack -> !stack.removing() && !hasMembers(after, stack))
                .filter(_ -> Owners.networks(after)
                        .noneMatch(network -> network.stack().equals(owner)))
                .filter(stack -> stack.current().stream()
                        .noneMatch(revision -> revision.secrets().stream().anyMatch(after.secrets()::contains)
                                || revision.configs().stream().anyMatch(after.configs()::contains)))
                .ifPresent(stack -> {
                    if (plan(after, stack.name(), after.at()) instanceof Outcome.Removing(var _, var stackChanges)) {
                        changes.addAll(stackChanges);
                    }
                });
        return changes;
    }

    private Outcome plan(Instant now) {
        changes.add(new Change.PutStack(stack.markedForRemoval()));
        changes.addAll(DeployRecords.afterRemoval(state, stack, now));
        Owners.members(state, stack).forEach(service -> remove(service, now));
        Owners.networks(state).filter(network -> isOwned(network.stack())).forEach(this::remove);
        removeContents(ObjectKind.SECRET);
        removeContents(ObjectKind.CONFIG);
        if (!refusals.isEmpty()) {
            return new Outcome.Refused(refusals);
        }
        steps.sort(Comparator.comparing(PlanStep::subject));
        return new Outcome.Removing(steps, changes);
    }

    private void remove(Service service, Instant now) {
        int tasks = (int) TaskCounts.live(state, service).count();
        addStep(Subject.of(service), tasks);
        changes.add(new Change.PutService(service.markedForRemoval(now)));
    }

    private void remove(Network network) {
        var subject = Subject.of(network);
        refuseIfUsed(subject, externalUsage().ofNetwork(network.name()));
        StandaloneContainerCheck.check(state, network).ifPresent(refusals::add);
        addStep(subject, 0);
        changes.add(new Change.PutNetwork(network.markedForRemoval()));
    }

    private void removeContents(ObjectKind kind) {
        var names = new TreeSet<String>();
        ContentRow.live(state, kind).filter(row -> isOwned(row.stack())).forEach(row -> names.add(row.name()));
        for (var name : names) {
            var subject = new Subject(kind, name);
            refuseIfUsed(subject, externalUsage().ofSecretOrConfig(kind, name, Optional.empty()));
            addStep(subject, 0);
        }
    }

    private ObjectUsage externalUsage() {
        // Exclude services by stack name rather than ID: a removed stack of the same name may still be stopping, and
        // its services use its own objects.
        return ObjectUsage.of(state)
                .except(
                        service -> Owners.name(state, service.stack()).equals(Optional.of(stack.name()))
                                || Owners.isRunOf(state, service, stack),
                        stack.id());
    }

    private void refuseIfUsed(Subject subject, List<String> others) {
        if (!others.isEmpty()) {
            refusals.add(new Refusal.InUse(subject, others));
        }
    }

    private boolean isOwned(Optional<StackId> owner) {
        return owner.equals(Optional.of(stack.id()));
    }

    private void addStep(Subject subject, int tasks) {
        steps.add(new PlanStep.Remove(subject, tasks, PlanStep.Remove.Reason.STACK_REMOVED));
    }
}
