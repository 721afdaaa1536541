package io.stackctl.node.io;

import io.grpc.ForwardingServerCall.SimpleForwardingServerCall;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.Status;
import io.stackctl.wire.MetadataLimit;
import io.stackctl.wire.ProblemTrailer;
import java.nio.charset.StandardCharsets;

/**
 * Keeps the final status of every call within the caller's metadata size limit. The code and problem kind, which
 * programs rely on, always arrive. A description that is too long is truncated.
 */
public final class StatusTruncator implements ServerInterceptor {
    /** Bytes reserved for other headers and trailers. */
    private static final int RESERVED_BYTES = 1024;

    private static final String TRUNCATION_MARKER = "\n... (shortened)";

    @Override
    public <Q, R> ServerCall.Listener<Q> interceptCall(
            ServerCall<Q, R> call, Metadata headers, ServerCallHandler<Q, R> next) {
        int maxBytes = MetadataLimit.of(headers) - RESERVED_BYTES;
        return next.startCall(
                new SimpleForwardingServerCall<>(call) {
                    @Override
                    public void close(Status status, Metadata trailers) {
                        super.close(status.isOk() ? status : truncate(status, trailers, maxBytes), trailers);
                    }
                },
                headers);
    }

    /**
     * Drops the structured details from the trailer before it shortens the description, because the description repeats
     * what a user needs from them.
     */
    static Status truncate(Status status, Metadata trailers, int maxBytes) {
        var description = status.getDescription() == null ? "" : status.getDescription();
        var problem = trailers.get(ProblemTrailer.KEY);
        int remaining = maxBytes - (problem == null ? 0 : base64Size(problem.getSerializedSize()));
        if (problem != null && remaining < encodedSize(description)) {
            var withoutDetails = problem.toBuilder()
                    .clearDetails()
                    .clearViolations()
                    .clearHazards()
                    .build();
            trailers.discardAll(ProblemTrailer.KEY);
            trailers.put(ProblemTrailer.KEY, withoutDetails);
            remaining = maxBytes - base64Size(withoutDetails.getSerializedSize());
        }
        return encodedSize(description) <= remaining
                ? status
                : status.withDescription(truncateText(description, remaining));
    }

    private static int base64Size(int bytes) {
        return (bytes + 2) / 3 * 4;
    }

    /** Truncates at a line break if there is one. */
    private static String truncateText(String description, int maxBytes) {
        int remaining = maxBytes - encodedSize(TRUNCATION_MARKER);
        int end = 0;
        while (end < description.length()) {
            int next = description.offsetByCodePoints(end, 1);
            remaining -= encodedSize(description.substring(end, next));
            if (remaining < 0) {
                break;
            }
            end = next;
        }
        int line = description.lastIndexOf('\n', end);
        return description.substring(0, line > 0 ? line : end) + TRUNCATION_MARKER;
    }

    /**
     * Returns the size of the text in {@code grpc-message}, where every byte other than printable ASCII is
     * percent-encoded as three bytes.
     */
    private static int encodedSize(String text) {
        int bytes = 0;
        for (byte value : text.getBytes(StandardCharsets.UTF_8)) {
            bytes += value >= ' ' && value < 0x7f && value != '%' ? 1 : 3;
        }
        return bytes;
    }
}
