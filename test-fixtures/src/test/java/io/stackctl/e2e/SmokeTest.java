package io.stackctl.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.fixtures.Await;
import io.stackctl.fixtures.engine.TestImages;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/**
 * The main features on one cluster of three managers with real engines. The stack {@code site} has a web server on each
 * of two nodes, and {@code shop} has a volume and an image that only the first node's engine had.
 */
@Tag("smoke")
@Tag("exclusive")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class SmokeTest {
    @TempDir
    static Path directory;

    private static LabCluster cluster;
    private static Member first;

    @BeforeAll
    static void createClusterAndDeploy() {
        cluster = LabCluster.found(3, 0);
        first = cluster.member(1);
        cluster.deployed(first, "site", site(TestImages.ECHO));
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
            cluster.keepLogs("smoke");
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
    void aTaskReachesTheReplicaOnAnotherNodeThroughTheServiceName() {
        var hosts =
                first.good("exec", "site_web.1", "sh", "-c", "for i in $(seq 30); do wget -q -O - http://web/; done");
        assertThat(hosts.lines())
                .hasSize(30)
                .hasSameElementsAs(cluster.runningByHost(first, "site").keySet());
    }

    @Test
    void everyNodeServesAnUpdateAndThenItsRollback() {
        cluster.deployed(first, "site", site(TestImages.ECHO_2));
        awaitVersion(cluster.members(), "2");
        first.good("rollback", "site");
        awaitVersion(cluster.members(), "1");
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

    /** Runs last, because the node does not return. */
    @Test
    @Order(Integer.MAX_VALUE)
    void theSurvivorsServeAndDeployAfterTheLeaderLosesPower() {
        var lost = cluster.leader();
        var survivors = cluster.managersBut(lost);
        var survivor = survivors.getFirst();
        lost.host().powerOff();
        Await.until(
                "a new leader reports the node as down",
                LabCluster.LIMIT,
                () -> cluster.nodes(survivor).values().stream()
                        .anyMatch(node ->
                                node.name().equals(lost.name()) && node.status().equals("Down")));
        cluster.awaitRunning(survivor, "site", 2);
        awaitVersion(survivors, "1");

        cluster.deployed(survivor, "site", site(TestImages.ECHO_2));
        awaitVersion(survivors, "2");
        assertThat(cluster.runningByHost(survivor, "site")).hasSize(2).doesNotContainKey(lost.name());
    }

    private static String site(String image) {
        return """
                services:
                  web:
                    image: %s
                    hostname: "{{.Node.Hostname}}"
                    ports: ["8080:80"]
                    deploy:
                      replicas: 2
                      placement: {max_replicas_per_node: 1}
                      update_config: {monitor: 1s}
                      rollback_config: {monitor: 1s}
                """.formatted(image);
    }

    /** Sends several requests to each node, so that both replicas respond. */
    private static void awaitVersion(List<Member> nodes, String version) {
        for (var node : nodes) {
            var requests = "for i in 1 2 3 4; do curl -sS --noproxy '*' -m 20 http://%s:8080/version; done"
                    .formatted(node.host().address());
            Await.until(
                    node.name() + " serves version " + version,
                    LabCluster.LIMIT,
                    () -> cluster.lab().fabric().outside(requests).equals(Collections.nCopies(4, version)));
        }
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
