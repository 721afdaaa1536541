package io.stackctl.node.engineapi.http;

import io.netty.bootstrap.Bootstrap;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.epoll.EpollDomainSocketChannel;
import io.netty.channel.socket.ChannelInputShutdownEvent;
import io.netty.channel.socket.DuplexChannel;
import io.netty.channel.unix.DomainSocketAddress;
import io.netty.handler.codec.http.DefaultLastHttpContent;
import io.netty.handler.codec.http.HttpClientCodec;
import io.netty.handler.codec.http.HttpContent;
import io.netty.handler.codec.http.HttpDecoderConfig;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpResponse;
import io.netty.handler.codec.http.HttpStatusClass;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http.LastHttpContent;
import io.netty.util.ReferenceCountUtil;
import io.stackctl.cluster.Bytes;
import java.io.IOException;
import java.util.Optional;

/**
 * Proxies one request to the engine over a dedicated connection. Each side is read only after the other side has
 * accepted the previous data, and half-closes are propagated transparently.
 */
final class EngineExchange extends ChannelInboundHandlerAdapter implements Exchange {
    private final ApiServerContext server;
    private final ClientConnection client;
    private final HttpRequest request;
    private final Optional<Bytes> bufferedBody;
    private final Optional<ApiResponse.Completion> completion;
    private Optional<DuplexChannel> engine = Optional.empty();
    private boolean requestSent;
    /** Whether the engine has stopped reading the request. It may still have responded. */
    private boolean engineStoppedReading;

    private boolean responding;
    /** Whether the last response was informational (1xx), so that another response follows. */
    private boolean informational;

    private boolean reusable;
    private boolean finished;

    /**
     * Creates the exchange without sending anything.
     *
     * @param bufferedBody the request body, if it has already been received
     */
    EngineExchange(
            ApiServerContext server,
            ClientConnection client,
            HttpRequest request,
            Optional<Bytes> bufferedBody,
            Optional<ApiResponse.Completion> completion) {
        this.server = server;
        this.client = client;
        this.request = request;
        this.bufferedBody = bufferedBody;
        this.completion = completion;
    }

    void begin() {
        var address = server.engine().socket();
        new Bootstrap()
                .group(client.channel().eventLoop())
                .channel(
                        address instanceof DomainSocketAddress
                                ? EpollDomainSocketChannel.class
                                : server.loops().socketType())
                .option(ChannelOption.ALLOCATOR, server.loops().allocator())
                .option(ChannelOption.CONNECT_TIMEOUT_MILLIS, HttpLimits.CONNECT_TIMEOUT_MILLIS)
                .option(ChannelOption.AUTO_READ, false)
                // The engine may respond without reading the body, so a failed write must not discard its response.
                .option(ChannelOption.AUTO_CLOSE, false)
                .option(ChannelOption.ALLOW_HALF_CLOSURE, true)
                .handler(new ChannelInitializer<Channel>() {
                    @Override
                    protected void initChannel(Channel channel) {
                        channel.pipeline().addLast(codec(), new SingleMessageReader(), EngineExchange.this);
                    }
                })
                .connect(address)
                .addListener(connected -> {
                    if (!connected.isSuccess()) {
                        onEngineFailure(connected.cause());
                    }
                });
    }

    boolean isResponding() {
        return responding;
    }

    private static HttpClientCodec codec() {
        var limits = new HttpDecoderConfig()
                .setMaxInitialLineLength(HttpLimits.MAX_LINE_BYTES)
                .setMaxHeaderSize(HttpLimits.MAX_HEADER_BYTES)
                .setMaxChunkSize(HttpLimits.MAX_CHUNK_BYTES)
                .setValidateHeaders(false);
        return new HttpClientCodec(limits, false, false);
    }

    @Override
    public void channelActive(ChannelHandlerContext context) {
        var channel = (DuplexChannel) context.channel();
        engine = Optional.of(channel);
        if (finished) {
            var _ = channel.close();
            return;
        }
        var _ = channel.writeAndFlush(request);
        if (bufferedBody.isPresent()) {
            onContent(new DefaultLastHttpContent(
                    Unpooled.wrappedBuffer(bufferedBody.get().toArray())));
        } else {
            client.channel().read();
        }
        channel.read();
    }

    @Override
    public void onContent(HttpContent chunk) {
        boolean last = chunk instanceof LastHttpContent;
        if (engineStoppedReading || engine.isEmpty()) {
            chunk.release();
            continueReading(last);
            return;
        }
        engine.get().writeAndFlush(chunk).addListener(written -> {
            engineStoppedReading |= !written.isSuccess();
            requestSent |= last;
            continueReading(last);
            if (last && client.isInputEnded()) {
                onInputEnded();
            }
        });
    }

    private void continueReading(boolean last) {
        if (!last && !finished) {
            client.channel().read();
        }
    }

    /** Propagates the half-close, so that the engine cancels work that it only does for a connected client. */
    @Override
    public void onInputEnded() {
        if (requestSent && !finished) {
            engine.ifPresent(channel -> {
                var _ = channel.shutdownOutput();
            });
        }
    }

    @Override
    public void close() {
        finished = true;
        engine.ifPresent(channel -> {
            var _ = channel.close();
        });
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        if (finished) {
            ReferenceCountUtil.release(message);
        } else if (message instanceof HttpResponse response) {
            onResponse(response);
        } else if (message instanceof HttpContent chunk) {
            forwardToClient(chunk);
        } else {
            ReferenceCountUtil.release(message);
        }
    }

    private void onResponse(HttpResponse response) {
        if (response.decoderResult().isFailure()) {
            onEngineFailure(response.decoderResult().cause());
            return;
        }
        responding = true;
        int status = response.status().code();
        informational = response.status().codeClass() == HttpStatusClass.INFORMATIONAL && status != 101;
        if (status == 101 || isStream(response)) {
            finished = true;
            var _ = client.channel().writeAndFlush(response);
            engine.orElseThrow().config().setAutoClose(true);
            Tunnel.open(client, engine.orElseThrow(), server.streamBudget());
            return;
        }
        reusable = HttpUtil.isKeepAlive(request) && HttpUtil.isKeepAlive(response);
        if (status == 204 && completion.isPresent()) {
            // The response has no body, so nothing more is needed from the engine.
            close();
            Thread.ofVirtual().name("docker-api").start(() -> respondAfter(completion.orElseThrow(), response));
            return;
        }
        var _ = client.channel().writeAndFlush(response);
        engine.orElseThrow().read();
    }

    private void respondAfter(ApiResponse.Completion pending, HttpResponse response) {
        try {
            pending.await();
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        } finally {
            client.channel().eventLoop().execute(() -> finishWith(response));
        }
    }

    private void finishWith(HttpResponse response) {
        var _ = client.channel().write(response);
        client.channel().writeAndFlush(LastHttpContent.EMPTY_LAST_CONTENT).addListener(written -> {
            if (written.isSuccess()) {
                client.finishExchange(reusable);
            } else {
                var _ = client.channel().close();
            }
        });
    }

    /**
     * Whether the response is a raw stream: it has no length, so it lasts until the connection closes, and the client
     * may also send data.
     */
    private boolean isStream(HttpResponse response) {
        int status = response.status().code();
        return !informational
                && status != 204
                && status != 304
                && !request.method().equals(HttpMethod.HEAD)
                && !HttpUtil.isTransferEncodingChunked(response)
                && !response.headers().contains(HttpHeaderNames.CONTENT_LENGTH);
    }

    private void forwardToClient(HttpContent chunk) {
        if (chunk.decoderResult().isFailure()) {
            onEngineFailure(chunk.decoderResult().cause());
            chunk.release();
            return;
        }
        boolean last = chunk instanceof LastHttpContent;
        boolean completesResponse = last && !informational;
        if (last && informational) {
            chunk.release();
            informational = false;
            engine.orElseThrow().read();
            return;
        }
        client.channel().writeAndFlush(chunk).addListener(written -> {
            if (!written.isSuccess()) {
                close();
            } else if (completesResponse) {
                close();
                client.finishExchange(reusable);
            } else if (!finished) {
                engine.orElseThrow().read();
            }
        });
    }

    @Override
    public void userEventTriggered(ChannelHandlerContext context, Object event) {
        if (event instanceof ChannelInputShutdownEvent) {
            onEngineFailure(new IOException("it closed the connection"));
        }
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
        onEngineFailure(new IOException("it closed the connection"));
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        onEngineFailure(cause);
        if (!(cause instanceof IOException)) {
            server.report("a connection to the engine failed", cause);
        }
    }

    /**
     * Handles a lost engine connection. A client that has a partial response learns of the failure when its connection
     * closes.
     */
    private void onEngineFailure(Throwable cause) {
        if (finished) {
            return;
        }
        close();
        if (responding) {
            var _ = client.channel().close();
        } else {
            client.refuse(
                    503,
                    "the Docker Engine at " + server.engine().text() + " is not responding: " + cause.getMessage());
        }
    }
}
