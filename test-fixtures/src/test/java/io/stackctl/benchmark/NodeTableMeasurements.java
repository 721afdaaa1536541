package io.stackctl.benchmark;

import io.stackctl.cluster.Change;
import io.stackctl.cluster.Revision;
import io.stackctl.cluster.Serving;
import io.stackctl.fixtures.LargeCluster;
import io.stackctl.node.agent.LocalState;
import io.stackctl.node.dataplane.ClientPathFile;
import io.stackctl.node.dataplane.NodeNetwork;
import io.stackctl.node.dataplane.dns.DnsServer;
import io.stackctl.node.dataplane.dns.DnsSettings;
import io.stackctl.node.dataplane.ingress.IngressProxy;
import io.stackctl.node.dataplane.ingress.IngressSettings;
import io.stackctl.node.dataplane.rules.Firewall;
import io.stackctl.node.dataplane.tunnel.HostProgram;
import io.stackctl.node.dataplane.tunnel.Tunnels;
import io.stackctl.node.docker.network.Bridge;
import io.stackctl.node.io.EventLoops;
import io.stackctl.view.NodePicture;
import io.stackctl.view.Pictures;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.FutureTask;

/**
 * Measures how long one of five nodes takes to apply 1,000 services of 10 tasks to its kernel, DNS server and disk:
 * first all at once, as on a new node, then one task replacement. It runs in its own process and network namespace,
 * without an engine.
 */
final class NodeTableMeasurements {
    private static final int SERVICES = 1000;
    private static final int TASKS = 10;
    private static final int PUBLISHING = 100;
    private static final int NODES = 5;
    private static final int ROUNDS = 3;
    private static final int CHANGES = 30;
    /** The index, after the process name in /proc/PID/stat, of the CPU times of the process and its reaped children. */
    private static final int USER_TIME = 11;

    private static final long TICK = 10_000_000;
    private static final Serving IN = new Serving.In(new Revision(1));

    private NodeTableMeasurements() {}

    static void measure(Figures figures) throws IOException, InterruptedException {
        for (int networks : List.of(1, 50)) {
            for (int round = 0; round < ROUNDS; round++) {
                var process = new ProcessBuilder(
                                "./own-network",
                                ProcessHandle.current().info().command().orElse("java"),
                                "-XX:+UseSerialGC",
                                "-Xmx2g",
                                "--enable-native-access=ALL-UNNAMED",
                                "--sun-misc-unsafe-memory-access=allow",
                                "-cp",
                                System.getProperty("java.class.path"),
                                NodeTableMeasurements.class.getName(),
                                Integer.toString(networks))
                        .redirectError(ProcessBuilder.Redirect.INHERIT)
                        .start();
                var times = process.inputReader().lines().map(Long::parseLong).toList();
                if (process.waitFor() != 0 || times.size() != 2 * (1 + CHANGES)) {
                    throw new IllegalStateException("the node's process failed; see its output above");
                }
                var name = "1,000 services on %d network%s".formatted(networks, networks == 1 ? "" : "s");
                figures.add(name + ", a node from nothing", Duration.ofNanos(times.getFirst()));
                figures.add(name + ", a node from nothing, processor time", Duration.ofNanos(times.get(1)));
                // The first half is warm-up.
                for (int change = 1 + CHANGES / 2; change <= CHANGES; change++) {
                    figures.add(name + ", one task changed", Duration.ofNanos(times.get(2 * change)));
                    figures.add(
                            name + ", one task changed, processor time", Duration.ofNanos(times.get(2 * change + 1)));
                }
            }
        }
    }

    /** The CPU time of this process and its children, which other load on the host barely affects. */
    private static long processorTime() throws IOException {
        long time = ticks("self");
        for (var child : ProcessHandle.current().children().toList()) {
            try {
                time += ticks(Long.toString(child.pid()));
            } catch (IOException ended) {
                // The child's time is now included in this process's.
            }
        }
        return time * TICK;
    }

    private static long ticks(String process) throws IOException {
        var fields = Files.readString(Path.of("/proc", process, "stat"))
                .replaceFirst(".*\\) ", "")
                .split(" ", -1);
        long ticks = 0;
        for (int field = USER_TIME; field < USER_TIME + 4; field++) {
            ticks += Long.parseLong(fields[field]);
        }
        return ticks;
    }

    /**
     * Does everything that a node does before it acknowledges a revision. Like the agent, it runs both steps
     * concurrently.
     */
    private static void follow(NodeNetwork network, LocalState disk, NodePicture nodeState) throws Exception {
        long used = processorTime();
        long begin = System.nanoTime();
        var kept = new FutureTask<>(() -> {
            disk.write(nodeState, Map.of());
            return nodeState;
        });
        Thread.startVirtualThread(kept);
        network.apply(nodeState);
        var _ = kept.get();
        System.out.println(System.nanoTime() - begin);
        System.out.println(processorTime() - used);
    }

    /** Prints the wall time and CPU time of applying each desired node state, in nanoseconds. */
    public static void main(String[] arguments) throws Exception {
        int networks = Integer.parseInt(arguments[0]);
        var cluster = new LargeCluster(NODES, networks, SERVICES / networks, TASKS, PUBLISHING);
        var self = LargeCluster.nodeId(0);
        var directory = Files.createTempDirectory("node-tables");
        var disk = new LocalState(directory.resolve("assignment"));
        var loops = EventLoops.start(2);
        var nodeStates = Pictures.of(cluster.state());
        makeBridges(nodeStates, networks);
        try (var retries = Executors.newSingleThreadScheduledExecutor();
                var network = new NodeNetwork(
                        new Tunnels(self, ""),
                        new Firewall(self),
                        new ClientPathFile(directory.resolve("clients")),
                        new DnsServer(loops, DnsSettings.standard(Path.of("/etc/resolv.conf"))),
                        new IngressProxy(loops, IngressSettings.standard()),
                        _ -> Optional.empty(),
                        retries)) {
            var nodeState = nodeStates.picture(self);
            follow(network, disk, nodeState);
            for (int i = 0; i < CHANGES; i++) {
                int service = i * SERVICES / CHANGES;
                List<Change> changes = List.of(
                        new Change.PutTask(cluster.task(service, 3, 1, IN)),
                        new Change.RemoveTask(cluster.task(service, 3, 0, IN).key()));
                var state = nodeStates.state();
                nodeStates = nodeStates.next(
                        state.with(changes).restoredAs(state.revision().next(), Instant.EPOCH), changes);
                var next = nodeStates.picture(self);
                follow(network, disk, next);
            }
            var _ = retries.shutdownNow();
        }
        System.exit(0);
    }

    /** Creates the bridges as the engine would. */
    private static void makeBridges(Pictures nodeStates, int networks) throws IOException {
        var lines = new ArrayList<String>();
        for (int i = 0; i < networks; i++) {
            var id = LargeCluster.networkId(i);
            var bridge = Bridge.name(id);
            var gateway = nodeStates
                    .state()
                    .networks()
                    .get(id)
                    .orElseThrow()
                    .gateways()
                    .get(LargeCluster.nodeId(0));
            lines.add("link add " + bridge + " mtu 1450 type bridge");
            lines.add("address add " + gateway + "/16 dev " + bridge);
            lines.add("link set " + bridge + " up");
        }
        HostProgram.find("ip").orElseThrow().runBatch(lines);
        var iptables = HostProgram.find("iptables").orElseThrow();
        var _ = iptables.run("", "-N", "DOCKER-USER");
        var _ = iptables.run("", "-A", "FORWARD", "-j", "DOCKER-USER");
    }
}
