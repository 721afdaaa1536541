package io.stackctl.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.json.JsonMapper;

class ConvertCommandTest {
    @TempDir
    private Path directory = Path.of("");

    private String file() throws IOException {
        return Files.writeString(directory.resolve("stack.yml"), """
                services:
                  app:
                    image: app:1
                    volumes: ["/etc:/host"]
                    tmpfs: ["/scratch:size=1m,mode=700"]
                    ports: ["127.0.0.1:8080:80"]
                    oom_score_adj: 5
                    privileged: true
                    shm_size: 1g
                    deploy: {restart_policy: {condition: always}}
                """).toString();
    }

    @Test
    void whatADeployHonorsIsInTheRequestOrInAWarning() throws IOException {
        var run = CommandRun.withoutDaemon("convert", "-c", file(), "demo");

        var service = JsonMapper.shared().readTree(run.out()).at("/1/body");
        assertThat(service.at("/TaskTemplate/ContainerSpec/Mounts/1").toString())
                .isEqualTo(
                        "{\"Type\":\"tmpfs\",\"Target\":\"/scratch\",\"TmpfsOptions\":{\"SizeBytes\":1048576,\"Mode\":448}}");
        assertThat(service.at("/EndpointSpec/Ports/0/HostIP").asString()).isEqualTo("127.0.0.1");
        assertThat(service.at("/TaskTemplate/ContainerSpec/OomScoreAdj").asInt())
                .isEqualTo(5);
        assertThat(service.at("/TaskTemplate/RestartPolicy/Condition").asString())
                .isEqualTo("any");
        assertThat(run.err()).contains("demo_app omits privileged, shm_size", "Docker publishes it on every address");
    }

    @Test
    void compatPrintsWhatDockerSends() throws IOException {
        var run = CommandRun.withoutDaemon("convert", "--compat", "-c", file(), "demo");

        assertThat(run.out()).contains("\"always\"").doesNotContain("/scratch", "HostIP", "OomScoreAdj");
    }
}
