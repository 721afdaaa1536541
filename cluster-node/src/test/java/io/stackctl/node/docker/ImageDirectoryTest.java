package io.stackctl.node.docker;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.node.docker.http.EngineHttp;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ImageDirectoryTest {
    private static final String CONTAINERD = "[\"driver-type\", \"io.containerd.snapshotter.v1\"]";

    @TempDir
    Path host;

    private Path find(String driverStatus) {
        var info = EngineHttp.JSON.readTree("{\"DriverStatus\": [" + driverStatus + "]}");
        return host.relativize(ImageDirectory.find(info, host.resolve("docker"), host));
    }

    @Test
    void onlyTheSystemsContainerdKeepsImagesOutsideTheEnginesRoot() throws IOException {
        assertThat(find(CONTAINERD)).as("not visible").hasToString("docker");

        Files.createDirectories(host.resolve("var/lib/containerd"));
        assertThat(find(CONTAINERD)).hasToString("var/lib/containerd");
        assertThat(find("[\"Backing Filesystem\", \"extfs\"]")).hasToString("docker");

        Files.createDirectories(host.resolve("docker/containerd/daemon"));
        assertThat(find(CONTAINERD)).as("started by the engine").hasToString("docker");
    }

    @Test
    void onlyTheTopLevelRootSettingMovesTheDirectory() throws IOException {
        Files.createDirectories(host.resolve("var/lib/containerd"));
        Files.createDirectories(host.resolve("mnt/images"));
        var config = Files.createDirectories(host.resolve("etc/containerd")).resolve("config.toml");

        Files.writeString(config, "version = 3\nroot = '/mnt/images' # moved\n");
        assertThat(find(CONTAINERD)).hasToString("mnt/images");

        Files.writeString(config, "#root = \"/mnt/images\"\n[plugins.other]\n  root = \"/mnt/images\"\n");
        assertThat(find(CONTAINERD)).hasToString("var/lib/containerd");
    }
}
