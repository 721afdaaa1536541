package io.stackctl.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.fixtures.engine.TestImages;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Images, volumes, backups and roles on one cluster. The stack {@code shop} has a volume, and an image that only the first node's engine had. */
@Tag("e2e")
class ClusterFeaturesTest {
    @TempDir
    static Path directory;

    private static LabCluster cluster;
    private static Member first;

    @BeforeAll
    static void createClusterAndDeploy() {
        cluster = LabCluster.found(3, 0);
        first = cluster.member(1);
        cluster.deployed(first, "site", SmokeTest.site(TestImages.ECHO));
        SoakImages.buildFiles(first, 7);
        var push = SoakCluster.cli(first, "image", "push", SoakImages.FILES);
        assertThat(push.code()).as(push.all()).isZero();
        cluster.deployed(first, "shop", """
                services:
                  db:
                    image: %s
                    volumes: ["data:/data"]
                    deploy: {placement: {constraints: [node.hostname != host1]}, update_config: {monitor: 1s}}
                volumes: {data: {}}
                """.formatted(push.out().strip()));
    }

    @AfterAll
    static void removeCluster() {
        if (cluster != null) {
            cluster.keepLogs("features");
            cluster.close();
        }
    }

    @Test
    void theEnginesRunTheDeployedTasks() {
        cluster.awaitTruth(first);
        assertThat(cluster.runningByHost(first, "site")).hasSize(2);
        assertThat(cluster.runningByHost(first, "shop")).hasSize(1);
    }

    @Test
    void theDaemonAcceptsTheDeepestTemplate() throws IOException {
        var text = "{{" + "(or ".repeat(99) + ".Node.ID" + ")".repeat(99) + "}}";
        var file = Files.writeString(directory.resolve("deep.tmpl"), text);
        first.good("config", "create", "--template-driver", "golang", "deep", file.toString());
        assertThat(first.good("config", "ls")).contains("deep");
    }

    @Test
    void anUploadedImageRunsOnAnotherNode() {
        assertThat(databaseNode()).isNotEqualTo(first.name());
        assertThat(first.good("exec", "shop_db", "cat", "/version")).isEqualTo("7\n");
    }

    @Test
    void aServiceFollowsItsMovedVolume() {
        writeRow("moved");
        var target = databaseNode().equals("host2") ? "host3" : "host2";
        first.good("volume", "move", "shop_data", target);
        assertThat(databaseNode()).isEqualTo(target);
        assertThat(readRow()).isEqualTo("moved");
    }

    @Test
    void aRestoreReturnsTheDataOfTheBackup() throws IOException {
        var passphrase = Files.writeString(directory.resolve("passphrase"), "the passphrase of the smoke test");
        first.good("backup", "repository", "add", "--passphrase-file=" + passphrase, "nas", directory + "/repository");
        writeRow("saved");
        first.good("backup", "now", "shop");
        writeRow("overwritten");
        first.good("backup", "restore", "shop");
        assertThat(readRow()).isEqualTo("saved");
    }

    @Test
    void aScopedRoleChangesOnlyItsStackThroughAFollower() {
        var pipeline = cluster.managersBut(cluster.leader()).getFirst().pipeline(directory, "site");
        assertThat(pipeline.apply("ls").out()).contains("site").doesNotContain("shop");

        var update = pipeline.apply("service update --label-add owner=pipeline site_web");
        assertThat(update.code()).as(update.all()).isZero();
        assertThat(first.good("service", "inspect", "--format", "{{.Spec.Labels.owner}}", "site_web"))
                .isEqualTo("pipeline\n");

        assertThat(pipeline.apply("rm shop").err()).contains("Permission denied");
        assertThat(cluster.runningByHost(first, "shop")).hasSize(1);
    }

    private static String databaseNode() {
        cluster.awaitRunning(first, "shop", 1);
        return cluster.runningByHost(first, "shop").keySet().iterator().next();
    }

    private static void writeRow(String text) {
        first.good("exec", "shop_db", "sh", "-c", "echo $0 >/data/row", text);
    }

    private static String readRow() {
        return first.good("exec", "shop_db", "cat", "/data/row").strip();
    }
}
