package io.stackctl.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.fixtures.Await;
import io.stackctl.fixtures.Commands;
import io.stackctl.fixtures.engine.TestImages;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** While a single replica starts slowly, clients see a delay but no error. */
@Tag("cluster")
class ClusterHeldConnectionsTest {
    private static final int UPDATES = 2;

    private LabCluster cluster;
    private Member manager;

    @BeforeEach
    void start() {
        cluster = LabCluster.found(1, 1);
        manager = cluster.member(1);
        cluster.awaitWhole();
    }

    @AfterEach
    void stop() {
        cluster.close();
    }

    /** The start takes longer than connections are held by default, but less than the {@code x-park} time. */
    private static String stack(int version) {
        return """
                services:
                  web:
                    image: %1$s
                    environment: {LATE: "8", VERSION: "%2$d"}
                    ports: [{target: 80, published: 8080, x-park: 60s}]
                    deploy: {update_config: {monitor: 100ms, order: stop-first}}
                  client:
                    image: %3$s
                    command: [sh, -c, 'while :; do timeout 60 wget -q -O /dev/null http://web/ && echo answered || echo failed; sleep 0.1; done']
                    depends_on: {web: {condition: service_healthy}}
                    deploy: {mode: global}
                """.formatted(TestImages.POLITE, version, TestImages.BOX);
    }

    @Test
    void updatesOfASlowReplicaArePausesOnEveryHostByNameAndByPort() throws IOException {
        cluster.deployed(manager, "demo", stack(0));
        var output = manager.host().directory().resolve("outside.log");
        var hosts = cluster.members().stream()
                .map(member -> member.host().address())
                .collect(Collectors.joining(" "));
        var script = """
                ask() { while :; do %1$s timeout 60 %1$s wget -q -O /dev/null "http://$1:8080/" && echo "$1 answered" || echo "$1 failed"; sleep 0.1; done; }
                for host in %2$s; do ask "$host" & done
                wait
                """.formatted(Commands.path("busybox", "busybox-static"), hosts);
        var outside = manager.host().start(List.of("/bin/sh", "-c", script), Map.of(), output);
        try {
            for (int version = 1; version <= UPDATES; version++) {
                cluster.deployed(manager, "demo", stack(version));
                long before = responds().size();
                Await.until(
                        "the clients get responses again",
                        LabCluster.LIMIT,
                        () -> responds().size() > before + 10);
            }
            assertThat(responds()).doesNotContain("failed").hasSizeGreaterThan(UPDATES);
            var requested = Files.readString(output);
            assertThat(requested).doesNotContain("failed");
            cluster.members()
                    .forEach(member ->
                            assertThat(requested).contains(member.host().address() + " answered"));
        } finally {
            outside.kill();
        }
    }

    /** The results that the clients on both nodes logged. */
    private List<String> responds() {
        return manager.good("logs", "--raw", "demo_client").lines().toList();
    }
}
