package io.stackctl.node.store.transport;

import com.alipay.sofa.jraft.option.NodeOptions;
import io.stackctl.node.limits.SnapshotLimits;

/**
 * A Raft node's options together with its channels to its peers. jraft passes them to the client that it creates for
 * the node.
 */
public final class TransportOptions extends NodeOptions {
    private final String self;
    private final PeerChannels channels;
    private final SnapshotTransit transit;
    private final ElectionRule elections;
    private final ReplicationThrottle throttle = new ReplicationThrottle();

    /** @param self this peer's name, without the port */
    public TransportOptions(String self, PeerChannels channels, SnapshotTransit transit, ElectionRule elections) {
        this.elections = elections;
        this.self = self;
        this.channels = channels;
        this.transit = transit;
        setRaftOptions(throttle);
        setRpcConnectTimeoutMs((int) RaftLimits.ELECTION_TIMEOUT.toMillis());
        setRpcDefaultTimeout((int) RaftLimits.CALL_TIMEOUT.toMillis());
        setRpcInstallSnapshotTimeout((int) SnapshotLimits.FETCH_TIMEOUT.toMillis());
    }

    String self() {
        return self;
    }

    PeerChannels channels() {
        return channels;
    }

    ReplicationThrottle throttle() {
        return throttle;
    }

    SnapshotTransit transit() {
        return transit;
    }

    ElectionRule elections() {
        return elections;
    }
}
