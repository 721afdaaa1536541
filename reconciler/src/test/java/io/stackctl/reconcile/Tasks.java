package io.stackctl.reconcile;

import io.stackctl.cluster.Attempts;
import io.stackctl.cluster.CreationOrder;
import io.stackctl.cluster.Desired;
import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.Phase;
import io.stackctl.cluster.Revision;
import io.stackctl.cluster.ServiceId;
import io.stackctl.cluster.Serving;
import io.stackctl.cluster.Slot;
import io.stackctl.cluster.SpecVersion;
import io.stackctl.cluster.Status;
import io.stackctl.cluster.Task;
import io.stackctl.cluster.TaskId;
import io.stackctl.cluster.TaskKey;
import io.stackctl.cluster.reason.TaskActivity;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;

/** Builds tasks for tests of individual rules. */
final class Tasks {
    static final Instant START = Instant.parse("2030-01-01T00:00:00Z");

    private Tasks() {}

    /** Returns a task for the replica. An empty node name leaves it unassigned. */
    static Task task(int replica, String node, Phase phase) {
        return new Task(
                new TaskKey(new ServiceId("service"), new TaskId("task" + replica)),
                SpecVersion.FIRST,
                new Slot.Replica(replica),
                node.isEmpty() ? Optional.empty() : Optional.of(new NodeId(node)),
                Desired.RUNNING,
                Status.of(phase, START, ""),
                Serving.PENDING,
                new CreationOrder(Revision.ZERO, replica),
                START,
                Optional.empty(),
                START,
                Attempts.NONE,
                List.of(),
                Optional.empty());
    }

    /** Returns a task of replica 1 that ended in the given phase. */
    static Task ended(Phase phase, Instant at, Optional<Instant> runningSince, Attempts attempts) {
        var task = task(1, "n1", Phase.RUNNING);
        var status = new Status(
                phase,
                at,
                TaskActivity.routine(""),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                runningSince,
                List.of(),
                false,
                List.of(),
                new TreeMap<>());
        return new Task(
                task.key(),
                task.version(),
                task.slot(),
                task.node(),
                task.desired(),
                status,
                task.serving(),
                task.creationOrder(),
                task.createdAt(),
                task.after(),
                task.notBefore(),
                attempts,
                task.addresses(),
                task.waitReason());
    }

    /** Returns a task for the replica with the given ID and position in the Raft log. */
    static Task born(int replica, String id, CreationOrder born) {
        var task = task(replica, "n1", Phase.RUNNING);
        return new Task(
                new TaskKey(task.service(), new TaskId(id)),
                task.version(),
                task.slot(),
                task.node(),
                task.desired(),
                task.status(),
                task.serving(),
                born,
                task.createdAt(),
                task.after(),
                task.notBefore(),
                task.attempts(),
                task.addresses(),
                task.waitReason());
    }
}
