package io.stackctl.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.fixtures.engine.EngineOptions;
import io.stackctl.fixtures.engine.TestEngine;
import io.stackctl.fixtures.engine.TestImages;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A file written for docker compose, deployed to a real engine. */
@Tag("e2e")
class ComposeProjectTest {
    @TempDir
    private Path root = Path.of("");

    @Test
    void anAwaitedServiceRunsOnceAndADottedNetworkResolvesNames() throws IOException {
        try (var engine = TestEngine.start(EngineOptions.withLiveRestore());
                var node = Installation.founded(root, engine.host())) {
            var file = node.write("stack.yml", """
                    version: "2.4"
                    services:
                      app:
                        image: %1$s
                        command: ["sleep", "100000"]
                        stop_grace_period: 1s
                        networks: [back.end]
                        depends_on: {prepare: {condition: service_completed_successfully}}
                        deploy: {update_config: {monitor: 1s}}
                      prepare:
                        image: %1$s
                        command: ["true"]
                        deploy: {restart_policy: {delay: 1ms}, update_config: {monitor: 1s}}
                    networks:
                      back.end:
                    """.formatted(TestImages.BOX));

            var deployed = node.query("deploy", "--timeout", "2m", "-c", file.toString(), "demo");

            assertThat(deployed.code()).as(deployed.all()).isZero();
            assertThat(node.query("service", "ps", "--format", "{{.CurrentState}}", "demo_prepare")
                            .output()
                            .lines())
                    .singleElement()
                    .asString()
                    .startsWith("Complete");
            var lookup = node.query("exec", "demo_app", "--", "nslookup", "-type=a", "app");
            assertThat(lookup.code()).as(lookup.all()).isZero();
        }
    }
}
