package io.stackctl.node.member.peer;

import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.Context;
import io.stackctl.cluster.ClusterId;
import io.stackctl.cluster.Node;
import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.Trust;
import io.stackctl.fixtures.Await;
import io.stackctl.node.io.EventLoops;
import io.stackctl.node.member.identity.NodeIdentity;
import io.stackctl.node.trust.Authority;
import io.stackctl.node.trust.Caller;
import io.stackctl.node.trust.Dialer;
import io.stackctl.node.trust.NodeCredentials;
import io.stackctl.node.trust.PeerAddress;
import io.stackctl.node.trust.SigningRequest;
import io.stackctl.node.trust.Subject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ManagerPeerChannelsTest {
    private static final ClusterId CLUSTER = new ClusterId("c1");
    private static final NodeId SELF = new NodeId("self");
    private static final NodeId OTHER = new NodeId("other");

    @TempDir
    private Path directory;

    private ManagerPeerChannels channels(EventLoops loops, NodeCredentials own, Optional<String> byState)
            throws IOException {
        var here = new PeerAddress("127.0.0.1", 2377);
        return new ManagerPeerChannels(
                new NodeIdentity(CLUSTER, SELF, 1, here, here),
                () -> Optional.of(new Dialer(loops, own)),
                _ -> byState,
                directory.resolve("data").resolve("peers"));
    }

    private ManagerPeerChannels channels(Supplier<Optional<String>> byState) throws IOException {
        return new ManagerPeerChannels(
                new NodeIdentity(CLUSTER, SELF, 1, new PeerAddress("0.0.0.0", 2377), new PeerAddress("", 2377)),
                Optional::empty,
                _ -> byState.get(),
                directory.resolve("peers"));
    }

    /** The state still has this manager's address from before it moved, and only the other managers can update it. */
    @Test
    void aManagerWithoutAFixedAddressLeavesItToTheOthersToSeeWhereItIs() throws Exception {
        try (var moved = channels(() -> Optional.of("192.0.2.3:2377"))) {
            assertThat(moved.ownAddress()).isEqualTo(":2377");
        }
        try (var other = channels(() -> Optional.of("192.0.2.3:2377"))) {
            var caller = new Caller.Member(OTHER, Node.Role.MANAGER, "192.0.2.33");
            Context.current().withValue(Caller.KEY, caller).run(() -> other.recordAddress(OTHER, ":2377"));
            assertThat(other.address(OTHER)).contains("192.0.2.33:2377");
        }
    }

    @Test
    void ofWhatAManagerReportedAndWhatTheStateSpecifiesTheNewerCounts() throws Exception {
        var state = new AtomicReference<>(Optional.of("192.0.2.1:2377"));
        try (var channels = channels(state::get)) {
            assertThat(channels.address(OTHER)).contains("192.0.2.1:2377");
            channels.recordAddress(OTHER, "192.0.2.2:2377");
            assertThat(channels.address(OTHER)).contains("192.0.2.2:2377");
            state.set(Optional.of("192.0.2.3:2377"));
            assertThat(channels.address(OTHER)).contains("192.0.2.3:2377");
        }
    }

    /**
     * Managers that all restart at once need saved addresses, because the state with their addresses comes from a
     * leader.
     */
    @Test
    void aManagerThatStartsFindsTheOthersBeforeItKnowsAnyState() throws Exception {
        var authority = Authority.create(Instant.now());
        var request = SigningRequest.create();
        var chain = authority.issue(
                request.encoded(),
                new Subject(SELF, Node.Role.MANAGER, CLUSTER),
                Trust.CERTIFICATE_LIFE,
                Instant.now());
        var own = NodeCredentials.of(
                request.withCertificate(chain),
                authority.trust(Trust.CERTIFICATE_LIFE).root());
        try (var loops = EventLoops.start(1)) {
            try (var first = channels(loops, own, Optional.empty())) {
                assertThat(first.channelTo(OTHER)).isEmpty();
            }
            try (var knowing = channels(loops, own, Optional.of("192.0.2.7:2377"))) {
                assertThat(knowing.channelTo(OTHER)).isPresent();
                assertThat(knowing.urgentChannelTo(OTHER)).isPresent().isNotEqualTo(knowing.channelTo(OTHER));
            }
            try (var again = channels(loops, own, Optional.empty())) {
                assertThat(again.channelTo(OTHER)).isPresent();
            }
        }
    }

    @Test
    void aFailedSaveIsRetried() throws Exception {
        try (var channels = channels(() -> Optional.of("192.0.2.7:2377"))) {
            var file = Files.createDirectory(directory.resolve("peers"));
            var _ = channels.channelTo(OTHER);
            Files.delete(file);

            Await.until("the address is saved", () -> {
                var _ = channels.channelTo(OTHER);
                return Files.exists(file);
            });
        }
        try (var restarted = channels(Optional::empty)) {
            assertThat(restarted.address(OTHER)).contains("192.0.2.7:2377");
        }
    }
}
