package io.stackctl.cli.commands.service;

import io.stackctl.cli.framework.CommandException;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.Arrays;
import java.util.Locale;
import java.util.regex.Pattern;

/** The key sequence that detaches from a running process, such as {@code ctrl-p,ctrl-q}. */
final class DetachKeys {
    private static final Pattern KEY = Pattern.compile("(?i)ctrl-([a-z@\\[\\\\\\]^_])|(\\p{ASCII})");

    /** A terminal sends Ctrl plus a letter as the letter's low five bits. */
    private static final int CONTROL_MASK = 0x1f;

    private final byte[] keys;

    private DetachKeys(byte[] keys) {
        this.keys = keys;
    }

    static DetachKeys parse(String text) throws CommandException {
        var fields = text.split(",", -1);
        var keys = new byte[fields.length];
        for (int i = 0; i < fields.length; i++) {
            var key = KEY.matcher(fields[i]);
            if (!key.matches()) {
                throw CommandException.error("invalid detach keys \"" + text
                        + "\": expected a comma-separated list of letters or ctrl-LETTER, such as ctrl-p,ctrl-q");
            }
            keys[i] = (byte)
                    (key.group(1) == null
                            ? key.group(2).charAt(0)
                            : key.group(1).toUpperCase(Locale.ROOT).charAt(0) & CONTROL_MASK);
        }
        return new DetachKeys(keys);
    }

    /**
     * Filters the detach sequence out of the input and runs {@code onDetach} when it occurs. A partial match is
     * buffered until the next key arrives.
     */
    InputStream filter(InputStream input, Runnable onDetach) {
        return new FilterInputStream(input) {
            private int matched;

            @Override
            public int read(byte[] buffer, int offset, int length) throws IOException {
                if (length <= keys.length) {
                    throw new IllegalArgumentException("the read buffer is too small for the buffered detach keys");
                }
                int end = offset;
                while (end == offset) {
                    int next = super.read();
                    if (next < 0) {
                        return -1;
                    }
                    end = consume((byte) next, buffer, end);
                    while (end < offset + length - keys.length && in.available() > 0) {
                        end = consume((byte) super.read(), buffer, end);
                    }
                }
                return end - offset;
            }

            // Returns the new end of the data in the array.
            private int consume(byte key, byte[] buffer, int offset) {
                int end = offset;
                while (matched > 0 && key != keys[matched]) {
                    // The match failed, but a suffix of the buffered keys may start a new match.
                    int overlap = overlapLength(matched);
                    System.arraycopy(keys, 0, buffer, end, matched - overlap);
                    end += matched - overlap;
                    matched = overlap;
                }
                if (key != keys[matched]) {
                    buffer[end] = key;
                    return end + 1;
                }
                matched++;
                if (matched == keys.length) {
                    matched = 0;
                    onDetach.run();
                }
                return end;
            }
        };
    }

    /** Returns the length of the longest proper prefix of the first {@code count} keys that is also their suffix. */
    private int overlapLength(int count) {
        int length = count - 1;
        while (!Arrays.equals(keys, 0, length, keys, count - length, count)) {
            length--;
        }
        return length;
    }
}
