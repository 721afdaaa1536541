package io.stackctl.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.fixtures.Await;
import io.stackctl.fixtures.Commands;
import io.stackctl.fixtures.engine.TestImages;
import io.stackctl.fixtures.lab.Fabric;
import io.stackctl.fixtures.lab.PackageLayer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** An external load balancer uses the nodes as its servers, without knowing where the tasks run. */
@Tag("cluster")
@Tag(SharedLab.TAG)
class ClusterBalancerTest {
    private static final Path SAMPLE = Path.of("..", "samples", "haproxy", "haproxy.cfg");

    @RegisterExtension
    private static final SharedLab LAB = new SharedLab();

    @TempDir
    private Path root;

    private LabCluster cluster;

    @BeforeEach
    void take() {
        cluster = LAB.cluster();
    }

    /** HAProxy's statistics, with these columns: name 1, state 17, failed requests 13 and 14, last check 36. */
    private List<String[]> servers() {
        var wget = Commands.path("busybox", "busybox-static") + " wget -q -O - ";
        return cluster.lab().fabric().outside(wget + "'http://" + Fabric.OUTSIDE + "/haproxy?stats;csv'").stream()
                .map(line -> line.split(",", -1))
                .filter(columns -> columns.length > 36 && columns[1].startsWith("host"))
                .toList();
    }

    @Test
    void haproxySeesThreeNodesUpOfWhichTwoHaveTasks() throws IOException {
        cluster.deployed(cluster.member(1), "demo", """
                services:
                  web:
                    image: %s
                    ports: ["8080:80"]
                    deploy: {replicas: 2, placement: {max_replicas_per_node: 1, constraints: [node.hostname != host3]}}
                """.formatted(TestImages.ECHO));
        var config = Files.readString(SAMPLE);
        for (var member : cluster.managers()) {
            config = config.replaceFirst(
                    "server m\\d \\S+",
                    "server " + member.name() + " " + member.host().address() + ":8080");
        }
        var file = Files.writeString(root.resolve("haproxy.cfg"), config);
        var haproxy = PackageLayer.with("haproxy").within(root, "exec haproxy -db -f " + file);
        var process = cluster.lab().fabric().startOutside(haproxy);
        try {
            Await.until("HAProxy has checked all servers", LabCluster.LIMIT, () -> {
                var servers = servers();
                return servers.size() == 3
                        && servers.stream().allMatch(columns -> columns[17].equals("UP") && columns[36].equals("L4OK"));
            });
            var responses = cluster.lab().fabric().outside("""
                    for i in $(seq 12); do %s wget -q -O - http://%s/; done
                    """.formatted(
                            Commands.path("busybox", "busybox-static"), Fabric.OUTSIDE));
            assertThat(responses).hasSize(12);
            assertThat(responses.stream().distinct()).hasSize(2);
            assertThat(servers()).allMatch(columns -> columns[13].equals("0") && columns[14].equals("0"));
        } finally {
            process.destroyForcibly();
        }
    }
}
