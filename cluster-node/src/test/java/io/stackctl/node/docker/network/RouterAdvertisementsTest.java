package io.stackctl.node.docker.network;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RouterAdvertisementsTest {
    private static final String ZERO = "0".repeat(32);

    /**
     * The default route through eth0 comes from a router advertisement, the one through eth1 is static, and eth2 has
     * only a link route.
     */
    private static final String ROUTES = """
            %1$s 00 %1$s 00 fe800000000000000000000000000001 00000400 00000001 00000000 00450003     eth0
            %1$s 00 %1$s 00 fe800000000000000000000000000001 00000400 00000001 00000000 00000003     eth1
            fd000000000000000000000000000000 40 %1$s 00 %1$s 00000100 00000001 00000000 00040001     eth2
            """.formatted(ZERO);

    @TempDir
    private Path root = Path.of("");

    private Path setting(String face) {
        return root.resolve("proc/sys/net/ipv6/conf/" + face + "/accept_ra");
    }

    @Test
    void onlyAPathThatARouterHasAdvertisedIsKept() throws IOException {
        Files.createDirectories(root.resolve("proc/net"));
        Files.writeString(root.resolve("proc/net/ipv6_route"), ROUTES);
        for (var face : List.of("eth0", "eth1", "eth2")) {
            Files.createDirectories(setting(face).resolveSibling(""));
            Files.writeString(setting(face), "1\n");
        }
        new RouterAdvertisements(root).acceptWhileForwarding();
        assertThat(setting("eth0")).hasContent("2");
        assertThat(setting("eth1")).hasContent("1");
        assertThat(setting("eth2")).hasContent("1");
    }

    @Test
    void aHostWithoutIpv6HasNothingToKeep() {
        new RouterAdvertisements(root).acceptWhileForwarding();
        assertThat(root).isEmptyDirectory();
    }
}
