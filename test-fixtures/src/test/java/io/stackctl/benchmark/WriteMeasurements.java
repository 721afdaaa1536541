package io.stackctl.benchmark;

import static io.stackctl.benchmark.Benchmark.STACKCTL;
import static io.stackctl.benchmark.Benchmark.SWARM;

import io.stackctl.e2e.LabCluster;
import io.stackctl.fixtures.lab.Lab;
import java.nio.file.Path;
import java.util.List;

/** Measures write rates on new clusters. Only one runs at a time, so that none competes with another's JIT compiler. */
final class WriteMeasurements {
    /** The column of the built tree that {@code BENCHMARK_BASELINE} names. */
    static final String BASELINE = "Baseline";

    private static final List<String> SIZES = List.of("1", "3");
    private static final int COLD_WRITES = 1_000;
    private static final int WARM_UP_WRITES = 1_000;
    private static final int ROUNDS = 3;
    private static final int WRITES_PER_ROUND = 400;
    private static final int MANY_CLIENTS = 16;

    private final ResultTable table;
    private final int managers;

    private WriteMeasurements(ResultTable table, int managers) {
        this.table = table;
        this.managers = managers;
    }

    static void measure(ResultTable table, List<String> sizes) throws Exception {
        if (!SIZES.containsAll(sizes)) {
            throw new IllegalArgumentException("the numbers of managers are " + SIZES);
        }
        var baseline = System.getenv().getOrDefault("BENCHMARK_BASELINE", "");
        for (var size : sizes.isEmpty() ? SIZES : sizes) {
            var measurements = new WriteMeasurements(table, Integer.parseInt(size));
            measurements.stackctl(STACKCTL, Path.of("..").toRealPath());
            measurements.swarm();
            if (!baseline.isEmpty()) {
                measurements.stackctl(BASELINE, Path.of(baseline));
            }
        }
    }

    private void stackctl(String column, Path tree) throws Exception {
        try (var cluster = LabCluster.found(Lab.start(managers), managers, tree)) {
            write(column, cluster.leader().socket().resolveSibling("docker.sock"));
        }
    }

    private void swarm() throws Exception {
        try (var cluster = new SwarmClusterMeasurements(managers, table)) {
            cluster.found();
            write(SWARM, cluster.leaderSocket());
        }
    }

    private void write(String column, Path socket) throws Exception {
        var row = managers == 1 ? "Writes per second on one node, " : "Writes per second with three managers, ";
        table.add(row + "1 client, cold", column, "", ConfigWriter.rate(socket, 1, COLD_WRITES));
        var _ = ConfigWriter.rate(socket, 1, WARM_UP_WRITES);
        for (int round = 0; round < ROUNDS; round++) {
            table.add(row + "1 client, warm", column, "", ConfigWriter.rate(socket, 1, WRITES_PER_ROUND));
        }
        for (int round = 0; round < ROUNDS; round++) {
            double rate = ConfigWriter.rate(socket, MANY_CLIENTS, 2 * WRITES_PER_ROUND);
            table.add(row + MANY_CLIENTS + " clients", column, "", rate);
        }
    }
}
