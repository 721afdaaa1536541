package io.stackctl.wire;

import io.stackctl.spec.ContentVersion;
import io.stackctl.spec.archive.ArchiveConfigs;
import io.stackctl.spec.archive.ArchiveEntry;
import io.stackctl.spec.archive.ArchiveLimits;
import io.stackctl.spec.archive.InvalidArchive;
import io.stackctl.spec.archive.Manifest;
import io.stackctl.text.Sha256;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.zip.DeflaterOutputStream;
import java.util.zip.InflaterInputStream;

/** Encodes an archive of project files: its {@link Manifest}, then the contents of its regular files as one zlib stream or as a {@link StoredArchive}. */
public final class ArchiveCodec {
    private ArchiveCodec() {}

    /** Receives the entries of an archive in order. */
    public interface Visitor {
        /** {@code content} is empty unless the entry is a regular file. If it is damaged, reading it fails before its end. */
        void visit(ArchiveEntry entry, InputStream content) throws IOException;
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

    /** Unpacks an archive that embeds its file contents, as opposed to a {@link StoredArchive}. */
    public static Manifest unpack(byte[] archive, Visitor visitor) throws InvalidArchive, IOException {
        return unpack(archive, StoredArchive.Layers.NONE, visitor);
    }

    /** Checks the whole manifest before it visits the first entry. */
    public static Manifest unpack(byte[] archive, StoredArchive.Layers layers, Visitor visitor)
            throws InvalidArchive, IOException {
        var manifest = Manifest.read(archive);
        var stored = StoredArchive.read(manifest, archive);
        try (var body = stored.isPresent() ? stored.get().open(layers) : inflated(manifest, archive)) {
            for (var entry : manifest.entries()) {
                var content = entry instanceof ArchiveEntry.Regular file
                        ? new VerifiedContent(body, file)
                        : InputStream.nullInputStream();
                visitor.visit(entry, content);
                content.transferTo(OutputStream.nullOutputStream());
            }
        } catch (VerifiedContent.Mismatch damaged) {
            throw new InvalidArchive(String.valueOf(damaged.getMessage()));
        }
        return manifest;
    }

    private static InputStream inflated(Manifest manifest, byte[] archive) throws InvalidArchive {
        if (manifest.files().stream().mapToLong(ArchiveEntry.Regular::size).sum() > ArchiveLimits.UNPACKED_BYTES) {
            throw new InvalidArchive("its files are larger than " + (ArchiveLimits.UNPACKED_BYTES >> 20) + " MiB");
        }
        int start = manifest.text().length();
        return new InflaterInputStream(new ByteArrayInputStream(archive, start, archive.length - start));
    }

    /** Verifies an archive and returns its version. Only nodes verify the contents of a {@link StoredArchive}. */
    public static ContentVersion verify(byte[] archive) throws InvalidArchive {
        var stored = StoredArchive.read(Manifest.read(archive), archive);
        try {
            return stored.isPresent() ? stored.get().version() : version(unpack(archive, (_, _) -> {}));
        } catch (IOException impossible) {
            throw new UncheckedIOException(impossible);
        }
    }

    public static ContentVersion version(Manifest manifest) {
        return new ContentVersion(digest(bytes(manifest))).templated(Optional.of(ArchiveConfigs.DRIVER));
    }

    /** The digest of a file's content, as a manifest records it. */
    public static String digest(byte[] content) {
        return Sha256.hex(content);
    }

    private static byte[] bytes(Manifest manifest) {
        return manifest.text().getBytes(StandardCharsets.US_ASCII);
    }
}
