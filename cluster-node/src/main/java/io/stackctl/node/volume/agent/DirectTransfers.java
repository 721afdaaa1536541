package io.stackctl.node.volume.agent;

import io.stackctl.cluster.NodeId;
import io.stackctl.node.trust.Dialer;
import io.stackctl.node.trust.PeerAddress;
import io.stackctl.wire.proto.VolumePeer;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Lets this node send volume data directly to other nodes, and receive it from them.
 *
 * @param dialer empty while the node has no certificate
 */
public record DirectTransfers(VolumeReceiver receiver, Supplier<Optional<Dialer>> dialer) {
    /** Returns an instance for an agent without a listening port, whose volume data all passes through the leader. */
    public static DirectTransfers none() {
        return new DirectTransfers(new VolumeReceiver(), Optional::empty);
    }

    /** Returns empty if the node cannot be reached. */
    Optional<VolumeSender> connect(VolumePeer peer) throws InterruptedException {
        var channel = PeerAddress.parse(peer.getAddress())
                .filter(address -> !address.host().isEmpty())
                .flatMap(address -> dialer.get()
                        .map(available -> available.dialForVolumeData(address, new NodeId(peer.getNodeId()))));
        return channel.isPresent() ? VolumeSender.open(peer, channel.get()) : Optional.empty();
    }
}
