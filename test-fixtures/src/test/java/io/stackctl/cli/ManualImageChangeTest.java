package io.stackctl.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.node.agent.ProcessCluster;
import io.stackctl.node.docker.RegistryImage;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What {@code --resolve-image changed} does with an image that was set without updating the stack's image label. */
@Tag("slow")
class ManualImageChangeTest {
    private static final String FIRST = "sha256:1111111111111111111111111111111111111111111111111111111111111111";
    private static final String SECOND = "sha256:2222222222222222222222222222222222222222222222222222222222222222";

    @TempDir
    private Path directory = Path.of("");

    @ParameterizedTest
    @CsvSource({
        "app:1, app:2@" + SECOND + ", app:1@" + FIRST,
        "app:1@" + FIRST + ", app:1@" + SECOND + ", app:1@" + FIRST,
        "app:1, app:1@" + SECOND + ", app:1@" + SECOND,
        "docker.io/library/app, app:latest@" + SECOND + ", app:latest@" + SECOND
    })
    void theRunningImageIsKeptOnlyIfTheFileNamesIt(String declared, String manual, String expected) throws Exception {
        var file = Files.writeString(directory.resolve("shop.yml"), """
                services:
                  web: {image: "%s", deploy: {replicas: 0, update_config: {monitor: 1ms}}}
                """.formatted(declared));
        var inRegistry = Optional.of(new RegistryImage(FIRST, List.of()));
        try (var cluster = new ProcessCluster(directory, (_, _) -> inRegistry)) {
            var deploy = "deploy --resolve-image changed -c " + file + " shop";
            good(cluster, deploy);
            good(cluster, "service update --image " + manual + " shop_web");
            // Docker's own service update leaves the label as it was.
            good(cluster, "service update --label-add com.docker.stack.image=" + declared + " shop_web");

            good(cluster, deploy);

            var state = cluster.state();
            assertThat(state.services()
                            .values()
                            .map(service -> state.spec(service).container().image()))
                    .containsExactly(expected);
        }
    }

    private static void good(ProcessCluster cluster, String line) {
        var run = ProcessRun.of(cluster, line.split(" ", -1));
        assertThat(run.code()).as(run.err()).isZero();
    }
}
