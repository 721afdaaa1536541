package io.stackctl.node.agent;

import static io.stackctl.fixtures.AssignmentBuilder.task;
import static io.stackctl.node.agent.WorkerFixture.LIMIT;
import static io.stackctl.node.agent.WorkerFixture.nodeState;
import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cluster.Feature;
import io.stackctl.cluster.Phase;
import io.stackctl.fixtures.Await;
import io.stackctl.fixtures.NodeStateBuilder;
import io.stackctl.fixtures.node.FakeRuntime.Verb;
import io.stackctl.node.docker.ContainerState;
import io.stackctl.node.volume.agent.DirectTransfers;
import io.stackctl.node.wiring.AgentWiring;
import io.stackctl.wire.proto.AgentMessage;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tasks with a 20 s lease. With the default 10 s grace period, they begin to stop 14 s after the last heartbeat. */
class LeaseTest {
    private static final Duration LEASE = Duration.ofSeconds(20);

    @TempDir
    Path directory;

    private final FakeManager manager = new FakeManager();
    private WorkerFixture bench;
    private Agent agent;

    @BeforeEach
    void open() throws IOException {
        bench = new WorkerFixture(directory.resolve("secrets"));
        agent = new Agent(
                new Agent.Settings(WorkerFixture.OWNER, 1, Feature.MINIMUM_FORMAT, ""),
                manager,
                bench.worker,
                bench.reporter,
                bench.engine,
                _ -> {},
                Optional::empty,
                new LocalState(directory.resolve("agent/picture")),
                new AgentWiring(DirectTransfers.none()));
    }

    @AfterEach
    void close() {
        agent.close();
        bench.close();
    }

    private void runs() throws IOException {
        agent.start();
        Await.until("a session", LIMIT, () -> manager.sessions() > 0);
        manager.send(both().build());
        bench.await("leased", Phase.RUNNING);
        bench.await("plain", Phase.RUNNING);
    }

    private static NodeStateBuilder both() {
        return nodeState(1).with(task("leased").lease(LEASE)).with(task("plain"));
    }

    private boolean running(String task) {
        return bench.engine
                .of(task)
                .filter(state -> state.condition() == ContainerState.Condition.RUNNING)
                .isPresent();
    }

    /** Waits for a heartbeat that was sent after this call, so that the renewal does not come from an earlier one. */
    private void awaitHeartbeat() {
        manager.received.clear();
        Await.until(
                "a heartbeat",
                LIMIT,
                () -> manager.received.stream()
                                .filter(AgentMessage::hasHeartbeat)
                                .count()
                        > 1);
    }

    private void loseManagers() {
        manager.confirms = false;
        awaitHeartbeat();
    }

    @Test
    void itRunsOnWhileHeartbeatsAreAcknowledged() throws IOException {
        runs();
        for (int i = 0; i < 10; i++) {
            bench.clock.pass(Duration.ofSeconds(10));
            awaitHeartbeat();
        }
        assertThat(running("leased")).isTrue();
        assertThat(bench.engine.starts("leased")).isEqualTo(1);
    }

    @Test
    void itIsStoppedInTimeWhenNoHeartbeatIsAcknowledgedAndOthersRunOn() throws IOException {
        runs();
        loseManagers();
        bench.clock.pass(Duration.ofSeconds(13));
        awaitHeartbeat();
        assertThat(running("leased")).isTrue();

        bench.clock.pass(Duration.ofSeconds(2));
        bench.worker.leases().renew(Duration.ZERO); // Too old to renew anything.

        wake();
        assertThat(bench.await("leased", Phase.ORPHANED).error())
                .hasValueSatisfying(why -> assertThat(why).contains("lease"));
        assertThat(running("leased")).isFalse();
        assertThat(running("plain")).isTrue();
    }

    /** The test clock jumps, but the lease keeper sleeps in real time and must be woken. */
    private void wake() {
        manager.send(both().build(), both().build());
    }

    @Test
    void aSessionIsNotEnoughToStartOne() throws IOException {
        manager.confirms = false;
        agent.start();
        Await.until("a session", LIMIT, () -> manager.sessions() > 0);
        manager.send(both().build());

        bench.await("plain", Phase.RUNNING);
        bench.awaitMessage("leased", "waiting for a manager to confirm this node's lease");
        assertThat(bench.engine.starts("leased")).isZero();

        manager.confirms = true;
        bench.await("leased", Phase.RUNNING);
    }

    @Test
    void aRenewalStartsNoTaskBeforeTheNewSessionHasReportedThatItIsStillWanted() throws IOException {
        manager.confirms = false;
        agent.start();
        Await.until("a session", LIMIT, () -> manager.sessions() > 0);
        manager.send(both().build());
        bench.awaitMessage("leased", "waiting for a manager to confirm this node's lease");

        // The managers may have replaced the task between the sessions.
        manager.endSession();
        Await.until("another session", LIMIT, () -> manager.sessions() > 1);
        manager.confirms = true;
        awaitHeartbeat();
        awaitHeartbeat();
        assertThat(bench.engine.starts("leased")).isZero();

        manager.send(both().build());
        bench.await("leased", Phase.RUNNING);
    }

    @Test
    void aDaemonThatStartsAfterTheEndOfTheLeaseStopsTheTaskFirst() throws IOException {
        runs();
        agent.close();
        bench.clock.pass(LEASE);
        manager.reachable = false;
        bench.restartWorker();
        bench.engine.hold(Verb.LIST); // Block the cleanup.

        bench.worker.resume(both().build(), Map.of());

        assertThat(running("leased")).isFalse();
        assertThat(running("plain")).isTrue();
        bench.engine.release(Verb.LIST);
        bench.await("leased", Phase.ORPHANED);
    }

    @Test
    void aDaemonThatStartsBeforeTheEndOfTheLeaseKeepsTheTaskUntilThen() throws IOException {
        runs();
        agent.close();
        bench.clock.pass(Duration.ofSeconds(10));
        bench.restartWorker();

        bench.worker.resume(both().build(), Map.of());
        bench.await("leased", Phase.RUNNING);
        assertThat(running("leased")).isTrue();

        bench.clock.pass(Duration.ofSeconds(5));
        bench.worker.resume(both().build(), Map.of());
        bench.await("leased", Phase.ORPHANED);
    }

    @Test
    void afterARebootNoLeaseHolds() throws IOException {
        runs();
        agent.close();
        bench.clock.reboot();
        bench.restartWorker();

        bench.worker.resume(both().build(), Map.of());

        assertThat(running("leased")).isFalse();
    }

    /** Restarts the daemon as a locked manager, which runs nothing on the node except the lease keeper. */
    private LockedLeases lock() throws IOException {
        agent.close();
        bench.worker.close();
        var leases = bench.context().leases();
        return LockedLeases.start(WorkerFixture.OWNER, bench.engine, disk(), leases, () -> Instant.EPOCH)
                .orElseThrow();
    }

    private LocalState disk() {
        return new LocalState(directory.resolve("agent/picture"));
    }

    private void awaitKept() {
        Await.until(
                "both statuses are on disk",
                LIMIT,
                () -> kept().filter(kept -> kept.statuses().size() == 2).isPresent());
    }

    private Optional<LocalState.SavedState> kept() {
        try {
            return disk().read(WorkerFixture.NODE);
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    @Test
    void aLockedManagerStopsTheTaskWhenItsLeaseIsOverAndReportsItOnceItIsUnlocked() throws IOException {
        runs();
        awaitKept();
        agent.close(); // Close first, or a final heartbeat would renew the lease at the later time.
        bench.clock.pass(LEASE);
        try (var locked = lock()) {
            Await.until("no leased task is left", LIMIT, () -> locked.tasks().isEmpty());
        }
        assertThat(running("leased")).isFalse();
        assertThat(running("plain")).isTrue();

        var kept = kept().orElseThrow();
        bench.restartWorker();
        bench.worker.resume(kept.nodeState(), kept.statuses());
        bench.await("leased", Phase.ORPHANED);
    }

    @Test
    void aLockedManagerKeepsTheTaskUntilThenUnlessItLeavesTheCluster() throws IOException {
        runs();
        awaitKept();
        try (var locked = lock()) {
            assertThat(locked.tasks()).hasSize(1);
            assertThat(running("leased")).isTrue();
            locked.stopAll();
            assertThat(running("leased")).isFalse();
            assertThat(running("plain")).isTrue();
        }
    }
}
