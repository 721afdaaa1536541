package io.stackctl.cli.client.local;

import io.grpc.Metadata;
import io.grpc.Status;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.function.Consumer;

/** The response of a call, as received so far. Each message is delivered once it is complete. */
final class LocalResponse {
    /** The size of the prefix of each message: a compression flag and the length. */
    static final int PREFIX_BYTES = 5;

    private static final Metadata.Key<String> STATUS = Metadata.Key.of("grpc-status", Metadata.ASCII_STRING_MARSHALLER);
    private static final Metadata.Key<String> STATUS_MESSAGE =
            Metadata.Key.of("grpc-message", Metadata.ASCII_STRING_MARSHALLER);

    private final int maxBytes;
    private final int maxMetadataBytes;

    private final ByteArrayOutputStream block = new ByteArrayOutputStream();
    private boolean blockEndsStream;
    private Optional<Metadata> headers = Optional.empty();
    private final Consumer<byte[]> messages;
    private final ByteBuffer prefix = ByteBuffer.allocate(PREFIX_BYTES);

    /** The partially received message. */
    private Optional<byte[]> message = Optional.empty();

    private int filled;

    private Metadata trailers = new Metadata();
    private Optional<Status> status = Optional.empty();

    LocalResponse(int maxBytes, int maxMetadataBytes, Consumer<byte[]> messages) {
        this.messages = messages;
        this.maxBytes = maxBytes;
        this.maxMetadataBytes = maxMetadataBytes;
    }

    void headers(ByteBuffer part, boolean endHeaders, boolean endStream) throws IOException {
        if (block.size() + part.remaining() > maxMetadataBytes) {
            throw new IOException("response metadata exceeds " + maxMetadataBytes + " bytes");
        }
        block.write(part.array(), part.arrayOffset() + part.position(), part.remaining());
        blockEndsStream |= endStream;
        if (endHeaders) {
            var decoded = HeaderBlock.decode(block.toByteArray(), maxMetadataBytes);
            block.reset();
            if (blockEndsStream) {
                trailers = decoded;
                end(statusOf(decoded));
            } else {
                headers = Optional.of(decoded);
            }
        }
    }

    void data(ByteBuffer part, boolean endStream) throws IOException {
        while (part.hasRemaining() && !isComplete()) {
            if (message.isEmpty()) {
                prefix.put(part.get());
                startMessage();
            } else {
                int count = Math.min(part.remaining(), message.get().length - filled);
                part.get(message.get(), filled, count);
                filled += count;
            }
            if (message.isPresent() && filled == message.get().length) {
                var completed = message.get();
                message = Optional.empty();
                prefix.clear();
                messages.accept(completed);
            }
        }
        if (endStream) {
            end(Status.INTERNAL.withDescription("the daemon ended its response without a status"));
        }
    }

    /** Allocates the next message once its prefix is complete. */
    private void startMessage() throws IOException {
        if (prefix.hasRemaining()) {
            return;
        }
        int length = prefix.getInt(1);
        if (prefix.get(0) != 0) {
            throw new IOException("received a compressed response although compression was not requested");
        }
        if (length < 0 || length > maxBytes) {
            end(Status.RESOURCE_EXHAUSTED.withDescription("the response has " + Integer.toUnsignedString(length)
                    + " bytes, which exceeds the limit of " + maxBytes));
            return;
        }
        message = Optional.of(new byte[length]);
        filled = 0;
    }

    /** Ends the call. Only the first status counts. */
    void end(Status finalStatus) {
        if (status.isEmpty()) {
            boolean truncated = message.isPresent() || prefix.position() > 0;
            status = Optional.of(
                    finalStatus.isOk() && truncated
                            ? Status.INTERNAL.withDescription("the daemon's response was truncated")
                            : finalStatus);
        }
    }

    boolean isComplete() {
        return status.isPresent();
    }

    Status status() {
        return status.orElseThrow();
    }

    Optional<Metadata> headers() {
        return headers;
    }

    Metadata trailers() {
        return trailers;
    }

    private static Status statusOf(Metadata trailers) {
        var code = trailers.get(STATUS);
        var text = trailers.get(STATUS_MESSAGE);
        trailers.discardAll(STATUS);
        trailers.discardAll(STATUS_MESSAGE);
        try {
            var status = Status.fromCodeValue(Integer.parseInt(String.valueOf(code)));
            return text == null ? status : status.withDescription(decoded(text));
        } catch (NumberFormatException missing) {
            return Status.UNKNOWN.withDescription("the daemon ended the call without a status");
        }
    }

    /** Decodes percent-encoded UTF-8 bytes ({@code %XX}). */
    private static String decoded(String text) {
        var bytes = new ByteArrayOutputStream(text.length());
        for (int index = 0; index < text.length(); index++) {
            char c = text.charAt(index);
            int high = c == '%' && index + 2 < text.length() ? Character.digit(text.charAt(index + 1), 16) : -1;
            int low = high >= 0 ? Character.digit(text.charAt(index + 2), 16) : -1;
            bytes.write(low >= 0 ? high << 4 | low : c);
            index += low >= 0 ? 2 : 0;
        }
        return bytes.toString(StandardCharsets.UTF_8);
    }
}
