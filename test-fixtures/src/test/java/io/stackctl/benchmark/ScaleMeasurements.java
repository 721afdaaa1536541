package io.stackctl.benchmark;

import io.stackctl.e2e.Installation;
import io.stackctl.fixtures.Await;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;

/** Measures three manager processes with a {@link SimulatedFleet}. */
final class ScaleMeasurements {
    private static final Duration LIMIT = Duration.ofMinutes(15);
    private static final int TASKS_PER_NODE = 50;
    private static final int STACK_TASKS = 1_000;
    private static final int REPLICAS = 50;
    private static final int DEPLOYS_IN_FLIGHT = 2;
    private static final int ROUNDS = 5;

    static final String ROLLING = """
            services:
              web:
                image: %s
                x-drain: 0s
                deploy: {replicas: %d, update_config: {parallelism: 100}}
            networks:
              default:
                ipam: {config: [{subnet: 172.20.0.0/16}]}
            """;

    private final ResultTable table;
    private final int nodes;
    private final String column;
    private final List<Installation> managers;
    private final SimulatedFleet fleet;
    private final AtomicInteger repeated = new AtomicInteger();
    private Installation leader;

    /** {@code cpu} is that of the busiest manager. A node acknowledges each of the {@code updates}. */
    private record Work(Duration took, Duration cpu, long updates, long bytes) {}

    private interface Step {
        void run() throws Exception;
    }

    private ScaleMeasurements(ResultTable table, int nodes, List<Installation> managers, SimulatedFleet fleet) {
        this.table = table;
        this.nodes = nodes;
        this.column = String.format(Locale.ROOT, "%,d nodes, %,d tasks", nodes, nodes * TASKS_PER_NODE);
        this.managers = managers;
        this.fleet = fleet;
        this.leader = managers.getFirst();
    }

    /** {@code arguments} are numbers of nodes, each a multiple of 20 (default: 200 and 2000). */
    static void measure(ResultTable table, List<String> arguments) throws Exception {
        var sizes = arguments.isEmpty()
                ? List.of(200, 2_000)
                : arguments.stream().map(Integer::parseInt).toList();
        if (sizes.stream().anyMatch(nodes -> nodes < 40 || nodes * TASKS_PER_NODE % STACK_TASKS != 0)) {
            throw new IllegalArgumentException(
                    "the number of nodes must be a multiple of 20, and at least 40: " + sizes);
        }
        for (int nodes : sizes) {
            measure(table, nodes);
        }
    }

    private static void measure(ResultTable table, int nodes) throws Exception {
        var root = Files.createTempDirectory("scale");
        System.out.println("The managers' data and logs are in " + root);
        var engine = "unix://" + root.resolve("no-engine.sock");
        try (var first = Installation.alone(root, engine);
                var second = Installation.alone(root, engine);
                var third = Installation.alone(root, engine);
                var fleet = new SimulatedFleet(root.resolve("nodes"))) {
            new ScaleMeasurements(table, nodes, List.of(first, second, third), fleet).run();
        }
    }

    private void run() throws Exception {
        query(
                "swarm",
                "init",
                "--listen-addr",
                leader.address(),
                "--default-addr-pool",
                "10.0.0.0/8",
                "--availability",
                "drain");
        for (var other : managers.subList(1, managers.size())) {
            query(
                    other,
                    "swarm",
                    "join",
                    "--token",
                    token("manager"),
                    "--availability",
                    "drain",
                    "--listen-addr",
                    other.address(),
                    "--advertise-addr",
                    other.address(),
                    leader.address());
            Await.until(
                    "the node is a manager",
                    LIMIT,
                    () -> other.query("node", "ls").code() == 0);
        }
        phase("Joining all nodes", () -> fleet.join(nodes, token("worker"), leader.address()));
        var placing = phase("Deploying and starting all tasks", this::place);
        addWorkPerTask("started", nodes * TASKS_PER_NODE, placing);
        table.add(
                "Tasks started per second",
                column,
                "",
                nodes * TASKS_PER_NODE / (placing.took().toNanos() / 1e9));
        // Without --detach, an unchanged deploy waits until the release has settled. This one began last.
        query(
                "deploy",
                "--resolve-image",
                "never",
                "-c",
                leader.write("rolling.yml", ROLLING.formatted("rolling:1", STACK_TASKS))
                        .toString(),
                "rolling");
        smallRequests();
        var rolling = phase("Rolling update of 1,000 replicas, 100 at a time", () -> {
            deploy("rolling", ROLLING.formatted("rolling:2", STACK_TASKS));
            awaitRunning("rolling:2", STACK_TASKS);
        });
        addWorkPerTask("updated", STACK_TASKS, rolling);
        takeSnapshot();
        table.add("Peak memory of the leader", column, "MiB", peakMemory(leader));
        var killed = changeLeader();
        phase("Restart of a manager from a snapshot, until it serves `ls`", () -> {
            killed.restartDaemon();
            Await.until(
                    "the manager serves reads",
                    LIMIT,
                    () -> killed.listens() && killed.query("ls").output().contains("rolling"));
        });
        phase(
                "Loss of 10% of the nodes, until their tasks run elsewhere",
                () -> {
                    fleet.nodes().subList(0, nodes / 10).forEach(SimulatedNode::freeze);
                    awaitRunning("bulk:1", nodes * TASKS_PER_NODE - STACK_TASKS);
                    awaitRunning("rolling:2", STACK_TASKS);
                });
        table.add("Deploys that failed and were repeated", column, "", repeated.get());
        table.add("Peak memory of the second leader", column, "MiB", peakMemory(leader));
    }

    /** Each service has its own network, so a node receives the DNS records of about 50 times 50 tasks. */
    static String bulk(int count) {
        var services = new StringBuilder("services:\n");
        var networks = new StringBuilder("networks:\n");
        for (int number = 0; number < count; number++) {
            services.append("  s%d: {image: 'bulk:1', networks: [n%d], deploy: {replicas: %d}}\n"
                    .formatted(number, number, REPLICAS));
            networks.append("  n%d: {}\n".formatted(number));
        }
        return services.toString() + networks;
    }

    private void place() throws Exception {
        var file = bulk(STACK_TASKS / REPLICAS);
        int stacks = nodes * TASKS_PER_NODE / STACK_TASKS - 1;
        try (var threads = Executors.newFixedThreadPool(DEPLOYS_IN_FLIGHT)) {
            var deploys = IntStream.range(0, stacks)
                    .<Callable<Duration>>mapToObj(number -> () -> deploy("bulk" + number, file))
                    .toList();
            for (var deploy : threads.invokeAll(deploys)) {
                var _ = deploy.get();
            }
        }
        deploy("rolling", ROLLING.formatted("rolling:1", STACK_TASKS));
        awaitRunning("bulk:1", stacks * STACK_TASKS);
        awaitRunning("rolling:1", STACK_TASKS);
    }

    private void smallRequests() throws IOException {
        for (int round = 0; round < ROUNDS; round++) {
            var name = "small" + round;
            long begin = System.nanoTime();
            table.add(
                    "Deploy of 3 replicas, until accepted",
                    column,
                    deploy(name, "services: {web: {image: '%s:1', deploy: {replicas: 3}}}".formatted(name)));
            awaitRunning(name + ":1", 3);
            table.add("Deploy of 3 replicas, until running", column, since(begin));
            begin = System.nanoTime();
            query("ps", name);
            table.add("`ps` of that stack", column, since(begin));
        }
    }

    /** Writes and removes a large config until the log has grown enough for a snapshot. */
    private void takeSnapshot() {
        long before = snapshots();
        var content = "x".repeat(1_000_000).getBytes(StandardCharsets.US_ASCII);
        Await.until("the leader has saved a snapshot", LIMIT, () -> {
            require(leader.query(content, "config", "create", "filler", "-"));
            query("config", "rm", "filler");
            return snapshots() > before;
        });
    }

    private long snapshots() {
        try (var lines = Files.lines(leader.daemonLog())) {
            return lines.filter(line -> line.contains("saved a snapshot")).count();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns the manager that was killed. */
    private Installation changeLeader() throws Exception {
        var killed = Await.value("a manager is the leader", LIMIT, () -> leaderAmong(managers));
        var others =
                managers.stream().filter(manager -> !manager.equals(killed)).toList();
        var all = fleet.nodes();
        var before = all.stream().map(SimulatedNode::sessions).toList();
        table.add(
                "Sessions lost before the leader change",
                column,
                "",
                before.stream().mapToInt(sessions -> sessions - 1).sum());
        fleet.totals().down().clear();
        phase("Leader killed, until every node has its state again", () -> {
            killed.killDaemon();
            Await.until(
                    "every node has a new session",
                    LIMIT,
                    () -> IntStream.range(0, nodes)
                            .allMatch(node -> all.get(node).sessions() > before.get(node)));
        });
        leader = Await.value("a manager is the leader", LIMIT, () -> leaderAmong(others));
        table.add("Healthy nodes marked down by the new leader", column, "", fleet.markedDown());
        return killed;
    }

    private static Optional<Installation> leaderAmong(List<Installation> candidates) {
        return candidates.stream()
                .filter(manager -> manager.query("node", "inspect", "--format", "{{.ManagerStatus.Leader}}", "self")
                        .output()
                        .contains("true"))
                .findFirst();
    }

    /** Records the duration of the step, and prints the CPU time of the busiest manager. */
    private Work phase(String name, Step step) throws Exception {
        var before = new HashMap<Long, Duration>();
        managers.forEach(manager -> before.put(manager.pid(), cpuTime(manager.pid())));
        long bytes = fleet.totals().bytes().sum();
        long updates = fleet.totals().updates().sum();
        long begin = System.nanoTime();
        step.run();
        var took = since(begin);
        table.add(name, column, took);
        var busiest = managers.stream()
                .map(manager -> cpuTime(manager.pid()).minus(before.getOrDefault(manager.pid(), Duration.ZERO)))
                .max(Duration::compareTo)
                .orElseThrow();
        System.out.printf(
                "CPU time of the busiest manager: %s; sent to nodes: %,d MiB%n",
                busiest, (fleet.totals().bytes().sum() - bytes) >> 20);
        return new Work(
                took,
                busiest,
                fleet.totals().updates().sum() - updates,
                fleet.totals().bytes().sum() - bytes);
    }

    private void addWorkPerTask(String verb, double tasks, Work work) {
        var suffix = " per " + verb + " task";
        table.add("Leader's CPU time" + suffix, column, "ms", work.cpu().toMillis() / tasks);
        table.add("Updates sent and acknowledged" + suffix, column, "", work.updates() / tasks);
        table.add("Data sent" + suffix, column, "KiB", work.bytes() / 1024.0 / tasks);
    }

    private static Duration cpuTime(long pid) {
        return ProcessHandle.of(pid)
                .flatMap(process -> process.info().totalCpuDuration())
                .orElse(Duration.ZERO);
    }

    private static double peakMemory(Installation manager) throws IOException {
        return Benchmark.mebibytes(manager.pid(), "VmHWM");
    }

    private Duration deploy(String stack, String compose) throws IOException {
        var file = leader.write(stack + ".yml", compose);
        long begin = System.nanoTime();
        String[] command = {"deploy", "--detach", "--resolve-image", "never", "-c", file.toString(), stack};
        var first = leader.query(command);
        if (first.code() != 0) {
            // A leader change can leave the outcome unknown, and the error says to run the command again.
            System.out.println(first.all());
            repeated.incrementAndGet();
            query(command);
        }
        return since(begin);
    }

    private void awaitRunning(String image, int count) {
        Await.until(count + " tasks of " + image + " run", LIMIT, () -> fleet.running(image) >= count);
    }

    private String token(String role) {
        return query("swarm", "join-token", "-q", role).strip();
    }

    private String query(String... arguments) {
        return query(leader, arguments);
    }

    private static String query(Installation manager, String... arguments) {
        return require(manager.query(arguments));
    }

    private static String require(Installation.Ended ended) {
        if (ended.code() != 0) {
            throw new IllegalStateException(ended.all());
        }
        return ended.output();
    }

    private static Duration since(long begin) {
        return Duration.ofNanos(System.nanoTime() - begin);
    }
}
