package io.stackctl.node.agent;

import static io.stackctl.fixtures.AssignmentBuilder.task;
import static io.stackctl.node.agent.WorkerFixture.LIMIT;
import static io.stackctl.node.agent.WorkerFixture.nodeState;
import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cluster.Desired;
import io.stackctl.cluster.Phase;
import io.stackctl.cluster.Revision;
import io.stackctl.fixtures.Await;
import io.stackctl.fixtures.NodeStateBuilder;
import io.stackctl.fixtures.node.FakeRuntime.Verb;
import io.stackctl.node.dataplane.DataPlane;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A node whose engine or kernel is slow, as when many stacks start at once. */
class BusyNodeTest {
    private static final String WAITING = "DNS and load balancer updates";

    private final List<Revision> confirmed = new CopyOnWriteArrayList<>();
    private final Semaphore kernel = new Semaphore(1);
    private final WorkerFixture node;
    private final DesiredStateApplier applier;
    private volatile boolean kernelRefuses;

    BusyNodeTest(@TempDir Path directory) {
        node = new WorkerFixture(directory.resolve("secrets"));
        DataPlane plane = _ -> {
            kernel.acquire();
            kernel.release();
            if (kernelRefuses) {
                throw new IOException("refused");
            }
        };
        var disk = new LocalState(directory.resolve("assignment"));
        applier = new DesiredStateApplier(node.worker, node.reporter, plane, disk, confirmed::add);
        applier.start();
    }

    @AfterEach
    void close() {
        applier.close();
        node.close();
    }

    @Test
    void aTaskStartsOnlyOnceItsNodeHasAppliedTheStateThatLetsItRun() {
        send(withTask(1, Desired.READY));
        awaitConfirmed(1);
        startWithSlowKernel();
        assertThat(node.engine.starts("t1")).isZero();

        kernel.release();

        node.await("t1", Phase.RUNNING);
    }

    @Test
    void theWaitHasALimit() {
        startWithSlowKernel();

        node.clock.pass(Duration.ofMinutes(1));

        node.await("t1", Phase.RUNNING);
    }

    @Test
    void aWaitingTaskCanBeStopped() {
        startWithSlowKernel();

        send(withTask(3, Desired.SHUTDOWN));

        node.await("t1", Phase.SHUTDOWN);
        assertThat(node.engine.starts("t1")).isZero();
    }

    @Test
    void aTaskWithoutANetworkDoesNotWait() {
        kernel.acquireUninterruptibly();
        send(nodeState(1).with(task("t1")));
        node.await("t1", Phase.RUNNING);
    }

    @Test
    void rulesThatTheKernelRefusesDoNotHoldATaskBack() {
        kernelRefuses = true;
        send(withTask(1, Desired.RUNNING));
        node.await("t1", Phase.RUNNING);
    }

    @Test
    void updatesAreAppliedWhileTheEngineWorksThroughManyNetworks() {
        node.engine.hold(Verb.NETWORK);
        send(nodeState(1).network("a", "10.0.1.0/24").network("b", "10.0.2.0/24"));
        Await.until("the engine creates a network", LIMIT, () -> node.engine.held(Verb.NETWORK) == 1);

        node.clock.pass(Duration.ofSeconds(3));
        node.engine.releaseOne(Verb.NETWORK);

        awaitConfirmed(1);
        Await.until("the engine creates the other", LIMIT, () -> node.engine.calls(Verb.NETWORK) == 2);
    }

    @Test
    void removingANetworkDelaysNoUpdate() {
        send(withTask(1, Desired.READY).network("unused", "10.0.2.0/24"));
        awaitConfirmed(1);
        node.await("t1", Phase.READY);
        node.engine.hold(Verb.NETWORK);
        send(withTask(2, Desired.READY));
        Await.until("the engine removes the network", LIMIT, () -> node.engine.held(Verb.NETWORK) == 1);

        send(withTask(3, Desired.RUNNING));

        awaitConfirmed(3);
        node.await("t1", Phase.RUNNING);
    }

    @Test
    void theManagersCanTellWhetherTheProcessOfAStartingTaskExists() {
        node.engine.hold(Verb.START);
        send(nodeState(1).with(task("t1").checked()));
        Await.until("the engine starts the container", LIMIT, () -> node.engine.held(Verb.START) == 1);
        assertThat(node.await("t1", Phase.STARTING).message()).isNotEqualTo("starting");

        node.engine.release(Verb.START);

        assertThat(node.awaitMessage("t1", "starting").message()).isEqualTo("starting");
    }

    private void startWithSlowKernel() {
        kernel.acquireUninterruptibly();
        send(withTask(2, Desired.RUNNING));
        node.awaitMessage("t1", WAITING);
    }

    private static NodeStateBuilder withTask(long revision, Desired desired) {
        return nodeState(revision)
                .network("front", "10.0.1.0/24")
                .with(task("t1").on("front", "10.0.1.5").desired(desired));
    }

    private void send(NodeStateBuilder state) {
        node.follow(state);
        applier.apply(state.build());
    }

    private void awaitConfirmed(long revision) {
        Await.until("revision " + revision + " is confirmed", LIMIT, () -> confirmed.contains(new Revision(revision)));
    }
}
