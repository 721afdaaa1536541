package io.stackctl.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.node.agent.ProcessCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests renaming a service that publishes a port. */
class RenamedServiceTest {
    @TempDir
    private Path directory = Path.of("");

    private String stack(String service) throws IOException {
        return Files.writeString(directory.resolve(service + ".yml"), """
                        services:
                          %s:
                            image: app:1
                            ports: ["8080:80"]
                            x-drain: 0s
                            deploy:
                              update_config: { monitor: 1ms }
                        """.formatted(service))
                .toString();
    }

    @Test
    void itsPortIsFreeWithPruneAndTheRefusalReportsIt() throws Exception {
        try (var cluster = new ProcessCluster(directory)) {
            cluster.engine().addImage("app:1");
            var first = ProcessRun.of(cluster, "deploy", "-c", stack("web"), "demo");
            assertThat(first.code()).as(first.err()).isZero();

            var refused = ProcessRun.of(cluster, "deploy", "-c", stack("site"), "demo");
            assertThat(refused.code()).isEqualTo(1);
            assertThat(refused.err()).contains("port '8080' is already in use by service 'demo_web'", "--prune");

            var pruned = ProcessRun.of(cluster, "deploy", "--prune", "-c", stack("site"), "demo");
            assertThat(pruned.code()).as(pruned.err()).isZero();
            assertThat(ProcessRun.of(cluster, "service", "ls", "--format", "{{.Name}} {{.Ports}}")
                            .out())
                    .isEqualTo("demo_site *:8080->80/tcp\n");
        }
    }
}
