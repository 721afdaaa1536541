package io.stackctl.node.agent.condition;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import io.stackctl.cluster.ClusterSettings;
import io.stackctl.cluster.NodeCondition;
import io.stackctl.spec.Ipv4Address;
import io.stackctl.view.Transit;
import io.stackctl.view.TransitNodes;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

class OverlayCheckTest {
    private static final int OWN = 2;

    private final TreeMap<Ipv4Address, String> nodes = new TreeMap<>();
    private final TreeSet<Ipv4Address> down = new TreeSet<>();
    private final List<Integer> probed = new ArrayList<>();
    private Set<Integer> reachable = Set.of();
    private Map<Integer, Boolean> encrypted = Map.of();
    private boolean daemonsListen = true;

    private final OverlayCheck check = new OverlayCheck(
            () -> Optional.of(new Transit(
                    new Ipv4Address(OWN), 4789, 16, new TransitNodes(nodes, down), ClusterSettings.WIREGUARD_PORT)),
            (_, other) -> probed.add(other.bits()) && reachable.contains(other.bits()),
            _ -> daemonsListen,
            other -> Optional.ofNullable(encrypted.get(other.bits())));

    @Test
    void aHealthyNodeProbesOnlyItsNextNeighbor() throws IOException {
        join(100);
        reachable = Set.of(1, 3, 4);

        assertThat(check.problem()).isEmpty();
        assertThat(probed).containsExactly(3);
    }

    @Test
    void aNodeIsNotBlamedForABrokenNeighbor() throws IOException {
        join(3);
        reachable = Set.of(1);

        assertThat(check.problem()).isEmpty();
    }

    @Test
    void aNodeThatReachesNoNeighborHasAProblem() throws IOException {
        join(100);

        assertThat(check.problem().orElseThrow().text()).contains("open UDP port 4789");
        assertThat(probed).hasSize(ConditionLimits.OVERLAY_NEIGHBORS);
    }

    @Test
    void theAdviceAlsoCoversAnOpenPortWithBadChecksums() throws IOException {
        join(2);

        assertThat(check.problem().orElseThrow().text())
                .contains("stackctl doctor", "checksums")
                .hasSizeLessThanOrEqualTo(NodeCondition.MAX_MESSAGE_LENGTH);
    }

    @Test
    void aClosedWireguardPortIsNamed() throws IOException {
        join(100);
        reachable = Set.of(3, 50);
        encrypted = Map.of(50, false);

        assertThat(check.problem().orElseThrow().text()).contains("encrypted networks", "open UDP port 4788");
    }

    @Test
    void oneBrokenOrAbsentPeerDoesNotProveThatTheWireguardPortIsClosed() throws IOException {
        join(4);
        reachable = Set.of(3);
        encrypted = Map.of(3, false, 4, true);
        assertThat(check.problem()).isEmpty();

        encrypted = Map.of(4, false);
        assertThat(check.problem()).isEmpty();
    }

    @Test
    void hostsThatAreOffProveNothing() {
        join(2);
        daemonsListen = false;

        assertThatIOException().isThrownBy(check::problem);
    }

    @Test
    void nodesThatAreDownOrOnTheSameHostAreNotProbed() throws IOException {
        join(3);
        down.add(new Ipv4Address(1));
        nodes.put(new Ipv4Address(3), "host" + OWN);

        assertThat(check.problem()).isEmpty();
        assertThat(probed).isEmpty();
    }

    private void join(int count) {
        for (int node = 1; node <= count; node++) {
            nodes.put(new Ipv4Address(node), "host" + node);
        }
    }
}
