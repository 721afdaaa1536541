package io.stackctl.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.fixtures.Await;
import io.stackctl.fixtures.Commands;
import io.stackctl.fixtures.engine.TestImages;
import io.stackctl.fixtures.lab.Fabric;
import java.util.HashSet;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * Three managers and two workers, each on a host with its own engine. These are the cluster tests that run with the
 * regular end-to-end tests.
 */
@Tag("e2e")
@Tag("cluster")
@Tag(SharedLab.TAG)
class ClusterTest {
    static final String FIVE = """
            services:
              web:
                image: %s
                deploy: {replicas: 5, update_config: {monitor: 1s}}
                stop_grace_period: 1s
            """.formatted(TestImages.IDLE);

    @RegisterExtension
    private static final SharedLab LAB = new SharedLab();

    private LabCluster cluster;

    @BeforeEach
    void take() {
        cluster = LAB.cluster();
    }

    @Test
    void aStackIsSpreadOverTheHostsOfACluster() {
        var manager = cluster.member(2);
        cluster.deployed(manager, "demo", FIVE);

        assertThat(cluster.nodes(manager).values())
                .hasSize(5)
                .allSatisfy(node -> assertThat(node.status()).isEqualTo("Ready"));
        assertThat(cluster.nodes(manager).values())
                .extracting(LabCluster.NodeLine::managerStatus)
                .containsExactlyInAnyOrder("Leader", "Reachable", "Reachable", "", "");
        assertThat(cluster.member(4).run("node", "ls").err()).contains("This node is not a swarm manager.");

        assertThat(cluster.member(4).good("info"))
                .contains("Is Manager: false")
                .contains("Node Address: " + cluster.member(4).host().address() + "\n");

        var output = cluster.runningByHost(manager, "demo");
        assertThat(output.keySet()).containsExactly("host1", "host2", "host3", "host4", "host5");
        for (var member : cluster.members()) {
            assertThat(member.tasksRunning()).as(member.name()).hasSameElementsAs(output.get(member.name()));
        }
        assertThat(cluster.members().stream()
                        .flatMap(member -> member.tasksRunning().stream())
                        .collect(Collectors.toSet()))
                .hasSize(5);
    }

    /**
     * The client resolves the tasks by name and connects to the published port of every node. Only two nodes run a
     * task.
     */
    @Test
    void containersReachThoseOfOtherHostsByNameAndEveryHostServesAPublishedPort() {
        var manager = cluster.member(1);
        cluster.deployed(manager, "demo", """
                services:
                  web:
                    image: %1$s
                    ports: ["8080:80"]
                    deploy: {replicas: 2, placement: {max_replicas_per_node: 1}, update_config: {monitor: 1s}}
                  client:
                    image: %1$s
                    stop_grace_period: 1s
                    deploy: {placement: {constraints: [node.hostname == host3]}, update_config: {monitor: 1s}}
                    command:
                      - sh
                      - -c
                      - |
                        ask() { printf 'GET / HTTP/1.0\\r\\n\\r\\n' | nc -w 2 $$1 $$2 | tail -n 1; }
                        while sleep 0.2; do
                          for task in $$(nslookup tasks.web | sed -n 's/^Address: //p'); do
                            echo "name $$(ask $$task 80)"
                          done
                          echo "service $$(ask web 80)"
                          for host in %2$s; do
                            echo "$$host $$(ask $$host 8080)"
                          done
                        done
                """.formatted(
                        TestImages.ECHO,
                        cluster.members().stream()
                                .map(member -> member.host().address())
                                .collect(Collectors.joining(" "))));
        var names = cluster.members().stream()
                .flatMap(member -> member.host().engine().containers().stream())
                .filter(container -> container.getLabels().containsValue("demo_web"))
                .map(container -> container.getId().substring(0, 12))
                .collect(Collectors.toSet());
        assertThat(names).hasSize(2);
        Await.until("every network path reaches both tasks", LabCluster.LIMIT, () -> {
            var output = manager.good("service", "logs", "--raw", "demo_client")
                    .lines()
                    .collect(Collectors.toSet());
            return names.stream()
                    .allMatch(name -> output.contains("name " + name)
                            && output.contains("service " + name)
                            && cluster.members().stream()
                                    .allMatch(member ->
                                            output.contains(member.host().address() + " " + name)));
        });
        var asSeen = names.stream().map(name -> name + " " + Fabric.OUTSIDE).collect(Collectors.toSet());
        for (var member : cluster.members()) {
            // A daemon that started before its engine, as after a reboot, uses the proxy until its next firewall check.
            Await.until(
                    member.name() + " routes with nftables",
                    LabCluster.LIMIT,
                    () -> manager.good("node", "inspect", "--pretty", member.name())
                            .contains("Published Ports:\tvia nftables"));
            var responses = new HashSet<String>();
            Await.until(member.name() + " routes to both tasks", LabCluster.LIMIT, () -> {
                responses.addAll(requestFromOutside(member, 8080, 4));
                return responses.size() >= names.size();
            });
            assertThat(responses)
                    .as("client addresses that tasks see via %s", member.name())
                    .isEqualTo(asSeen);
        }
    }

    /** A {@link TestImages#ECHO} container responds with its name and the client address that it sees. */
    private List<String> requestFromOutside(Member member, int port, int times) {
        return cluster.lab().fabric().outside("""
                for i in $(seq %d); do
                  printf 'GET /cgi-bin/client HTTP/1.0\\r\\n\\r\\n' | %s nc -w 30 %s %d | tail -n 1
                done
                """.formatted(
                times, Commands.path("busybox", "busybox-static"), member.host().address(), port));
    }

    @Test
    void aDeployContinuesWhenTheLeaderIsKilledAndTheOthersTakeOver() throws Exception {
        var leader = cluster.leader();
        var others = cluster.managersBut(leader);
        var file = others.getFirst().write("demo.yml", FIVE);
        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            var deploy = threads.submit(
                    () -> others.getFirst().run("deploy", "--timeout", "2m", "-c", file.toString(), "demo"));
            Await.until(
                    "the deploy has begun",
                    LabCluster.LIMIT,
                    () -> !cluster.tasks(others.getLast(), "demo").isEmpty());
            leader.daemon().kill();
            assertThat(deploy.get().code()).as(deploy.get().all()).isZero();
        }
        // The host and its containers are still up, so a daemon that returns in time restarts nothing.
        cluster.awaitRunning(others.getLast(), "demo", 5);
        assertThat(cluster.leader()).isNotEqualTo(leader);
        leader.startDaemon();
        leader.awaitDaemon();
        cluster.awaitWhole();
        cluster.awaitRunning(leader, "demo", 5);
    }

    @Test
    void theTasksOfAHostThatIsLostRunElsewhere() {
        var manager = cluster.leader();
        cluster.deployed(manager, "demo", FIVE);
        var lost = cluster.member(5);
        var task = cluster.tasks(manager, "demo").stream()
                .filter(line -> line.node().equals(lost.name()))
                .findFirst()
                .orElseThrow()
                .id();
        lost.host().powerOff();

        Await.until("another task runs in its place", LabCluster.LIMIT, () -> {
            var running = cluster.tasks(manager, "demo").stream()
                    .filter(LabCluster.TaskLine::running)
                    .toList();
            return running.size() == 5
                    && running.stream().noneMatch(line -> line.node().equals(lost.name()));
        });
        assertThat(cluster.node(manager, lost).status()).isEqualTo("Down");
        assertThat(cluster.tasks(manager, "demo"))
                .filteredOn(line -> line.id().equals(task))
                .allSatisfy(line -> assertThat(line.desired()).isEqualTo("Shutdown"));

        lost.powerOn();
        lost.awaitDaemon();
        cluster.awaitWhole();
        cluster.awaitRunning(manager, "demo", 5);
        assertThat(lost.tasksRunning()).isEmpty();
    }
}
