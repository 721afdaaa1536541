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
    private final ChannelGroup channels = new DefaultChannelGroup(GlobalEventExecutor.INSTANCE, true);
    private final ApiServerContext server;
    private final Optional<DockerApiGate> gate;

    /**
     * Creates the initializer.
     *
     * @param gate present if the socket serves remote clients
     */
    Connections(ApiServerContext server, Optional<DockerApiGate> gate) {
        this.server = server;
        this.gate = gate;
    }

    @Override
    protected void initChannel(Channel channel) throws IOException {
        if (channels.size() >= HttpLimits.MAX_CONNECTIONS) {
            var _ = channel.close();
            return;
        }
        channels.add(channel);
        gate.ifPresent(found -> channel.pipeline().addLast(found.tlsHandler(channel.alloc()), new EndOfInput()));
        channel.pipeline()
                .addLast(
                        codec(),
                        new SingleMessageReader(),
                        new ClientConnection(
                                server,
                                (DuplexChannel) channel,
                                gate,
                                gate.isPresent() ? Optional.empty() : Optional.of(LocalPeer.of(channel))));
    }

    private static HttpServerCodec codec() {
        return new HttpServerCodec(new HttpDecoderConfig()
                .setMaxInitialLineLength(HttpLimits.MAX_LINE_BYTES)
                .setMaxHeaderSize(HttpLimits.MAX_HEADER_BYTES)
                .setMaxChunkSize(HttpLimits.MAX_CHUNK_BYTES)
                .setValidateHeaders(false));
    }

    @Override
    public void close() {
        channels.close().awaitUninterruptibly();
    }
}
