package io.stackctl.node.member.peer;

import io.grpc.ConnectivityState;
import io.grpc.ManagedChannel;
import io.stackctl.cluster.NodeId;
import io.stackctl.node.io.BackgroundWrite;
import io.stackctl.node.io.EventLoops;
import io.stackctl.node.member.identity.NodeIdentity;
import io.stackctl.node.store.DurableFiles;
import io.stackctl.node.store.transport.PeerChannels;
import io.stackctl.node.trust.Caller;
import io.stackctl.node.trust.Dialer;
import io.stackctl.node.trust.PeerAddress;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Maintains two channels from this manager to each other manager, one for bulk data and one for urgent messages, and
 * redials when an address changes.
 *
 * <p>The preferred address is the one that the peer announced when it called, unless its address in the cluster state
 * has changed since. Next comes the address in the state, and last the address saved by the previous run of the daemon.
 * The saved address is needed when all managers start at once, because they have no state until they reach each other.
 */
public final class ManagerPeerChannels implements PeerChannels, AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(ManagerPeerChannels.class);

    /** A failed channel is retried on the next call, but at most once per this interval. */
    private static final Duration REDIAL_INTERVAL = Duration.ofMillis(500);

    private static final Duration SAVE_RETRY_INTERVAL = Duration.ofSeconds(2);

    private final NodeIdentity identity;
    private final Supplier<Optional<Dialer>> dialer;
    private final Function<NodeId, Optional<String>> addresses;
    private final Path file;
    private final Map<NodeId, AnnouncedAddress> announced = new HashMap<>();
    private final Map<NodeId, PeerAddress> saved = new TreeMap<>();
    private final Map<NodeId, ChannelPair> channels = new HashMap<>();

    /**
     * A dedicated event loop for these channels. On the daemon's shared event loops, Raft's heartbeats would wait
     * behind the updates to every node.
     */
    private Optional<EventLoops> loop = Optional.empty();

    private final BackgroundWrite saves = new BackgroundWrite();
    private volatile OptionalLong saveFailedAt = OptionalLong.empty();
    private boolean closed;

    /** {@code inState} is the address that the state had when the node announced its own. */
    private record AnnouncedAddress(PeerAddress address, Optional<PeerAddress> inState) {}

    /** {@code triedAt} is when a failed channel was last told to reconnect. */
    private record ChannelPair(PeerAddress address, ManagedChannel bulk, ManagedChannel urgent, AtomicLong triedAt) {
        /** Resets gRPC's backoff, which grows to two minutes, so that a returning manager is reached immediately. */
        void resetBackoff() {
            long now = System.nanoTime();
            if ((hasFailed(bulk) || hasFailed(urgent)) && now - triedAt.get() > REDIAL_INTERVAL.toNanos()) {
                triedAt.set(now);
                bulk.resetConnectBackoff();
                urgent.resetConnectBackoff();
            }
        }

        private static boolean hasFailed(ManagedChannel channel) {
            return channel.getState(false) == ConnectivityState.TRANSIENT_FAILURE;
        }

        void close() {
            bulk.shutdownNow();
            urgent.shutdownNow();
        }
    }

    /**
     * @param dialer empty while this node has no certificate
     * @param addresses looks up a node's HOST:PORT in the state
     * @param file stores the addresses across daemon restarts, one node ID and address per line
     */
    public ManagerPeerChannels(
            NodeIdentity identity,
            Supplier<Optional<Dialer>> dialer,
            Function<NodeId, Optional<String>> addresses,
            Path file)
            throws IOException {
        this.file = file;
        if (Files.exists(file)) {
            for (var line : Files.readAllLines(file)) {
                int space = line.indexOf(' ');
                if (space > 0) {
                    PeerAddress.parse(line.substring(space + 1))
                            .ifPresent(address -> saved.put(new NodeId(line.substring(0, space)), address));
                }
            }
        }
        this.identity = identity;
        this.dialer = dialer;
        this.addresses = addresses;
    }

    /**
     * Returns the configured address, never the one in the cluster state, which may predate an address change. If the
     * host is empty, peers use the connection's source address.
     */
    @Override
    public String ownAddress() {
        return identity.address().toString();
    }

    @Override
    public synchronized void recordAddress(NodeId node, String address) {
        PeerAddress.parse(address)
                .map(advertised ->
                        advertised.host().isEmpty() ? advertised.withHost(Caller.host(Caller.current())) : advertised)
                .filter(advertised -> !advertised.host().isEmpty())
                .ifPresent(advertised -> announced.put(node, new AnnouncedAddress(advertised, addressInState(node))));
    }

    private Optional<PeerAddress> addressInState(NodeId node) {
        return addresses
                .apply(node)
                .flatMap(PeerAddress::parse)
                .filter(parsed -> !parsed.host().isEmpty());
    }

    @Override
    public synchronized Optional<String> address(NodeId node) {
        return preferredAddress(node).map(PeerAddress::toString);
    }

    private Optional<PeerAddress> preferredAddress(NodeId node) {
        var inState = addressInState(node);
        return Optional.ofNullable(announced.get(node))
                .filter(last -> last.inState.equals(inState))
                .map(AnnouncedAddress::address)
                .or(() -> inState)
                .or(() -> Optional.ofNullable(saved.get(node)));
    }

    @Override
    public Optional<ManagedChannel> channelTo(NodeId node) {
        return channelsTo(node).map(ChannelPair::bulk);
    }

    @Override
    public Optional<ManagedChannel> urgentChannelTo(NodeId node) {
        return channelsTo(node).map(ChannelPair::urgent);
    }

    private synchronized Optional<ChannelPair> channelsTo(NodeId node) {
        var address = preferredAddress(node);
        address.ifPresent(known -> save(node, known));
        var currentDialer = dialer.get();
        if (closed || address.isEmpty() || currentDialer.isEmpty()) {
            return Optional.empty();
        }
        var channel = channels.get(node);
        if (channel == null || !channel.address.equals(address.get())) {
            if (channel != null) {
                channel.close();
            }
            loop = loop.or(() -> Optional.of(EventLoops.start(1)));
            var raftDialer = currentDialer.get().withLoops(loop.orElseThrow());
            var bulk = raftDialer.dial(address.get(), node);
            var urgent = raftDialer.dial(address.get(), node);
            channel = new ChannelPair(address.get(), bulk, urgent, new AtomicLong(System.nanoTime()));
            channels.put(node, channel);
        }
        channel.resetBackoff();
        return Optional.of(channel);
    }

    private void save(NodeId node, PeerAddress address) {
        boolean retry = saveFailedAt.stream().anyMatch(at -> System.nanoTime() - at > SAVE_RETRY_INTERVAL.toNanos());
        if (address.equals(saved.get(node)) && !retry) {
            return;
        }
        saved.put(node, address);
        var lines = saved.entrySet().stream()
                .map(entry -> entry.getKey() + " " + entry.getValue() + "\n")
                .collect(Collectors.joining());
        saves.submit(() -> write(node, lines));
    }

    private void write(NodeId node, String lines) {
        try {
            Files.createDirectories(file.toAbsolutePath().resolveSibling("."));
            DurableFiles.replace(file, lines.getBytes(StandardCharsets.UTF_8));
            saveFailedAt = OptionalLong.empty();
        } catch (IOException failure) {
            if (saveFailedAt.isEmpty()) {
                LOG.warn("cannot save the address of manager {}: {}", node, failure.toString());
            }
            saveFailedAt = OptionalLong.of(System.nanoTime());
        }
    }

    @Override
    public void close() {
        Optional<EventLoops> started;
        synchronized (this) {
            started = loop;
            closed = true;
            channels.values().forEach(ChannelPair::close);
            channels.clear();
        }
        // Outside the lock, because callbacks on the loop may need it.
        started.ifPresent(EventLoops::close);
    }
}
