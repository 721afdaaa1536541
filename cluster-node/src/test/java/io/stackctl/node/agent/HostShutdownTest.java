package io.stackctl.node.agent;

import static io.stackctl.fixtures.AssignmentBuilder.task;
import static io.stackctl.node.agent.WorkerFixture.nodeState;
import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cluster.Phase;
import io.stackctl.fixtures.Await;
import io.stackctl.fixtures.node.FakeRuntime;
import io.stackctl.node.docker.ContainerState;
import io.stackctl.node.volume.agent.DirectTransfers;
import io.stackctl.node.wiring.AgentWiring;
import io.stackctl.wire.ReaderFormat;
import io.stackctl.wire.proto.AgentMessage;
import io.stackctl.wire.proto.ManagerMessage;
import io.stackctl.wire.proto.MembershipUpdate;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class HostShutdownTest {
    private static final Duration LONG = Duration.ofHours(1);

    @TempDir
    Path directory;

    private final FakeManager manager = new FakeManager();
    private WorkerFixture node;
    private Agent agent;

    @BeforeEach
    void runATask() throws Exception {
        node = new WorkerFixture(directory.resolve("secrets"));
        agent = new Agent(
                new Agent.Settings(WorkerFixture.OWNER, 1, ReaderFormat.NEWEST, ""),
                manager,
                node.worker,
                node.reporter,
                node.engine,
                _ -> {},
                Optional::empty,
                disk(),
                new AgentWiring(DirectTransfers.none()));
        agent.start();
        Await.until("a session", () -> manager.sessions() > 0);
        manager.send(nodeState(1).with(task("web")).build());
        node.await("web", Phase.RUNNING);
    }

    @AfterEach
    void close() {
        agent.close();
        node.close();
    }

    @Test
    void withoutALeaderTheNodeStopsItsTasksAndSavesWhy() throws Exception {
        manager.reachable = false;
        manager.endSession();

        agent.beginHostShutdown(new HostShutdown.Timeouts(Duration.ZERO, LONG, LONG, LONG))
                .run();
        Await.until("the state is saved", () -> Files.exists(directory.resolve("agent/state")));
        agent.close();

        assertThat(isRunning()).isFalse();
        assertThat(disk().read(WorkerFixture.OWNER.node())
                        .orElseThrow()
                        .statuses()
                        .values())
                .singleElement()
                .satisfies(status -> {
                    assertThat(status.phase()).isEqualTo(Phase.ORPHANED);
                    assertThat(status.error()).contains("its host was shut down");
                });
    }

    @Test
    void tasksRunUntilTheLeaderReleasesTheNodeAndNoneStarts() throws Exception {
        mayPowerOff(false);
        HostShutdown shutdown = agent.beginHostShutdown(new HostShutdown.Timeouts(LONG, LONG, LONG, LONG));
        var running = new FutureTask<>(() -> {
            shutdown.run();
            return true;
        });
        Thread.startVirtualThread(running);

        Await.until("the announcement", () -> manager.received.stream().anyMatch(AgentMessage::getHostShutdown));
        manager.endSession();
        Await.until(
                "the next leader learns of it",
                () -> manager.received.stream()
                        .anyMatch(message -> message.getHello().getHostShutdown()));
        manager.send(nodeState(2).with(task("web")).with(task("late")).build());
        node.await("late", Phase.ASSIGNED);
        assertThat(isRunning()).isTrue();
        mayPowerOff(true);
        running.get();
        agent.close();

        assertThat(isRunning()).isFalse();
        assertThat(node.engine.of("late")).isEmpty();
        Await.until(
                "the node says that it is down",
                () -> manager.received.stream()
                        .anyMatch(message ->
                                message.hasGoodbye() && message.getGoodbye().getBackWithinSeconds() == 0));
    }

    @Test
    void neitherAHungLeaderNorAHungEngineDelaysTheShutdownBeyondItsLimit() throws Exception {
        mayPowerOff(false);
        node.engine.hold(FakeRuntime.Verb.STOP);

        agent.beginHostShutdown(
                        new HostShutdown.Timeouts(LONG, Duration.ofMillis(100), Duration.ZERO, Duration.ofMillis(100)))
                .run();

        Await.until("the stop was tried", () -> node.engine.held(FakeRuntime.Verb.STOP) == 1);
        assertThat(isRunning()).isTrue();
    }

    @Test
    void aContainerThatSystemdStopsHasNotFinished() {
        var _ = agent.beginHostShutdown();

        node.engine.exit("web", 0);

        assertThat(node.await("web", Phase.ORPHANED).exitCode()).contains(0);
    }

    private void mayPowerOff(boolean allowed) {
        manager.send(ManagerMessage.newBuilder()
                .setMembership(MembershipUpdate.newBuilder()
                        .setFormats(ReaderFormat.NEWEST)
                        .setMayPowerOff(allowed))
                .build());
    }

    private LocalState disk() {
        return new LocalState(directory.resolve("agent/state"));
    }

    private boolean isRunning() {
        return node.engine.of("web").orElseThrow().condition() == ContainerState.Condition.RUNNING;
    }
}
