package io.stackctl.node.control.session;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cluster.Applied;
import io.stackctl.cluster.Change;
import io.stackctl.cluster.Desired;
import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.Phase;
import io.stackctl.cluster.Revision;
import io.stackctl.cluster.Serving;
import io.stackctl.cluster.Status;
import io.stackctl.cluster.Transaction;
import io.stackctl.fixtures.Await;
import io.stackctl.fixtures.LargeCluster;
import io.stackctl.fixtures.node.MemoryStore;
import io.stackctl.node.control.loop.ControlLoop;
import io.stackctl.node.control.loop.Message;
import io.stackctl.node.control.loop.Publisher;
import io.stackctl.node.control.loop.RandomIds;
import io.stackctl.node.control.rpc.Outbox;
import io.stackctl.node.limits.NodeLimits;
import io.stackctl.node.store.LogFormat;
import io.stackctl.reconcile.Observed;
import io.stackctl.reconcile.Tick;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

final class DeferredUpdateTest {
    private static final Duration LIMIT = Duration.ofSeconds(20);
    private static final LargeCluster CLUSTER = new LargeCluster(NodeLimits.LARGE_CLUSTER, 1, 1, 3, 0);
    private static final NodeId NODE = LargeCluster.nodeId(0);

    private volatile Revision applied = Revision.ZERO;
    private final MemoryStore store = new MemoryStore(CLUSTER.state());
    private final ControlLoop loop = new ControlLoop(
            store,
            new RandomIds(),
            InstantSource.fixed(Instant.EPOCH),
            () -> 0L,
            () -> (_, observed, _) -> observe(observed),
            Throwable::printStackTrace);

    /** Not the store's listener, so that the session sees only the test's revisions. */
    private final Publisher publisher = new Publisher(loop);

    private final AgentSessionTest.Peer peer = new AgentSessionTest.Peer(Integer.MAX_VALUE);

    @AfterEach
    void close() {
        publisher.close();
        loop.close();
        store.close();
    }

    @Test
    void aDeferredUpdateIsSentWithoutAnotherRevisionAndCountsOnlyOnceTheNodeHasAppliedIt() throws Exception {
        publisher.restored(CLUSTER.state());
        var first = commit(List.of());
        var session = startSession();
        awaitUpdate(first);
        session.recordApplied(first);
        Await.until("the first revision counts", LIMIT, () -> applied.equals(first));
        peer.taken.clear();

        var preparing = CLUSTER.task(0, 1, 1, Serving.PENDING)
                .withDesiredState(Desired.READY)
                .reporting(Status.of(Phase.ASSIGNED, Instant.EPOCH, ""));
        var second = commit(List.of(new Change.PutTask(preparing)));
        awaitUpdate(second);

        // An update is deferred for one heartbeat interval.
        assertThat(peer.taken.getFirst().hasHeartbeat()).isTrue();
        var reached = new CountDownLatch(1);
        loop.post(new Message.Fence(reached::countDown));
        Await.until("the loop has read its queue", LIMIT, () -> reached.getCount() == 0);
        assertThat(applied).isEqualTo(first);
        session.recordApplied(second);
        Await.until("the second revision counts", LIMIT, () -> applied.equals(second));
    }

    private AgentSession startSession() throws Exception {
        loop.start();
        store.start(new Publisher(loop));
        loop.awaitLeading(LIMIT);
        var description = store.state().nodes().get(NODE).orElseThrow().description();
        loop.post(new Message.SessionStarted(NODE, 1, description, "192.0.2.1", false));
        var node = new AgentSession.ConnectedNode(NODE, false, "192.0.2.1", LogFormat.HIGHEST);
        var session = new AgentSession(
                node, 1, publisher, loop, new UpdatePermits(1), new Outbox<>(peer), _ -> Optional.empty());
        Thread.ofVirtual().start(session::run);
        return session;
    }

    private Tick observe(Observed observed) {
        Optional.ofNullable(observed.nodes().get(NODE)).ifPresent(node -> applied = node.applied());
        return new Tick(List.of(), Optional.empty());
    }

    private void awaitUpdate(Revision revision) {
        Await.until(
                "the update is sent",
                LIMIT,
                () -> peer.taken.stream()
                        .anyMatch(message -> message.getAssignments().getRevision() == revision.value()));
    }

    private Revision commit(List<Change> changes) {
        var before = publisher.state();
        var transaction = new Transaction(before.revision(), Instant.EPOCH, "test", List.of(), changes, List.of());
        publisher.applied(before, ((Applied.Ok) before.apply(transaction)).state(), transaction);
        return publisher.state().revision();
    }
}
