package io.stackctl.node.control.session;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.grpc.stub.ServerCallStreamObserver;
import io.stackctl.cluster.Serving;
import io.stackctl.fixtures.Await;
import io.stackctl.fixtures.SpecBuilder;
import io.stackctl.node.control.ControlPlaneFixture;
import io.stackctl.node.control.rpc.Outbox;
import io.stackctl.node.limits.Limits;
import io.stackctl.spec.ConfigSpec;
import io.stackctl.spec.FileReference;
import io.stackctl.spec.Immutable;
import io.stackctl.spec.StackSpec;
import io.stackctl.wire.SpecCodec;
import io.stackctl.wire.proto.Assignments;
import io.stackctl.wire.proto.ContentPiece;
import io.stackctl.wire.proto.DeployRequest;
import io.stackctl.wire.proto.ManagerMessage;
import io.stackctl.wire.proto.NamedContentMessage;
import io.stackctl.wire.proto.ResolveImageMessage;
import io.stackctl.wire.proto.ResumePoint;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Predicate;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Checks what a manager sends to a node. */
@Tag("slow")
final class AgentSessionTest {
    private ControlPlaneFixture world;

    @BeforeEach
    void start() throws Exception {
        world = new ControlPlaneFixture();
    }

    @AfterEach
    void stop() {
        world.close();
    }

    /** A stream whose receiver accepts only a fixed number of messages, like a host that lost power. */
    static final class Peer extends ServerCallStreamObserver<ManagerMessage> {
        final List<ManagerMessage> taken = new CopyOnWriteArrayList<>();
        private final int most;

        Peer(int most) {
            this.most = most;
        }

        @Override
        public void onNext(ManagerMessage message) {
            taken.add(message);
        }

        @Override
        public boolean isReady() {
            return taken.size() < most;
        }

        @Override
        public void onError(Throwable cause) {}

        @Override
        public void onCompleted() {}

        @Override
        public boolean isCancelled() {
            return false;
        }

        @Override
        public void setOnCancelHandler(Runnable handler) {}

        @Override
        public void setCompression(String compression) {}

        @Override
        public void setOnReadyHandler(Runnable handler) {}

        @Override
        public void disableAutoInboundFlowControl() {}

        @Override
        public void request(int count) {}

        @Override
        public void setMessageCompression(boolean enable) {}
    }

    @Test
    void aNodeThatDiesWhileSomethingLargeIsInTransitIsLostAsSoonAsAnyOther() throws Exception {
        // The send timeout would also end the session, but later.
        assertThat(ControlPlaneFixture.LIMIT).isLessThan(Limits.SEND_TIMEOUT);
        var session = world.session(new Outbox<>(new Peer(2)));
        var thread = Thread.ofVirtual().start(session::run);
        assertThat(thread.join(ControlPlaneFixture.LIMIT)).isTrue();
    }

    @Test
    void aSessionThatWaitsForASlotSendsHeartbeatsAndThenTheLatestState() {
        var slots = new UpdatePermits(1);
        var peer = new Peer(Integer.MAX_VALUE);
        var session = world.session(new Outbox<>(peer), slots);
        var thread = Thread.ofVirtual().unstarted(session::run);
        try (var _ = slots.request()) {
            thread.start();
            awaitMessage(session, peer, ManagerMessage::hasHeartbeat);
            deploy(ByteString.copyFromUtf8("small"));
            assertThat(peer.taken).noneMatch(ManagerMessage::hasAssignments);
        }
        var first = awaitMessage(session, peer, ManagerMessage::hasAssignments);
        session.end();
        thread.interrupt();

        assertThat(first.getAssignments().getTasksCount()).isOne();
    }

    @Test
    void aSessionThatEndsWhileWaitingGivesUpItsPlace() throws Exception {
        var slots = new UpdatePermits(1);
        var peer = new Peer(Integer.MAX_VALUE);
        var session = world.session(new Outbox<>(peer), slots);
        try (var _ = slots.request()) {
            var thread = Thread.ofVirtual().start(session::run);
            awaitMessage(session, peer, ManagerMessage::hasHeartbeat);
            session.end();
            assertThat(thread.join(ControlPlaneFixture.LIMIT)).isTrue();
        }
        try (var next = slots.request();
                var another = slots.request()) {
            assertThat(next.await(Duration.ZERO)).isTrue();
            assertThat(another.await(Duration.ZERO)).isFalse();
        }
    }

    @Test
    void aNodeResumesWithANewLeaderAndIsSentNothingThatItHas() throws Exception {
        deploySettled("small");
        var complete = firstAssignments(Optional.of(ResumePoint.getDefaultInstance()));
        assertThat(complete.getComplete()).isTrue();
        assertThat(complete.getContentsCount()).isOne();
        world.changeLeader();

        var resumed = firstAssignments(Optional.of(complete.getResumePoint()));

        assertThat(resumed.getResumed()).isTrue();
        assertThat(resumed.getComplete()).isFalse();
        assertThat(resumed.getTasksList()).isEmpty();
        assertThat(resumed.getContentsList()).isEmpty();
    }

    @Test
    void aNodeThatResumesIsSentWhatChangedSinceTheElection() throws Exception {
        var point =
                firstAssignments(Optional.of(ResumePoint.getDefaultInstance())).getResumePoint();
        world.changeLeader();
        deploySettled("small");

        var resumed = firstAssignments(Optional.of(point));

        assertThat(resumed.getResumed()).isTrue();
        assertThat(resumed.getTasksCount()).isOne();
        assertThat(resumed.getContents(0).getContent().toStringUtf8()).isEqualTo("small");
    }

    @Test
    void aNodeThatMissedAChangeBeforeTheElectionIsSentEverything() throws Exception {
        var point =
                firstAssignments(Optional.of(ResumePoint.getDefaultInstance())).getResumePoint();
        deploySettled("small");
        world.changeLeader();

        assertThat(firstAssignments(Optional.of(point)).getComplete()).isTrue();
    }

    @Test
    void aPointFromAnotherBuildOrHistoryIsNotTrusted() throws Exception {
        var point =
                firstAssignments(Optional.of(ResumePoint.getDefaultInstance())).getResumePoint();
        world.changeLeader();

        assertThat(firstAssignments(Optional.of(point)).getResumed()).isTrue();
        assertThat(List.of(
                        point.toBuilder().setOrigin("0.9.0/0"),
                        point.toBuilder().setAt(point.getAt() - 1),
                        point.toBuilder().setAt(point.getAt() + 1),
                        point.toBuilder().setRevision(-1),
                        point.toBuilder().setRevision(point.getRevision() + 1_000)))
                .allMatch(other -> firstAssignments(Optional.of(other.build())).getComplete());
    }

    @Test
    void noPointIsSentToAnOlderAgentOrWhileContentIsInTransit() {
        assertThat(firstAssignments(Optional.empty()).hasResumePoint()).isFalse();
        deploy(content());
        assertThat(firstAssignments(Optional.of(ResumePoint.getDefaultInstance()))
                        .hasResumePoint())
                .isFalse();
    }

    private void deploySettled(String content) {
        deploy(ByteString.copyFromUtf8(content));
        world.until(
                "the task serves",
                state -> state.tasks().values().allMatch(task -> task.serving() instanceof Serving.InRotation));
    }

    private Assignments firstAssignments(Optional<ResumePoint> offered) {
        var peer = new Peer(Integer.MAX_VALUE);
        var session = world.session(new Outbox<>(peer));
        offered.ifPresent(session::resumeFrom);
        var thread = Thread.ofVirtual().start(session::run);
        var first = awaitMessage(session, peer, ManagerMessage::hasAssignments);
        session.end();
        thread.interrupt();
        return first.getAssignments();
    }

    private static ManagerMessage awaitMessage(AgentSession session, Peer peer, Predicate<ManagerMessage> wanted) {
        return Await.value("a message", ControlPlaneFixture.LIMIT, () -> {
            session.messageHandled();
            return peer.taken.stream().filter(wanted).findFirst();
        });
    }

    @Test
    void aLargeConfigComesInPiecesBehindTheAssignments() {
        var content = content();
        deploy(content);
        var pieces = pieces(content.size());

        assertThat(pieces)
                .allSatisfy(
                        piece -> assertThat(piece.getContent().size()).isLessThanOrEqualTo(ContentChunks.CHUNK_BYTES));
        assertThat(ByteString.copyFrom(
                        pieces.stream().map(ContentPiece::getContent).toList()))
                .isEqualTo(content);
    }

    @Test
    void anEmptyConfigReachesTheAgent() {
        deploy(ByteString.EMPTY);
        var peer = new Peer(Integer.MAX_VALUE);
        var session = world.session(new Outbox<>(peer));
        var thread = Thread.ofVirtual().start(session::run);
        try {
            Await.until("the config", ControlPlaneFixture.LIMIT, () -> {
                session.messageHandled();
                return peer.taken.stream()
                        .anyMatch(message ->
                                message.hasPiece() || message.getAssignments().getContentsCount() > 0);
            });
        } finally {
            session.end();
            thread.interrupt();
        }
        assertThat(peer.taken).allMatch(message -> contentBytes(message) == 0);
    }

    /** Runs a session until the given number of content bytes has arrived. */
    private List<ContentPiece> pieces(int bytes) {
        var peer = new Peer(Integer.MAX_VALUE);
        var session = world.session(new Outbox<>(peer));
        var thread = Thread.ofVirtual().start(session::run);
        Await.until("the config", ControlPlaneFixture.LIMIT, () -> {
            session.messageHandled();
            return peer.taken.stream().mapToInt(AgentSessionTest::contentBytes).sum() == bytes;
        });
        session.end();
        thread.interrupt();
        return peer.taken.stream()
                .filter(ManagerMessage::hasPiece)
                .map(ManagerMessage::getPiece)
                .toList();
    }

    private static int contentBytes(ManagerMessage message) {
        return message.getPiece().getContent().size()
                + message.getAssignments().getContentsList().stream()
                        .mapToInt(content -> content.getContent().size())
                        .sum();
    }

    private static ByteString content() {
        var bytes = new byte[3 * ContentChunks.CHUNK_BYTES + 17];
        new Random(1).nextBytes(bytes);
        return ByteString.copyFrom(bytes);
    }

    private void deploy(ByteString content) {
        var reference = new FileReference("large", Optional.empty(), "/large", "0", "0", 0444);
        var web = SpecBuilder.service("demo_web").replicas(1).config(reference).build();
        var config = new ConfigSpec("large", Immutable.emptyMap(), Optional.empty(), Optional.empty());
        var none = List.<String>of();
        var stack = new StackSpec("demo", List.of(web), List.of(), List.of(), List.of(config), none, none, none);
        var _ = world.control()
                .deploy(DeployRequest.newBuilder()
                        .setRequestId("deploy")
                        .setStack(SpecCodec.toMessage(stack))
                        .addConfigContents(NamedContentMessage.newBuilder()
                                .setName("large")
                                .setContent(content))
                        .setResolveImage(ResolveImageMessage.RESOLVE_IMAGE_NEVER)
                        .build());
        world.until(
                "a task",
                state -> state.tasks().values().anyMatch(task -> task.node().isPresent()));
    }
}
