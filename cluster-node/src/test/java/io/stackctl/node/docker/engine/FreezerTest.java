package io.stackctl.node.docker.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.node.docker.http.EngineHttp;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FreezerTest {
    private static final String ID = "ab".repeat(32);

    @ParameterizedTest
    @CsvSource({
        "6:freezer:/docker/ID, freezer/docker/ID/freezer.state, runc, true",
        "0::/system.slice/docker-ID.scope, system.slice/docker-ID.scope/cgroup.freeze, runc, true",
        "0::/docker/ID/init.scope, docker/ID/cgroup.freeze, runc, true",
        "0::/docker/ID, docker/ID/cgroup.freeze, kata, false",
        "0::/../ID, ../ID/cgroup.freeze, runc, false",
        "0::/user.slice, user.slice/cgroup.freeze, runc, false"
    })
    void onlyTheContainersOwnCgroupIsFound(
            String line, String control, String runtime, boolean found, @TempDir Path root) throws IOException {
        Path file = Files.createDirectories(root.resolve("sys/fs/cgroup")).resolve(control.replace("ID", ID));
        Files.createDirectories(file.getParent());
        Files.createFile(file);
        Files.writeString(Files.createDirectories(root.resolve("proc/7")).resolve("cgroup"), line.replace("ID", ID));
        var inspect = EngineHttp.JSON.readTree("""
                {"Id": "%s", "State": {"Pid": 7}, "HostConfig": {"Runtime": "%s"}}
                """.formatted(ID, runtime));

        assertThat(Freezer.find(root, inspect).map(Freezer::file).orElse(null)).isEqualTo(found ? file : null);
    }
}
