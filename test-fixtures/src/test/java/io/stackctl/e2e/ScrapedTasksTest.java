package io.stackctl.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.fixtures.Await;
import io.stackctl.fixtures.Commands;
import io.stackctl.fixtures.FreePorts;
import io.stackctl.fixtures.engine.TestImages;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** Prometheus, configured only with the socket's path, scrapes the tasks' metrics. */
@Tag("cluster")
class ScrapedTasksTest {
    @RegisterExtension
    static final SharedNode SHARED = new SharedNode();

    @TempDir
    private Path directory;

    @Test
    void eachTaskIsFoundAndRead() throws Exception {
        var host = SHARED.host();
        var file = host.write("metered.yml", """
                services:
                  web:
                    image: %s
                    command: [sh, -c, 'mkdir /www; echo "visits 3" > /www/metrics; exec httpd -f -p 80 -h /www']
                    stop_grace_period: 1s
                    deploy: {replicas: 2}
                """.formatted(TestImages.BOX));
        assertThat(host.query("deploy", "--resolve-image", "never", "-c", file.toString(), "metered")
                        .code())
                .isZero();
        Files.writeString(directory.resolve("prometheus.yml"), """
                global: {scrape_interval: 1s}
                scrape_configs:
                  - job_name: tasks
                    dockerswarm_sd_configs:
                      - {host: "unix://%s", role: tasks, refresh_interval: 1s, filters: [{name: service, values: [metered_web]}]}
                    relabel_configs:
                      - {source_labels: [__meta_dockerswarm_task_slot], target_label: slot}
                """.formatted(host.dockerSocket()));
        int port = FreePorts.next();
        var process = new ProcessBuilder(
                        Commands.path("prometheus", "prometheus"),
                        "--config.file=prometheus.yml",
                        "--storage.tsdb.path=data",
                        "--web.listen-address=127.0.0.1:" + port)
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(directory.resolve("prometheus.log").toFile())
                .start();
        try {
            Await.until("both tasks are scraped", LocalDaemon.LIMIT, () -> {
                var response = query(port);
                return List.of("\"slot\":\"1\"", "\"slot\":\"2\"", ",\"3\"]").stream()
                        .allMatch(response::contains);
            });
        } finally {
            process.destroy();
            process.waitFor();
            assertThat(host.query("rm", "metered").code()).isZero();
        }
    }

    private static String query(int port) {
        var query = URI.create("http://127.0.0.1:" + port + "/api/v1/query?query=visits");
        try (var response = query.toURL().openStream()) {
            return new String(response.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException notYet) {
            return "";
        }
    }
}
