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
    private final ApiServerContext shared;
    private final ClientConnection client;
    private final HttpRequest request;
    private final Optional<Bytes> whole;
    private Optional<DuplexChannel> engine = Optional.empty();
    private boolean sent;
    /** Whether the engine has stopped reading the request. It may still have responded. */
    private boolean inputClosed;

    private boolean responding;
    /** Whether the last response was informational (1xx), so that another response follows. */
    private boolean informational;

    private boolean reusable;
    private boolean over;

    /**
     * Creates the exchange without sending anything.
     *
     * @param whole the request body, if it has already been received
     */
    EngineExchange(ApiServerContext shared, ClientConnection client, HttpRequest request, Optional<Bytes> whole) {
        this.shared = shared;
        this.client = client;
        this.request = request;
        this.whole = whole;
    }

    void begin() {
        var address = shared.engine().socket();
        new Bootstrap()
                .group(client.channel().eventLoop())
                .channel(
                        address instanceof DomainSocketAddress
                                ? EpollDomainSocketChannel.class
                                : shared.loops().socketType())
                .option(ChannelOption.ALLOCATOR, shared.loops().allocator())
                .option(ChannelOption.CONNECT_TIMEOUT_MILLIS, HttpLimits.CONNECT_MILLIS)
                .option(ChannelOption.AUTO_READ, false)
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
                        lose(connected.cause());
                    }
                });
    }

    private static HttpClientCodec codec() {
        var limits = new HttpDecoderConfig()
                .setMaxInitialLineLength(HttpLimits.LINE_BYTES)
                .setMaxHeaderSize(HttpLimits.HEADER_BYTES)
                .setMaxChunkSize(HttpLimits.PIECE_BYTES)
                .setValidateHeaders(false);
        return new HttpClientCodec(limits, false, false);
    }

    @Override
    public void channelActive(ChannelHandlerContext context) {
        var channel = (DuplexChannel) context.channel();
        engine = Optional.of(channel);
        if (over) {
            var _ = channel.close();
            return;
        }
        var _ = channel.writeAndFlush(request);
        if (whole.isPresent()) {
            take(new DefaultLastHttpContent(Unpooled.wrappedBuffer(whole.get().toArray())));
        } else {
            client.channel().read();
        }
        channel.read();
    }

    @Override
    public void take(HttpContent piece) {
        boolean last = piece instanceof LastHttpContent;
        if (inputClosed || engine.isEmpty()) {
            piece.release();
            readOn(last);
            return;
        }
        engine.get().writeAndFlush(piece).addListener(written -> {
            inputClosed |= !written.isSuccess();
            sent |= last;
            readOn(last);
            if (last && client.isInputEnded()) {
                inputEnded();
            }
        });
    }

    private void readOn(boolean last) {
        if (!last && !over) {
            client.channel().read();
        }
    }

    /** Propagates the half-close, so that the engine cancels work that it only does for a connected client. */
    @Override
    public void inputEnded() {
        if (sent && !over) {
            engine.ifPresent(channel -> {
                var _ = channel.shutdownOutput();
            });
        }
    }

    @Override
    public void gone() {
        over = true;
        engine.ifPresent(channel -> {
            var _ = channel.close();
        });
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        if (over) {
            ReferenceCountUtil.release(message);
        } else if (message instanceof HttpResponse response) {
            onResponse(response);
        } else if (message instanceof HttpContent piece) {
            pass(piece);
        } else {
            ReferenceCountUtil.release(message);
        }
    }

    private void onResponse(HttpResponse response) {
        if (response.decoderResult().isFailure()) {
            lose(response.decoderResult().cause());
            return;
        }
        responding = true;
        int status = response.status().code();
        informational = response.status().codeClass() == HttpStatusClass.INFORMATIONAL && status != 101;
        if (status == 101 || isStream(response)) {
            over = true;
            var _ = client.channel().writeAndFlush(response);
            Tunnel.open(client, engine.orElseThrow(), shared.streams());
            return;
        }
        reusable = HttpUtil.isKeepAlive(request) && HttpUtil.isKeepAlive(response);
        var _ = client.channel().writeAndFlush(response);
        engine.orElseThrow().read();
    }

    /** A response without a length lasts until the connection closes, and the client may also send data. */
    private boolean isStream(HttpResponse response) {
        int status = response.status().code();
        return !informational
                && status != 204
                && status != 304
                && !request.method().equals(HttpMethod.HEAD)
                && !HttpUtil.isTransferEncodingChunked(response)
                && !response.headers().contains(HttpHeaderNames.CONTENT_LENGTH);
    }

    private void pass(HttpContent piece) {
        boolean last = piece instanceof LastHttpContent;
        boolean ends = last && !informational;
        if (last && informational) {
            piece.release();
            informational = false;
            engine.orElseThrow().read();
            return;
        }
        client.channel().writeAndFlush(piece).addListener(written -> {
            if (!written.isSuccess()) {
                gone();
            } else if (ends) {
                gone();
                client.finished(reusable);
            } else if (!over) {
                engine.orElseThrow().read();
            }
        });
    }

    @Override
    public void userEventTriggered(ChannelHandlerContext context, Object event) {
        if (event instanceof ChannelInputShutdownEvent) {
            lose(new IOException("it closed the connection"));
        }
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
        lose(new IOException("it closed the connection"));
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        lose(cause);
        if (!(cause instanceof IOException)) {
            shared.report("a connection to the engine failed", cause);
        }
    }

    /**
     * Handles a lost engine connection. A client that has a partial response learns of the failure when its connection
     * closes.
     */
    private void lose(Throwable cause) {
        if (over) {
            return;
        }
        gone();
        if (responding) {
            var _ = client.channel().close();
        } else {
            client.refuse(
                    503,
                    "the Docker Engine at " + shared.engine().text() + " is not responding: " + cause.getMessage());
        }
    }
}
