package io.stackctl.benchmark;

import static io.stackctl.benchmark.Benchmark.STACKCTL;

import io.stackctl.e2e.LabCluster;
import io.stackctl.e2e.Member;
import io.stackctl.fixtures.Await;
import io.stackctl.fixtures.engine.TestImages;
import java.io.IOException;
import java.time.Duration;

/** Measures a lab cluster of three managers and two workers. The CLI runs in this process, so its startup is excluded. */
final class ClusterMeasurements {
    static final String LEADER_LOSS = "From loss of the leader to the next accepted write";
    static final String WORKER_LOSS = "From loss of a worker to its five tasks running elsewhere";
    static final int ROUNDS = 3;

    private static final Duration LIMIT = LabCluster.LIMIT;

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
    private final ResultTable table;

    private ClusterMeasurements(LabCluster cluster, ResultTable table) {
        this.cluster = cluster;
        this.table = table;
    }

    static void measure(ResultTable table) throws Exception {
        try (var cluster = LabCluster.found(3, 2)) {
            var measurements = new ClusterMeasurements(cluster, table);
            // A daemon picks the smaller AOT cache of workers at startup.
            cluster.member(4).restartDaemon();
            cluster.awaitWhole();
            measurements.losses();
            measurements.memory();
            measurements.elections();
        }
    }

    private void elections() {
        for (int round = 0; round < ROUNDS; round++) {
            var leader = cluster.leader();
            var other = cluster.managersBut(leader).getFirst();
            var name = "election-" + round;
            leader.daemon().kill();
            long begin = System.nanoTime();
            Await.until(
                    "a write is accepted",
                    LIMIT,
                    () -> other.runWith("x", "config", "create", name, "-").code() == 0);
            table.addSince(LEADER_LOSS, STACKCTL, begin);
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

    private void losses() throws Exception {
        for (int round = 0; round < ROUNDS; round++) {
            var leader = cluster.leader();
            var from = cluster.member(5);
            var to = cluster.member(4);
            label(from, "pool=a");
            cluster.deployed(leader, "demo", LABELED);
            label(to, "pool=a");
            // Uses events, because polling for containers would slow down the engine being measured.
            try (var starts = new ContainerStarts(to.host().engine().address(), 5)) {
                long begin = System.nanoTime();
                from.host().powerOff();
                table.add(WORKER_LOSS, STACKCTL, starts.await(begin));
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

    private void memory() throws IOException {
        table.add("Resident memory of the leader's daemon", STACKCTL, "MiB", resident(cluster.leader()));
        table.add("Resident memory of a worker's daemon", STACKCTL, "MiB", resident(cluster.member(4)));
    }

    private static double resident(Member member) throws IOException {
        return Benchmark.mebibytes(member.daemon().pid(), "VmRSS");
    }
}
