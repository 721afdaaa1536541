package io.stackctl.node.store;

import io.grpc.ManagedChannel;
import io.grpc.Server;
import io.grpc.inprocess.InProcessChannelBuilder;
import io.grpc.inprocess.InProcessServerBuilder;
import io.grpc.stub.StreamObserver;
import io.stackctl.fixtures.NodeBuilder;
import io.stackctl.fixtures.node.MemoryStore;
import io.stackctl.node.control.leader.Peers;
import io.stackctl.node.control.registry.ImageDigests;
import io.stackctl.node.store.transport.PeerChannels;
import io.stackctl.node.trust.Caller;
import io.stackctl.node.wiring.ControlPlane;
import io.stackctl.wire.NodeCodec;
import io.stackctl.wire.proto.AgentMessage;
import io.stackctl.wire.proto.AgentsGrpc;
import io.stackctl.wire.proto.Heartbeat;
import io.stackctl.wire.proto.Hello;
import io.stackctl.wire.proto.ManagerMessage;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * A worker's session with a manager that never notices that it lost leadership, as after a pause of its host. The
 * manager's own log is in memory, but its quorum checks go to a real Raft group.
 */
final class StaleLeaderSession implements AutoCloseable, StreamObserver<ManagerMessage> {
    private static final Duration LIMIT = RaftGroup.TIMEOUT;

    private final List<Long> acknowledged = new CopyOnWriteArrayList<>();
    private final AtomicInteger signsOfLife = new AtomicInteger();
    private final ControlPlane manager;
    private final Server server;
    private final ManagedChannel channel;
    private final StreamObserver<AgentMessage> session;

    StaleLeaderSession(RaftGroup.Member member) throws Exception {
        var quorum = new OnlyAsked(member.peer(), member.quorum());
        var peers = new Peers(member.peer(), () -> Optional.of(quorum), PeerChannels.NONE, Optional.empty());
        manager = new ControlPlane(
                new MemoryStore(), peers, new ImageDigests((_, _) -> Optional.empty()), Optional::empty, _ -> {});
        var name = UUID.randomUUID().toString();
        var builder = InProcessServerBuilder.forName(name).intercept(Caller.local());
        manager.services().forEach(builder::addService);
        server = builder.build().start();
        manager.start();
        manager.initializeCluster(ClusterBootstrap.by(member.peer()), LIMIT);
        channel = InProcessChannelBuilder.forName(name).build();
        session = AgentsGrpc.newStub(channel).session(this);
        var description = NodeBuilder.node("worker", 1 << 30, Instant.EPOCH).description();
        session.onNext(AgentMessage.newBuilder()
                .setHello(Hello.newBuilder()
                        .setNodeId(member.peer().node().value())
                        .setIncarnation(1)
                        .setDescription(
                                NodeCodec.toMessage(description).toBuilder().setFormats(LogFormat.HIGHEST)))
                .build());
    }

    /** Sends a heartbeat that requests an acknowledgment, as agents with leased tasks do. */
    void beat(long number) {
        session.onNext(AgentMessage.newBuilder()
                .setHeartbeat(Heartbeat.newBuilder().setNumber(number))
                .build());
    }

    /** Returns the heartbeats that the manager reported as confirmed by a quorum. */
    List<Long> acknowledged() {
        return List.copyOf(acknowledged);
    }

    /** Returns the number of the manager's own heartbeats, which do not renew leases. */
    int signsOfLife() {
        return signsOfLife.get();
    }

    @Override
    public void onNext(ManagerMessage message) {
        if (message.hasHeartbeat()) {
            if (message.getHeartbeat().getNumber() == 0) {
                signsOfLife.incrementAndGet();
            } else {
                acknowledged.add(message.getHeartbeat().getNumber());
            }
        }
    }

    @Override
    public void onError(Throwable cause) {}

    @Override
    public void onCompleted() {}

    @Override
    public void close() {
        channel.shutdownNow();
        server.shutdownNow();
        manager.close();
    }

    /**
     * Passes quorum checks to the group, but never changes the group's voters, regardless of this manager's own log.
     */
    private record OnlyAsked(Peer self, Quorum group) implements Quorum {
        @Override
        public Optional<Peer> leader() {
            return Optional.of(self);
        }

        @Override
        public List<Peer> voters() {
            return List.of(self);
        }

        @Override
        public List<Peer> possibleVoters() {
            return List.of(self);
        }

        @Override
        public boolean wasRemovedByRecovery(Peer other) {
            return false;
        }

        @Override
        public List<Peer> responsiveVoters() {
            return List.of(self);
        }

        @Override
        public ChangeResult add(Peer voter, Duration limit) {
            return new ChangeResult.NotLeader();
        }

        @Override
        public ChangeResult remove(Peer voter, Duration limit) {
            return new ChangeResult.NotLeader();
        }

        @Override
        public boolean transferLeadership(Duration limit) {
            return false;
        }

        @Override
        public ChangeResult forceSingleVoter() {
            return new ChangeResult.NotLeader();
        }

        @Override
        public boolean awaitFresh(Duration limit) throws InterruptedException {
            return group.awaitFresh(limit);
        }

        @Override
        public boolean confirmLeadership(Duration limit) throws InterruptedException {
            return group.confirmLeadership(limit);
        }
    }
}
