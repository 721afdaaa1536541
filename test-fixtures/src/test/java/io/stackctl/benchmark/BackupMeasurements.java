package io.stackctl.benchmark;

import static io.stackctl.benchmark.Benchmark.STACKCTL;

import io.stackctl.backup.BackupSnapshot;
import io.stackctl.e2e.BusyDatabases;
import java.io.IOException;
import java.time.Duration;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Measures backups and restores of a busy PostgreSQL. */
final class BackupMeasurements {
    private static final int SCALE = 30;
    private static final int BACKUPS = 4;

    private BackupMeasurements() {}

    static void measure(ResultTable table) throws IOException {
        try (var databases = new BusyDatabases()) {
            databases.start(SCALE);
            for (int i = 0; i < BACKUPS; i++) {
                table.add(
                        i == 0 ? "First `backup now`" : "Incremental `backup now`", STACKCTL, time(databases::backUp));
            }
            table.add("`backup restore --as`, until PostgreSQL is healthy", STACKCTL, time(databases::restore));
            databases.checkCopy();
            for (var json :
                    JsonMapper.shared().readTree(databases.restic("snapshots", "--json", "--tag", "stack=live"))) {
                var snapshot = BackupSnapshot.read(
                                "",
                                json.path("id").asString(),
                                json.path("tags")
                                        .valueStream()
                                        .map(JsonNode::asString)
                                        .toList())
                        .orElseThrow();
                table.add("Pause of the container", STACKCTL, snapshot.pause());
                table.add("Size of the volumes", STACKCTL, "MiB", snapshot.size() / 1048576.0);
            }
        }
    }

    private static Duration time(Runnable action) {
        long begin = System.nanoTime();
        action.run();
        return Duration.ofNanos(System.nanoTime() - begin);
    }
}
