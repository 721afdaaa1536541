package io.stackctl.node.engineapi.http;

import io.grpc.Context;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelFuture;
import io.netty.handler.codec.http.DefaultFullHttpResponse;
import io.netty.handler.codec.http.DefaultHttpContent;
import io.netty.handler.codec.http.DefaultHttpResponse;
import io.netty.handler.codec.http.HttpContent;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.codec.http.LastHttpContent;
import io.stackctl.cluster.Bytes;
import io.stackctl.node.trust.Principal;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/**
 * A request that the daemon handles itself. The request is read completely and handled on its own thread, and the
 * response is written as fast as the client reads it.
 */
final class LocalExchange implements Exchange {
    private final ClientConnection client;
    private final HttpRequest request;
    private final ApiPath path;
    private final Endpoints.Endpoint endpoint;
    private final ByteArrayOutputStream body = new ByteArrayOutputStream();
    private Optional<Thread> responder = Optional.empty();
    private volatile boolean flowing;

    LocalExchange(ClientConnection client, HttpRequest request, ApiPath path, Endpoints.Endpoint endpoint) {
        this.client = client;
        this.request = request;
        this.path = path;
        this.endpoint = endpoint;
    }

    void begin() {
        if (HttpUtil.is100ContinueExpected(request)) {
            var _ = client.channel()
                    .writeAndFlush(new DefaultFullHttpResponse(HttpVersion.HTTP_1_1, HttpResponseStatus.CONTINUE));
        }
        client.channel().read();
    }

    @Override
    public void take(HttpContent piece) {
        var bytes = new byte[piece.content().readableBytes()];
        piece.content().readBytes(bytes);
        piece.release();
        if (body.size() + bytes.length > HttpLimits.BODY_BYTES) {
            client.refuse(413, "the request body is larger than " + HttpLimits.BODY_BYTES + " bytes");
            return;
        }
        body.writeBytes(bytes);
        if (piece instanceof LastHttpContent) {
            responder = Optional.of(Thread.ofVirtual()
                    .name("docker-api")
                    .start(() -> Principal.named(Context.ROOT, client.caller()).run(this::respond)));
        } else {
            client.channel().read();
        }
    }

    private void respond() {
        try {
            var whole = new ApiRequest(
                    request.method().name(),
                    request.uri(),
                    path,
                    request.headers(),
                    Bytes.of(body.toByteArray()),
                    client.isRemote());
            switch (endpoint.handle(whole)) {
                case ApiResponse.Whole done -> write(done);
                case ApiResponse.Flow flow -> write(flow);
                case ApiResponse.OfEngine(var other, var target) ->
                    client.channel().eventLoop().execute(() -> pass(other, target));
            }
        } catch (InterruptedException | IOException gone) {
            var _ = client.channel().close();
        } catch (RuntimeException fault) {
            client.report(fault);
            write(ApiErrorResponse.of(500, "internal error; see the daemon's log for details"));
        }
    }

    private void pass(Optional<String> other, Optional<String> target) {
        target.ifPresent(request::setUri);
        var text = other.map(given -> given.getBytes(StandardCharsets.UTF_8)).orElseGet(body::toByteArray);
        if (other.isPresent()) {
            request.headers()
                    .remove(HttpHeaderNames.TRANSFER_ENCODING)
                    .set(HttpHeaderNames.CONTENT_LENGTH, text.length);
        }
        client.passWhole(request, Bytes.of(text));
    }

    private void write(ApiResponse.Whole reply) {
        var text = reply.body().getBytes(StandardCharsets.UTF_8);
        var response = new DefaultFullHttpResponse(
                HttpVersion.HTTP_1_1,
                HttpResponseStatus.valueOf(reply.status()),
                request.method().equals(HttpMethod.HEAD) ? Unpooled.EMPTY_BUFFER : Unpooled.wrappedBuffer(text));
        reply.headers().forEach(response.headers()::set);
        if (reply.status() != 204) {
            response.headers().set(HttpHeaderNames.CONTENT_LENGTH, text.length);
        }
        end(client.channel().writeAndFlush(response));
    }

    /** Sends the headers immediately, because clients wait for them before they report that they are following. */
    private void write(ApiResponse.Flow response) throws IOException, InterruptedException {
        var head = new DefaultHttpResponse(HttpVersion.HTTP_1_1, HttpResponseStatus.valueOf(response.status()));
        response.headers().forEach(head.headers()::set);
        HttpUtil.setTransferEncodingChunked(head, true);
        flowing = true;
        if (client.isInputEnded()) {
            throw new IOException("the client disconnected");
        }
        written(client.channel().writeAndFlush(head));
        response.source()
                .writeTo(piece ->
                        written(client.channel().writeAndFlush(new DefaultHttpContent(Unpooled.wrappedBuffer(piece)))));
        end(client.channel().writeAndFlush(LastHttpContent.EMPTY_LAST_CONTENT));
    }

    private static void written(ChannelFuture write) throws IOException, InterruptedException {
        write.await();
        if (!write.isSuccess()) {
            throw new IOException("the client disconnected", write.cause());
        }
    }

    private void end(ChannelFuture last) {
        last.addListener(written -> {
            if (written.isSuccess()) {
                client.finished(HttpUtil.isKeepAlive(request));
            } else {
                var _ = client.channel().close();
            }
        });
    }

    /** As in Docker, a client that half-closes during a streamed response counts as disconnected. */
    @Override
    public void inputEnded() {
        if (flowing) {
            gone();
        }
    }

    @Override
    public void gone() {
        responder.ifPresent(Thread::interrupt);
    }
}
