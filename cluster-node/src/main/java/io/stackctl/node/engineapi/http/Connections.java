package io.stackctl.node.engineapi.http;

import io.netty.channel.Channel;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.group.ChannelGroup;
import io.netty.channel.group.DefaultChannelGroup;
import io.netty.channel.socket.DuplexChannel;
import io.netty.handler.codec.http.HttpDecoderConfig;
import io.netty.handler.codec.http.HttpServerCodec;
import io.netty.util.concurrent.GlobalEventExecutor;
import io.stackctl.node.socket.LocalPeer;
import io.stackctl.node.trust.DockerApiGate;
import java.io.IOException;
import java.util.Optional;

/** Initializes and tracks the connections of one listening socket, up to a limit. */
final class Connections extends ChannelInitializer<Channel> implements AutoCloseable {
    private final ChannelGroup open = new DefaultChannelGroup(GlobalEventExecutor.INSTANCE, true);
    private final ApiServerContext shared;
    private final Optional<DockerApiGate> gate;

    /**
     * Creates the initializer.
     *
     * @param gate present if the socket serves remote clients
     */
    Connections(ApiServerContext shared, Optional<DockerApiGate> gate) {
        this.shared = shared;
        this.gate = gate;
    }

    @Override
    protected void initChannel(Channel channel) throws IOException {
        if (open.size() >= HttpLimits.CONNECTIONS) {
            var _ = channel.close();
            return;
        }
        open.add(channel);
        gate.ifPresent(found -> channel.pipeline().addLast(found.encryption(channel.alloc()), new EndOfInput()));
        channel.pipeline()
                .addLast(
                        codec(),
                        new SingleMessageReader(),
                        new ClientConnection(
                                shared,
                                (DuplexChannel) channel,
                                gate,
                                gate.isPresent() ? Optional.empty() : Optional.of(LocalPeer.of(channel))));
    }

    private static HttpServerCodec codec() {
        return new HttpServerCodec(new HttpDecoderConfig()
                .setMaxInitialLineLength(HttpLimits.LINE_BYTES)
                .setMaxHeaderSize(HttpLimits.HEADER_BYTES)
                .setMaxChunkSize(HttpLimits.PIECE_BYTES)
                .setValidateHeaders(false));
    }

    @Override
    public void close() {
        open.close().awaitUninterruptibly();
    }
}
