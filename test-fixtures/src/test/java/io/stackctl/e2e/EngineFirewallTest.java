package io.stackctl.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.fixtures.Await;
import io.stackctl.fixtures.Commands;
import io.stackctl.fixtures.engine.TestImages;
import io.stackctl.fixtures.lab.Lab;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Tests engines whose firewall has no chain for other programs' rules, as with the nftables backend from Docker 28 on.
 * Older engines lack that setting, so the test removes the jump to DOCKER-USER instead.
 */
@Tag("cluster")
class EngineFirewallTest {
    private static final Map<String, String> NFTABLES = Map.of("DOCKER_FIREWALL_BACKEND", "nftables");
    private static final String WITHOUT_ROOM = "iptables -P FORWARD DROP; iptables -D FORWARD -j DOCKER-USER || true";

    private final String busybox = Commands.path("busybox", "busybox-static");

    @Test
    void everyHostServesPublishedPortsWithTheTasksOfAll() {
        try (var cluster = LabCluster.found(Lab.start(2, List.of(), NFTABLES), 1)) {
            cluster.members().forEach(member -> member.host().setNetwork(WITHOUT_ROOM));
            cluster.deployed(cluster.member(1), "demo", """
                    services:
                      web:
                        image: %s
                        ports: ["8080:80"]
                        deploy: {mode: global}
                    """.formatted(TestImages.ECHO));
            for (var member : cluster.members()) {
                Await.until(
                        "both tasks respond via " + member.name(),
                        LabCluster.LIMIT,
                        () -> responds(cluster, member).size() == 2);
            }
            assertThat(cluster.member(1).run("doctor").all()).doesNotContain("--published-ports");
        }
    }

    /** The names of the containers that respond. */
    private Set<String> responds(LabCluster cluster, Member requested) {
        return IntStream.range(0, 4)
                .mapToObj(_ -> cluster.lab().fabric().outside("""
                        printf 'GET /cgi-bin/client HTTP/1.0\\r\\n\\r\\n' | %s nc -w 5 %s 8080 | tail -n 1
                        """.formatted(
                                busybox, requested.host().address())))
                .flatMap(List::stream)
                .filter(response -> response.matches("\\S+ [0-9.]+"))
                .map(response -> response.replaceFirst(" .*", ""))
                .collect(Collectors.toSet());
    }
}
