package io.stackctl.wire;

import io.stackctl.spec.ContentVersion;
import io.stackctl.spec.archive.ArchiveConfigs;
import io.stackctl.spec.archive.ArchiveEntry;
import io.stackctl.spec.archive.InvalidArchive;
import io.stackctl.spec.archive.Manifest;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.zip.DeflaterOutputStream;
import java.util.zip.InflaterInputStream;

/** Encodes an archive of project files: its {@link Manifest}, then the contents of its regular files as one zlib stream. */
public final class ArchiveCodec {
    private ArchiveCodec() {}

    /** Receives the entries of an archive in order. */
    public interface Visitor {
        /** {@code content} is empty unless the entry is a regular file, and has been verified. */
        void visit(ArchiveEntry entry, byte[] content) throws IOException;
    }

    /** {@code contents} are those of the manifest's regular files, in the same order. */
    public static byte[] pack(Manifest manifest, List<byte[]> contents) {
        var archive = new ByteArrayOutputStream();
        archive.writeBytes(bytes(manifest));
        try (var body = new DeflaterOutputStream(archive)) {
            for (var content : contents) {
                body.write(content);
            }
        } catch (IOException impossible) {
            throw new UncheckedIOException(impossible);
        }
        return archive.toByteArray();
    }

    /** Checks the whole manifest before it visits the first entry. */
    public static Manifest unpack(byte[] archive, Visitor visitor) throws InvalidArchive, IOException {
        var manifest = Manifest.read(archive);
        int start = manifest.text().length();
        try (var body = new InflaterInputStream(new ByteArrayInputStream(archive, start, archive.length - start))) {
            for (var entry : manifest.entries()) {
                visitor.visit(entry, entry instanceof ArchiveEntry.Regular file ? content(body, file) : new byte[0]);
            }
        }
        return manifest;
    }

    private static byte[] content(InputStream body, ArchiveEntry.Regular file) throws InvalidArchive {
        try {
            var content = body.readNBytes(file.size());
            if (content.length == file.size() && digest(content).equals(file.digest())) {
                return content;
            }
        } catch (IOException _) {
            // The stream is in memory, so the data is at fault.
        }
        throw new InvalidArchive("the content of " + file.path() + " is damaged");
    }

    /** Verifies an archive and returns its version. */
    public static ContentVersion verify(byte[] archive) throws InvalidArchive {
        try {
            return version(unpack(archive, (_, _) -> {}));
        } catch (IOException impossible) {
            throw new UncheckedIOException(impossible);
        }
    }

    public static ContentVersion version(Manifest manifest) {
        return new ContentVersion(digest(bytes(manifest))).templated(Optional.of(ArchiveConfigs.DRIVER));
    }

    /** The digest of a file's content, as a manifest records it. */
    public static String digest(byte[] content) {
        try {
            return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(content));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every JDK has SHA-256", e);
        }
    }

    private static byte[] bytes(Manifest manifest) {
        return manifest.text().getBytes(StandardCharsets.US_ASCII);
    }
}
