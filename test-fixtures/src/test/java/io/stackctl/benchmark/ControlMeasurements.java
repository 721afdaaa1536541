package io.stackctl.benchmark;

import io.stackctl.cli.client.ClusterClient;
import io.stackctl.cli.client.SwarmClient;
import io.stackctl.cli.client.connection.HostAddress;
import io.stackctl.fixtures.Await;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;

/**
 * Measures the control plane alone, using complete daemons with no-op engines. The CLI runs in this process. Run it
 * with {@code docs/benchmarks/run-control}; the results are in {@code docs/benchmarks.md}.
 */
final class ControlMeasurements {
    private static final Duration LIMIT = Duration.ofMinutes(5);
    private static final List<String> PARTS = List.of("writes", "replicas", "snapshot", "agents");
    private static final int ROUNDS = 5;
    private static final List<Integer> REPLICAS = List.of(1, 1_000, 5_000);
    private static final List<Integer> WRITERS = List.of(1, 32, 256);
    private static final Duration WARMING_UP = Duration.ofSeconds(60);
    private static final Duration WRITING = Duration.ofSeconds(5);
    private static final Duration LISTENING = Duration.ofSeconds(15);
    private static final int CONFIGS = 200;

    private final Figures figures = new Figures();
    private final Path results;

    private ControlMeasurements(Path results) {
        this.results = results;
    }

    /** Arguments: the results file, then the parts to run (default: all). */
    public static void main(String[] arguments) throws Exception {
        var measurements = new ControlMeasurements(Path.of(arguments[0]));
        for (var part : arguments.length > 1 ? List.of(arguments).subList(1, arguments.length) : PARTS) {
            measurements.measure(part);
        }
        System.exit(0);
    }

    private void measure(String part) throws Exception {
        switch (part) {
            case "writes" -> writes();
            case "replicas" -> replicas();
            case "snapshot" -> snapshot();
            case "agents" -> agents();
            default -> throw new IllegalArgumentException("no such part: " + part + "; there are " + PARTS);
        }
        figures.write(results);
    }

    private void replicas() throws Exception {
        try (var cluster = IdleCluster.found(3, 5)) {
            for (int count : REPLICAS) {
                for (int round = 0; round < ROUNDS; round++) {
                    var name = "control plane, 5 idle agents: %,d replicas running".formatted(count);
                    figures.add(name, started(cluster, count));
                }
            }
            processorTimes(cluster);
        }
    }

    /** The time from the request until the last task runs. */
    private static Duration started(IdleCluster cluster, int count) {
        long begin = System.nanoTime();
        cluster.tool("service", "create", "--detach", "--name", "idle", "--replicas", "" + count, "idle:1");
        var all = count + "/" + count;
        Await.until(
                "all tasks run",
                LIMIT,
                () -> cluster.tool("service", "ls", "--format", "{{.Replicas}}").startsWith(all));
        var time = since(begin);
        cluster.tool("service", "rm", "idle");
        Await.until(
                "no task is left",
                LIMIT,
                () -> cluster.tool("node", "ps", "--format", "{{.ID}}").isBlank());
        return time;
    }

    private void processorTimes(IdleCluster cluster) {
        for (int number = 0; number < cluster.managers().size(); number++) {
            figures.add(
                    "processor time of manager " + (number + 1),
                    "s",
                    cluster.managers().get(number).processorTime());
        }
        figures.add("processor time of the agents", "s", cluster.workers().processorTime());
    }

    /** Measures the resource use of a manager with many idle nodes. */
    private void agents() throws Exception {
        try (var cluster = IdleCluster.found(1, 200)) {
            var manager = cluster.managers().getFirst();
            double before = manager.processorTime();
            long begin = System.nanoTime();
            Await.until("a minute is over", LIMIT, () -> since(begin).toSeconds() >= 60);
            double seconds = since(begin).toNanos() / 1e9;
            figures.add(
                    "200 idle agents: processor of the manager",
                    "% of a core",
                    100 * (manager.processorTime() - before) / seconds);
            new DaemonMemory(manager.pid()).into(figures, "200 idle agents, the manager");
        }
    }

    /** Measures writes while every manager saves a 200 MB snapshot, and while a new manager receives one. */
    private void snapshot() throws Exception {
        try (var cluster = IdleCluster.found(3, 1)) {
            write(cluster, 32, WARMING_UP);
            var random = new Random(1);
            for (int number = 0; number < CONFIGS; number++) {
                cluster.toolWith(text(random), "config", "create", "large-" + number, "-");
            }
            latencies(cluster, "nothing else", () -> {});
            cluster.tool("swarm", "update", "--autolock=true");
            // Rotating the unlock key also rotates the data key, which triggers a snapshot encrypted with it.
            latencies(
                    cluster, "a 200 MB snapshot is taken", () -> cluster.tool("swarm", "unlock-key", "--rotate", "-q"));
            latencies(cluster, "a manager joins and is sent 200 MB", () -> {
                long begin = System.nanoTime();
                cluster.addManager();
                figures.add("a manager joins a cluster with 200 MB, to managing", since(begin));
            });
            new DaemonMemory(cluster.managers().getFirst().pid()).into(figures, "200 MB of configs, a manager");
        }
    }

    /** Poorly compressible text, just below the maximum config size. */
    private static String text(Random random) {
        var bytes = new byte[749_000];
        random.nextBytes(bytes);
        return Base64.getEncoder().encodeToString(bytes);
    }

    /** Runs one writer for a fixed time, and at least until the event is over. */
    private void latencies(IdleCluster cluster, String event, Runnable happens) throws Exception {
        var times = new ArrayList<Double>();
        var over = new AtomicBoolean();
        long least = System.nanoTime() + LISTENING.toNanos();
        try (var client = ClusterClient.connect(new HostAddress.Unix(cluster.socket()))) {
            var node = cluster.tool("node", "ls", "-q").lines().findFirst().orElseThrow();
            var other = Thread.ofPlatform().start(() -> {
                happens.run();
                over.set(true);
            });
            while (!over.get() || System.nanoTime() - least < 0) {
                long begin = System.nanoTime();
                client.swarm().update(node, label(1, times.size()));
                times.add(since(begin).toNanos() / 1e6);
                if (!other.isAlive() && !over.get()) {
                    throw new IllegalStateException("the event failed: " + event);
                }
            }
        }
        var sorted = times.stream().sorted().toList();
        figures.add("a write while " + event + ": median", "ms", sorted.get(sorted.size() / 2));
        figures.add("a write while " + event + ": p99", "ms", sorted.get(sorted.size() * 99 / 100));
        figures.add("a write while " + event + ": worst", "ms", sorted.getLast());
    }

    private void writes() throws Exception {
        try (var cluster = IdleCluster.found(3, 1)) {
            for (int writers : WRITERS) {
                var name = "replicated writes, %d writers".formatted(writers);
                figures.add(name + ", the first seconds", "1/s", write(cluster, writers, WRITING));
                write(cluster, writers, WARMING_UP);
                for (int round = 0; round < 3; round++) {
                    var profile = new CpuProfile(
                            cluster.managers().stream().map(IdleDaemons::pid).toList());
                    double rate = write(cluster, writers, WRITING);
                    profile.into(figures, name + ", for each 1,000", rate * WRITING.toSeconds() / 1000);
                    figures.add(name, "1/s", rate);
                }
            }
            processorTimes(cluster);
        }
    }

    /** Each writer repeatedly changes a node label. Returns writes per second. */
    private static double write(IdleCluster cluster, int writers, Duration time) throws Exception {
        var nodes = cluster.tool("node", "ls", "-q").lines().toList();
        var written = new AtomicLong();
        long begin = System.nanoTime();
        long end = begin + time.toNanos();
        try (var client = ClusterClient.connect(new HostAddress.Unix(cluster.socket()));
                var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            IntStream.range(0, writers)
                    .mapToObj(writer -> threads.submit(() -> {
                        while (System.nanoTime() - end < 0) {
                            client.swarm().update(nodes.get(writer % nodes.size()), label(writer, written.get()));
                            written.incrementAndGet();
                        }
                        return writer;
                    }))
                    .toList()
                    .forEach(ControlMeasurements::join);
        }
        return written.get() / (since(begin).toNanos() / 1e9);
    }

    private static SwarmClient.NodeUpdate label(int writer, long value) {
        var labels = new TreeMap<>(Map.of("w" + writer % 32, Long.toString(value)));
        return new SwarmClient.NodeUpdate(Optional.empty(), Optional.empty(), labels, List.of());
    }

    private static void join(Future<Integer> writer) {
        try {
            var _ = writer.get(LIMIT.toSeconds(), TimeUnit.SECONDS);
        } catch (InterruptedException | ExecutionException | TimeoutException e) {
            throw new IllegalStateException("a write failed", e);
        }
    }

    private static Duration since(long begin) {
        return Duration.ofNanos(System.nanoTime() - begin);
    }
}
