package io.stackctl.cli.client.call;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.stackctl.cli.client.connection.ClusterException;
import io.stackctl.cli.client.connection.ClusterException.Reason;
import io.stackctl.cli.client.connection.HostAddress;
import io.stackctl.cli.client.connection.Limits;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ManagerFailoverTest {
    @TempDir
    private Path directory = Path.of("");

    private static HostAddress.Tcp host(String name) {
        return new HostAddress.Tcp(name, 2377, Optional.empty(), Optional.empty());
    }

    /** Hosts named "gone..." never respond, "off..." refuse the connection, and "m..." are reachable. */
    private static ManagerFailover.Health probe(HostAddress.Tcp host) throws ClusterException {
        if (host.host().startsWith("gone")) {
            try {
                new CountDownLatch(1).await();
            } catch (InterruptedException givenUp) {
                Thread.currentThread().interrupt();
            }
        }
        if (!host.host().startsWith("m")) {
            throw new ClusterException(Reason.UNREACHABLE, "cannot connect to " + host.host());
        }
        return host.host().startsWith("minority") ? ManagerFailover.Health.NO_QUORUM : ManagerFailover.Health.READY;
    }

    private static HostAddress.Tcp first(String... names) throws Exception {
        return ManagerFailover.choose(
                        List.of(names).stream().map(ManagerFailoverTest::host).toList(),
                        Limits.FAILOVER_DELAY,
                        ManagerFailoverTest::probe)
                .host();
    }

    @Test
    void aManagerWithoutAQuorumIsUsedOnlyIfNoOtherResponds() throws Exception {
        assertThat(first("minority1", "m2")).isEqualTo(host("m2"));
        assertThat(first("off1", "minority2", "gone3")).isEqualTo(host("minority2"));
    }

    @Test
    void oneThatReportsNothingIsNotWaitedFor() throws Exception {
        assertThat(first("gone1", "off1", "gone2", "m4")).isEqualTo(host("m4"));
        assertThat(first("m1", "m2")).isEqualTo(host("m1"));
    }

    @Test
    void whenNoneIsThereTheOneThatTheUserKnowsIsNamed() {
        assertThatThrownBy(() -> first("off1", "off2")).hasMessage("cannot connect to off1");
    }

    @Test
    void theNamedOneIsTriedFirstThenThoseThatTheClusterNamed() throws Exception {
        var file = directory.resolve("prod.managers");
        var named = new HostAddress.Tcp("m1", 2377, Optional.empty(), Optional.of(file));
        assertThat(new ManagerAddressCache(Optional.of(file)).candidates(List.of(named)))
                .containsExactly(named);
        Files.writeString(file, "m1:2377\n192.0.2.2:2377\n[2001:db8::3]:2378\nnonsense:x\n");
        assertThat(new ManagerAddressCache(Optional.of(file)).candidates(List.of(named)))
                .extracting(HostAddress::toString)
                .containsExactly("tcp://m1:2377", "tcp://192.0.2.2:2377", "tcp://[2001:db8::3]:2378");
    }
}
