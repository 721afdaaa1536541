package io.stackctl.node.store.transport;

import io.grpc.ManagedChannel;
import io.stackctl.cluster.NodeId;
import java.util.Optional;

/** The channels to the other managers. The implementation owns them: it knows the addresses and closes the channels. */
public interface PeerChannels {
    /** For a cluster with a single manager. */
    PeerChannels NONE = _ -> Optional.empty();

    /**
     * Returns this manager's HOST:PORT, with no host if the other managers should use the source address of its
     * connections; empty if it need not be reachable.
     */
    default String ownAddress() {
        return "";
    }

    /** Records the address that a calling manager reported for itself. */
    default void recordAddress(NodeId node, String address) {}

    /** Returns a manager's HOST:PORT, if known. */
    default Optional<String> address(NodeId node) {
        return Optional.empty();
    }

    /**
     * Returns the channel to a manager, which stays the same until its address changes; empty while no address is
     * known.
     */
    Optional<ManagedChannel> channelTo(NodeId node);

    /** Returns a second channel to the same manager, for short calls that must not queue behind bulk data. */
    default Optional<ManagedChannel> urgentChannelTo(NodeId node) {
        return channelTo(node);
    }
}
