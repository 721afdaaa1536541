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
import io.stackctl.node.io.WriteThreads;
import io.stackctl.node.trust.Principal;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;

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
    private Optional<Future<?>> responder = Optional.empty();
    private volatile boolean streaming;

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
    public void onContent(HttpContent chunk) {
        var bytes = new byte[chunk.content().readableBytes()];
        chunk.content().readBytes(bytes);
        chunk.release();
        if (body.size() + bytes.length > HttpLimits.MAX_BODY_BYTES) {
            client.refuse(413, "the request body is larger than " + HttpLimits.MAX_BODY_BYTES + " bytes");
            return;
        }
        body.writeBytes(bytes);
        if (chunk instanceof LastHttpContent) {
            startResponder();
        } else {
            client.channel().read();
        }
    }

    private void startResponder() {
        var task = new FutureTask<>(
                () -> Principal.withName(Context.ROOT, client.caller()).run(this::respond), true) {
            @Override
            protected void setException(Throwable failure) {
                super.setException(failure);
                client.report(failure);
                client.close();
            }
        };
        responder = Optional.of(task);
        if (request.method().equals(HttpMethod.POST) || request.method().equals(HttpMethod.DELETE)) {
            WriteThreads.EXECUTOR.execute(task);
        } else {
            // A read may stream for as long as its client stays connected.
            Thread.ofVirtual().name("docker-api").start(task);
        }
    }

    private void respond() {
        try {
            var apiRequest = new ApiRequest(
                    request.method().name(),
                    request.uri(),
                    path,
                    request.headers(),
                    Bytes.of(body.toByteArray()),
                    client.isRemote(),
                    client.caller());
            switch (endpoint.handle(apiRequest)) {
                case ApiResponse.Buffered buffered -> write(buffered);
                case ApiResponse.Streamed streamed -> write(streamed);
                case ApiResponse.Proxied(var editedBody, var target, var completion) ->
                    client.channel().eventLoop().execute(() -> proxy(editedBody, target, completion));
            }
        } catch (InterruptedException | IOException disconnected) {
            var _ = client.channel().close();
        } catch (RuntimeException failure) {
            client.report(failure);
            write(ApiErrorResponse.of(500, "internal error; see the daemon's log for details"));
        }
    }

    private void proxy(
            Optional<String> editedBody, Optional<String> target, Optional<ApiResponse.Completion> completion) {
        target.ifPresent(request::setUri);
        var text = editedBody.map(json -> json.getBytes(StandardCharsets.UTF_8)).orElseGet(body::toByteArray);
        if (editedBody.isPresent()) {
            request.headers()
                    .remove(HttpHeaderNames.TRANSFER_ENCODING)
                    .set(HttpHeaderNames.CONTENT_LENGTH, text.length);
        }
        client.proxyBuffered(request, Bytes.of(text), completion);
    }

    private void write(ApiResponse.Buffered reply) {
        var text = reply.body().getBytes(StandardCharsets.UTF_8);
        var response = new DefaultFullHttpResponse(
                HttpVersion.HTTP_1_1,
                HttpResponseStatus.valueOf(reply.status()),
                request.method().equals(HttpMethod.HEAD) ? Unpooled.EMPTY_BUFFER : Unpooled.wrappedBuffer(text));
        reply.headers().forEach(response.headers()::set);
        if (reply.status() != 204) {
            response.headers().set(HttpHeaderNames.CONTENT_LENGTH, text.length);
        }
        // One task for both steps, because a listener that is added after the write would wake the event loop again.
        client.channel().eventLoop().execute(() -> finishAfter(client.channel().writeAndFlush(response)));
    }

    /** Sends the headers immediately, because clients wait for them before they report that they are following. */
    private void write(ApiResponse.Streamed response) throws IOException, InterruptedException {
        var head = new DefaultHttpResponse(HttpVersion.HTTP_1_1, HttpResponseStatus.valueOf(response.status()));
        response.headers().forEach(head.headers()::set);
        // HTTP/1.0, which some reverse proxies use, has no chunks. Its body ends with the connection.
        if (request.protocolVersion().equals(HttpVersion.HTTP_1_0)) {
            head.setProtocolVersion(HttpVersion.HTTP_1_0);
            HttpUtil.setKeepAlive(request, false);
        } else {
            HttpUtil.setTransferEncodingChunked(head, true);
        }
        streaming = true;
        if (client.isInputEnded()) {
            throw new IOException("the client disconnected");
        }
        awaitWrite(client.channel().writeAndFlush(head));
        response.source()
                .writeTo(chunk -> awaitWrite(
                        client.channel().writeAndFlush(new DefaultHttpContent(Unpooled.wrappedBuffer(chunk)))));
        finishAfter(client.channel().writeAndFlush(LastHttpContent.EMPTY_LAST_CONTENT));
    }

    private static void awaitWrite(ChannelFuture write) throws IOException, InterruptedException {
        write.await();
        if (!write.isSuccess()) {
            throw new IOException("the client disconnected", write.cause());
        }
    }

    private void finishAfter(ChannelFuture last) {
        last.addListener(written -> {
            if (written.isSuccess()) {
                client.finishExchange(HttpUtil.isKeepAlive(request));
            } else {
                var _ = client.channel().close();
            }
        });
    }

    /** As in Docker, a client that half-closes during a streamed response counts as disconnected. */
    @Override
    public void onInputEnded() {
        if (streaming) {
            close();
        }
    }

    @Override
    public void close() {
        responder.ifPresent(task -> task.cancel(true));
    }
}
