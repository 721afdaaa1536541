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

    @Test
    void onlyChoosingNftablesBehindAFirewallConfirmsTheBypass() throws IOException {
        var file = directory.resolve("agent/published-ports");
        new ClientPathFile(file).choose(ClientPath.NFTABLES, false);
        assertThat(new ClientPathFile(file).isBypassChosen()).isFalse();

        new ClientPathFile(file).choose(ClientPath.NFTABLES, true);
        assertThat(new ClientPathFile(file).isBypassChosen()).isTrue();
        assertThat(file).content().isEqualTo("nftables\n");

        new ClientPathFile(file).choose(ClientPath.PROXY, true);
        assertThat(new ClientPathFile(file).isBypassChosen()).isFalse();
    }
}
