package io.stackctl.benchmark;

import io.stackctl.e2e.LabCluster;
import io.stackctl.fixtures.Await;
import io.stackctl.fixtures.engine.TestImages;
import io.stackctl.fixtures.lab.Host;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** Measures the time from a task becoming healthy until the last node routes its published port to it. */
final class TaskPropagationMeasurements {
    /** Warm-up rounds: a freshly started daemon runs cold code and takes twice as long. */
    private static final int ROUNDS_BEFORE = 8;

    private static final int ROUNDS = 15;
    private static final int MOST = 5;
    private static final String STACK = """
            services:
              web:
                image: %s
                stop_grace_period: 1s
                x-drain: 0s
                ports: ["8080:80"]
                deploy: {replicas: 1, placement: {max_replicas_per_node: 1}}
            """.formatted(TestImages.HEALTH);

    private final LabCluster cluster;
    private final Figures figures;
    private final Path directory;

    TaskPropagationMeasurements(LabCluster cluster, Figures figures) throws IOException {
        this.cluster = cluster;
        this.figures = figures;
        this.directory = Files.createTempDirectory("news");
    }

    void measure() {
        cluster.deployed(cluster.member(1), "demo", STACK);
        var tables = cluster.members().stream()
                .map(member -> new WatchedTable(member.host(), directory.resolve(member.name())))
                .toList();
        for (int round = 0; round < ROUNDS_BEFORE + ROUNDS; round++) {
            for (int tasks = 2; tasks <= MOST; tasks++) {
                var before = containers().keySet();
                scale(tasks);
                var known = awaited(tables, tasks);
                var added = new HashSet<>(containers().keySet());
                added.removeAll(before);
                var healthy = healthy(added.iterator().next());
                if (round >= ROUNDS_BEFORE) {
                    figures.add("healthy, to the tables of all 5 nodes", Duration.between(healthy, known));
                }
            }
            scale(1);
            var _ = awaited(tables, 1);
            cluster.awaitRunning(cluster.member(1), "demo", 1);
        }
        tables.forEach(WatchedTable::close);
    }

    private void scale(int tasks) {
        cluster.member(1).good("service", "scale", "--detach", "demo_web=" + tasks);
    }

    /** The time at which the last node had that many tasks in its nftables table. */
    private static Instant awaited(List<WatchedTable> tables, int tasks) {
        return tables.stream()
                .map(table -> Await.value(
                        "%d tasks in the table of %s".formatted(tasks, table.host()),
                        LabCluster.LIMIT,
                        () -> table.since(tasks)))
                .max(Instant::compareTo)
                .orElseThrow();
    }

    private Map<String, Host> containers() {
        var all = new HashMap<String, Host>();
        for (var member : cluster.members()) {
            member.host().engine().containers().forEach(container -> all.put(container.getId(), member.host()));
        }
        return all;
    }

    /** The time at which the container's first successful health check finished. */
    private Instant healthy(String container) {
        var state = Objects.requireNonNull(containers().get(container))
                .engine()
                .client()
                .inspectContainerCmd(container)
                .exec()
                .getState();
        var checks = Objects.requireNonNull(state.getHealth()).getLog();
        return checks.stream()
                .filter(check -> check.getExitCodeLong() == 0)
                .map(check -> OffsetDateTime.parse(check.getEnd()).toInstant())
                .min(Instant::compareTo)
                .orElseThrow();
    }
}
