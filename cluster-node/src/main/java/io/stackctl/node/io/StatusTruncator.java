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
    private static final int OTHERS = 1024;

    private static final String CUT = "\n... (shortened)";

    @Override
    public <Q, R> ServerCall.Listener<Q> interceptCall(
            ServerCall<Q, R> call, Metadata headers, ServerCallHandler<Q, R> next) {
        int room = MetadataLimit.of(headers) - OTHERS;
        return next.startCall(
                new SimpleForwardingServerCall<>(call) {
                    @Override
                    public void close(Status status, Metadata trailers) {
                        super.close(status.isOk() ? status : fitted(status, trailers, room), trailers);
                    }
                },
                headers);
    }

    /** Drops the details first, because the description repeats whatever a person needs from them. */
    static Status fitted(Status status, Metadata trailers, int room) {
        var sentence = status.getDescription() == null ? "" : status.getDescription();
        var problem = trailers.get(ProblemTrailer.KEY);
        int left = room - (problem == null ? 0 : inBase64(problem.getSerializedSize()));
        if (problem != null && left < encoded(sentence)) {
            var bare = problem.toBuilder().clearDetails().clearViolations().build();
            trailers.discardAll(ProblemTrailer.KEY);
            trailers.put(ProblemTrailer.KEY, bare);
            left = room - inBase64(bare.getSerializedSize());
        }
        return encoded(sentence) <= left ? status : status.withDescription(cut(sentence, left));
    }

    private static int inBase64(int bytes) {
        return (bytes + 2) / 3 * 4;
    }

    /** Truncates at a line break if there is one. */
    private static String cut(String sentence, int room) {
        int left = room - encoded(CUT);
        int end = 0;
        while (end < sentence.length()) {
            int next = sentence.offsetByCodePoints(end, 1);
            left -= encoded(sentence.substring(end, next));
            if (left < 0) {
                break;
            }
            end = next;
        }
        int line = sentence.lastIndexOf('\n', end);
        return sentence.substring(0, line > 0 ? line : end) + CUT;
    }

    /**
     * Returns the size of the text in {@code grpc-message}, where every byte other than printable ASCII takes three.
     */
    private static int encoded(String text) {
        int bytes = 0;
        for (byte each : text.getBytes(StandardCharsets.UTF_8)) {
            bytes += each >= ' ' && each < 0x7f && each != '%' ? 1 : 3;
        }
        return bytes;
    }
}
