package io.stackctl.node.dataplane;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.node.dataplane.rules.ClientPath;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ClientPathFileTest {
    @TempDir
    private Path directory;

    /** The saved choice applies even if the host's firewall has changed since. */
    @Test
    void whatWasDecidedOnceStaysUntilTheOperatorChangesIt() throws IOException {
        var file = directory.resolve("agent/published-ports");
        var first = new ClientPathFile(file).get();
        assertThat(new ClientPathFile(file).get()).isEqualTo(first);
        for (var path : ClientPath.values()) {
            new ClientPathFile(file).set(path);
            assertThat(new ClientPathFile(file).get()).isEqualTo(path);
        }
    }
}
