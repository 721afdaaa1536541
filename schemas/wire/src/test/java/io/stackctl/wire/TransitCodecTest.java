package io.stackctl.wire;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.stackctl.cluster.ClusterSettings;
import io.stackctl.spec.Ipv4Address;
import io.stackctl.view.Comparisons;
import io.stackctl.view.Transit;
import io.stackctl.view.TransitNodes;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

class TransitCodecTest {
    private static final Ipv4Address A = new Ipv4Address(1);
    private static final Ipv4Address B = new Ipv4Address(2);
    private static final Ipv4Address C = new Ipv4Address(3);
    private static final Ipv4Address D = new Ipv4Address(4);

    private static final Transit BEFORE = transit(
            Map.of(A, "192.0.2.1", B, "192.0.2.2", C, "192.0.2.3"),
            Set.of(C),
            Map.of(A, "a", B, "b", C, "c"),
            Set.of(B, C));
    private static final Transit AFTER =
            transit(Map.of(A, "192.0.2.1", B, "192.0.2.2", D, "192.0.2.4"), Set.of(B), Map.of(A, "a"), Set.of(D));

    private static Transit transit(
            Map<Ipv4Address, String> nodes,
            Set<Ipv4Address> down,
            Map<Ipv4Address, String> keys,
            Set<Ipv4Address> ipv6) {
        return new Transit(
                A,
                4789,
                Transit.USUAL_PREFIX,
                new TransitNodes(new TreeMap<>(nodes), new TreeSet<>(down), new TreeMap<>(keys), new TreeSet<>(ipv6)),
                ClusterSettings.WIREGUARD_PORT);
    }

    @Test
    void onlyChangedNodesAreSent() throws DecodeException {
        var message = TransitCodec.toMessage(AFTER, Optional.of(BEFORE), Comparisons.UNCACHED);

        assertThat(message.getNodesList())
                .map(node -> new Ipv4Address(node.getAddress()))
                .containsExactly(B, D);
        assertThat(TransitCodec.fromMessage(message, Optional.of(BEFORE))).isEqualTo(AFTER);
        assertThatThrownBy(() -> TransitCodec.fromMessage(message, Optional.empty()))
                .isInstanceOf(DecodeException.class);
    }

    @Test
    void aCompleteListReplacesTheKnownNodes() throws DecodeException {
        var message = TransitCodec.toMessage(AFTER, Optional.empty(), Comparisons.UNCACHED);

        assertThat(TransitCodec.fromMessage(message, Optional.of(BEFORE))).isEqualTo(AFTER);
    }
}
