package io.stackctl.wire;

import java.io.IOException;
import java.io.InputStream;

/** Concatenates streams, and has only one of them open at a time. */
final class ConcatenatedInputStream extends InputStream {
    private final int count;
    private final Opener opener;
    private InputStream current = InputStream.nullInputStream();
    private int next;

    /** Opens the stream with the given index. */
    interface Opener {
        InputStream open(int index) throws IOException;
    }

    ConcatenatedInputStream(int count, Opener opener) {
        this.count = count;
        this.opener = opener;
    }

    @Override
    public int read() throws IOException {
        var buffer = new byte[1];
        return readNBytes(buffer, 0, 1) == 0 ? -1 : Byte.toUnsignedInt(buffer[0]);
    }

    @Override
    public int read(byte[] bytes, int offset, int length) throws IOException {
        int read = current.read(bytes, offset, length);
        while (read < 0 && next < count) {
            current.close();
            current = opener.open(next++);
            read = current.read(bytes, offset, length);
        }
        return read;
    }

    @Override
    public void close() throws IOException {
        current.close();
    }
}
