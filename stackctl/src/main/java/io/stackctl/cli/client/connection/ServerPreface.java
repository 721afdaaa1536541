package io.stackctl.cli.client.connection;

import java.io.IOException;
import java.io.PushbackInputStream;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/**
 * The result of searching ssh's output for the HTTP/2 SETTINGS frame that a daemon of any version sends first.
 *
 * @param skipped the text before the frame, such as a shell profile's greeting
 */
record ServerPreface(Outcome outcome, String skipped) {
    static final int HEADER_BYTES = 9;

    /** What follows the length in the frame's header: type 4, no flags, stream 0. */
    private static final byte[] SETTINGS = {4, 0, 0, 0, 0, 0};

    enum Outcome {
        FOUND,
        CLOSED,
        TOO_MUCH_TEXT
    }

    /** Leaves the stream at the start of the frame. It must be able to push back {@link #HEADER_BYTES}. */
    static ServerPreface find(PushbackInputStream output) {
        var bytes = new byte[Limits.MAX_SSH_TEXT_BYTES + HEADER_BYTES];
        int count = 0;
        try {
            while (count < bytes.length && output.read(bytes, count, 1) > 0) {
                count++;
                if (endsWithHeader(bytes, count)) {
                    output.unread(bytes, count - HEADER_BYTES, HEADER_BYTES);
                    return new ServerPreface(Outcome.FOUND, text(bytes, count - HEADER_BYTES));
                }
            }
        } catch (IOException _) {
            // The stream of an ssh that was stopped counts as closed.
        }
        return new ServerPreface(count == bytes.length ? Outcome.TOO_MUCH_TEXT : Outcome.CLOSED, text(bytes, count));
    }

    private static boolean endsWithHeader(byte[] bytes, int count) {
        return count >= HEADER_BYTES
                && Arrays.equals(bytes, count - SETTINGS.length, count, SETTINGS, 0, SETTINGS.length);
    }

    private static String text(byte[] bytes, int count) {
        return new String(bytes, 0, count, StandardCharsets.UTF_8).strip();
    }
}
