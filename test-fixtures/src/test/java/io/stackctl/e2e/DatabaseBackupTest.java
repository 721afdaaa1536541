package io.stackctl.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.fixtures.Commands;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Tag("cluster")
class DatabaseBackupTest {
    private static final int ROUNDS = Integer.getInteger("backup.rounds", 20);

    @Test
    @Timeout(value = 40, unit = TimeUnit.MINUTES)
    void everyBackupOfBusyDatabasesIsIntactAndHasAllEarlierCommits(@TempDir Path plain) throws Exception {
        try (var databases = new BusyDatabases()) {
            databases.useWeakKeys();
            databases.start(1);
            var container = databases.container("live");
            var restored = new BusyDatabases.Commits(0, 0);
            for (int round = 0; round < ROUNDS; round++) {
                var before = databases.commits("live");
                assertThat(before.postgres()).as("the load continues").isGreaterThan(restored.postgres());
                assertThat(before.sqlite()).as("the load continues").isGreaterThan(restored.sqlite());
                databases.backUp();
                databases.restore();
                databases.checkCopy();
                restored = databases.commits("copy");
                assertThat(restored.postgres()).isGreaterThanOrEqualTo(before.postgres());
                assertThat(restored.sqlite()).isGreaterThanOrEqualTo(before.sqlite());
                System.out.printf("round %d: %s before the backup, %s restored%n", round + 1, before, restored);
            }
            assertThat(databases.container("live"))
                    .as("the task survives the pauses")
                    .isEqualTo(container);

            var output = databases.restic("restore", "latest", "--tag", "stack=live", "--target", plain.toString());
            assertThat(plain.resolve("live_pg/PG_VERSION")).as(output).isNotEmptyFile();
            assertThat(Commands.output("sqlite3", plain + "/live_sqlite/db", "select n from total"))
                    .containsExactly(Long.toString(restored.sqlite()));
        }
    }
}
