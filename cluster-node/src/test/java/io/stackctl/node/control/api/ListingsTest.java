package io.stackctl.node.control.api;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cluster.Change;
import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Node;
import io.stackctl.fixtures.NodeBuilder;
import io.stackctl.wire.NodeCodec;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

class ListingsTest {
    @Test
    void theListsOfNodesNameNoUnrecordedVolume() {
        Node plain = NodeBuilder.node("n1", 1L << 30, Instant.EPOCH);
        Node node = plain.with(plain.description().withUnrecordedVolumes(List.of("payroll")), Instant.EPOCH);
        var listings = new Listings(ClusterState.EMPTY.with(List.of(new Change.PutNode(node))));

        assertThat(listings.managers().getNodesList()).containsExactly(NodeCodec.toMessage(plain));
        assertThat(listings.nodes("n1", "n1", List.of()).getNodesList()).containsExactly(NodeCodec.toMessage(plain));
    }
}
