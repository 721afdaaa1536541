package io.stackctl.node.store.transport;

import com.alipay.sofa.jraft.option.RpcOptions;
import com.alipay.sofa.jraft.rpc.RaftRpcFactory;
import com.alipay.sofa.jraft.rpc.RpcClient;
import com.alipay.sofa.jraft.rpc.RpcResponseFactory;
import com.alipay.sofa.jraft.rpc.RpcServer;
import com.alipay.sofa.jraft.util.Endpoint;
import com.alipay.sofa.jraft.util.SPI;
import org.jspecify.annotations.Nullable;

/** Provides jraft's RPC clients in place of its default network library. jraft loads it as a service. */
@SPI(priority = 10)
public final class RaftTransport implements RaftRpcFactory {
    /** Does nothing: this transport encodes protobuf messages directly, so it needs no registered serializers. */
    @Override
    public void registerProtobufSerializer(String className, Object... arguments) {}

    @Override
    public RpcResponseFactory getRpcResponseFactory() {
        return new ErrorReplies();
    }

    @Override
    public RpcClient createRpcClient(@Nullable ConfigHelper<RpcClient> helper) {
        if (helper instanceof ClientFactory factory) {
            return factory.client();
        }
        throw new IllegalStateException("RPC clients are available only to a Raft node");
    }

    @Override
    public RpcServer createRpcServer(Endpoint endpoint, @Nullable ConfigHelper<RpcServer> helper) {
        throw new IllegalStateException("Raft calls are served by the daemon's own server");
    }

    @Override
    public ConfigHelper<RpcClient> defaultJRaftClientConfigHelper(RpcOptions options) {
        if (options instanceof TransportOptions transportOptions) {
            return new ClientFactory(transportOptions);
        }
        throw new IllegalStateException("Raft node options must be an instance of " + TransportOptions.class);
    }

    private record ClientFactory(TransportOptions options) implements ConfigHelper<RpcClient> {
        RpcClient client() {
            return new PeerClient(options);
        }

        @Override
        public void config(RpcClient client) {}
    }
}
