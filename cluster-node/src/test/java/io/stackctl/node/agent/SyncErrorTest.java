package io.stackctl.node.agent;

import static io.stackctl.node.agent.WorkerFixture.LIMIT;
import static io.stackctl.node.agent.WorkerFixture.nodeState;
import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.fixtures.Await;
import io.stackctl.fixtures.node.FakeRuntime.Verb;
import io.stackctl.node.dataplane.DataPlane;
import io.stackctl.node.limits.AgentLimits;
import io.stackctl.node.store.LogFormat;
import io.stackctl.node.volume.agent.DirectTransfers;
import io.stackctl.node.wiring.AgentWiring;
import io.stackctl.wire.proto.AgentMessage;
import io.stackctl.wire.proto.ManagerMessage;
import io.stackctl.wire.proto.MembershipUpdate;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A node that cannot apply an update reports the cause to its manager. */
class SyncErrorTest {
    private final FakeManager manager = new FakeManager();
    private final WorkerFixture bench;
    private final Agent agent;
    private volatile boolean kernelRefuses;

    SyncErrorTest(@TempDir Path directory) throws IOException {
        bench = new WorkerFixture(directory.resolve("secrets"));
        DataPlane plane = _ -> {
            if (kernelRefuses) {
                throw new IOException("nft -f - failed: Operation not supported\n   add rule");
            }
        };
        var disk = new LocalState(directory.resolve("agent/assignment"));
        agent = new Agent(
                new Agent.Settings(WorkerFixture.OWNER, 1, LogFormat.HIGHEST, ""),
                manager,
                bench.worker,
                bench.reporter,
                bench.engine,
                plane,
                Optional::empty,
                disk,
                new AgentWiring(DirectTransfers.none()));
        agent.start();
        Await.until(
                "the session is open", LIMIT, () -> manager.received.stream().anyMatch(AgentMessage::hasHello));
        var membership =
                MembershipUpdate.newBuilder().setFormats(LogFormat.HIGHEST).setHeartbeatMillis(20);
        manager.send(ManagerMessage.newBuilder().setMembership(membership).build());
    }

    @AfterEach
    void close() {
        agent.close();
        bench.close();
    }

    @Test
    void anErrorIsReportedUntilTheUpdateIsApplied() {
        kernelRefuses = true;
        manager.send(nodeState(1).build());
        awaitCause("nft -f - failed: Operation not supported add rule");

        kernelRefuses = false;

        awaitCause("");
    }

    @Test
    void aHangingEngineIsReportedUntilItResponds() {
        bench.engine.hold(Verb.NETWORK);
        manager.send(nodeState(1).network("front", "10.0.1.0/24").build());
        awaitCause("the Docker Engine does not finish setting up networks");

        bench.engine.release(Verb.NETWORK);

        awaitCause("");
    }

    @Test
    void aBriefErrorIsNotReported() {
        var status = new SyncStatus(bench.clock::uptime);
        status.failed("first");
        bench.clock.pass(AgentLimits.SYNC_ERROR_AFTER.minusMillis(1));
        status.failed("second");
        assertThat(status.cause()).isEmpty();

        bench.clock.pass(Duration.ofMillis(1));

        assertThat(status.cause()).isEqualTo("second");
    }

    private void awaitCause(String expected) {
        Await.until("the latest cause is '" + expected + "'", LIMIT, () -> {
            bench.clock.pass(Duration.ofSeconds(1));
            return manager.received.stream()
                    .filter(AgentMessage::hasDescribed)
                    .map(message -> message.getDescribed().getDescription().getSyncError())
                    .reduce((_, later) -> later)
                    .equals(Optional.of(expected));
        });
    }
}
