package io.stackctl.node.agent;

import static io.stackctl.node.agent.WorkerFixture.LIMIT;
import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.Status;
import io.stackctl.cluster.Feature;
import io.stackctl.cluster.NodeCondition.Kind;
import io.stackctl.cluster.reason.Advice;
import io.stackctl.fixtures.Await;
import io.stackctl.node.store.LogFormat;
import io.stackctl.node.volume.agent.DirectTransfers;
import io.stackctl.node.wiring.AgentWiring;
import io.stackctl.wire.ConditionReport;
import io.stackctl.wire.DecodeException;
import io.stackctl.wire.proto.AgentMessage;
import io.stackctl.wire.proto.Assignments;
import io.stackctl.wire.proto.ManagerMessage;
import io.stackctl.wire.proto.MembershipUpdate;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An agent sends the results of its checks to managers that can store them. */
@Tag("slow")
class ConditionReportTest {
    private final FakeManager manager = new FakeManager();
    private final WorkerFixture bench;
    private final Agent agent;
    private volatile Optional<Advice> dns = Optional.of(Advice.of("no server\n  responds"));

    ConditionReportTest(@TempDir Path directory) throws IOException {
        bench = new WorkerFixture(directory.resolve("secrets"));
        agent = new Agent(
                new Agent.Settings(WorkerFixture.OWNER, 1, LogFormat.HIGHEST, ""),
                manager,
                bench.worker,
                bench.reporter,
                bench.engine,
                _ -> {},
                Optional::empty,
                new LocalState(directory.resolve("agent/assignment")),
                new AgentWiring(DirectTransfers.none()));
        var often = Duration.ofMillis(1);
        agent.conditions().watch(Kind.DNS, often, () -> dns);
        agent.conditions().watch(Kind.ROUTES, often, () -> {
            throw new IllegalStateException("a bug that this test provokes");
        });
        agent.start();
        awaitSession(1);
    }

    @AfterEach
    void close() {
        agent.close();
        bench.close();
    }

    @Test
    void aProblemIsReportedToEachLeaderUntilItEnds() {
        sendFormat(Feature.MINIMUM_FORMAT);
        awaitProblems(Map.of(Kind.DNS, Advice.of("no server responds")));

        manager.endSession();
        awaitSession(2);
        // The second session may have sent its report already.
        do {
            manager.received.removeFirst();
        } while (!manager.received.getFirst().hasHello());
        sendFormat(Feature.MINIMUM_FORMAT);
        awaitProblems(Map.of(Kind.DNS, Advice.of("no server responds")));

        dns = Optional.empty();
        awaitProblems(Map.of());
    }

    @Test
    void aSessionReportsConditionsBeforeItLearnsTheClustersFormat() {
        awaitProblems(Map.of(Kind.DNS, Advice.of("no server responds")));
    }

    @Test
    void anAgentWorksForALeaderThatALostManagerHoldsAtThePreviousFormat() {
        sendFormat(Feature.MINIMUM_FORMAT - 1);
        manager.send(ManagerMessage.newBuilder()
                .setAssignments(Assignments.newBuilder()
                        .setSequence(1)
                        .setComplete(true)
                        .setRevision(7))
                .build());

        Await.until(
                "the assignments are applied",
                LIMIT,
                () -> agent.appliedRevision().value() == 7);
        assertThat(manager.sessions()).isEqualTo(1);
    }

    @Test
    void anAgentStaysAwayFromAnOlderClusterSoThatItsNodeIsSeenAsDown() {
        sendFormat(Feature.MINIMUM_FORMAT - 2);

        awaitLongPause();
    }

    @Test
    void anAgentStaysAwayFromALeaderThatCannotReadItsReports() {
        sendFormat(Feature.MINIMUM_FORMAT - 1);
        manager.failSession(Status.INVALID_ARGUMENT);

        awaitLongPause();
    }

    @Test
    void anAgentStaysAwayFromALeaderThatCannotReadItsHello() {
        manager.rejectsHello = true;
        manager.endSession();

        Await.until("the agent pauses", LIMIT, () -> agent.reconnectDelay().compareTo(Duration.ofMinutes(1)) >= 0);
        assertThat(manager.sessions()).isEqualTo(2);
    }

    @Test
    void anAgentReconnectsAtOnceAfterACurrentLeaderHasRejectedAMessage() {
        sendFormat(Feature.MINIMUM_FORMAT);
        manager.failSession(Status.INVALID_ARGUMENT);

        awaitSession(2);
    }

    private void awaitLongPause() {
        Await.until("the agent pauses", LIMIT, () -> agent.reconnectDelay().compareTo(Duration.ofMinutes(1)) >= 0);
        assertThat(agent.connected()).isFalse();
        assertThat(manager.sessions()).isEqualTo(1);
    }

    private void awaitSession(int number) {
        Await.until(
                "the session is open",
                LIMIT,
                () -> manager.received.stream().filter(AgentMessage::hasHello).count() == number);
    }

    private void sendFormat(int format) {
        var membership = MembershipUpdate.newBuilder().setFormats(format).setHeartbeatMillis(20);
        manager.send(ManagerMessage.newBuilder().setMembership(membership).build());
    }

    private void awaitProblems(Map<Kind, Advice> expected) {
        Await.until("the agent reports " + expected, LIMIT, () -> {
            bench.clock.pass(Duration.ofSeconds(1));
            return latest().filter(report -> !report.undecided().contains(Kind.DNS))
                    .map(ConditionReport::problems)
                    .equals(Optional.of(expected));
        });
        // The agent's own checks, such as that of the clock, may be undecided too.
        assertThat(latest().orElseThrow().undecided()).as("a broken check").contains(Kind.ROUTES);
    }

    private Optional<ConditionReport> latest() {
        var message = manager.received.stream()
                .map(AgentMessage::getDescribed)
                .filter(described -> described.hasConditions())
                .reduce((_, later) -> later);
        try {
            return message.isEmpty()
                    ? Optional.empty()
                    : Optional.of(ConditionReport.fromMessage(message.get().getConditions()));
        } catch (DecodeException damaged) {
            throw new AssertionError(damaged);
        }
    }
}
