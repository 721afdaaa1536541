package io.stackctl.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.node.agent.ProcessCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class HistoryChangesTest {
    @TempDir
    private Path directory = Path.of("");

    private void deploy(ProcessCluster cluster, String content, String message) throws IOException {
        var file = directory.resolve("docker-compose.yml");
        Files.writeString(file, content);
        var run = ProcessRun.of(
                cluster, "deploy", "--prune", "--resolve-image", "never", "-c", file.toString(), "-m", message, "demo");
        assertThat(run.code()).as(run.err()).isZero();
    }

    @Test
    void eachRevisionIsComparedWithTheOneBefore() throws Exception {
        try (var cluster = new ProcessCluster(directory.resolve("cluster"))) {
            cluster.engine().addImage("app:1");
            cluster.engine().addImage("app:2");
            deploy(cluster, """
                    services:
                      web:
                        image: app:1
                        environment: {DB_PASSWORD: one}
                        networks: [front]
                        deploy: {update_config: {monitor: 1ms}}
                      old: {image: app:1, deploy: {update_config: {monitor: 1ms}}}
                    networks: {front: {}}
                    """, "first");
            deploy(cluster, """
                    services:
                      web:
                        image: app:2
                        environment: {DB_PASSWORD: two}
                        networks: [edge]
                        deploy: {update_config: {monitor: 1ms}}
                      cache: {image: app:1, deploy: {update_config: {monitor: 1ms}}}
                      queue: {image: app:1, deploy: {replicas: 0}}
                      worker: {image: app:1, deploy: {replicas: 0}}
                    networks: {edge: {}}
                    """, "second");

            var shown = ProcessRun.of(cluster, "history", "--changes", "demo").out();
            assertThat(shown.lines().map(line -> line.replaceAll(" +", " ").strip()))
                    .anyMatch(line -> line.startsWith("revision 2 ") && line.endsWith(" by tester: second"))
                    .containsSubsequence(
                            "+ service cache",
                            "- service old",
                            "~ service web",
                            "network: front -> edge",
                            "environment DB_PASSWORD (value changed, hidden)",
                            "image app:1 -> app:2")
                    .endsWith("oldest retained revision");
            assertThat(ProcessRun.of(cluster, "history", "--changes", "--format", "{{.Revision}}", "demo")
                            .out())
                    .isEqualTo("2\n1\n");
            assertThat(ProcessRun.of(cluster, "history", "--changes", "-o", "json", "demo")
                            .out())
                    .contains("networks demo_front", "networks demo_edge")
                    .doesNotContain("network: front");

            assertThat(ProcessRun.onTerminal(cluster, Map.of("COLUMNS", "80"), "history", "demo")
                            .out())
                    .contains("+ service cache", "and 2 more; add --changes");
            assertThat(ProcessRun.onTerminal(cluster, Map.of("COLUMNS", "80"), "history", "--changes", "demo")
                            .out())
                    .contains("network: front -> edge", "+ service queue")
                    .doesNotContain("add --changes");
        }
    }
}
