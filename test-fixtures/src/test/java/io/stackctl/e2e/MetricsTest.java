package io.stackctl.e2e;

import static io.stackctl.e2e.LocalDaemon.LIMIT;
import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.fixtures.Await;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the metrics and health endpoints. */
@Tag("e2e")
class MetricsTest {
    @TempDir
    private Path root;

    private final HttpClient client = HttpClient.newHttpClient();

    private HttpResponse<String> query(LocalDaemon node, String path) {
        try {
            return client.send(HttpRequest.newBuilder(node.metrics(path)).build(), BodyHandlers.ofString());
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted");
        }
    }

    private Stream<String> metrics(LocalDaemon node) {
        return query(node, "/metrics").body().lines();
    }

    private void await(LocalDaemon node, String... lines) {
        Await.until(
                String.join(", ", lines),
                LIMIT,
                () -> metrics(node).toList().containsAll(Stream.of(lines).toList()));
    }

    private void awaitHealth(LocalDaemon node, String path, String response) {
        Await.until(response, LIMIT, () -> {
            try {
                return query(node, path).body().equals(response);
            } catch (UncheckedIOException notYet) {
                // The port is opened asynchronously and may not be listening yet.
                return false;
            }
        });
    }

    @Test
    void theLeaderReportsTheClusterAndEachNodeOfItself() {
        try (var manager = new LocalDaemon(root, "m");
                var worker = new LocalDaemon(root, "w")) {
            manager.init();
            worker.join(manager, "worker");
            manager.good("service", "create", "--update-monitor", "1ms", "--replicas", "3", "--name", "app", "app:1");
            manager.good("service", "create", "-d", "--constraint", "node.labels.none==1", "--name", "stuck", "app:1");

            await(
                    manager,
                    "stackctl_manager_leading 1.0",
                    "stackctl_manager_has_leader 1.0",
                    "stackctl_manager_voters 1.0",
                    "stackctl_nodes{availability=\"active\",role=\"manager\",state=\"ready\"} 1.0",
                    "stackctl_nodes{availability=\"active\",role=\"worker\",state=\"ready\"} 1.0",
                    "stackctl_service_tasks_wanted{service=\"app\",stack=\"\"} 3.0",
                    "stackctl_service_tasks_running{service=\"app\",stack=\"\"} 3.0",
                    "stackctl_service_tasks_serving{service=\"app\",stack=\"\"} 3.0",
                    "stackctl_service_tasks_running{service=\"stuck\",stack=\"\"} 0.0",
                    "stackctl_tasks{state=\"running\"} 3.0",
                    "stackctl_tasks{state=\"new\"} 1.0",
                    "stackctl_engine_up 1.0");
            await(worker, "stackctl_node_connected 1.0", "stackctl_engine_up 1.0");
            assertThat(metrics(worker)).noneMatch(line -> line.contains("stackctl_nodes"));
            assertThat(metrics(manager))
                    .anyMatch(line -> line.startsWith("stackctl_log_write_seconds_bucket{le=\"+Inf\"}"))
                    .anyMatch(line -> line.startsWith("process_resident_memory_bytes "))
                    .anyMatch(line -> line.startsWith("stackctl_events_total{action=\"create\",type=\"service\"} 2"));

            manager.good("service", "rm", "app", "stuck");
            Await.until(
                    "removed services leave no metric labels",
                    LIMIT,
                    () -> metrics(manager).noneMatch(line -> line.contains("service=\"")));
        }
    }

    @Test
    void aNodeIsReadyWhileItCanDoItsWork() {
        try (var node = new LocalDaemon(root, "m")) {
            awaitHealth(node, "/healthz", "ok\n");
            assertThat(query(node, "/readyz").statusCode()).isEqualTo(503);
            assertThat(query(node, "/readyz").body()).isEqualTo("the node is not part of a swarm\n");

            node.init();
            awaitHealth(node, "/readyz", "ok\n");
            assertThat(query(node, "/readyz").statusCode()).isEqualTo(200);
        }
    }
}
