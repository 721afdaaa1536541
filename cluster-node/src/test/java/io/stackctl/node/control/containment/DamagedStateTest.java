package io.stackctl.node.control.containment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.stackctl.cluster.Attempts;
import io.stackctl.cluster.Change;
import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.CreationOrder;
import io.stackctl.cluster.Desired;
import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.Phase;
import io.stackctl.cluster.Progress;
import io.stackctl.cluster.Revision;
import io.stackctl.cluster.Service;
import io.stackctl.cluster.ServiceId;
import io.stackctl.cluster.Serving;
import io.stackctl.cluster.Slot;
import io.stackctl.cluster.SpecKey;
import io.stackctl.cluster.SpecVersion;
import io.stackctl.cluster.Status;
import io.stackctl.cluster.Task;
import io.stackctl.cluster.TaskId;
import io.stackctl.cluster.TaskKey;
import io.stackctl.cluster.Workload;
import io.stackctl.fixtures.SpecBuilder;
import io.stackctl.view.DesiredNodeStates;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** A manager that loads a snapshot in which a running task's spec is missing. */
final class DamagedStateTest {
    private static final NodeId NODE = new NodeId("n1");

    private final Quarantines quarantines = new Quarantines(InstantSource.system(), () -> {});
    private final ContainedNodeStates nodeStates = new ContainedNodeStates(quarantines);
    private final ClusterState intact = ClusterState.EMPTY.with(service("good")).with(service("bad"));
    private final ClusterState damaged = intact.with(new Change.RemoveSpec(key("bad")));

    @Test
    void unguardedNodeStatesThrow() {
        assertThatThrownBy(() -> DesiredNodeStates.of(damaged)).isInstanceOf(IllegalStateException.class);
    }

    @Test
    void theNodeKeepsAllItsTasksAndOnlyALeaderQuarantines() {
        var tasks = nodeStates
                .compute(damaged)
                .orElseThrow()
                .desiredState(NODE)
                .tasks()
                .values();

        assertThat(tasks).map(task -> task.spec().name()).containsExactly("bad", "good");
        assertThat(tasks).allMatch(task -> task.desired() == Desired.RUNNING);
        assertThat(quarantines.workloads()).isEmpty();

        quarantines.startLeading();
        nodeStates.reportFailing(damaged);
        assertThat(quarantines.workloads()).containsExactly(new Workload.OfService(new ServiceId("bad")));
    }

    @Test
    void theNextTransactionAfterARepairRestoresTheAssignment() {
        var partial = nodeStates.compute(damaged).orElseThrow();

        var repaired = nodeStates.next(partial, intact, List.of()).orElseThrow();

        assertThat(repaired.desiredState(NODE))
                .isEqualTo(DesiredNodeStates.of(intact).desiredState(NODE));
    }

    @Test
    void aReportAboutAStateBeforeTheLastChangeIsIgnored() {
        quarantines.startLeading();
        quarantines.recordChange(
                new Workload.OfService(new ServiceId("bad")), damaged.revision().next());

        var _ = nodeStates.compute(damaged);

        assertThat(quarantines.workloads()).isEmpty();
    }

    private static SpecKey key(String name) {
        return new SpecKey(new ServiceId(name), SpecVersion.FIRST);
    }

    private static List<Change> service(String name) {
        var id = new ServiceId(name);
        var service = new Service(
                id,
                Optional.empty(),
                name,
                SpecVersion.FIRST,
                Optional.empty(),
                Progress.SETTLED,
                List.of(),
                Instant.EPOCH,
                Instant.EPOCH,
                false);
        var task = new Task(
                new TaskKey(id, new TaskId(name)),
                SpecVersion.FIRST,
                new Slot.Replica(1),
                Optional.of(NODE),
                Desired.RUNNING,
                Status.of(Phase.RUNNING, Instant.EPOCH, ""),
                Serving.PENDING,
                new CreationOrder(Revision.ZERO, 0),
                Instant.EPOCH,
                Optional.empty(),
                Instant.EPOCH,
                Attempts.NONE,
                List.of(),
                Optional.empty());
        return List.of(
                new Change.PutSpec(key(name), SpecBuilder.service(name).build()),
                new Change.PutService(service),
                new Change.PutTask(task));
    }
}
