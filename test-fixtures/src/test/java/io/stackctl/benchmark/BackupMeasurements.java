package io.stackctl.benchmark;

import io.stackctl.backup.BackupSnapshot;
import io.stackctl.e2e.BusyDatabases;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Measures backups and restores of a busy PostgreSQL. Run it with {@code docs/benchmarks/run-backups}. */
final class BackupMeasurements {
    private static final int SCALE = 30;
    private static final int BACKUPS = 4;

    private BackupMeasurements() {}

    /** The argument is the results file. */
    public static void main(String[] arguments) throws IOException {
        var figures = new Figures();
        try (var databases = new BusyDatabases()) {
            databases.start(SCALE);
            for (int i = 0; i < BACKUPS; i++) {
                figures.add(i == 0 ? "first backup" : "incremental backup", time(databases::backUp));
            }
            figures.add("restore until healthy", time(databases::restore));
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
                figures.add("pause", snapshot.pause());
                figures.add("size", "MiB", snapshot.size() / 1048576.0);
            }
        }
        figures.write(Path.of(arguments[0]));
        System.exit(0);
    }

    private static Duration time(Runnable action) {
        long begin = System.nanoTime();
        action.run();
        return Duration.ofNanos(System.nanoTime() - begin);
    }
}
