package io.stackctl.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.fixtures.Await;
import io.stackctl.fixtures.engine.TestImages;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;

/** The main job on three managers with real engines. The stack {@code site} has a web server on each of two nodes. */
@Tag("smoke")
@Tag("exclusive")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class SmokeTest {

    private static LabCluster cluster;
    private static Member first;

    @BeforeAll
    static void createClusterAndDeploy() {
        cluster = LabCluster.found(3, 0);
        first = cluster.member(1);
        cluster.deployed(first, "site", site(TestImages.ECHO));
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

    static String site(String image) {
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
}
