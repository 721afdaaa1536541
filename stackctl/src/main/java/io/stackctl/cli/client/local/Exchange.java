package io.stackctl.cli.client.local;

import io.grpc.Status;
import io.stackctl.cli.client.local.FrameSocket.Frame;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;

/** Exchanges the HTTP/2 frames of one call on a dedicated connection. */
final class Exchange {
    private static final int STREAM_ID = 1;

    // Frame flags. The first two share a bit.
    private static final int END_STREAM = 0x1;
    private static final int ACKNOWLEDGED = 0x1;
    private static final int END_HEADERS = 0x4;
    private static final int PADDED = 0x8;
    private static final int PRIORITY = 0x20;

    // Setting identifiers.
    private static final int HEADER_TABLE_SIZE = 1;
    private static final int ENABLE_PUSH = 2;
    private static final int INITIAL_WINDOW_SIZE = 4;

    /** The default flow-control window of HTTP/2. */
    private static final int DEFAULT_WINDOW = 65_535;

    private static final int SETTING_BYTES = 6;
    private static final int REFUSED_STREAM = 7;

    private final FrameSocket socket;
    private final LocalResponse response;

    // The send windows, in bytes: for the connection, for this stream, and the initial value for a stream.
    private long connectionWindow = DEFAULT_WINDOW;
    private long streamWindow = DEFAULT_WINDOW;
    private int initialWindow = DEFAULT_WINDOW;

    /** The receive window in bytes. {@code consumed} counts the bytes received since the last window update. */
    private final int receiveWindow;

    private int consumed;

    Exchange(FrameSocket socket, LocalResponse response, int receiveWindow) {
        this.receiveWindow = receiveWindow;
        this.socket = socket;
        this.response = response;
    }

    void send(byte[] headers, byte[] request) throws IOException, CallEndedException {
        var out = new ByteArrayOutputStream(FrameSocket.MAX_PAYLOAD_BYTES);
        out.writeBytes("PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n".getBytes(StandardCharsets.ISO_8859_1));
        // Disable the HPACK dynamic table and server push.
        var settings = ByteBuffer.allocate(3 * SETTING_BYTES)
                .putShort((short) HEADER_TABLE_SIZE)
                .putInt(0)
                .putShort((short) ENABLE_PUSH)
                .putInt(0)
                .putShort((short) INITIAL_WINDOW_SIZE)
                .putInt(receiveWindow);
        put(out, FrameSocket.SETTINGS, 0, 0, settings.array());
        put(out, FrameSocket.WINDOW_UPDATE, 0, 0, int32(Integer.MAX_VALUE - DEFAULT_WINDOW));
        putHeaders(out, headers);

        var data = ByteBuffer.allocate(LocalResponse.PREFIX_BYTES + request.length)
                .put((byte) 0)
                .putInt(request.length)
                .put(request)
                .array();
        int sent = 0;
        while (sent < data.length && !response.isComplete()) {
            int length = (int) Math.min(
                    Math.min(connectionWindow, streamWindow),
                    Math.min(data.length - sent, FrameSocket.MAX_PAYLOAD_BYTES));
            if (length > 0) {
                boolean last = sent + length == data.length;
                FrameSocket.put(out, FrameSocket.DATA, last ? END_STREAM : 0, STREAM_ID, data, sent, length);
                sent += length;
                connectionWindow -= length;
                streamWindow -= length;
            }
            if (length <= 0 || sent == data.length || out.size() > FrameSocket.MAX_PAYLOAD_BYTES) {
                socket.write(out);
                out.reset();
            }
            if (length <= 0) {
                handle(socket.read());
            }
        }
    }

    /** Processes the next frame, or returns early if the thread is woken. */
    void next() throws IOException, CallEndedException {
        var frame = socket.poll();
        if (frame.isPresent()) {
            handle(frame.get());
        }
    }

    /** Sends a window update for the bytes received so far. */
    void updateWindow() throws IOException, CallEndedException {
        if (consumed >= receiveWindow / 2 && !response.isComplete()) {
            var out = new ByteArrayOutputStream();
            put(out, FrameSocket.WINDOW_UPDATE, 0, 0, int32(consumed));
            put(out, FrameSocket.WINDOW_UPDATE, 0, STREAM_ID, int32(consumed));
            reply(out);
            consumed = 0;
        }
    }

    /**
     * Ignores write failures. A daemon that has stopped reading may already have sent the rest of its response, which
     * shows how the call ended.
     */
    private void reply(ByteArrayOutputStream frames) throws CallEndedException {
        try {
            socket.write(frames);
        } catch (IOException _) {
            // The reader reports the broken connection after it has consumed the remaining data.
        }
    }

    private void handle(Frame frame) throws IOException, CallEndedException {
        switch (frame.type()) {
            case FrameSocket.SETTINGS, FrameSocket.PING -> {
                if (!frame.has(ACKNOWLEDGED)) {
                    boolean ping = frame.type() == FrameSocket.PING;
                    if (!ping) {
                        apply(frame.body());
                    }
                    var out = new ByteArrayOutputStream();
                    put(out, frame.type(), ACKNOWLEDGED, 0, ping ? frame.body().array() : new byte[0]);
                    reply(out);
                }
            }
            case FrameSocket.WINDOW_UPDATE -> {
                int increment = frame.body().getInt() & Integer.MAX_VALUE;
                if (frame.stream() == 0) {
                    connectionWindow += increment;
                } else {
                    streamWindow += increment;
                }
            }
            case FrameSocket.DATA -> {
                consumed += frame.body().remaining();
                response.data(content(frame), frame.has(END_STREAM));
            }
            case FrameSocket.HEADERS, FrameSocket.CONTINUATION ->
                response.headers(
                        content(frame),
                        frame.has(END_HEADERS),
                        frame.type() == FrameSocket.HEADERS && frame.has(END_STREAM));
            case FrameSocket.RESET -> response.end(reset(frame.body().getInt()));
            case FrameSocket.GO_AWAY -> {
                // GOAWAY carries the last stream ID that the daemon will process. The call continues unless its stream
                // ID is higher.
                if (frame.body().getInt() < STREAM_ID) {
                    response.end(Status.UNAVAILABLE.withDescription("the daemon is shutting down"));
                }
            }
            default -> {
                // Unknown frame types are ignored.
            }
        }
    }

    private void apply(ByteBuffer settings) {
        while (settings.remaining() >= SETTING_BYTES) {
            int name = settings.getShort();
            int value = settings.getInt();
            if (name == INITIAL_WINDOW_SIZE) {
                streamWindow += value - initialWindow;
                initialWindow = value;
            }
        }
    }

    private static Status reset(int reason) {
        return (reason == REFUSED_STREAM ? Status.UNAVAILABLE : Status.INTERNAL)
                .withDescription("the daemon reset the call with HTTP/2 error code " + reason);
    }

    /** Returns the frame's payload without padding and priority fields. */
    private static ByteBuffer content(Frame frame) throws IOException {
        var body = frame.body();
        if (frame.type() == FrameSocket.CONTINUATION) {
            return body;
        }
        int padding = frame.has(PADDED) && body.hasRemaining() ? body.get() & 0xff : 0;
        int priority = frame.type() == FrameSocket.HEADERS && frame.has(PRIORITY) ? 5 : 0;
        if (padding + priority > body.remaining()) {
            throw new IOException("received a truncated HTTP/2 frame");
        }
        return body.position(body.position() + priority).limit(body.limit() - padding);
    }

    private static void putHeaders(ByteArrayOutputStream out, byte[] headers) {
        for (int offset = 0; offset == 0 || offset < headers.length; offset += FrameSocket.MAX_PAYLOAD_BYTES) {
            int length = Math.min(headers.length - offset, FrameSocket.MAX_PAYLOAD_BYTES);
            int type = offset == 0 ? FrameSocket.HEADERS : FrameSocket.CONTINUATION;
            FrameSocket.put(
                    out, type, offset + length == headers.length ? END_HEADERS : 0, STREAM_ID, headers, offset, length);
        }
    }

    private static void put(ByteArrayOutputStream out, int type, int flags, int stream, byte[] body) {
        FrameSocket.put(out, type, flags, stream, body, 0, body.length);
    }

    private static byte[] int32(int number) {
        return ByteBuffer.allocate(Integer.BYTES).putInt(number).array();
    }
}
