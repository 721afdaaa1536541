package io.stackctl.reconcile;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cluster.Change;
import io.stackctl.cluster.ClusterSettings;
import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.DataPath;
import io.stackctl.cluster.Feature;
import io.stackctl.cluster.Network;
import io.stackctl.cluster.NetworkId;
import io.stackctl.cluster.Vxlan;
import io.stackctl.plan.Deploys;
import io.stackctl.spec.Immutable;
import io.stackctl.spec.NetworkSpec;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Tests the MTU chosen for a new network. */
class VxlanIdsTest {
    private ClusterState state =
            ClusterState.EMPTY.with(new Change.PutSettings(ClusterSettings.INITIAL.withFormat(Feature.MINIMUM_FORMAT)));

    @Test
    void packetsFitTheSmallestNetworkCard() {
        join(1500, 1400, 9000);
        assertThat(create("plain", Map.of())).isEqualTo(1350);
        assertThat(create("secret", Map.of("encrypted", ""))).isEqualTo(1290);
    }

    @Test
    void neitherJumboFramesNorANodeThatReportsNothingChangeTheUsualSize() {
        join(9000, 9000);
        assertThat(create("first", Map.of())).isEqualTo(1450);
        put(new Change.PutNode(Deploys.node("older")));
        assertThat(create("second", Map.of())).isEqualTo(1450);
    }

    @Test
    void aSmallerCardThatComesLaterCountsForNewNetworksAlone() {
        join(1500);
        create("old", Map.of());
        join(1400);
        assertThat(create("new", Map.of())).isEqualTo(1350);
        assertThat(mtu("old")).isEqualTo(1450);
    }

    @Test
    void aTinyCardLeavesTheLeastSize() {
        join(68);
        assertThat(create("plain", Map.of())).isEqualTo(Vxlan.LEAST_MTU);
    }

    private void join(int... cards) {
        for (int mtu : cards) {
            var node = Deploys.node("node-" + state.nodes().size());
            put(new Change.PutNode(
                    node.with(node.description().with(Optional.of(new DataPath("", mtu))), Tasks.START)));
        }
    }

    /** Creates a network and returns its MTU. */
    private int create(String name, Map<String, String> options) {
        var spec = new NetworkSpec(
                name, "overlay", Immutable.sorted(options), false, false, Immutable.emptyMap(), List.of());
        put(new Change.PutNetwork(new Network(
                new NetworkId(name),
                Optional.empty(),
                spec,
                Optional.empty(),
                Immutable.emptyMap(),
                Optional.empty(),
                Tasks.START,
                false)));
        return mtu(name);
    }

    private int mtu(String network) {
        return state.networks()
                .get(new NetworkId(network))
                .flatMap(Network::vxlan)
                .orElseThrow()
                .mtu();
    }

    private void put(Change change) {
        state = state.with(change);
        var observed = new Observed(Tasks.START, Tasks.START, Immutable.emptyMap());
        var draft = new TickDraft(state, observed, () -> "id", TickWork.everything(state));
        new Allocator().run(draft);
        state = state.with(draft.changes());
    }
}
