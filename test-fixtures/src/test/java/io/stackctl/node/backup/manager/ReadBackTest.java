package io.stackctl.node.backup.manager;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.stackctl.backup.RepositoryDamage;
import io.stackctl.cluster.BackupRepository;
import io.stackctl.cluster.BackupStatus;
import io.stackctl.cluster.Change;
import io.stackctl.fixtures.Await;
import io.stackctl.node.agent.ProcessCluster;
import io.stackctl.node.backup.restic.Restic;
import io.stackctl.node.backup.restic.TestRepository;
import io.stackctl.node.store.LogFormat;
import io.stackctl.wire.proto.BackupRepositorySecrets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The scheduled read-back, with a real scheduler and restic. */
@Tag("slow")
class ReadBackTest {
    private static final BackupStatus.Subject CHECK = BackupStatus.Subject.of(BackupStatus.Kind.CHECK);

    @Test
    void damageIsFoundOnTheDayOfItsPartAndAnOutageIsNoDamage(@TempDir Path directory) throws Exception {
        assumeTrue(Restic.version().isPresent(), "needs restic");
        var location = directory.resolve("repository");
        var access = TestRepository.create(location);
        var content = new byte[100_000];
        new Random(1).nextBytes(content);
        Files.write(directory.resolve("file"), content);
        var _ = new Restic(access).backup(directory, List.of("file"), List.of());
        // Restic assigns a pack to a part by the first byte of its ID.
        int day = Integer.parseInt(TestRepository.damageLargestPack(location).substring(0, 2), 16);

        try (var cluster = new ProcessCluster(directory)) {
            cluster.upgradeAgent();
            Await.until(
                    "the format is current",
                    Duration.ofMinutes(1),
                    () -> cluster.state().settings().format() == LogFormat.HIGHEST);
            var repository = new OpenRepository(
                    "nas",
                    BackupRepositorySecrets.newBuilder().setForNodes(access).build());
            cluster.commitElsewhere(new Change.PutBackupRepository(repository.toEncryptedRecord(
                    cluster.state(), "id", BackupRepository.Mode.APPEND_ONLY, Optional.empty())));

            assertThat(checkOn(day + 1, cluster).failure()).isEmpty();

            var away = Files.move(location, directory.resolve("away"));
            assertThat(checkOn(day, cluster).failure()).isPresent();
            assertThat(RepositoryDamage.of(cluster.state(), "nas")).isEmpty();

            Files.move(away, location);
            assertThat(checkOn(day, cluster)).matches(RepositoryDamage::isDamage);
        }
    }

    private static BackupStatus checkOn(int day, ProcessCluster cluster) {
        var due = new BackupStatus(
                "nas",
                CHECK,
                "",
                "20 5 * * *",
                Optional.of(Instant.EPOCH.plus(Duration.ofDays(day))),
                Optional.empty(),
                Optional.empty());
        cluster.commitElsewhere(new Change.PutBackupStatus(due));
        Await.until(
                "the check has run",
                Duration.ofMinutes(1),
                () -> !cluster.state().backupStatuses().get(due.key()).equals(Optional.of(due)));
        return cluster.state().backupStatuses().get(due.key()).orElseThrow();
    }
}
