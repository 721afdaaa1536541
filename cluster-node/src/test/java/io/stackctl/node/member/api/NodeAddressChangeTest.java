package io.stackctl.node.member.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.stackctl.cluster.ClusterId;
import io.stackctl.cluster.NodeId;
import io.stackctl.node.member.identity.NodeIdentity;
import io.stackctl.node.trust.PeerAddress;
import io.stackctl.wire.proto.MoveNodeRequest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NodeAddressChangeTest {
    private static NodeIdentity node(String listen, String address) {
        return new NodeIdentity(
                new ClusterId("c1"),
                new NodeId("n1"),
                3,
                PeerAddress.parse(listen).orElseThrow(),
                PeerAddress.parse(address).orElseThrow());
    }

    /**
     * Columns: the listen and advertise addresses before the move, the requested advertise and listen addresses, and
     * the listen and advertise addresses after the move.
     */
    @ParameterizedTest
    @CsvSource({
        "0.0.0.0:2377,   192.0.2.1:2377, 192.0.2.7,      '',             0.0.0.0:2377,   192.0.2.7:2377",
        "0.0.0.0:2377,   :2377,          192.0.2.7:9000, '',             0.0.0.0:2377,   192.0.2.7:9000",
        "192.0.2.1:2377, 192.0.2.1:2377, 192.0.2.7,      '',             192.0.2.7:2377, 192.0.2.7:2377",
        "10.0.0.1:2377,  192.0.2.1:2377, 192.0.2.7,      '',             10.0.0.1:2377,  192.0.2.7:2377",
        "0.0.0.0:2377,   192.0.2.1:2377, '',             0.0.0.0:4000,   0.0.0.0:4000,   192.0.2.1:4000",
        "0.0.0.0:2377,   192.0.2.1:9000, '',             0.0.0.0:4000,   0.0.0.0:4000,   192.0.2.1:9000",
        "0.0.0.0:2377,   192.0.2.1:2377, '',             '',             0.0.0.0:2377,   192.0.2.1:2377"
    })
    void aNodeGoesWhereItIsSent(
            String listen, String address, String advertise, String listenNext, String listens, String reached)
            throws Exception {
        var request = MoveNodeRequest.newBuilder()
                .setAdvertiseAddress(advertise)
                .setListenAddress(listenNext)
                .build();
        var move = NodeAddressChange.of(request, node(listen, address));
        assertThat(move.identity()).isEqualTo(node(listens, reached));
        assertThat(move.manager()).isEmpty();
    }

    @Test
    void behindNatTheDataPathAddressMayBeTheAdvertisedOne() throws Exception {
        var here = node("0.0.0.0:2377", ":2377");
        var request = MoveNodeRequest.newBuilder().setDataPathAddress("203.0.113.7");
        assertThatThrownBy(() -> NodeAddressChange.of(request.build(), here)).hasMessageContaining("behind NAT");
        assertThat(NodeAddressChange.of(
                                request.setAdvertiseAddress("203.0.113.7").build(), here)
                        .identity())
                .isEqualTo(node("0.0.0.0:2377", "203.0.113.7:2377"));
    }

    @Test
    void whatIsNoAddressIsRefused() {
        var here = node("0.0.0.0:2377", "192.0.2.1:2377");
        var nowhere =
                MoveNodeRequest.newBuilder().setAdvertiseAddress("0.0.0.0").build();
        assertThatThrownBy(() -> NodeAddressChange.of(nowhere, here))
                .hasMessageContaining("must be a non-zero IP address");
        var nobody = MoveNodeRequest.newBuilder().setManager(":2377").build();
        assertThatThrownBy(() -> NodeAddressChange.of(nobody, here)).hasMessageContaining("expected HOST:PORT");
    }
}
