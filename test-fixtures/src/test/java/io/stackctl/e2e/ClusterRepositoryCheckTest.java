package io.stackctl.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.node.backup.restic.TestRepository;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("cluster")
class ClusterRepositoryCheckTest {
    private static final String PASSPHRASE = "a long enough passphrase";

    @Test
    void addingARepositoryNamesTheNodeThatCannotOpenIt(@TempDir Path repository) throws Exception {
        TestRepository.createForCluster(repository, PASSPHRASE);
        try (var cluster = LabCluster.found(1, 1)) {
            var manager = cluster.member(1);
            var worker = cluster.member(2);
            worker.host().run("mount -t tmpfs unshared " + repository);

            var added = manager.runWith(
                    PASSPHRASE, "backup", "repository", "add", "--passphrase-file=-", "nas", repository.toString());

            assertThat(added.code()).as(added.all()).isZero();
            assertThat(added.err())
                    .containsPattern("warning: .*node " + worker.name() + ": .*no repository there")
                    .doesNotContain("node " + manager.name());
        }
    }
}
