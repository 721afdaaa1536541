package io.stackctl.node.dataplane.tunnel;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.fixtures.Commands;
import io.stackctl.fixtures.lab.Namespaces;
import io.stackctl.fixtures.lab.NetworkThread;
import io.stackctl.wire.process.BoundedOutput;
import io.stackctl.wire.process.Program;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Changes the settings of a network namespace with the real programs, and counts the listings that follow. */
@Tag("e2e")
class ListingCacheTest {
    private Namespaces host;
    private int listings;

    @BeforeEach
    void open(@TempDir Path directory) {
        host = Namespaces.open(List.of(), "true", directory.resolve("log"));
    }

    @AfterEach
    void close() {
        host.close();
    }

    @Test
    void rulesAreListedAgainOnlyAfterAChange() {
        String nft = Commands.path("nft", "nftables");
        String iptables = Commands.path("iptables-nft", "iptables");
        NetworkThread.run(
                host.network(),
                () -> assertOneListingAfterEach(
                        new KernelChanges.OfRules(),
                        nft + " add table ip own",
                        iptables + " -A INPUT -j ACCEPT",
                        iptables + " -P FORWARD DROP",
                        iptables + " -F",
                        nft + " flush ruleset"));
    }

    @Test
    void routingIsListedAgainOnlyAfterAChange() {
        String ip = Commands.path("ip", "iproute2");
        NetworkThread.run(host.network(), () -> {
            try (var changes = new KernelChanges.OfRouting()) {
                assertOneListingAfterEach(
                        changes,
                        // IPv6 would announce addresses of its own later.
                        "f=/proc/sys/net/ipv6/conf/lo/disable_ipv6; [ ! -e $f ] || echo 1 > $f",
                        ip + " link set lo up",
                        ip + " address add 10.0.0.1/32 dev lo",
                        ip + " route add 10.1.0.0/16 dev lo table 7",
                        ip + " rule add to 10.1.0.0/16 lookup 7",
                        "f=/proc/sys/net/ipv4/conf/lo/forwarding; echo $((1 - $(cat $f))) > $f",
                        // These notifications overflow the socket.
                        "seq -f 'route add blackhole 10.2.0.0/24 metric %g' 2000 | " + ip + " -batch -",
                        ip + " address del 10.0.0.1/32 dev lo");
            }
        });
    }

    @Test
    void nothingIsReusedIfChangesAreUnknownOrTheProgramWasKilled() throws IOException {
        var blind = new ListingCache(() -> {
            throw new IOException("unknown");
        });
        var unchanged = new ListingCache(() -> 1);
        for (int round = 0; round < 2; round++) {
            list(blind, 0);
            list(unchanged, 137);
        }
        assertThat(listings).isEqualTo(4);
    }

    private void assertOneListingAfterEach(KernelChanges changes, String... commands) throws IOException {
        var cache = new ListingCache(changes);
        for (String command : commands) {
            Commands.require(List.of("/bin/sh", "-ec", command));
            listings = 0;
            list(cache, 0);
            list(cache, 0);
            assertThat(listings).as("listings after %s", command).isEqualTo(1);
        }
    }

    private void list(ListingCache cache, int exitCode) throws IOException {
        var _ = cache.get(List.of("list"), () -> {
            listings++;
            return new Program.Result(exitCode, new BoundedOutput(1), "");
        });
    }
}
