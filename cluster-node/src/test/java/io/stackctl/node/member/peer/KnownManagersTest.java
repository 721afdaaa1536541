package io.stackctl.node.member.peer;

import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.Channel;
import io.grpc.ConnectivityState;
import io.grpc.ManagedChannel;
import io.grpc.netty.NettyChannelBuilder;
import io.stackctl.cluster.ClusterId;
import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Node;
import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.Trust;
import io.stackctl.fixtures.Await;
import io.stackctl.node.io.EventLoops;
import io.stackctl.node.trust.Authority;
import io.stackctl.node.trust.Dialer;
import io.stackctl.node.trust.NodeCredentials;
import io.stackctl.node.trust.NodePort;
import io.stackctl.node.trust.PeerAddress;
import io.stackctl.node.trust.SigningRequest;
import io.stackctl.node.trust.Subject;
import io.stackctl.node.trust.TrustException;
import io.stackctl.wire.proto.MembershipUpdate;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class KnownManagersTest {
    private static final NodeId SELF = new NodeId("m3");
    private static final PeerAddress OWN = new PeerAddress("192.0.2.3", 2377);
    private static final Duration LIMIT = Duration.ofSeconds(20);

    @TempDir
    private Path directory;

    private final EventLoops loops = EventLoops.start(1);
    private ServerSocket other;

    @BeforeEach
    void listen() throws IOException {
        other = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
        other.setSoTimeout((int) LIMIT.toMillis());
    }

    @AfterEach
    void stop() throws IOException {
        other.close();
        loops.close();
    }

    private String address() {
        return "127.0.0.1:" + other.getLocalPort();
    }

    /**
     * Asserts that the channel connects to the other manager. A connection that sends data is the channel; one that
     * does not is only a probe.
     */
    private void assertRoutesThere(Channel channel) throws IOException {
        var _ = ((ManagedChannel) channel).getState(true);
        boolean spoke = false;
        while (!spoke) {
            try (var connection = other.accept()) {
                connection.setSoTimeout((int) LIMIT.toMillis());
                spoke = connection.getInputStream().read() >= 0;
            }
        }
    }

    private Dialer dialer() {
        return new Dialer(loops, credentials());
    }

    private static NodeCredentials credentials() {
        try {
            var authority = Authority.create(Instant.now());
            var request = SigningRequest.create();
            var chain = authority.issue(
                    request.encoded(),
                    new Subject(SELF, Node.Role.MANAGER, new ClusterId("c1")),
                    Trust.CERTIFICATE_LIFE,
                    Instant.now());
            return NodeCredentials.of(
                    request.withCertificate(chain),
                    authority.trust(Trust.CERTIFICATE_LIFE).root());
        } catch (TrustException e) {
            throw new AssertionError(e);
        }
    }

    private KnownManagers known(Optional<ManagedChannel> home) throws IOException {
        var managers = new KnownManagers(directory.resolve("managers"), () -> Optional.of(dialer()), home, _ -> {});
        managers.membershipReceived(MembershipUpdate.newBuilder()
                .setAddress(OWN.toString())
                .addAllManagers(List.of(OWN.toString(), address()))
                .build());
        return managers;
    }

    private static ManagedChannel channel() {
        return NettyChannelBuilder.forAddress("127.0.0.1", 1).usePlaintext().build();
    }

    /** During cluster initialization there is briefly no leader, and no other manager is known. */
    @Test
    void whatEndsWithTheManagerOnThisHostIsSentToItAlone() throws Exception {
        var home = channel();
        try (var managers = new KnownManagers(
                directory.resolve("managers"), () -> Optional.of(dialer()), Optional.of(home), _ -> {})) {
            managers.failed(Optional.empty());
            assertThat(managers.current()).isSameAs(home);
            managers.membershipReceived(MembershipUpdate.newBuilder()
                    .setAddress(OWN.toString())
                    .addAllManagers(List.of(OWN.toString(), address()))
                    .build());
            assertThat(managers.current()).isSameAs(home);
        }
    }

    /**
     * A manager that was down may never learn who the leader is. Its node would stay down while the leader waits for
     * it.
     */
    @Test
    void whereTheManagerOnThisHostKnowsNoLeaderAnotherIsQueriedAndThenItAgain() throws Exception {
        var home = channel();
        try (var managers = known(Optional.of(home))) {
            assertThat(managers.current()).isSameAs(home);
            assertThat(managers.remoteChannel()).isEmpty();

            managers.failed(Optional.empty());
            assertRoutesThere(managers.current());
            assertThat(managers.remoteChannel()).isPresent();

            managers.failed(Optional.empty());
            assertThat(managers.current()).isSameAs(home);
        }
    }

    @Test
    void aLeaderThatIsNamedIsQueriedNext() throws Exception {
        try (var managers = known(Optional.of(channel()))) {
            var _ = managers.current();
            managers.failed(Optional.of(address()));
            assertRoutesThere(managers.current());
        }
    }

    @Test
    void theConnectionToAFollowerIsKeptUntilALeaderIsFound() throws Exception {
        var credentials = credentials();
        var dialer = Optional.of(new Dialer(loops, credentials));
        var listen = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
        try (var follower = NodePort.open(listen, loops, credentials, () -> ClusterState.EMPTY, Instant::now);
                var managers =
                        new KnownManagers(directory.resolve("managers"), () -> dialer, Optional.empty(), _ -> {})) {
            var named = Optional.of("127.0.0.1:" + follower.port());
            managers.failed(named);
            var first = (ManagedChannel) managers.current();
            Await.until("a connection", LIMIT, () -> first.getState(true) == ConnectivityState.READY);

            managers.declined(named);
            assertThat(managers.current()).isSameAs(first);

            managers.declined(Optional.of(address()));
            assertRoutesThere(managers.current());
            assertThat(first.isShutdown()).isFalse();
            managers.membershipReceived(MembershipUpdate.getDefaultInstance());
            assertThat(first.isShutdown()).isTrue();
        }
    }

    @Test
    void aChannelThatNeverConnectedIsNotKept() throws Exception {
        try (var managers = known(Optional.empty())) {
            var unreachable = Optional.of("127.0.0.1:1");
            managers.failed(unreachable);
            var first = (ManagedChannel) managers.current();
            managers.declined(unreachable);

            assertThat(managers.current()).isNotSameAs(first);
            assertThat(first.isShutdown()).isTrue();
        }
    }

    /** Dialing them in turn takes so long that the remaining manager would mark the node down. */
    @Test
    void managersThatAreUnreachableAreNotQueriedWhileOneIsThere() throws Exception {
        try (var managers = known(Optional.empty())) {
            managers.membershipReceived(MembershipUpdate.newBuilder()
                    .setAddress(OWN.toString())
                    .addAllManagers(List.of("127.0.0.1:1", address(), "127.0.0.1:2"))
                    .build());
            for (int session = 0; session < 5; session++) {
                assertRoutesThere(managers.current());
                managers.failed(Optional.empty());
            }
        }
    }

    @Test
    void aFailedWriteKeepsTheSavedListAndIsRepeated() throws Exception {
        var file = directory.resolve("managers");
        try (var managers = known(Optional.empty())) {
            var obstacle = Files.createDirectories(directory.resolve("managers.new/obstacle"));
            managers.membershipReceived(
                    MembershipUpdate.newBuilder().addManagers(address()).build());
            assertThat(Files.readAllLines(file)).containsExactly(OWN.toString(), address());

            Files.delete(obstacle);
            Await.until("the list is saved", () -> {
                managers.retrySave();
                return file.toFile().length() == address().length() + 1;
            });
            assertThat(Files.readAllLines(file)).containsExactly(address());
        }
    }
}
