package io.stackctl.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.fixtures.Await;
import io.stackctl.fixtures.engine.TestImages;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * No operator action causes a request to a service to fail. For a longer run, pass {@code -Dload.requests=100000
 * -Dload.updates=10}.
 */
@Tag("cluster")
@Tag(SharedLab.TAG)
class ClusterLoadTest {
    private static final long REQUESTS = Long.getLong("load.requests", 10_000);

    /** Enough requests to leave tens of thousands of tracked connections, which last for two minutes. */
    private static final long MANY = 100_000;
    /** Per update order. */
    private static final int UPDATES = Integer.getInteger("load.updates", 2);

    private static final long SOME = 1_000;
    private static final int REPLICAS = 4;

    @RegisterExtension
    private static final SharedLab LAB = new SharedLab();

    private LabCluster cluster;

    @BeforeEach
    void take() {
        cluster = LAB.cluster();
    }

    /**
     * Requests go to two managers and a worker. The client containers run on the workers, because a drain would stop
     * them.
     */
    private ClusterLoad begin() throws IOException {
        return begin(Load.THREADS);
    }

    private ClusterLoad begin(int threads) throws IOException {
        return new ClusterLoad(
                cluster,
                REPLICAS,
                List.of(cluster.member(1), cluster.member(2), cluster.member(5)),
                cluster.workers(),
                threads);
    }

    private static void assertNothingFailed(ClusterLoad load) throws IOException {
        Await.until(REQUESTS + " requests", Duration.ofMinutes(10), () -> load.responded() >= REQUESTS);
        assertNothingFailed(load.end());
    }

    private static void assertNothingFailed(Load.Counts counts) {
        assertThat(counts.failures())
                .as("failures beside %d successful requests; slow: %s", counts.good(), counts.slow())
                .isEmpty();
        assertThat(counts.failed()).isZero();
    }

    /** The baseline: a failure here is not caused by a change. */
    @Test
    void noRequestFailsWhileNothingChanges() throws IOException {
        try (var load = begin()) {
            assertNothingFailed(load);
        }
    }

    @Test
    void noRequestFailsThroughDrainsScalingAndTheLossOfTheLeader() throws IOException {
        try (var load = begin()) {
            for (var member : cluster.managers()) {
                load.drain(member);
            }
            load.scale(10);
            load.scale(2);
            load.scale(10);
            // The daemon stays down longer than its supervisor would allow, while the other managers change its node's
            // backends.
            cluster.leader().daemon().kill();
            load.update("start-first", 10);
            assertNothingFailed(load);
        }
    }

    /**
     * Each kernel tracks tens of thousands of connections, including those of tasks that stop, and clients reuse source
     * ports that are still tracked.
     */
    @Test
    void noRequestFailsWhileTheKernelsForgetManyConnections() throws IOException {
        try (var load = begin(5)) {
            for (int round = 1; round <= 3; round++) {
                load.scale(10);
                long enough = Math.max(MANY, load.responded() + REQUESTS);
                Await.until("more requests", Duration.ofMinutes(10), () -> load.responded() >= enough);
                load.scale(2);
                load.update("start-first", 10);
            }
            assertNothingFailed(load);
        }
    }

    @Test
    void noRequestFailsThroughUpdatesOfEachOrderAndTheirRollbacks() throws IOException {
        try (var load = begin()) {
            for (var order : List.of("stop-first", "start-first")) {
                for (int i = 0; i < UPDATES; i++) {
                    load.update(order, REPLICAS);
                }
                load.rollback();
            }
            assertNothingFailed(load);
        }
    }

    /** Every node adds and removes a bridge, a tunnel, a virtual IP and published ports. */
    @Test
    void noRequestFailsWhileAnotherStackIsDeployedAndRemoved() throws IOException {
        try (var load = begin()) {
            var before = cluster.containers();
            for (int i = 0; i < UPDATES; i++) {
                cluster.deployed(cluster.leader(), "other", """
                        services:
                          web:
                            image: %s
                            ports: ["8091:80", "8091:80/udp"]
                            deploy: {mode: global, update_config: {monitor: 1s}}
                        """.formatted(TestImages.ECHO));
                cluster.leader().good("rm", "other");
                Await.until(
                        "the stack's containers are gone",
                        LabCluster.LIMIT,
                        () -> cluster.containers().equals(before));
            }
            assertNothingFailed(load);
        }
    }

    @Test
    void noRequestFailsWhileDaemonsAndEnginesRestart() throws IOException {
        try (var load = begin()) {
            for (var member : cluster.members()) {
                member.restartDaemon();
                member.awaitDaemon();
                cluster.awaitWhole();
            }
            for (var member : cluster.members()) {
                member.host().engine().kill();
                member.host().engine().start();
                member.host().engine().awaitResponse();
                cluster.awaitWhole();
            }
            load.update("stop-first", REPLICAS);
            assertNothingFailed(load);
        }
    }

    /** The subset that runs with the regular end-to-end tests. */
    @Test
    @Tag("e2e")
    void noRequestFailsThroughAnUpdateAndADrainNorOnceAKilledHostCountsAsLost() throws IOException {
        int everywhere = cluster.members().size();
        var killed = cluster.member(5);
        try (var load = new ClusterLoad(
                cluster, everywhere, List.of(cluster.member(1), cluster.member(4)), List.of(cluster.member(4)))) {
            load.update("start-first", everywhere);
            load.drain(cluster.member(2));
            assertNothingFailed(load.counts());

            assertThat(killed.tasksRunning()).isNotEmpty();
            killed.host().powerOff();
            Await.until(
                    "the node's tasks run elsewhere",
                    LabCluster.LIMIT,
                    () -> !cluster.node(cluster.leader(), killed).ready() && load.running() == everywhere);
            // After the pause, every client that was connected or connecting to the lost node has given up.
            load.pause();
            long lost = load.counts().failed();
            load.resume();
            long responded = load.responded();
            Await.until("more requests", LabCluster.LIMIT, () -> load.responded() >= responded + SOME);
            var counts = load.end();
            assertThat(counts.failed()).as("%s", counts.failures()).isEqualTo(lost);
        }
    }
}
