package io.stackctl.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.e2e.LabCluster.TaskLine;
import io.stackctl.fixtures.Await;
import io.stackctl.fixtures.Commands;
import io.stackctl.fixtures.engine.TestImages;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Projects whose services work only on a common host, on real engines. */
@Tag("cluster")
@Tag(SharedLab.TAG)
class ClusterColocationTest {
    @RegisterExtension
    private static final SharedLab LAB = new SharedLab();

    private static final String COMMON = """
            x-box: &box
              image: %s
              init: true
              stop_grace_period: 1s
              x-drain: 0s
              deploy: {update_config: {monitor: 1ms}}
              command: [sh, -c, "mkdir -p /www; hostname > /www/index.html; exec httpd -f -p 8080 -h /www"]
            services:
            """.formatted(TestImages.BOX);

    private static final String NAMESPACES = """
              vpn: {<<: *box, restart: always, hostname: vpn, command: [sleep, "600"], environment: {RELEASE: "%d"}, ports: ["18110:8080"]}
              web: {<<: *box, network_mode: "service:vpn", pre_start: [{command: [test, -e, /sys/class/net/eth0]}]}
              monitor: {<<: *box, restart: always, pid: "service:vpn", ipc: "service:vpn"}
            """;

    private static Member manager() {
        return LAB.cluster().member(1);
    }

    @Test
    void aProxyOnTheHostNetworkReachesPortsOnTheLoopbackAddress() {
        var plan = deploy("""
                  proxy: {<<: *box, network_mode: host, command: [sleep, "600"]}
                  app1: {<<: *box, hostname: app1, ports: ["127.0.0.1:18101:8080"]}
                  app2: {<<: *box, hostname: app2, ports: ["127.0.0.1:18102:8080"]}
                  app3: {<<: *box, hostname: app3, ports: ["127.0.0.1:18103:8080"]}
                  other: {<<: *box}
                """);

        assertThat(plan).contains("Same node: proxy with app1, app2, app3 (");
        for (int app = 1; app <= 3; app++) {
            assertThat(fetch("proxy", "127.0.0.1:1810" + app)).isEqualTo("app" + app);
        }
        assertThat(running().values().stream().map(TaskLine::node).distinct())
                .as("the group and the other service")
                .hasSize(2);
    }

    @Test
    void servicesJoinTheNamespacesOfEachNewContainerOfTheirOwner() {
        deploy(NAMESPACES.formatted(1));
        var first = assertJoined();
        assertThat(fetch("monitor", "vpn:8080")).isEqualTo("vpn");
        assertThat(fetch("web", "monitor:8080")).isNotEmpty();

        deploy(NAMESPACES.formatted(2));
        var second = assertJoined();

        var _ = manager().run("exec", "pjl_vpn", "killall", "sleep");
        Await.until("all tasks are replaced after the crash", LabCluster.LIMIT, () -> {
            var tasks = running().values();
            return tasks.size() == 3 && tasks.stream().map(TaskLine::id).noneMatch(second::contains);
        });
        assertJoined();
        assertThat(second).doesNotContainAnyElementsOf(first);
    }

    @Test
    void sidecarsFollowAnOwnerThatDockerRestarts() {
        deploy(NAMESPACES.formatted(1));
        var before = assertJoined();
        manager().good("exec", "pjl_web", "touch", "/kept");
        TaskLine owner = running().values().stream()
                .filter(task -> task.name().startsWith("pjl_vpn"))
                .findFirst()
                .orElseThrow();
        String docker = Commands.path("docker", "docker.io");
        String engine = LAB.cluster().member(owner.node()).host().engine().address();
        String container = Commands.output(docker, "-H", engine, "ps", "-qf", "name=pjl_vpn")
                .getFirst();

        Commands.require(List.of(docker, "-H", engine, "restart", container));

        Await.until(
                "the sidecars serve in the new namespaces",
                Duration.ofSeconds(30),
                () -> manager()
                                        .run(
                                                "exec",
                                                "pjl_monitor",
                                                "timeout",
                                                "2",
                                                "wget",
                                                "-q",
                                                "-O",
                                                "-",
                                                "http://vpn:8080/")
                                        .code()
                                == 0
                        && manager().run("status", "pjl").code() == 0);
        assertThat(assertJoined()).containsExactlyInAnyOrderElementsOf(before);
        manager().good("exec", "pjl_web", "test", "-e", "/kept");
    }

    /** Returns the IDs of the running tasks. */
    private static List<String> assertJoined() {
        Map.of("net", "web", "pid", "monitor", "ipc", "monitor")
                .forEach((kind, service) ->
                        assertThat(namespace(service, kind)).as(kind).isEqualTo(namespace("vpn", kind)));
        return running().values().stream().map(TaskLine::id).toList();
    }

    private static String namespace(String service, String kind) {
        return manager().good("exec", "pjl_" + service, "readlink", "/proc/self/ns/" + kind);
    }

    private static String fetch(String service, String address) {
        return manager()
                .good("exec", "pjl_" + service, "timeout", "5", "wget", "-q", "-O", "-", "http://" + address + "/")
                .strip();
    }

    private static String deploy(String services) {
        var file = manager().write("pjl.yml", COMMON + services);
        var run = manager()
                .run(
                        "deploy",
                        "--project",
                        "--resolve-image",
                        "never",
                        "--timeout",
                        "40s",
                        "-c",
                        file.toString(),
                        "pjl");
        assertThat(run.code()).as(run.all()).isZero();
        return run.all();
    }

    private static Map<String, TaskLine> running() {
        return LAB.cluster().tasks(manager(), "pjl").stream()
                .filter(TaskLine::running)
                .collect(Collectors.toMap(TaskLine::name, task -> task, (newer, _) -> newer));
    }
}
