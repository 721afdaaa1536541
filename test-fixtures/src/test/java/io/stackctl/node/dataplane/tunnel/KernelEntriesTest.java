package io.stackctl.node.dataplane.tunnel;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cluster.Table;
import io.stackctl.fixtures.Commands;
import io.stackctl.fixtures.lab.Namespaces;
import io.stackctl.spec.Ipv4Address;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs in its own network namespace, where the test can remove what a daemon has created. */
@Tag("e2e")
class KernelEntriesTest {
    private static final String DEVICES = """
            ip link add br-1 type bridge
            ip link add vx-1 type vxlan id 8388700 dstport 4789 nolearning proxy
            ip link set vx-1 master br-1 up
            """;
    private static final Table<Ipv4Address, String> TOLD = Table.<Ipv4Address, String>empty()
            .with(Ipv4Address.parse("10.0.0.3").orElseThrow(), "192.0.2.2")
            .with(Ipv4Address.parse("10.0.0.4").orElseThrow(), "192.0.2.3");

    @TempDir
    private Path directory = Path.of("");

    private static HostProgram program(Namespaces host, String name) {
        var start = new ArrayList<>(host.entrance());
        start.add(Commands.path(name, "iproute2"));
        return HostProgram.of(start);
    }

    @Test
    void whatTheKernelWasGivenIsFoundThere() throws IOException {
        try (var host = Namespaces.open(List.of(), DEVICES, directory.resolve("log"))) {
            var ip = program(host, "ip");
            var fdb = program(host, "bridge");
            var entries = new ForwardingEntries(ip, fdb, "vx-1", true, Table.empty());
            assertThat(entries.existIn(KernelEntries.read(ip, fdb))).isTrue();

            entries.set(TOLD);

            assertThat(entries.existIn(KernelEntries.read(ip, fdb))).isTrue();
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "ip link set vx-1 down",
                "ip link del vx-1",
                "ip neigh del 10.0.0.4 dev vx-1",
                "bridge fdb del 02:42:0a:00:00:03 dev vx-1 self",
                "bridge fdb del 02:42:0a:00:00:03 dev vx-1 master",
                "bridge fdb replace 02:42:0a:00:00:03 dev vx-1 dst 192.0.2.9 self permanent"
            })
    void whatSomethingElseHasChangedIsMissed(String change) throws IOException {
        try (var host = Namespaces.open(List.of(), DEVICES, directory.resolve("log"))) {
            var ip = program(host, "ip");
            var fdb = program(host, "bridge");
            var entries = new ForwardingEntries(ip, fdb, "vx-1", true, Table.empty());
            entries.set(TOLD);
            var words = List.of(change.split(" "));
            var _ = program(host, words.getFirst())
                    .run("", words.subList(1, words.size()).toArray(String[]::new));

            assertThat(entries.existIn(KernelEntries.read(ip, fdb))).isFalse();
        }
    }

    @Test
    void theRealNftTakesSmallChangesInItsRunningProcess() throws IOException {
        try (var host = Namespaces.open(List.of(), DEVICES, directory.resolve("log"))) {
            var nft = new ArrayList<>(host.entrance());
            nft.add(Commands.path("nft", "nftables"));
            var changes = new RulesetChanges(nft, Duration.ofSeconds(30), Duration.ofSeconds(1));
            String change = "add table ip small";

            assertThat(changes.canApply(change)).isTrue();
            assertThat(changes.apply(change)).isEmpty();
            assertThat(HostProgram.of(nft).list("list", "tables")).contains("table ip small");
        }
    }
}
