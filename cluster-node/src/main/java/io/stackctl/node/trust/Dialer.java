package io.stackctl.node.trust;

import io.grpc.ManagedChannel;
import io.grpc.netty.NettyChannelBuilder;
import io.netty.channel.ChannelOption;
import io.netty.handler.ssl.SslContext;
import io.stackctl.cluster.NodeId;
import io.stackctl.node.io.EventLoops;
import io.stackctl.node.limits.Limits;
import io.stackctl.wire.MetadataLimit;
import java.util.concurrent.TimeUnit;

/**
 * Creates channels to other nodes with a node's credentials. After a certificate renewal, a channel presents the new
 * certificate on its next connection.
 */
public final class Dialer {
    private final EventLoops loops;
    private final NodeCredentials credentials;

    public Dialer(EventLoops loops, NodeCredentials credentials) {
        this.loops = loops;
        this.credentials = credentials;
    }

    /**
     * Creates a channel to any manager at this address. It connects on the first call, and the caller must close it.
     */
    public ManagedChannel dial(PeerAddress address) {
        return open(address, Subject.MANAGER, loops, credentials.clientContext());
    }

    /** Returns a dialer whose channels run on other event loops. */
    public Dialer withLoops(EventLoops otherLoops) {
        return new Dialer(otherLoops, credentials);
    }

    /** Creates a channel to a specific manager. Any other manager at this address is rejected. */
    public ManagedChannel dial(PeerAddress address, NodeId node) {
        return open(address, node.value(), loops, credentials.clientContext());
    }

    /**
     * Creates a channel for one transfer of volume data to a specific node. The node may be a worker, so the channel
     * must never carry a call that is meant for a manager.
     */
    public ManagedChannel dialForVolumeData(PeerAddress address, NodeId node) {
        return open(address, node.value(), loops, credentials.pinnedClientContext(node));
    }

    /** {@code name} must appear in the server's certificate. */
    static ManagedChannel open(PeerAddress address, String name, EventLoops loops, SslContext context) {
        return NettyChannelBuilder.forAddress(address.host(), address.port())
                .channelType(loops.socketType())
                .eventLoopGroup(loops.group())
                .withOption(ChannelOption.CONNECT_TIMEOUT_MILLIS, (int) TrustLimits.DIAL_TIMEOUT.toMillis())
                .maxInboundMessageSize(Limits.MAX_MESSAGE_BYTES)
                .maxInboundMetadataSize(MetadataLimit.MAX_BYTES)
                .intercept(MetadataLimit.announcer())
                .keepAliveTime(TrustLimits.KEEP_ALIVE_INTERVAL.toSeconds(), TimeUnit.SECONDS)
                .keepAliveTimeout(TrustLimits.KEEP_ALIVE_TIMEOUT.toSeconds(), TimeUnit.SECONDS)
                // An idle connection to a host that lost power would otherwise fail the next call after its reboot.
                .keepAliveWithoutCalls(true)
                // Nodes connect directly, even if the host is configured with a proxy.
                .proxyDetector(_ -> null)
                .sslContext(context)
                .overrideAuthority(name)
                .build();
    }
}
