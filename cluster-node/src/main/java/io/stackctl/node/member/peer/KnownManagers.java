package io.stackctl.node.member.peer;

import io.grpc.Channel;
import io.grpc.ConnectivityState;
import io.grpc.ManagedChannel;
import io.stackctl.node.agent.link.ManagerChannels;
import io.stackctl.node.io.BackgroundWrite;
import io.stackctl.node.probe.ProbeResult;
import io.stackctl.node.store.DurableFiles;
import io.stackctl.node.trust.Dialer;
import io.stackctl.node.trust.PeerAddress;
import io.stackctl.wire.proto.MembershipUpdate;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Selects the manager for this node's agent: the reported leader, then the local manager, then any other. If the local
 * manager knows no leader, another manager is tried before the local manager is tried again. The list is saved to disk
 * so that the node finds the managers after a restart.
 */
public final class KnownManagers implements ManagerChannels, AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(KnownManagers.class);

    private final Path file;
    private final Supplier<Optional<Dialer>> dialer;
    private final Optional<ManagedChannel> localChannel;
    private final Consumer<MembershipUpdate> onMembership;
    private final BackgroundWrite saves = new BackgroundWrite();
    private volatile List<PeerAddress> addresses;
    private volatile boolean unsaved;
    private Optional<PeerAddress> leader = Optional.empty();
    private Optional<PeerAddress> dialedAddress = Optional.empty();
    private Optional<ManagedChannel> channel = Optional.empty();
    /**
     * Connections to managers that were not the leader. They are kept until the leader is found, to avoid repeating
     * their TLS handshakes.
     */
    private final Map<PeerAddress, ManagedChannel> followerChannels = new HashMap<>();
    /** Whether the local manager was tried last and knows no leader. */
    private boolean localHasNoLeader;
    /** This node's own address, which is skipped because the local manager is tried directly. */
    private Optional<PeerAddress> ownAddress = Optional.empty();

    /**
     * @param file where the list is stored
     * @param dialer empty while the node has no certificate
     * @param localChannel the channel to the local manager, which this object takes ownership of
     */
    public KnownManagers(
            Path file,
            Supplier<Optional<Dialer>> dialer,
            Optional<ManagedChannel> localChannel,
            Consumer<MembershipUpdate> onMembership)
            throws IOException {
        this.file = file;
        this.dialer = dialer;
        this.localChannel = localChannel;
        this.onMembership = onMembership;
        this.addresses = Files.exists(file) ? parseAddresses(Files.readAllLines(file)) : List.of();
    }

    /** Saves the list for a node that has just joined. */
    public static void write(Path file, List<PeerAddress> addresses) throws IOException {
        Files.createDirectories(file.toAbsolutePath().resolveSibling("."));
        // Replace the file atomically, because a full disk must not empty the list: after a restart, a worker could
        // never find its cluster again.
        var lines = addresses.stream().map(address -> address + "\n").collect(Collectors.joining());
        DurableFiles.replace(file, lines.getBytes(StandardCharsets.UTF_8));
    }

    /** Returns the last known manager addresses, as HOST:PORT. */
    public synchronized List<String> addresses() {
        return addresses.stream().map(PeerAddress::toString).toList();
    }

    @Override
    public synchronized Channel current() {
        if (channel.isEmpty()) {
            closeDisconnectedFollowers();
            dialedAddress = target();
            channel = dialedAddress.flatMap(address -> Optional.ofNullable(followerChannels.remove(address))
                    .or(() -> dialer.get().map(available -> available.dial(address))));
        }
        return channel.or(() -> localChannel)
                .orElseThrow(() -> new IllegalStateException("a worker must know at least one manager"));
    }

    /**
     * Returns the channel to the remote manager that the node has its session with; empty for no session or a local
     * session.
     */
    synchronized Optional<Channel> remoteChannel() {
        return channel.map(Channel.class::cast);
    }

    /** Chooses the manager to dial. Returns empty if the local manager should be used. */
    private Optional<PeerAddress> target() {
        if (leader.isPresent() || (localChannel.isPresent() && !localHasNoLeader)) {
            return leader;
        }
        var others = new ArrayList<>(addresses);
        ownAddress.ifPresent(others::remove);
        if (others.size() > 1) {
            var responding = reachable(others);
            if (!responding.isEmpty()) {
                others.retainAll(responding);
            }
        }
        if (others.size() > 1) {
            dialedAddress.ifPresent(others::remove);
        }
        return others.isEmpty()
                ? Optional.empty()
                : Optional.of(others.get(ThreadLocalRandom.current().nextInt(others.size())));
    }

    /**
     * Returns the candidates that accept connections. Those in {@link #followerChannels} have just responded, so they are not
     * probed.
     */
    private List<PeerAddress> reachable(List<PeerAddress> candidates) {
        var accepting = ProbeResult.reachable(candidates.stream()
                .filter(address -> !followerChannels.containsKey(address))
                .toList());
        return candidates.stream()
                .filter(address -> followerChannels.containsKey(address) || accepting.contains(address))
                .toList();
    }

    @Override
    public synchronized void failed(Optional<String> leaderHint) {
        // Commands on this connection may survive the outage. Keepalive pings end them if the manager is lost.
        channel.ifPresent(ManagedChannel::shutdown);
        switchManager(leaderHint);
    }

    @Override
    public synchronized void declined(Optional<String> leaderHint) {
        channel.ifPresent(follower -> followerChannels.put(dialedAddress.orElseThrow(), follower));
        switchManager(leaderHint);
    }

    private void switchManager(Optional<String> leaderHint) {
        localHasNoLeader = channel.isEmpty() && leaderHint.isEmpty();
        channel = Optional.empty();
        leader = leaderHint.flatMap(PeerAddress::parse);
    }

    private void closeDisconnectedFollowers() {
        for (var iterator = followerChannels.values().iterator(); iterator.hasNext(); ) {
            var follower = iterator.next();
            if (follower.getState(false) != ConnectivityState.READY) {
                follower.shutdownNow();
                iterator.remove();
            }
        }
    }

    private void closeFollowers() {
        followerChannels.values().forEach(ManagedChannel::shutdownNow);
        followerChannels.clear();
    }

    @Override
    public void membershipReceived(MembershipUpdate membership) {
        updateAddresses(parseAddresses(membership.getManagersList()), PeerAddress.parse(membership.getAddress()));
        onMembership.accept(membership);
    }

    private synchronized void updateAddresses(List<PeerAddress> newest, Optional<PeerAddress> self) {
        ownAddress = self;
        closeFollowers();
        if (channel.isEmpty()) {
            // The message came from the local manager, so other calls can go there too.
            localHasNoLeader = false;
        }
        if (newest.isEmpty() || newest.equals(addresses)) {
            return;
        }
        addresses = newest;
        saves.submit(this::save);
    }

    /** Saves the list again if the last write failed. */
    public void retrySave() {
        if (unsaved) {
            saves.submit(this::save);
        }
    }

    private void save() {
        try {
            write(file, addresses);
            unsaved = false;
        } catch (IOException failure) {
            if (!unsaved) {
                LOG.warn("cannot save the list of managers: {}; retrying", failure.toString());
            }
            unsaved = true;
        }
    }

    private static List<PeerAddress> parseAddresses(List<String> lines) {
        return lines.stream()
                .map(PeerAddress::parse)
                .flatMap(Optional::stream)
                .filter(address -> !address.host().isEmpty())
                .toList();
    }

    @Override
    public synchronized void close() {
        closeFollowers();
        channel.ifPresent(ManagedChannel::shutdownNow);
        localChannel.ifPresent(ManagedChannel::shutdownNow);
    }
}
