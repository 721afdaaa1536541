package io.stackctl.benchmark;

import io.stackctl.cluster.DataPath;
import io.stackctl.cluster.Node;
import io.stackctl.fixtures.Await;
import io.stackctl.node.io.EventLoops;
import io.stackctl.node.member.peer.KnownManagers;
import io.stackctl.node.store.LogFormat;
import io.stackctl.node.trust.Dialer;
import io.stackctl.node.trust.JoinClient;
import io.stackctl.node.trust.JoinToken;
import io.stackctl.node.trust.PeerAddress;
import io.stackctl.node.trust.TrustException;
import io.stackctl.spec.Immutable;
import io.stackctl.spec.Ipv4Address;
import io.stackctl.spec.Platform;
import io.stackctl.wire.proto.NodeAvailabilityMessage;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.LongAdder;
import java.util.stream.IntStream;

/** Many {@link SimulatedNode}s in this process. Each joins with the token and gets its own certificate. */
final class SimulatedFleet implements AutoCloseable {
    private static final Duration LIMIT = Duration.ofMinutes(5);
    private static final int JOINS_IN_FLIGHT = 8;

    /**
     * Real nodes have their own processors. Here, thousands of concurrent connection attempts would leave none for the
     * managers. This is still four times the handshakes that a manager runs at once.
     */
    private static final int CONNECTING = 64;

    private static final int BACKLOG = 4_096;
    private static final Ipv4Address FIRST_DATA_PATH =
            Ipv4Address.parse("127.1.0.1").orElseThrow();

    /**
     * What the nodes observe together.
     *
     * @param running the number of running tasks, by image
     * @param own the transit addresses of the fleet's nodes
     * @param down the transit addresses that a manager has reported as down, which may include those of managers
     * @param bytes the size of all messages from managers
     * @param updates the number of assignment messages
     */
    record Totals(
            ConcurrentMap<String, Integer> running,
            Set<Integer> own,
            Set<Integer> down,
            LongAdder bytes,
            LongAdder updates) {}

    private final Totals totals = new Totals(
            new ConcurrentHashMap<>(),
            ConcurrentHashMap.newKeySet(),
            ConcurrentHashMap.newKeySet(),
            new LongAdder(),
            new LongAdder());
    private final EventLoops loops = EventLoops.start(2);
    private final List<SimulatedNode> nodes = new CopyOnWriteArrayList<>();
    private final Semaphore connecting = new Semaphore(CONNECTING, true);
    private final Path directory;

    /** Stands in for the port of every node, which the leader probes while a node has no session. */
    private final ServerSocket port = new ServerSocket(0, BACKLOG, InetAddress.getLoopbackAddress());

    SimulatedFleet(Path directory) throws IOException {
        this.directory = directory;
        Thread.ofPlatform().daemon().start(this::acceptProbes);
    }

    private void acceptProbes() {
        try {
            while (true) {
                port.accept().close();
            }
        } catch (IOException _) {
            // The fleet was closed.
        }
    }

    void join(int count, String token, String manager) throws InterruptedException, ExecutionException {
        var parsed = JoinToken.parse(token).orElseThrow();
        var address = PeerAddress.parse(manager).orElseThrow();
        try (var threads = Executors.newFixedThreadPool(JOINS_IN_FLIGHT)) {
            var joins = IntStream.range(0, count)
                    .mapToObj(number -> threads.submit(() -> nodes.add(join(number, parsed, address))))
                    .toList();
            try {
                for (var join : joins) {
                    var _ = join.get();
                }
            } finally {
                // After a failure, the remaining joins would only delay the error by minutes.
                threads.shutdownNow();
            }
        }
        Await.until("every node has a session", LIMIT, () -> nodes.stream().allMatch(node -> node.sessions() > 0));
    }

    private SimulatedNode join(int number, JoinToken token, PeerAddress manager) throws TrustException, IOException {
        var name = "node" + number;
        var joined = new JoinClient(loops, InstantSource.system())
                .join(
                        new JoinClient.JoinParameters(
                                UUID.randomUUID().toString(),
                                token,
                                NodeAvailabilityMessage.NODE_AVAILABILITY_ACTIVE,
                                name,
                                "127.0.0.1:" + port.getLocalPort(),
                                Optional.empty(),
                                "",
                                List.of()),
                        List.of(manager));
        var file = directory.resolve(name);
        KnownManagers.write(file, joined.managers());
        var dialer = Optional.of(new Dialer(loops, joined.credentials()));
        var description = new Node.Description(
                        name,
                        new Platform("linux", "x86_64"),
                        64_000_000_000L,
                        256L << 30,
                        Immutable.emptyMap(),
                        LogFormat.HIGHEST,
                        Optional.of(new Node.Engine(
                                "28.0.0", "1.48", Immutable.emptyMap(), List.of("Network/bridge"), List.of())))
                .with(Optional.of(new DataPath(FIRST_DATA_PATH.plus(number).toString(), 1500)))
                .withServiceAddresses(true);
        var node = new SimulatedNode(
                joined.credentials().certificate().subject().node(),
                description,
                new KnownManagers(file, () -> dialer, Optional.empty(), _ -> {}),
                totals,
                connecting);
        node.start();
        return node;
    }

    List<SimulatedNode> nodes() {
        return List.copyOf(nodes);
    }

    Totals totals() {
        return totals;
    }

    /** The number of the fleet's nodes that have been reported as down. */
    int markedDown() {
        return (int) totals.down().stream().filter(totals.own()::contains).count();
    }

    int running(String image) {
        return totals.running().getOrDefault(image, 0);
    }

    @Override
    public void close() throws IOException {
        nodes().forEach(SimulatedNode::close);
        port.close();
        loops.close();
    }
}
