package io.stackctl.node.backup.manager;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.stackctl.cluster.Change;
import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Feature;
import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.StoredImage;
import io.stackctl.node.agent.ProcessCluster;
import io.stackctl.node.backup.restic.Restic;
import io.stackctl.node.backup.restic.TestRepository;
import io.stackctl.spec.Platform;
import io.stackctl.wire.proto.BackupRepositorySecrets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class ClusterArchiveTest {
    private static final String DIGEST = "a".repeat(64);

    private static ClusterState newCluster(Path root) throws Exception {
        try (var cluster = new ProcessCluster(root)) {
            return cluster.state()
                    .with(new Change.PutSettings(cluster.state().settings().withFormat(Feature.MINIMUM_FORMAT)));
        }
    }

    @Test
    void aBackupWaitsForALayerAndLeavesOutUnfinishedUploads(@TempDir Path root) throws Exception {
        assumeTrue(Restic.version().isPresent(), "needs restic");
        var access = TestRepository.create(root.resolve("repository"));
        var repository = new OpenRepository(
                "nas",
                BackupRepositorySecrets.newBuilder()
                        .setPassphrase("a long passphrase")
                        .setForNodes(access)
                        .build());
        Path layers = Files.createDirectories(root.resolve("data/images"));
        Path arriving = Files.writeString(layers.resolve(DIGEST + ".partial"), "layer");
        Files.writeString(layers.resolve("b".repeat(64) + ".partial"), "unfinished");
        var variant =
                new StoredImage.Variant(new Platform("linux", "amd64"), new StoredImage.Blob(DIGEST, 5), List.of());
        var state = newCluster(root)
                .with(new Change.PutImage(new StoredImage(
                        "", "web:1", "web:1", List.of(variant), true, Instant.EPOCH, Optional.empty())));

        new ClusterArchive(new NodeId("leader"), Optional.of(layers)).save(() -> state, repository, List.of(), () -> {
            var _ = arriving.toFile().renameTo(layers.resolve(DIGEST).toFile());
        });

        var restic = new Restic(access);
        var snapshots = restic.snapshots(List.of());
        assertThat(snapshots).hasSize(1);
        restic.restore(snapshots.getFirst().id(), root.resolve("out"));
        assertThat(root.resolve("out").toFile().list()).containsOnly(ClusterArchive.STATE_FILE, "images");
        assertThat(root.resolve("out/images").toFile().list()).containsOnly(DIGEST);
        assertThat(root.resolve("data").toFile().list()).containsOnly("images");
    }
}
