package io.stackctl.wire;

import io.stackctl.spec.archive.ArchiveEntry;
import io.stackctl.text.Sha256;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.zip.ZipException;

/**
 * Reads one file of an archive from a stream, and throws instead of returning the last bytes if the file does not match
 * the manifest.
 */
final class VerifiedContent extends InputStream {
    private final InputStream source;
    private final ArchiveEntry.Regular file;
    private final MessageDigest hash = Sha256.newDigest();
    private int remaining;
    private boolean verified;

    /** Thrown if the content does not match the manifest. */
    static final class Mismatch extends IOException {
        private static final long serialVersionUID = 1;

        Mismatch(ArchiveEntry.Regular file) {
            super("the content of " + file.path() + " is damaged or has changed");
        }
    }

    VerifiedContent(InputStream source, ArchiveEntry.Regular file) {
        this.source = source;
        this.file = file;
        this.remaining = file.size();
    }

    @Override
    public int read() throws IOException {
        var buffer = new byte[1];
        return readNBytes(buffer, 0, 1) == 0 ? -1 : Byte.toUnsignedInt(buffer[0]);
    }

    @Override
    public int read(byte[] bytes, int offset, int length) throws IOException {
        int count = remaining == 0 ? -1 : readSource(bytes, offset, Math.min(length, remaining));
        if (count > 0) {
            hash.update(bytes, offset, count);
            remaining -= count;
        }
        if ((remaining == 0 || count < 0) && !verified) {
            if (remaining > 0 || !HexFormat.of().formatHex(hash.digest()).equals(file.digest())) {
                throw new Mismatch(file);
            }
            verified = true;
        }
        return length == 0 ? 0 : count;
    }

    private int readSource(byte[] bytes, int offset, int length) throws IOException {
        try {
            return source.read(bytes, offset, length);
        } catch (ZipException | EOFException _) {
            return -1;
        }
    }

    @Override
    public void close() throws IOException {
        source.close();
    }
}
