package io.stackctl.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.fixtures.Await;
import io.stackctl.fixtures.Commands;
import io.stackctl.fixtures.engine.TestImages;
import io.stackctl.fixtures.lab.Lab;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Tests containers started with {@code docker run} on an overlay network, on a node that has no task on that network.
 */
@Tag("cluster")
class AttachableNetworkTest {
    private static final String NETWORK = "tools";
    private static final String GATEWAY = "{{(index .IPAM.Config 0).Gateway}}";

    /**
     * The first engine version that queries DNS servers from the host, unless the container specifies its own server.
     */
    private static final int ASKS_ITSELF = 28;

    private static String docker(Member member, String... arguments) {
        return docker(member.host().engine().address(), List.of(arguments));
    }

    private static String docker(String socket, List<String> arguments) {
        var command = new ArrayList<>(List.of(Commands.path("docker", "docker.io"), "-H", socket));
        command.addAll(arguments);
        return String.join("\n", Commands.output(command.toArray(String[]::new)));
    }

    /** The options that a container started directly on the engine needs to resolve service names. */
    private static List<String> nameServer(Member member) {
        var version = docker(member, "version", "--format", "{{.Server.Version}}");
        return Integer.parseInt(version.split("\\.", 2)[0]) < ASKS_ITSELF
                ? List.of()
                : List.of("--dns", docker(member, "network", "inspect", "--format", GATEWAY, NETWORK));
    }

    private static String join(String socket, String name, List<String> options) {
        var line = new ArrayList<>(List.of("run", "-d", "--name", name, "--network", NETWORK));
        line.addAll(options);
        line.add(TestImages.ECHO);
        return docker(socket, line);
    }

    /** Sends an HTTP request from a container to the named server and returns the response. */
    private static String query(Member member, String container, String name) {
        var line = "printf 'GET / HTTP/1.0\\r\\n\\r\\n' | nc -w 3 " + name + " 80 2>&1 | tail -n 1";
        return docker(member, "exec", container, "sh", "-c", line);
    }

    @Test
    void aPlainContainerJoinsOnAnyHostAndFindsTasksAndIsFoundByThem() {
        try (var cluster = LabCluster.found(Lab.start(2), 1)) {
            var first = cluster.member(1);
            var second = cluster.member(2);
            first.good("network", "create", "--attachable", NETWORK);
            cluster.deployed(first, "demo", """
                    services:
                      web:
                        image: %s
                        networks: [tools]
                        deploy: {placement: {constraints: [node.hostname == host1]}}
                    networks:
                      tools: {external: true}
                    """.formatted(TestImages.ECHO));
            var task = first.host().engine().containers().getFirst().getId();
            Await.until(
                    "the network exists on the other node",
                    LabCluster.LIMIT,
                    () -> docker(second, "network", "ls", "--format", "{{.Name}}")
                            .lines()
                            .anyMatch(NETWORK::equals));

            assertThat(join(second.host().engine().address(), "visitor", nameServer(second)))
                    .hasSize(64);
            assertThat(join("unix://" + second.socket().resolveSibling("docker.sock"), "guest", List.of()))
                    .hasSize(64);
            for (var container : List.of("visitor", "guest")) {
                Await.until(
                        container + " finds the service",
                        LabCluster.LIMIT,
                        () -> query(second, container, "web").equals(task.substring(0, 12)));
            }
            var visitor = docker(second, "inspect", "--format", "{{.Config.Hostname}}", "visitor");
            Await.until(
                    "a task finds the container",
                    LabCluster.LIMIT,
                    () -> query(first, task, "visitor").equals(visitor));

            docker(second, "rm", "-f", "visitor", "guest");
            Await.until(
                    "the container's name no longer resolves",
                    LabCluster.LIMIT,
                    () -> query(first, task, "visitor").contains("bad address"));
            first.good("rm", "demo");
            first.good("network", "rm", NETWORK);
            Await.until(
                    "the network is removed from the other node",
                    LabCluster.LIMIT,
                    () -> !docker(second, "network", "ls", "--format", "{{.Name}}")
                            .contains(NETWORK));
        }
    }
}
