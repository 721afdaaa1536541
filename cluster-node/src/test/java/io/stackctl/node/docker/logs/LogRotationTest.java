package io.stackctl.node.docker.logs;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.node.docker.container.ContainerRequest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LogRotationTest {
    @TempDir
    Path root;

    private boolean rotates(String driver, String program, String settings) throws IOException {
        var host = Files.createTempDirectory(root, "host");
        var data = Files.createDirectories(host.resolve("var/lib/docker"));
        Files.writeString(Files.createDirectories(host.resolve("etc/docker")).resolve("daemon.json"), settings);
        var process = Files.createDirectories(host.resolve("proc/7"));
        Files.writeString(process.resolve("comm"), program.split(" ", 2)[0] + "\n");
        Files.writeString(process.resolve("cmdline"), program.replace(' ', '\0'));
        Files.createSymbolicLink(process.resolve("root"), host);
        var rotation = new LogRotation(host.resolve("proc"));
        rotation.enable(true);
        var info = ContainerRequest.object().put("LoggingDriver", driver).put("DockerRootDir", data.toString());
        return rotation.apply(ContainerRequest.object(), info)
                .path("HostConfig")
                .has("LogConfig");
    }

    @Test
    void onlyAnEngineThatIsKnownToHaveNoLoggingSettingsGetsOurs() throws IOException {
        assertThat(rotates("json-file", "dockerd", "{\"log-level\": \"warn\", \"log-opts\": {}}"))
                .isTrue();

        assertThat(rotates("json-file", "dockerd", "{\"log-opts\": {\"max-size\": \"1g\"}}"))
                .isFalse();
        assertThat(rotates("json-file", "dockerd", "{\"log-driver\": \"json-file\"}"))
                .isFalse();
        assertThat(rotates("json-file", "dockerd --log-opt max-size=1g", "{}")).isFalse();
        assertThat(rotates("journald", "dockerd", "{}")).isFalse();
        assertThat(rotates("json-file", "podman", "{}")).isFalse();
    }
}
