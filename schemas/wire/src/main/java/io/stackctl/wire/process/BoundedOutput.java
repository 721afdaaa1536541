package io.stackctl.wire.process;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;

/** Keeps the beginning of a program's output and discards the rest, so that the program never blocks. Thread-safe. */
public final class BoundedOutput extends OutputStream {
    private final ByteArrayOutputStream kept = new ByteArrayOutputStream();
    private final int maxBytes;
    private long written;

    public BoundedOutput(int maxBytes) {
        this.maxBytes = maxBytes;
    }

    @Override
    public void write(int value) {
        write(new byte[] {(byte) value}, 0, 1);
    }

    @Override
    public synchronized void write(byte[] bytes, int offset, int length) {
        kept.write(bytes, offset, Math.min(length, maxBytes - kept.size()));
        written += length;
    }

    /** Returns the whole output, or throws if some of it was discarded. */
    public synchronized byte[] bytes() throws IOException {
        if (written > maxBytes) {
            throw new IOException("output exceeds " + maxBytes + " bytes");
        }
        return kept.toByteArray();
    }

    /** Like {@link #bytes}. */
    public String text() throws IOException {
        return new String(bytes(), StandardCharsets.UTF_8);
    }

    /** Returns text for a message. It may be truncated. */
    public String excerpt() {
        return kept.toString(StandardCharsets.UTF_8);
    }
}
