package io.stackctl.node.engineapi.http;

import io.grpc.StatusException;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.socket.ChannelInputShutdownEvent;
import io.netty.channel.socket.DuplexChannel;
import io.netty.handler.codec.DecoderException;
import io.netty.handler.codec.http.DefaultFullHttpResponse;
import io.netty.handler.codec.http.HttpContent;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.codec.http.LastHttpContent;
import io.netty.util.ReferenceCountUtil;
import io.stackctl.cluster.Bytes;
import io.stackctl.node.socket.LocalPeer;
import io.stackctl.node.trust.DockerApiGate;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/** A client connection. Reads requests one at a time and dispatches each to a local endpoint or to the engine. */
final class ClientConnection extends ChannelInboundHandlerAdapter {
    private static final int CONTAINER_ID_LENGTH = 64;

    private final ApiServerContext server;
    private final DuplexChannel channel;
    private final Optional<DockerApiGate> gate;
    private final Optional<LocalPeer> peer;

    /** The name of a remote client, once the gate has authorized it. */
    private volatile String remoteName = "";

    private Optional<Exchange> exchange = Optional.empty();
    /** Whether the current request has been fully received. */
    private boolean requestReceived;

    private volatile boolean inputEnded;
    /** Whether further input is discarded. */
    private boolean lingering;

    /**
     * Creates the handler.
     *
     * @param gate authorizes each request of a remote client; empty for the local socket
     * @param peer the client of the local socket; empty for a remote client
     */
    ClientConnection(
            ApiServerContext server, DuplexChannel channel, Optional<DockerApiGate> gate, Optional<LocalPeer> peer) {
        this.peer = peer;
        this.server = server;
        this.channel = channel;
        this.gate = gate;
    }

    /** Whether the client is on another host. */
    boolean isRemote() {
        return gate.isPresent();
    }

    /** Returns the client's verified name. May block. */
    String caller() {
        return peer.map(LocalPeer::name).orElse(remoteName);
    }

    DuplexChannel channel() {
        return channel;
    }

    void report(Throwable failure) {
        server.report("an Engine API request failed", failure);
    }

    boolean isInputEnded() {
        return inputEnded;
    }

    @Override
    public void channelActive(ChannelHandlerContext context) {
        channel.read();
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        if (lingering) {
            ReferenceCountUtil.release(message);
            channel.read();
        } else if (message instanceof HttpRequest request) {
            begin(request);
        } else if (message instanceof HttpContent chunk && exchange.isPresent()) {
            onContent(exchange.get(), chunk);
        } else {
            ReferenceCountUtil.release(message);
        }
    }

    /** The decoder reports a malformed body as a last chunk, which must not complete the request. */
    private void onContent(Exchange current, HttpContent chunk) {
        var result = chunk.decoderResult();
        if (!result.isFailure()) {
            requestReceived = chunk instanceof LastHttpContent;
            current.onContent(chunk);
            return;
        }
        chunk.release();
        current.close();
        if (current instanceof EngineExchange engine && engine.isResponding()) {
            close();
        } else {
            refuse(400, "invalid HTTP request body: " + result.cause().getMessage());
        }
    }

    private void begin(HttpRequest request) {
        requestReceived = false;
        if (request.decoderResult().isFailure()) {
            ReferenceCountUtil.release(request);
            refuse(
                    400,
                    "invalid HTTP request: " + request.decoderResult().cause().getMessage());
            return;
        }
        if (gate.isPresent()) {
            try {
                remoteName = gate.get().check(channel);
            } catch (StatusException refused) {
                ReferenceCountUtil.release(request);
                refuse(403, String.valueOf(refused.getStatus().getDescription()));
                return;
            }
        }
        var path = ApiPath.of(request.uri());
        if (path.isEmpty()) {
            refuse(400, "the request path is malformed");
            return;
        }
        path.get()
                .container()
                .filter(name -> name.length() != CONTAINER_ID_LENGTH
                        || server.endpoints().hasSuccessor(name))
                .ifPresentOrElse(
                        name -> {
                            Thread.ofVirtual().name("docker-api").start(() -> resolveAndDispatch(request, name));
                        },
                        () -> dispatch(request, path.get()));
    }

    /** Nothing is read from the client meanwhile. */
    private void resolveAndDispatch(HttpRequest request, String container) {
        try {
            server.endpoints()
                    .containerName(container)
                    .ifPresent(name -> request.setUri(ApiPath.withContainer(request.uri(), name)));
        } catch (AmbiguousName ambiguous) {
            channel.eventLoop().execute(() -> {
                ReferenceCountUtil.release(request);
                refuse(409, String.valueOf(ambiguous.getMessage()));
            });
            return;
        } catch (InterruptedException _) {
            // The daemon is stopping.
            close();
            return;
        } catch (RuntimeException failure) {
            report(failure);
        }
        channel.eventLoop().execute(() -> {
            if (channel.isActive()) {
                dispatch(request, ApiPath.of(request.uri()).orElseThrow());
            }
        });
    }

    private void dispatch(HttpRequest request, ApiPath path) {
        server.endpoints()
                .find(request.method().name(), path)
                .ifPresentOrElse(
                        endpoint -> handleLocally(new LocalExchange(this, request, path, endpoint)),
                        () -> proxy(new EngineExchange(server, this, request, Optional.empty(), Optional.empty())));
    }

    private void handleLocally(LocalExchange local) {
        exchange = Optional.of(local);
        local.begin();
    }

    /** Proxies the current request to the engine. */
    void proxy(EngineExchange engine) {
        exchange = Optional.of(engine);
        engine.begin();
    }

    void proxyBuffered(HttpRequest request, Bytes body, Optional<ApiResponse.Completion> completion) {
        proxy(new EngineExchange(server, this, request, Optional.of(body), completion));
    }

    /** Sends an error response and closes the connection. */
    void refuse(int status, String message) {
        var reply = ApiErrorResponse.of(status, message);
        var body = reply.body().getBytes(StandardCharsets.UTF_8);
        var response = new DefaultFullHttpResponse(
                HttpVersion.HTTP_1_1, HttpResponseStatus.valueOf(status), Unpooled.wrappedBuffer(body));
        reply.headers().forEach(response.headers()::set);
        response.headers().set(HttpHeaderNames.CONTENT_LENGTH, body.length);
        response.headers().set(HttpHeaderNames.CONNECTION, "close");
        channel.writeAndFlush(response).addListener(_ -> finishExchange(false));
    }

    /**
     * Called once the response has been written.
     *
     * @param reusable whether the client may send another request on this connection
     */
    void finishExchange(boolean reusable) {
        exchange = Optional.empty();
        if (!requestReceived && !inputEnded) {
            linger();
        } else if (!reusable || inputEnded) {
            close();
        } else {
            channel.read();
        }
    }

    /** Delays the close. Closing immediately would make a client that is still sending lose the response. */
    private void linger() {
        lingering = true;
        var _ = channel.shutdownOutput();
        var _ = channel.eventLoop().schedule(this::close, HttpLimits.LINGER.toNanos(), TimeUnit.NANOSECONDS);
        channel.read();
    }

    void close() {
        channel.writeAndFlush(Unpooled.EMPTY_BUFFER).addListener(ChannelFutureListener.CLOSE);
    }

    @Override
    public void userEventTriggered(ChannelHandlerContext context, Object event) {
        if (event instanceof ChannelInputShutdownEvent) {
            inputEnded = true;
            if (lingering || exchange.isEmpty()) {
                close();
            } else if (requestReceived) {
                exchange.get().onInputEnded();
            } else {
                // The request is incomplete, so there is nothing to respond to.
                var _ = channel.close();
            }
        }
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
        exchange.ifPresent(Exchange::close);
        exchange = Optional.empty();
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        var _ = channel.close();
        // The decoder wraps TLS errors, such as a missing client certificate.
        var reason = cause instanceof DecoderException && cause.getCause() != null ? cause.getCause() : cause;
        if (!(reason instanceof IOException)) {
            server.report("a client connection failed", cause);
        }
    }
}
