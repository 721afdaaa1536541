package io.stackctl.node.member.peer;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cluster.ClusterId;
import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.reason.Advice;
import io.stackctl.node.member.DataFiles;
import io.stackctl.node.member.identity.NodeIdentity;
import io.stackctl.node.trust.PeerAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LostAddressCheckTest {
    @TempDir
    private Path data = Path.of("");

    /** Each call stands for a new run of the daemon. */
    private Optional<String> problem(String advertised, String dataPath, String... ofHost) {
        var identity = new NodeIdentity(
                new ClusterId("c1"),
                new NodeId("n1"),
                1,
                new PeerAddress("0.0.0.0", 2377),
                new PeerAddress(advertised, 2377),
                dataPath);
        return new LostAddressCheck(identity, DataFiles.seenAddress(data), List.of(ofHost)::contains)
                .problem()
                .map(Advice::text);
    }

    @Test
    void anAdvertisedAddressThatTheHostHadIsMissedUntilItReturnsOrIsChanged() {
        assertThat(problem("192.0.2.1", "", "192.0.2.1")).isEmpty();

        assertThat(problem("192.0.2.1", "", "192.0.2.7").orElseThrow()).contains("192.0.2.1", "--advertise-addr");
        assertThat(problem("192.0.2.1", "", "192.0.2.1")).isEmpty();
        assertThat(problem("192.0.2.7", "", "192.0.2.7")).isEmpty();
    }

    @Test
    void aPublicAddressBehindNatIsNeverMissed() {
        assertThat(problem("203.0.113.7", "", "10.0.0.5")).isEmpty();
        assertThat(problem("203.0.113.7", "", "10.0.0.6")).isEmpty();
    }

    @Test
    void aDataPathAddressIsMissedButAnInterfaceMayChangeItsAddress() {
        assertThat(problem("", "10.0.0.5", "10.0.0.6").orElseThrow()).contains("10.0.0.5", "--data-path-addr");
        assertThat(problem("", "eth1", "10.0.0.6")).isEmpty();
    }
}
