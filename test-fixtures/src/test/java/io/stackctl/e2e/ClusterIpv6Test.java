package io.stackctl.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.fixtures.Await;
import io.stackctl.fixtures.Commands;
import io.stackctl.fixtures.engine.TestImages;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Tasks on different nodes reach each other over IPv6, and external clients reach them. */
@Tag("cluster")
@Tag(SharedLab.TAG)
class ClusterIpv6Test {
    /** One task on each node. */
    private static final String STACK = """
            services:
              web:
                image: %s
                ports: ["8080:80"]
                deploy: {mode: global, update_config: {monitor: 1s}}
            networks:
              default: {enable_ipv6: true}
            """.formatted(TestImages.ECHO);

    /** The web task runs only on the first node, but its network exists on all nodes. */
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

    /** Sends a given number of requests to each IPv6 address of a name and prints which task responds. */
    private static final String ASK = """
            for address in $(nslookup -type=aaaa %s | sed -n 's/^Address: \\(.*:.*\\)/\\1/p'); do
              for i in $(seq %d); do printf 'GET / HTTP/1.0\\r\\n\\r\\n' | nc -w 5 $address 80 | tail -n 1; done
            done
            """;

    /** Removes the virtual IPs from a host's bridges. */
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
    void tasksOfAllHostsReachEachOtherDirectlyByNameAndByServiceAddress() {
        var requested = cluster.member(2);
        cluster.deployed(requested, "demo", STACK);
        var web = containers();
        assertThat(web).hasSameSizeAs(cluster.members());
        for (var task : cluster.tasks(requested, "demo")) {
            awaitResponses(requested, task, ASK.formatted("tasks.web", 1), web);
            awaitResponses(requested, task, ASK.formatted("web", 2 * web.size()), web);
        }
        // Newer engines do this when they start.
        requested.host().run(FORGET_SERVICES);
        for (var task : cluster.tasks(requested, "demo")) {
            awaitResponses(requested, task, ASK.formatted("web", 2 * web.size()), web);
        }
    }

    /** Waits because DNS updates reach the nodes at different times. */
    private static void awaitResponses(
            Member requested, LabCluster.TaskLine task, String script, Set<String> expected) {
        Await.until(
                "every task responds to the task on " + task.node(),
                LabCluster.LIMIT,
                () -> new TreeSet<>(requested
                                .run("exec", task.id(), "sh", "-c", script)
                                .out()
                                .lines()
                                .toList())
                        .equals(expected));
    }

    /** The containers' host names. */
    private Set<String> containers() {
        return cluster.members().stream()
                .flatMap(member -> member.host().engine().containers().stream())
                .filter(container -> container.getLabels().containsValue("demo_web"))
                .map(container -> container.getId().substring(0, 12))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    @Test
    void aClientThatComesByIpv6ReachesTheTaskOfTheHostThatItQueries() {
        cluster.deployed(cluster.member(1), "demo", STACK);
        awaitResponse("the task sees the client's own address", "[0-9a-f]{12} fe");
    }

    @Test
    void aClientThatComesByIpv6IsRoutedToATaskOfAnotherHost() {
        cluster.deployed(cluster.member(1), "demo", ELSEWHERE);
        // Through the proxy, the task would see an IPv4 address.
        awaitResponse(
                "the task sees the receiving node's address on the overlay network", "[0-9a-f]{12} [0-9a-f]{1,4}");
    }

    /**
     * Waits for a response from the fourth node to an external client. {@code expected} matches the task and the end of
     * the client address that it sees.
     */
    private void awaitResponse(String what, String expected) {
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
