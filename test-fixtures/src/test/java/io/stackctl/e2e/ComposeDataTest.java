package io.stackctl.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import com.github.dockerjava.api.model.Bind;
import com.github.dockerjava.api.model.HostConfig;
import io.stackctl.cli.CliRun;
import io.stackctl.fixtures.engine.TestImages;
import io.stackctl.fixtures.lab.Lab;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Deploys projects whose {@code ./data} has files, from the server and from other computers. */
@Tag("cluster")
class ComposeDataTest {
    private static final String DEPLOY = "deploy --project --resolve-image never -c ";

    @Test
    void onlyDataOnTheServerStopsADeployAndThePrintedCommandKeepsIt() throws IOException {
        try (var cluster = LabCluster.found(Lab.start(1), 1)) {
            Member server = cluster.member(1);
            server.good((DEPLOY + project(server, "laptop", "notes", true) + " --detach").split(" ", -1));

            Path file = project(server, "server", "diary", true);
            Path data = file.resolveSibling("data");
            String refusal = "diary_db would start on the empty volume diary_dir.data; its data is in " + data;
            assertThat(runOn(server, "stackctl " + DEPLOY + file))
                    .contains(refusal)
                    .endsWith("code 8");

            server.host()
                    .engine()
                    .client()
                    .createContainerCmd(TestImages.IDLE)
                    .withLabels(Map.of("com.docker.compose.project", "diary", "com.docker.compose.service", "db"))
                    .withHostConfig(HostConfig.newHostConfig().withBinds(Bind.parse(data + ":/data")))
                    .exec();
            String[] fromPipeline = (DEPLOY + project(server, "pipeline", "diary", false)).split(" ", -1);
            CliRun refused = server.run(fromPipeline);
            assertThat(refused.code()).as(refused.all()).isEqualTo(8);
            assertThat(refused.all()).contains(refusal);

            String remedy = refused.all()
                    .lines()
                    .filter(line -> line.contains("sudo "))
                    .findFirst()
                    .orElseThrow();
            assertThat(runOn(server, remedy.replaceFirst(".*sudo ", ""))).endsWith("code 0");
            server.good(fromPipeline);
            assertThat(server.good("exec", "diary_db", "cat", "/data/rows")).isEqualTo("kept");
            assertThat(runOn(server, "stackctl " + DEPLOY + file)).endsWith("code 0");
        }
    }

    private static Path project(Member server, String computer, String name, boolean hasData) throws IOException {
        Path directory = Files.createDirectories(server.host().directory().resolve(computer));
        if (hasData) {
            Files.writeString(Files.createDirectory(directory.resolve("data")).resolve("rows"), "kept");
        }
        Files.writeString(directory.resolve(".gitignore"), "data/");
        return Files.writeString(directory.resolve("compose.yaml"), """
                name: %s
                services:
                  db: {image: '%s', restart: always, volumes: ['./data:/data'], deploy: {update_config: {monitor: 1s}}}
                """.formatted(name, TestImages.IDLE));
    }

    /** Returns the output of a command on the server's host, followed by its exit code. */
    private static String runOn(Member server, String command) throws IOException {
        Path output = server.host().directory().resolve("output");
        server.host()
                .run("""
                export STACKCTL_HOST='unix://%s' JAVA_HOME='%s' DOCKER_HOST=unix:///no-engine
                stackctl() { '%s' "$@"; }
                exec >'%s' 2>&1
                set +e
                %s
                echo "code $?"
                """.formatted(server.socket(), System.getProperty("java.home"), Member.STACKCTL, output, command));
        return Files.readString(output).strip();
    }
}
