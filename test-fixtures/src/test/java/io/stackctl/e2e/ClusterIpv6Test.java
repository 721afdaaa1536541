package io.stackctl.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.fixtures.Await;
import io.stackctl.fixtures.engine.Commands;
import io.stackctl.fixtures.engine.TestImages;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Tasks on several machines reach each other by IPv6, and clients reach them. */
@Tag("cluster")
class ClusterIpv6Test {
    /** A task on each machine. */
    private static final String STACK = """
            services:
              web:
                image: %s
                ports: ["8080:80"]
                deploy: {mode: global, update_config: {monitor: 1s}}
            networks:
              default: {enable_ipv6: true}
            """.formatted(TestImages.ECHO);

    /** A task on the first machine alone; its network is on all. */
    private static final String ELSEWHERE = """
            services:
              web:
                image: %1$s
                ports: ["8080:80"]
                deploy: {placement: {constraints: [node.hostname == host1]}}
              beside:
                image: %1$s
                deploy: {mode: global}
            networks:
              default: {enable_ipv6: true}
            """.formatted(TestImages.ECHO);

    /** Who answers by the addresses that a name has for IPv6, each asked so often. */
    private static final String ASK = """
            for address in $(nslookup -type=aaaa %s | sed -n 's/^Address: \\(.*:.*\\)/\\1/p'); do
              for i in $(seq %d); do printf 'GET / HTTP/1.0\\r\\n\\r\\n' | nc -w 5 $address 80 | tail -n 1; done
            done
            """;

    /** Takes the services' own addresses from the bridges of a machine. */
    private static final String FORGET_SERVICES = """
            lines=$(ip -oneline -6 address show |
              sed -n 's/^[0-9]*: \\(br-[^ ]*\\) *inet6 \\([^ ]*[/]128\\) .*/ip address del \\2 dev \\1/p')
            test -n "$lines"
            echo "$lines" | sh -e
            """;

    @RegisterExtension
    private static final SharedLab LAB = new SharedLab();

    private LabCluster cluster;

    @BeforeEach
    void take() {
        cluster = LAB.cluster();
    }

    @Test
    void tasksOfAllMachinesReachEachOtherDirectlyByNameAndByServiceAddress() {
        var asked = cluster.member(2);
        cluster.deployed(asked, "demo", STACK);
        var web = containers();
        assertThat(web).hasSameSizeAs(cluster.members());
        for (var task : cluster.tasks(asked, "demo")) {
            awaitAnswers(asked, task, ASK.formatted("tasks.web", 1), web);
            awaitAnswers(asked, task, ASK.formatted("web", 2 * web.size()), web);
        }
        // As newer engines do when they start.
        asked.host().run(FORGET_SERVICES);
        for (var task : cluster.tasks(asked, "demo")) {
            awaitAnswers(asked, task, ASK.formatted("web", 2 * web.size()), web);
        }
    }

    /** Names of tasks reach the machines one after the other. */
    private static void awaitAnswers(Member asked, LabCluster.TaskLine task, String script, Set<String> expected) {
        Await.until(
                "each task answers the one on " + task.node(),
                LabCluster.LIMIT,
                () -> new TreeSet<>(asked.run("exec", task.id(), "sh", "-c", script)
                                .out()
                                .lines()
                                .toList())
                        .equals(expected));
    }

    /** By the names that containers have inside. */
    private Set<String> containers() {
        return cluster.members().stream()
                .flatMap(member -> member.host().engine().containers().stream())
                .filter(container -> container.getLabels().containsValue("demo_web"))
                .map(container -> container.getId().substring(0, 12))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    @Test
    void aClientThatComesByIpv6ReachesTheTaskOfTheMachineThatItAsks() {
        cluster.deployed(cluster.member(1), "demo", STACK);
        awaitAnswer("the task sees the client's own address", "[0-9a-f]{12} fe");
    }

    @Test
    void aClientThatComesByIpv6IsLedToATaskOfAnotherMachine() {
        cluster.deployed(cluster.member(1), "demo", ELSEWHERE);
        // By way of the proxy it would be an address of IPv4.
        awaitAnswer(
                "the task sees the address that the asked machine has on its network", "[0-9a-f]{12} [0-9a-f]{1,4}");
    }

    /** What a client outside hears from the fourth machine. {@code expected}: the task, and the end of the address that it sees. */
    private void awaitAnswer(String what, String expected) {
        var member = cluster.member(4);
        var busybox = Commands.path("busybox", "busybox-static");
        var fabric = cluster.lab().fabric();
        member.host().run("ip address replace fd99::4/64 dev eth0 nodad");
        fabric.outside("ip address replace fd99::fe/64 dev lab0 nodad");
        try {
            Await.until(
                    what,
                    LabCluster.LIMIT,
                    () -> String.join("\n", fabric.outside("""
                            printf 'GET /cgi-bin/client HTTP/1.0\\r\\n\\r\\n' | %s nc -w 5 fd99::4 8080 | tail -n 1
                            """.formatted(busybox)))
                            .matches(expected));
        } finally {
            fabric.outside("ip address del fd99::fe/64 dev lab0");
            member.host().run("ip address del fd99::4/64 dev eth0");
        }
    }
}
