package io.stackctl.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cli.CliRun;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests an error with more details than gRPC's default metadata limit allows. */
@Tag("slow")
class LongRefusalTest {
    private static final int SERVICES = 150;

    @TempDir
    private Path root;

    @Test
    void everyReasonArrivesAndWithItTheExitCode() throws IOException {
        var file = Files.writeString(
                root.resolve("stack.yml"),
                IntStream.range(0, SERVICES)
                        .mapToObj(number -> """
                                  app%d:
                                    image: app:1
                                    deploy: {placement: {constraints: [node.labels.zone == a%d]}}
                                """.formatted(number, number))
                        .collect(Collectors.joining("", "services:\n", "")));
        try (var manager = new LocalDaemon(root, "m")) {
            manager.init();
            assertWhole(manager.query("deploy", "-c", file.toString(), "demo"));

            var config = root.resolve("config");
            var created = CliRun.configured(
                    config,
                    "context",
                    "create",
                    "prod",
                    "--host",
                    "tcp://" + manager.address(),
                    "--role",
                    "admin",
                    "--certificate-from",
                    manager.host());
            assertThat(created.code()).as(created.all()).isZero();
            assertWhole(CliRun.configured(config, "--context", "prod", "deploy", "-c", file.toString(), "demo"));
        }
    }

    private static void assertWhole(CliRun refused) {
        assertThat(refused.code()).as(refused.all()).isEqualTo(6);
        assertThat(refused.err())
                .contains(IntStream.range(0, SERVICES)
                        .mapToObj(number -> "can run service \"demo_app" + number + "\":")
                        .toList());
    }
}
