package io.stackctl.cli.client.connection;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DaemonHintTest {
    @TempDir
    private Path root;

    private DaemonHint hint() {
        return new DaemonHint(root.resolve("data"), root);
    }

    @Test
    void aHostWithoutASwarmCanCreateOneOrJoinOne() {
        assertThat(hint().text()).contains("stackctl swarm init", "stackctl swarm join", "stackctl cluster create");
    }

    @Test
    void aMemberAfterARebootLearnsThatItIsOneAndHowItsDaemonStarts() throws IOException {
        Files.createDirectories(root.resolve("data"));
        Files.createFile(root.resolve("data/node.properties"));
        assertThat(hint().text())
                .isEqualTo("This host is still a member of a swarm. Start its daemon with: stackctl swarm init");

        Files.createDirectories(root.resolve("run/systemd/system"));
        Files.createDirectories(root.resolve("etc/systemd/system"));
        Files.createFile(root.resolve("etc/systemd/system/stackd.service"));
        assertThat(hint().text()).endsWith("Start its daemon with: systemctl start stackd");
    }
}
