package io.stackctl.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.fixtures.Await;
import io.stackctl.fixtures.Commands;
import io.stackctl.fixtures.engine.TestImages;
import io.stackctl.fixtures.lab.Fabric;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Tests how individual hosts and their firewalls affect a cluster's connections. */
@Tag("cluster")
@Tag(SharedLab.TAG)
class ClusterNetworkTest {
    /** One task on each of the last two nodes. */
    private static final String WEB = """
            services:
              web:
                image: %s
                ports: ["8080:80"]
                deploy:
                  replicas: 2
                  placement: {max_replicas_per_node: 1, constraints: [node.hostname != host1, node.hostname != host2, node.hostname != host3]}
            """;

    @RegisterExtension
    private static final SharedLab LAB = new SharedLab();

    private final String busybox = Commands.path("busybox", "busybox-static");
    private LabCluster cluster;

    @BeforeEach
    void take() {
        cluster = LAB.cluster();
    }

    private String query(Member member) {
        return String.join("\n", cluster.lab().fabric().outside("""
                printf 'GET /cgi-bin/client HTTP/1.0\\r\\n\\r\\n' | %s nc -w 5 %s 8080 | tail -n 1
                """.formatted(
                        busybox, member.host().address())));
    }

    @Test
    void aPortThatAnotherProgramHasStaysItsOwn() {
        var taken = cluster.member(1);
        var program = taken.host()
                .start(List.of(busybox, "nc", "-ll", "-p", "8080", "-e", "/bin/echo", "theirs"), Map.of(), taken.log());
        try {
            cluster.deployed(cluster.member(2), "demo", WEB.formatted(TestImages.ECHO));
            assertThat(query(cluster.member(2))).endsWith(" " + Fabric.OUTSIDE);
            assertThat(query(taken)).isEqualTo("theirs");
        } finally {
            program.kill();
        }
        Await.until(
                "that node serves the port too",
                LabCluster.LIMIT,
                () -> query(taken).endsWith(" " + Fabric.OUTSIDE));
    }

    @Test
    void aHostThatFiltersWhatComesInStillServesTheOthers() {
        var strict = cluster.member(5);
        cluster.deployed(cluster.member(1), "demo", WEB.formatted(TestImages.ECHO));
        strict.host()
                .setNetwork("iptables -A INPUT -p tcp --dport 2377 -j ACCEPT; iptables -A INPUT -m state --state"
                        + " ESTABLISHED -j ACCEPT; iptables -P INPUT DROP");
        try {
            assertThat(IntStream.range(0, 4)
                            .mapToObj(_ -> query(cluster.member(1)))
                            .distinct())
                    .hasSize(2)
                    .allMatch(response -> response.endsWith(" " + Fabric.OUTSIDE));
        } finally {
            strict.host().setNetwork("iptables -P INPUT ACCEPT");
        }
    }

    /** Both services run on one node, so they share its address on the path between nodes. */
    @Test
    void twoServicesHaveTheSamePortOnTwoAddressesOfOneHost() {
        var member = cluster.member(5);
        var addresses = List.of(member.host().address(), "192.168.99.205");
        member.host().run("ip address add " + addresses.getLast() + "/24 dev eth0");
        try {
            cluster.deployed(
                    cluster.member(1),
                    "demo",
                    "services:\n"
                            + IntStream.range(0, 2)
                                    .mapToObj(i -> """
                                          web%1$d:
                                            image: %2$s
                                            environment: {VERSION: "%1$d"}
                                            ports: ["%3$s:8080:80"]
                                            deploy: {placement: {constraints: [node.hostname == host5]}}
                                        """.formatted(i, TestImages.ECHO, addresses.get(i)))
                                    .collect(Collectors.joining()));
            for (int i = 0; i < 2; i++) {
                var response = cluster.lab().fabric().outside("""
                    printf 'GET /version HTTP/1.0\\r\\n\\r\\n' | %s nc -w 5 %s 8080 | tail -n 1
                    """.formatted(busybox, addresses.get(i)));
                assertThat(response).as(addresses.get(i)).containsExactly(Integer.toString(i));
            }
        } finally {
            member.host().run("ip address del " + addresses.getLast() + "/24 dev eth0");
        }
    }

    /** Each task has half of the connections. Without a reset, those to the lost task would hang for 15 minutes. */
    @Test
    void aClientThatIsConnectedToAHostThatIsLostLearnsIt() {
        cluster.deployed(cluster.member(1), "demo", WEB.formatted(TestImages.POLITE));
        var talk = """
                while sleep 0.3; do printf 'GET / HTTP/1.1\\r\\n\\r\\n'; done | %s nc %s 8080
                """.formatted(busybox, cluster.member(1).host().address());
        var connections = IntStream.range(0, 4)
                .mapToObj(_ -> cluster.lab().fabric().startOutside(talk))
                .toList();
        try {
            Await.until(
                    "all clients are connected",
                    LabCluster.LIMIT,
                    () -> cluster.lab()
                                    .fabric()
                                    .outside("ss -Htn state established dport = 8080")
                                    .size()
                            == 4);
            cluster.member(5).host().powerOff();
            Await.until(
                    "two connections have ended",
                    LabCluster.LIMIT,
                    () -> connections.stream().filter(Process::isAlive).count() == 2);
        } finally {
            connections.forEach(Process::destroyForcibly);
        }
    }
}
