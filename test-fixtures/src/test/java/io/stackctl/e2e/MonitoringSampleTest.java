package io.stackctl.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.fixtures.Await;
import io.stackctl.fixtures.Commands;
import io.stackctl.fixtures.FreePorts;
import io.stackctl.fixtures.engine.TestImages;
import io.stackctl.fixtures.lab.Lab;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * The stack in {@code samples/monitoring} monitors the cluster that it runs on. The image contains the distribution's
 * Prometheus.
 */
@Tag("cluster")
class MonitoringSampleTest {
    private static final Path SAMPLE = Path.of("..", "samples", "monitoring");
    private static final String PROMETHEUS = "prom/prometheus:v2.53.4";
    private static final String GRAFANA = "grafana/grafana-oss:11.6.1";

    private LabCluster cluster;
    private Member manager;
    private @Nullable Process forwarding;
    private final int port = FreePorts.next();

    @BeforeEach
    void start() throws IOException {
        cluster = LabCluster.found(Lab.start(2), 1);
        manager = cluster.member(1);
        for (var member : cluster.members()) {
            member.restartDaemonWith("--metrics-addr", "0.0.0.0:9323");
            var address = member.host().engine().address();
            make(address, PROMETHEUS, Commands.path("prometheus", "prometheus"));
            // A stand-in that listens on Grafana's port.
            make(address, GRAFANA, Commands.path("busybox", "busybox-static"), "httpd", "-f", "-p", "3000");
        }
        // The sample expects the socket at its default path.
        manager.host()
                .run("mkdir /run/stackctl && mount --bind '" + manager.socket().getParent() + "' /run/stackctl");
        cluster.awaitWhole();
    }

    /** Builds an image from a program of this host and its libraries. */
    private static void make(String engine, String image, String program, String... arguments) {
        var entry = Stream.concat(Stream.of(program), Stream.of(arguments)).collect(Collectors.joining("\", \""));
        var lines = """
                tar --create --dereference --absolute-names /etc/passwd %1$s $(ldd %1$s | grep -o '/[^ ]*') |
                  %2$s -H %3$s import --change 'ENTRYPOINT ["%5$s"]' - %4$s
                """.formatted(program, Commands.path("docker", "docker.io"), engine, image, entry);
        Commands.require(List.of("/bin/sh", "-ec", lines));
    }

    @AfterEach
    void stop() {
        if (forwarding != null) {
            forwarding.destroy();
        }
        cluster.close();
    }

    /** Copies the sample's files to the manager and deploys them, with durations such as {@code for: 2m} shortened. */
    private void deploy() throws IOException {
        try (var files = Files.list(SAMPLE)) {
            for (var file : files.toList()) {
                var text = Files.readString(file)
                        .replaceAll("(for|scrape_interval|evaluation_interval|refresh_interval): \\d+[sm]", "$1: 1s");
                manager.write(file.getFileName().toString(), text);
            }
        }
        manager.good(
                "deploy",
                "--resolve-image",
                "never",
                "-c",
                manager.host().directory().resolve("docker-compose.yml").toString(),
                "monitoring");
    }

    private String query(String path) {
        var wget = Commands.path("busybox", "busybox-static") + " wget -q -O - ";
        var address = "http://127.0.0.1:" + port + "/api/v1/" + path;
        return String.join("\n", Commands.output("/bin/sh", "-c", wget + "'" + address + "' || true"));
    }

    private static List<String> found(String pattern, String text) {
        return Pattern.compile(pattern)
                .matcher(text)
                .results()
                .map(MatchResult::group)
                .distinct()
                .toList();
    }

    @Test
    void prometheusFindsEachNodeAndReportsAServiceThatIsShortOfTasks() throws IOException {
        deploy();
        assertThat(manager.good("services", "--format", "{{.Ports}}", "monitoring"))
                .isBlank();
        forwarding = manager.follow(
                manager.host().directory().resolve("forwarding.log"),
                "port-forward",
                "monitoring_prometheus",
                port + ":9090");
        Await.until(
                "both nodes are up",
                LabCluster.LIMIT,
                () -> found("\"instance\":\"host\\d\"", query("query?query=up==1"))
                                .size()
                        == 2);
        assertThat(found("\"alertname\":\"Service[^\"]*\"", query("alerts"))).isEmpty();

        manager.good(
                "service", "create", "-d", "--constraint", "node.labels.none==1", "--name", "stuck", TestImages.IDLE);
        Await.until("an alert fires for the service", LabCluster.LIMIT, () -> {
            var alerts = query("alerts");
            return alerts.contains("\"alertname\":\"ServiceShortOfTasks\"")
                    && alerts.contains("\"service\":\"stuck\"")
                    && alerts.contains("\"state\":\"firing\"");
        });
        assertThat(query("label/__name__/values"))
                .contains(found("stackctl_\\w+", read("grafana-dashboard.json") + read("rules.yml")));
    }

    private static String read(String file) throws IOException {
        return Files.readString(SAMPLE.resolve(file));
    }
}
