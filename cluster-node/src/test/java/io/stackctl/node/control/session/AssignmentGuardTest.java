package io.stackctl.node.control.session;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cluster.Attempts;
import io.stackctl.cluster.Bytes;
import io.stackctl.cluster.Change;
import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.CreationOrder;
import io.stackctl.cluster.Desired;
import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.Phase;
import io.stackctl.cluster.Progress;
import io.stackctl.cluster.Revision;
import io.stackctl.cluster.SealedLogin;
import io.stackctl.cluster.Service;
import io.stackctl.cluster.ServiceId;
import io.stackctl.cluster.ServiceLogins;
import io.stackctl.cluster.Serving;
import io.stackctl.cluster.Slot;
import io.stackctl.cluster.SpecVersion;
import io.stackctl.cluster.Status;
import io.stackctl.cluster.Task;
import io.stackctl.cluster.TaskId;
import io.stackctl.cluster.TaskKey;
import io.stackctl.cluster.Workload;
import io.stackctl.fixtures.SpecBuilder;
import io.stackctl.node.control.containment.Quarantines;
import io.stackctl.node.metrics.Activity;
import io.stackctl.node.store.LogFormat;
import io.stackctl.spec.ContentVersion;
import io.stackctl.view.Comparisons;
import io.stackctl.view.DesiredNodeStates;
import io.stackctl.wire.proto.Assignments;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** A session whose node has a task with registry credentials that cannot be opened. */
final class AssignmentGuardTest {
    private static final NodeId NODE = new NodeId("n1");
    private static final ServiceId SERVICE = new ServiceId("s1");

    private final Quarantines quarantines = new Quarantines(InstantSource.system(), () -> {});
    private final AssignmentFeed feed = new AssignmentFeed(LogFormat.HIGHEST, Comparisons.UNCACHED, quarantines);

    @Test
    void theNodeStillReceivesTheTaskAndTheServiceIsQuarantined() {
        var message = firstMessage("private.example/app:1");

        assertThat(message.getTasksCount()).isEqualTo(1);
        assertThat(message.getLoginsList()).isEmpty();
        assertThat(quarantines.workloads()).containsExactly(new Workload.OfService(SERVICE));
    }

    @Test
    void credentialsThatTheServiceNoLongerNeedsQuarantineNothing() {
        assertThat(firstMessage("public.example/app:1").getTasksCount()).isEqualTo(1);

        assertThat(quarantines.workloads()).isEmpty();
        assertThat(quarantines.bugCounts()).containsEntry(Activity.ASSIGN, 1L);
    }

    private Assignments firstMessage(String image) {
        var service = new Service(
                SERVICE,
                Optional.empty(),
                "app",
                SpecVersion.FIRST,
                Optional.empty(),
                Progress.SETTLED,
                List.of(),
                Instant.EPOCH,
                Instant.EPOCH,
                false);
        var task = new Task(
                new TaskKey(SERVICE, new TaskId("t1")),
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
        var damaged = new SealedLogin(new ContentVersion("v"), Bytes.of(new byte[] {1}));
        var state = ClusterState.EMPTY.with(List.of(
                new Change.PutSpec(
                        service.spec(), SpecBuilder.service("app").image(image).build()),
                new Change.PutService(service),
                new Change.PutTask(task),
                new Change.PutLogins(new ServiceLogins(SERVICE, new TreeMap<>(Map.of("private.example", damaged))))));
        quarantines.startLeading();
        return feed.next(DesiredNodeStates.of(state).desiredState(NODE), state).orElseThrow();
    }
}
