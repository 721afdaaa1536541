package io.stackctl.benchmark;

import io.stackctl.e2e.LabCluster;
import io.stackctl.e2e.Member;
import io.stackctl.fixtures.Await;
import io.stackctl.fixtures.engine.TestImages;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/**
 * Measures a lab cluster of three managers and two workers. The CLI runs in this process, so the figures exclude JVM
 * startup. Run it with {@code docs/benchmarks/run-cluster}; the results are in {@code docs/benchmarks.md}.
 */
final class ClusterMeasurements {
    private static final Duration LIMIT = LabCluster.LIMIT;
    private static final List<String> PARTS = List.of("leader", "host", "cut", "join", "memory", "peer");
    private static final int ELECTIONS = 20;
    private static final int LOSSES = 5;
    private static final int JOINS = 6;
    private static final int TASKS = 100;

    /** Runs all tasks on the labeled nodes. */
    private static final String LABELED = """
            services:
              web:
                image: %s
                stop_grace_period: 1s
                deploy:
                  replicas: 5
                  placement: {constraints: [node.labels.pool == a]}
            """.formatted(TestImages.IDLE);

    private final LabCluster cluster;
    private final Figures figures;

    private ClusterMeasurements(LabCluster cluster, Figures figures) {
        this.cluster = cluster;
        this.figures = figures;
    }

    /** Arguments: the results file, then the parts to run (default: all). */
    public static void main(String[] arguments) throws Exception {
        var parts = arguments.length > 1 ? List.of(arguments).subList(1, arguments.length) : PARTS;
        var figures = new Figures();
        var ours = parts.stream().filter(part -> !part.equals("peer")).toList();
        if (!ours.isEmpty()) {
            try (var cluster = LabCluster.found(3, 2)) {
                var measurements = new ClusterMeasurements(cluster, figures);
                for (var part : ours) {
                    cluster.restore();
                    measurements.measure(part);
                    figures.write(Path.of(arguments[0]));
                }
            }
        }
        if (parts.contains("peer")) {
            SwarmClusterMeasurements.measure(figures);
            figures.write(Path.of(arguments[0]));
        }
        System.exit(0);
    }

    private void measure(String part) throws Exception {
        switch (part) {
            case "leader" -> elections();
            case "host" -> losses("worker host killed", lost -> lost.host().powerOff());
            case "cut" ->
                losses("worker cut off", lost -> cluster.lab().fabric().cut(lost.host()));
            case "join" -> joins();
            case "memory" -> memory();
            default -> throw new IllegalArgumentException("no such part: " + part + "; there are " + PARTS);
        }
    }

    private void elections() {
        for (int round = 0; round < ELECTIONS; round++) {
            var leader = cluster.leader();
            var other = cluster.managersBut(leader).getFirst();
            var name = "election-" + round;
            leader.daemon().kill();
            long begin = System.nanoTime();
            Await.until(
                    "a write is accepted",
                    LIMIT,
                    () -> other.runWith("x", "config", "create", name, "-").code() == 0);
            figures.add("leader kill -9 to the next accepted write", since(begin));
            leader.startDaemon();
            leader.awaitDaemon();
            // The node shows as ready throughout. Until it rejoins, killing the next leader would lose the quorum.
            Await.until(
                    "the former leader is a manager again",
                    LIMIT,
                    () -> !cluster.nodes(leader).isEmpty());
            cluster.awaitWhole();
        }
    }

    private interface Loss {
        void of(Member member);
    }

    private void losses(String name, Loss loss) throws Exception {
        for (int round = 0; round < LOSSES; round++) {
            var leader = cluster.leader();
            var from = cluster.member(5);
            var to = cluster.member(4);
            label(from, "pool=a");
            cluster.deployed(leader, "demo", LABELED);
            label(to, "pool=a");
            // Uses events, because polling for containers would slow down the engine being measured.
            try (var starts = new ContainerStarts(to.host().engine().address(), 5)) {
                long begin = System.nanoTime();
                loss.of(from);
                figures.add(name + ": five tasks run elsewhere", starts.await(begin));
                figures.add(name + ": first create to the last start", starts.sinceFirstCreate());
            }
            leader.good("node", "update", "--label-rm", "pool", id(to));
            cluster.restore();
        }
    }

    private void label(Member member, String label) {
        cluster.leader().good("node", "update", "--label-add", label, id(member));
    }

    private String id(Member member) {
        return cluster.node(cluster.leader(), member).id();
    }

    private void joins() {
        var worker = cluster.member(5);
        for (int round = 0; round < JOINS; round++) {
            var leader = cluster.leader();
            var former = id(worker);
            worker.good("swarm", "leave", "--force");
            leader.good("node", "rm", "--force", former);
            Await.until(
                    "the worker has left the cluster",
                    LIMIT,
                    () -> worker.listens() && !cluster.nodes(leader).containsKey("host5"));
            long begin = System.nanoTime();
            cluster.join(cluster.member(1), worker);
            figures.add("join a worker, to the end of the command", since(begin));
            Await.until(
                    "the worker is ready",
                    LIMIT,
                    () -> cluster.node(leader, worker).ready());
            figures.add("join a worker, to ready in `node ls`", since(begin));
        }
    }

    private void memory() throws Exception {
        // A daemon picks the worker AOT cache at startup. One worker is measured with that cache, the other as it was
        // when it joined.
        cluster.member(5).restartDaemonWith();
        cluster.awaitWhole();
        memory("idle");
        cluster.deployed(cluster.leader(), "demo", """
                services:
                  web:
                    image: %s
                    deploy: {replicas: %d, update_config: {monitor: 1s}}
                    stop_grace_period: 1s
                """.formatted(TestImages.IDLE, TASKS));
        memory(TASKS + " tasks");
    }

    private void memory(String state) throws Exception {
        for (var member : cluster.members()) {
            var role =
                    member == cluster.leader() ? "leader" : cluster.managers().contains(member) ? "manager" : "worker";
            new DaemonMemory(member.daemon().pid())
                    .into(figures, state + ", " + role + (member == cluster.member(5) ? " after a restart" : ""));
        }
    }

    private static Duration since(long begin) {
        return Duration.ofNanos(System.nanoTime() - begin);
    }
}
