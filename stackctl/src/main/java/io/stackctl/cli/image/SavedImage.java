package io.stackctl.cli.image;

import io.stackctl.wire.DecodeException;
import io.stackctl.wire.ImageConfig;
import java.io.BufferedInputStream;
import java.io.Closeable;
import java.io.EOFException;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.channels.SeekableByteChannel;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongConsumer;
import java.util.regex.Pattern;
import java.util.zip.GZIPInputStream;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarFile;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * An archive that {@code docker save} wrote. Its files are located through {@code manifest.json}, which every engine
 * version and image store writes.
 */
final class SavedImage implements Closeable {
    /** The second form is that of engines before version 25. */
    private static final Pattern BLOB_PATH = Pattern.compile("blobs/sha256/([0-9a-f]{64})|([0-9a-f]{64})/layer\\.tar");

    private static final int BUFFER_SIZE = 64 << 10;
    private static final byte[] GZIP_MAGIC = {0x1f, (byte) 0x8b};
    private static final byte[] ZSTD_MAGIC = {0x28, (byte) 0xb5, 0x2f, (byte) 0xfd};

    private final TarFile archive;
    private final Map<String, TarArchiveEntry> files = new HashMap<>();
    private final Map<String, TarArchiveEntry> blobs = new HashMap<>();
    private final ImageConfig config;
    private final Set<String> omitted;

    SavedImage(SeekableByteChannel file) throws IOException {
        this(file, Set.of());
    }

    /** {@code omitted} has the paths of the files whose content {@link SparseCopy} left out. */
    SavedImage(SeekableByteChannel file, Set<String> omitted) throws IOException {
        this.omitted = omitted;
        archive = readHeaders(file);
        archive.getEntries().forEach(entry -> files.put(entry.getName(), entry));
        try {
            JsonNode manifest = JsonMapper.shared()
                    .readTree(readBounded(entry("manifest.json")))
                    .path(0);
            var configEntry = entry(manifest.path("Config").asString(""));
            config = ImageConfig.parse(readBounded(configEntry));
            blobs.put(config.digest(), configEntry);
            for (int index = 0; index < config.layers().size(); index++) {
                blobs.put(
                        config.layers().get(index),
                        entry(manifest.path("Layers").path(index).asString("")));
            }
        } catch (DecodeException | JacksonException invalid) {
            throw new IOException(invalid.getMessage(), invalid);
        } catch (InvalidPathException invalid) {
            throw damaged(invalid);
        }
    }

    /** The library throws unchecked exceptions for some headers, and recurses for each extended header in a row. */
    private static TarFile readHeaders(SeekableByteChannel file) throws IOException {
        try {
            return new TarFile(file);
        } catch (IOException | RuntimeException | StackOverflowError invalid) {
            throw damaged(invalid);
        }
    }

    private static IOException damaged(Throwable cause) {
        return new IOException("the output of docker save is damaged; pull or build the image again", cause);
    }

    ImageConfig config() {
        return config;
    }

    /** Returns the digest in a blob's path. It is derived from the content, but may differ from the digest that a config lists. */
    static Optional<String> digestInPath(String path) {
        var match = BLOB_PATH.matcher(path);
        return match.matches()
                ? Optional.ofNullable(match.group(1)).or(() -> Optional.of(match.group(2)))
                : Optional.empty();
    }

    /** Returns the digests of the uncompressed layers, by their {@link #digestInPath}, where the two differ. */
    Map<String, String> uncompressedDigests() {
        var digests = new HashMap<String, String>();
        blobs.forEach((digest, entry) -> digestInPath(entry.getName())
                .filter(stored -> !stored.equals(digest))
                .ifPresent(stored -> digests.put(stored, digest)));
        return digests;
    }

    boolean omits(String digest) throws IOException {
        return omitted.contains(blob(digest).getName());
    }

    /** Returns the size of a blob in the archive, where it may be compressed. */
    long size(String digest) throws IOException {
        return blob(digest).getSize();
    }

    /** Opens an uncompressed blob. {@code onRead} receives the number of bytes of each read from the archive. */
    InputStream open(String digest, LongConsumer onRead) throws IOException {
        var counted = new FilterInputStream(archive.getInputStream(blob(digest))) {
            @Override
            public int read(byte[] bytes, int offset, int length) throws IOException {
                int count = super.read(bytes, offset, length);
                onRead.accept(Math.max(0, count));
                return count;
            }
        };
        var input = new BufferedInputStream(counted, BUFFER_SIZE);
        input.mark(ZSTD_MAGIC.length);
        var magic = input.readNBytes(ZSTD_MAGIC.length);
        input.reset();
        if (Arrays.equals(magic, ZSTD_MAGIC)) {
            throw new IOException(
                    "a layer is compressed with zstd, which is not supported; build with gzip, or use a registry");
        }
        return Arrays.equals(Arrays.copyOf(magic, GZIP_MAGIC.length), GZIP_MAGIC) ? decompress(input) : input;
    }

    /** A truncated gzip header or trailer causes an exception without a message. */
    private static InputStream decompress(InputStream input) throws IOException {
        try {
            return new GZIPInputStream(input, BUFFER_SIZE) {
                @Override
                public int read(byte[] bytes, int offset, int length) throws IOException {
                    try {
                        return super.read(bytes, offset, length);
                    } catch (EOFException truncated) {
                        throw damaged(truncated);
                    }
                }
            };
        } catch (EOFException truncated) {
            throw damaged(truncated);
        }
    }

    private TarArchiveEntry blob(String digest) throws IOException {
        var entry = blobs.get(digest);
        if (entry == null) {
            throw new IOException("the output of docker save has no layer " + digest);
        }
        return entry;
    }

    /**
     * Returns a file of the archive. Follows a symbolic link, because older engines write a repeated layer as a link.
     */
    private TarArchiveEntry entry(String name) throws IOException {
        var entry = files.get(name);
        if (entry != null && entry.isSymbolicLink()) {
            entry = files.get(Path.of(name)
                    .resolveSibling(entry.getLinkName())
                    .normalize()
                    .toString());
        }
        // No engine writes sparse entries, whose content can be far larger than their size in the archive.
        if (entry == null || !entry.isFile() || entry.isSymbolicLink() || entry.isSparse()) {
            throw new IOException("the output of docker save is incomplete; pull or build the image again");
        }
        return entry;
    }

    private byte[] readBounded(TarArchiveEntry entry) throws IOException {
        if (entry.getSize() > ImageConfig.MAX_BYTES) {
            throw new IOException(entry.getName() + " exceeds " + (ImageConfig.MAX_BYTES >> 20) + " MiB");
        }
        return archive.getInputStream(entry).readAllBytes();
    }

    @Override
    public void close() throws IOException {
        archive.close();
    }
}
