package io.stackctl.node.agent;

import static io.stackctl.fixtures.AssignmentBuilder.task;
import static io.stackctl.node.agent.WorkerFixture.LIMIT;
import static io.stackctl.node.agent.WorkerFixture.nodeState;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.stackctl.cluster.Desired;
import io.stackctl.cluster.Feature;
import io.stackctl.cluster.Phase;
import io.stackctl.cluster.Status;
import io.stackctl.cluster.reason.ListeningPorts;
import io.stackctl.fixtures.AssignmentBuilder;
import io.stackctl.fixtures.Await;
import io.stackctl.fixtures.NodeStateBuilder;
import io.stackctl.node.agent.process.OpenPorts;
import io.stackctl.node.docker.ContainerState;
import io.stackctl.node.docker.ContainerState.Condition;
import io.stackctl.node.volume.agent.DirectTransfers;
import io.stackctl.node.wiring.AgentWiring;
import io.stackctl.spec.FileReference;
import io.stackctl.spec.PortSpec;
import io.stackctl.view.AssignedFile.ContentKey;
import io.stackctl.view.AssignedFile.Kind;
import io.stackctl.view.Comparisons;
import io.stackctl.view.DesiredNodeState;
import io.stackctl.view.NodeStateDelta;
import io.stackctl.wire.DesiredNodeStateCodec;
import io.stackctl.wire.proto.AgentMessage;
import io.stackctl.wire.proto.ContentKindMessage;
import io.stackctl.wire.proto.ContentPiece;
import io.stackctl.wire.proto.Hello;
import io.stackctl.wire.proto.PhaseMessage;
import io.stackctl.wire.proto.ResumePoint;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class AgentTest {
    @TempDir
    Path directory;

    private final FakeManager manager = new FakeManager();
    private final List<Long> served = new CopyOnWriteArrayList<>();
    private final AtomicInteger refused = new AtomicInteger();
    private volatile boolean planeWorks = true;
    private WorkerFixture bench;
    private Agent agent;

    @BeforeEach
    void open() {
        bench = new WorkerFixture(directory.resolve("secrets"));
        agent = newAgent();
    }

    @AfterEach
    void close() {
        agent.close();
        bench.close();
    }

    private Agent newAgent() {
        return new Agent(
                new Agent.Settings(WorkerFixture.OWNER, 1, Feature.MINIMUM_FORMAT, ""),
                manager,
                bench.worker,
                bench.reporter,
                bench.engine,
                this::serve,
                Optional::empty,
                new LocalState(directory.resolve("agent/picture")),
                new AgentWiring(DirectTransfers.none()));
    }

    private void serve(DesiredNodeState nodeState) throws IOException {
        if (!planeWorks) {
            refused.incrementAndGet();
            throw new IOException("port 80 is taken");
        }
        served.add(nodeState.revision().value());
    }

    @Test
    void aSessionBeginsWithWhoTheNodeIs() throws IOException {
        agent.start();

        var hello = received(AgentMessage::hasHello).getHello();
        assertThat(hello.getNodeId()).isEqualTo("node-1");
        assertThat(hello.getDescription().getEngine().getVersion()).isEqualTo("28.0.0");
        assertThat(hello.getRevision()).isZero();
    }

    @Test
    void aNodeStateIsWorkedOnServedAndReported() throws IOException {
        agent.start();
        received(AgentMessage::hasHello);

        manager.send(nodeState(7).with(task("t1")).build());

        received(message -> reports(message, PhaseMessage.PHASE_RUNNING));
        assertThat(received(AgentMessage::hasApplied).getApplied().getRevision())
                .isEqualTo(7);
        assertThat(served).containsExactly(7L);
    }

    @Test
    void aSessionReportsPortsBeforeItLearnsTheClustersFormat() throws IOException {
        bench.openPorts = Optional.of(new OpenPorts(Set.of(80), Set.of()));
        var port = new PortSpec(
                80, Optional.of(80), PortSpec.Protocol.TCP, PortSpec.PublishMode.INGRESS, Optional.empty());
        agent.start();
        received(AgentMessage::hasHello);

        manager.send(nodeState(1).with(task("t1").port(port)).build());

        AgentMessage running = received(message -> reports(message, PhaseMessage.PHASE_RUNNING));
        assertThat(running.getReports().getReports(0).getStatus().getOpenPortsList())
                .containsExactly(80);
    }

    @Test
    void aPortThatOpenedOnDemandIsStillIncidentalAfterARestart() throws IOException {
        bench.openPorts = Optional.of(new OpenPorts(Set.of(80), Set.of()));
        var port = new PortSpec(
                80, Optional.of(80), PortSpec.Protocol.TCP, PortSpec.PublishMode.INGRESS, Optional.empty());
        DesiredNodeState desired = nodeState(1).with(task("t1").port(port)).build();
        bench.follow(nodeState(1).with(task("t1").port(port)));
        var onDemand = new ListeningPorts(List.of(80), List.of(), List.of(), List.of(80), List.of(), List.of(), false);
        Status saved = bench.await("t1", Phase.RUNNING).withPorts(onDemand);
        agent.close();
        bench.restartWorker();
        new LocalState(directory.resolve("agent/picture"))
                .write(desired, Map.of(desired.tasks().keySet().iterator().next(), saved));
        bench.openPorts = Optional.of(new OpenPorts(Set.of(80, 81), Set.of()));

        agent = newAgent();
        agent.start();
        Await.until("a session", LIMIT, () -> manager.received.stream().anyMatch(AgentMessage::hasHello));
        manager.send(desired);

        ListeningPorts observed = Await.value(
                "the ports are checked again",
                LIMIT,
                () -> bench.status("t1")
                        .map(Status::ports)
                        .filter(ports -> ports.open().contains(81)));
        assertThat(observed.incidental()).containsExactly(80);
    }

    @Test
    void whatChangedIsAddedToTheNodeStateBefore() throws IOException {
        agent.start();
        received(AgentMessage::hasHello);
        var first = nodeState(1).with(task("t1")).build();
        manager.send(first);

        manager.send(first, nodeState(2).with(task("t1")).with(task("t2")).build());

        bench.await("t1", Phase.RUNNING);
        bench.await("t2", Phase.RUNNING);
    }

    @Test
    void aNewSessionResumesFromTheLastPointAndKeepsItsTasks() throws IOException {
        agent.start();
        assertThat(hello(1).hasResumePoint()).isTrue();
        var point = ResumePoint.newBuilder().setRevision(1).build();
        var first = nodeState(1).with(task("t1")).build();
        manager.send(DesiredNodeStateCodec.toMessage(first).setResumePoint(point));
        bench.await("t1", Phase.RUNNING);

        manager.endSession();
        assertThat(hello(2).getResumePoint()).isEqualTo(point);
        var second = nodeState(2).with(task("t1")).with(task("t2")).build();
        manager.send(DesiredNodeStateCodec.toMessage(NodeStateDelta.between(first, second, Comparisons.UNCACHED))
                .setRevision(2)
                .setResumed(true));

        bench.await("t2", Phase.RUNNING);
        assertThat(bench.status("t1").orElseThrow().phase()).isEqualTo(Phase.RUNNING);
        manager.endSession();
        assertThat(hello(3).getResumePoint())
                .as("the last assignments had no point")
                .isEqualTo(ResumePoint.getDefaultInstance());
    }

    @Test
    void resumedAssignmentsAreRefusedByAnAgentThatOfferedNoPoint() throws IOException {
        agent.start();
        hello(1);
        var delta = NodeStateDelta.between(
                nodeState(1).build(), nodeState(2).with(task("t1")).build(), Comparisons.UNCACHED);

        manager.send(DesiredNodeStateCodec.toMessage(delta).setRevision(2).setResumed(true));

        hello(2);
        assertThat(bench.status("t1")).isEmpty();
    }

    private Hello hello(int session) {
        return Await.value(
                "the agent greets",
                LIMIT,
                () -> manager.received.stream()
                        .filter(AgentMessage::hasHello)
                        .map(AgentMessage::getHello)
                        .skip(session - 1L)
                        .findFirst());
    }

    @Test
    void aContentThatComesInPiecesIsPutTogether() throws IOException {
        agent.start();

        var owner = Files.getAttribute(directory, "unix:uid").toString();
        var group = Files.getAttribute(directory, "unix:gid").toString();
        manager.send(nodeState(1)
                .with(task("t1")
                        .file(
                                new ContentKey(Kind.CONFIG, "config-1"),
                                new FileReference("site", Optional.empty(), "/site", owner, group, 0444)))
                .build());

        manager.send(piece(0, "hello "));
        bench.awaitMessage("t1", "waiting for the content of config site");
        manager.send(piece(6, "world"));

        bench.await("t1", Phase.RUNNING);
        assertThat(bench.engine.orderOf("t1").files().getFirst().source()).hasContent("hello world");
    }

    private static ContentPiece piece(int offset, String text) {
        return ContentPiece.newBuilder()
                .setKind(ContentKindMessage.CONTENT_KIND_CONFIG)
                .setId("config-1")
                .setSize("hello world".length())
                .setOffset(offset)
                .setContent(ByteString.copyFromUtf8(text))
                .build();
    }

    @Test
    void aGapInTheSequenceEndsTheSessionAndANewOneBegins() throws IOException {
        agent.start();
        received(AgentMessage::hasHello);
        var first = nodeState(1).build();
        manager.send(first);
        manager.skipSequence();

        manager.send(first, nodeState(3).with(task("t1")).build());

        Await.until("a second session", LIMIT, () -> manager.sessions() == 2);
        assertThat(bench.engine.of("t1")).isEmpty();
    }

    @Test
    void everyStatusIsReportedAgainInANewSession() throws IOException {
        agent.start();
        received(AgentMessage::hasHello);
        manager.send(nodeState(1).with(task("t1")).build());
        received(message -> reports(message, PhaseMessage.PHASE_RUNNING));
        manager.received.clear();

        manager.endSession();

        received(message -> reports(message, PhaseMessage.PHASE_RUNNING));
    }

    @Test
    void reportsThatWereNotAcceptedAreSentAgainInTheNextSession() throws IOException {
        manager.accepting = false;
        agent.start();
        received(AgentMessage::hasHello);
        manager.send(nodeState(1).with(task("t1")).build());
        bench.await("t1", Phase.RUNNING);
        received(AgentMessage::hasReports);
        manager.received.clear();

        manager.accepting = true;
        manager.endSession();

        received(message -> reports(message, PhaseMessage.PHASE_RUNNING));
    }

    @Test
    void aSilentAgentStillReportsThatItIsThere() throws IOException {
        agent.start();

        received(AgentMessage::hasHeartbeat);
    }

    @Test
    void aManagerOfAnotherClusterIsNotFollowed() throws IOException {
        manager.belongTo("cluster-2");
        agent.start();
        received(AgentMessage::hasHello);
        manager.send(nodeState(1).with(task("t1")).build());

        Await.until("the agent reconnects", LIMIT, () -> manager.sessions() > 1);
        assertThat(bench.engine.of("t1")).isEmpty();
    }

    @Test
    void namesAndPortsAreServedFromDiskBeforeAManagerIsReached() throws IOException {
        agent.start();
        received(AgentMessage::hasHello);
        manager.send(nodeState(9).with(task("t1")).build());
        bench.await("t1", Phase.RUNNING);
        received(AgentMessage::hasApplied);
        Await.until("the status is on disk", LIMIT, this::runningIsKept);
        agent.close();
        bench.restartWorker();
        manager.reachable = false;
        manager.received.clear();
        served.clear();

        agent = newAgent();
        agent.start();

        bench.await("t1", Phase.RUNNING);
        Await.until("the saved state is applied", LIMIT, () -> served.equals(List.of(9L)));
        assertThat(bench.engine.starts("t1")).isEqualTo(1);
        manager.reachable = true;
        assertThat(received(AgentMessage::hasHello).getHello().getRevision()).isEqualTo(9);
    }

    /**
     * Older state comes from a manager with an outdated disk, or one that a recovery excluded. A recovered manager may
     * lack the latest revisions.
     */
    @Test
    void aNodeStateOfAnEarlierTimeIsNotAppliedAlsoAfterARestart() throws IOException {
        agent.start();
        received(AgentMessage::hasHello);
        manager.send(nodeState(9).with(task("t1")).build(), 9);
        bench.await("t1", Phase.RUNNING);
        Await.until("the status is on disk", LIMIT, this::runningIsKept);
        agent.close();
        bench.restartWorker();
        int before = manager.sessions();
        agent = newAgent();
        agent.start();
        Await.until("a session", LIMIT, () -> manager.sessions() > before);

        manager.send(nodeState(5).build(), 5);

        Await.until("the agent tries another manager", LIMIT, () -> manager.sessions() > before + 1);
        assertThat(manager.outdated.get()).isPositive();
        bench.await("t1", Phase.RUNNING);
        assertThat(served).doesNotContain(5L);

        manager.send(nodeState(8).with(task("t1")).with(task("t2")).build(), 10_000_008);
        bench.await("t2", Phase.RUNNING);
    }

    /**
     * Managers wait until every node has removed a task from DNS and load balancing, but not for a node that is down.
     */
    @Test
    void aNodeThatComesBackStopsNoTaskToWhichItStillSendsItself() throws IOException {
        var old = task("t1").on("front", "10.0.0.5");
        var next = task("t2").on("front", "10.0.0.6");
        agent.start();
        received(AgentMessage::hasHello);
        manager.send(served(1, old).with(old).build());
        bench.await("t1", Phase.RUNNING);
        Await.until("the status is on disk", LIMIT, this::runningIsKept);
        agent.close();
        bench.restartWorker();
        manager.received.clear();
        agent = newAgent();
        agent.start();
        received(AgentMessage::hasApplied);

        planeWorks = false;
        manager.send(
                served(2, next).with(old.desired(Desired.SHUTDOWN)).with(next).build());
        Await.until("the agent keeps retrying the load balancer update", LIMIT, () -> refused.get() > 2);
        assertThat(bench.engine.of("t1")).map(ContainerState::condition).contains(Condition.RUNNING);

        planeWorks = true;
        bench.await("t1", Phase.SHUTDOWN);
        bench.await("t2", Phase.RUNNING);
    }

    private static NodeStateBuilder served(long revision, AssignmentBuilder task) {
        return nodeState(revision).network("front", "10.0.0.0/24").serving(80, task);
    }

    private boolean runningIsKept() {
        try {
            return new LocalState(directory.resolve("agent/picture"))
                    .read(WorkerFixture.NODE)
                    .flatMap(kept -> Optional.ofNullable(kept.statuses().get(WorkerFixture.key("t1"))))
                    .filter(status -> status.phase() == Phase.RUNNING)
                    .isPresent();
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    @Test
    void aRevisionCountsAsAppliedOnlyWhenNamesAndPortsFollowIt() throws IOException {
        planeWorks = false;
        agent.start();
        received(AgentMessage::hasHello);
        manager.send(nodeState(3).with(task("t1")).build());
        received(message -> reports(message, PhaseMessage.PHASE_RUNNING));
        assertThat(manager.received).noneMatch(AgentMessage::hasApplied);

        planeWorks = true;

        assertThat(received(AgentMessage::hasApplied).getApplied().getRevision())
                .isEqualTo(3);
    }

    @Test
    void anEngineThatDisappearsIsReported() throws IOException {
        agent.start();
        received(AgentMessage::hasHello);
        manager.send(nodeState(1).with(task("t1")).build());
        bench.await("t1", Phase.RUNNING);

        bench.engine.goDown("killed");

        // A description with the host's networks may arrive first.
        var described = received(message -> message.hasDescribed()
                        && !message.getDescribed().getDescription().hasEngine())
                .getDescribed()
                .getDescription();
        assertThat(described.getMemoryBytes()).isPositive();
    }

    @Test
    void aCleanStopIsAnnouncedAndLeavesContainersAlone() throws IOException {
        agent.start();
        received(AgentMessage::hasHello);
        manager.send(nodeState(1).with(task("t1")).build());
        bench.await("t1", Phase.RUNNING);

        agent.close();

        received(AgentMessage::hasGoodbye);
        assertThat(bench.engine.of("t1")).isPresent();
    }

    @Test
    void theLinesOfATaskArePublished() throws IOException {
        agent.start();
        received(AgentMessage::hasHello);
        manager.send(nodeState(1).with(task("t1")).build());
        bench.await("t1", Phase.RUNNING);
        bench.engine.write("t1", "one", false);
        bench.engine.write("t1", "two", true);

        manager.requestLogs("t1");

        Await.until(
                "the end of the log stream",
                LIMIT,
                () -> manager.chunks.stream().anyMatch(chunk -> chunk.getLinesCount() == 0));
        var lines = manager.chunks.stream()
                .flatMap(chunk -> chunk.getLinesList().stream())
                .toList();
        assertThat(lines).extracting(line -> line.getText().toStringUtf8()).containsExactly("one", "two");
        assertThat(lines.getLast().getStderr()).isTrue();
        assertThat(manager.chunks.getLast().getError()).isEmpty();
    }

    @Test
    void linesThatCannotBeHadAreExplainedAtTheEnd() throws IOException {
        agent.start();
        received(AgentMessage::hasHello);
        manager.send(nodeState(1).build());

        manager.requestLogs("t9");

        Await.until("the end of the log stream", LIMIT, () -> !manager.chunks.isEmpty());
        assertThat(manager.chunks.getLast().getError()).isEqualTo("task t9 is not on node node-1");
    }

    @Test
    void whatIsKeptOnDiskIsForTheDaemonAlone() throws IOException {
        agent.start();
        received(AgentMessage::hasHello);
        manager.send(nodeState(1).with(task("t1")).build());
        received(AgentMessage::hasApplied);

        assertThat(Files.getAttribute(directory.resolve("agent/picture"), "unix:mode"))
                .isEqualTo(0100600);
    }

    private static boolean reports(AgentMessage message, PhaseMessage phase) {
        return message.getReports().getReportsList().stream()
                .anyMatch(report -> report.getStatus().getPhase() == phase);
    }

    private AgentMessage received(Predicate<AgentMessage> wanted) {
        return Await.value(
                "the manager receives the message",
                LIMIT,
                () -> Optional.<AgentMessage>empty()
                        .or(() -> manager.received.stream().filter(wanted).findFirst()));
    }
}
