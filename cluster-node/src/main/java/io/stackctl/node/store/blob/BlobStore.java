package io.stackctl.node.store.blob;

import io.stackctl.node.store.DurableFiles;
import io.stackctl.node.store.blob.BlobRefusal.Kind;
import io.stackctl.wire.BlobChunks;
import io.stackctl.wire.ImageConfig;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileTime;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Stores blobs in files that are named after their SHA-256 digests. A file gets that name only after it has been
 * verified and synced. Its modification time is when a push last referenced it.
 */
public final class BlobStore {
    private static final String PARTIAL = ".partial";
    private static final long MEBIBYTE = 1 << 20;

    private final Path directory;
    private final FreeSpace space;
    private final InstantSource clock;
    private final Map<String, BlobWriter> writers = new HashMap<>();

    /**
     * The blobs that belong or belonged to an image in the cluster state. Once unneeded, they expire sooner than the
     * blobs of an interrupted push, which may resume.
     */
    private final Set<String> recorded = new HashSet<>();

    private int unrecordedCount;

    /** Returns the free space on the disk. */
    public interface FreeSpace {
        long bytes() throws IOException;
    }

    /** Receives the content of a blob. Returns false to stop. */
    public interface Sink {
        boolean accept(byte[] bytes, int length) throws InterruptedException;
    }

    BlobStore(Path directory, FreeSpace space, InstantSource clock) {
        this.directory = directory;
        this.space = space;
        this.clock = clock;
    }

    /** The directory is created by the first write. */
    public static BlobStore in(Path directory) {
        var disk = new FreeSpace() {
            private volatile Optional<FileStore> found = Optional.empty();

            @Override
            public long bytes() throws IOException {
                if (found.isEmpty()) {
                    found = Optional.of(Files.getFileStore(directory));
                }
                return found.orElseThrow().getUsableSpace();
            }
        };
        return new BlobStore(directory, disk, InstantSource.system());
    }

    /** Returns the size of a complete blob. */
    public Optional<Long> size(String digest) throws IOException {
        return sizeOf(file(digest));
    }

    /** Returns how many bytes of an unfinished blob are stored. */
    public long partialSize(String digest) throws IOException {
        return sizeOf(partial(digest)).orElse(0L);
    }

    /**
     * Like {@link #size}, and protects the blob from garbage collection until the push has recorded its image in the
     * cluster state.
     */
    public synchronized Optional<Long> hold(String digest) throws IOException {
        var size = size(digest);
        if (size.isPresent()) {
            Files.setLastModifiedTime(file(digest), FileTime.from(clock.instant()));
        }
        return size;
    }

    /**
     * Continues an unfinished blob, or starts it.
     *
     * @param offset must be its {@link #partialSize}
     * @param minSize a lower bound of its final size
     */
    public synchronized BlobWriter write(String digest, long offset, long minSize) throws IOException {
        var other = writers.get(digest);
        if (other != null && !other.closeIfIdle(BlobLimits.WRITER_IDLE_TIMEOUT)) {
            throw new BlobRefusal(Kind.BUSY, "another transfer is writing layer " + digest);
        }
        if (writers.size() >= BlobLimits.MAX_WRITERS) {
            List.copyOf(writers.values()).forEach(writer -> writer.closeIfIdle(BlobLimits.WRITER_IDLE_TIMEOUT));
        }
        if (writers.size() >= BlobLimits.MAX_WRITERS) {
            throw new BlobRefusal(Kind.BUSY, BlobLimits.MAX_WRITERS + " layers are being transferred already");
        }
        if (partialSize(digest) != offset) {
            throw new BlobRefusal(Kind.BUSY, "another transfer has changed layer " + digest);
        }
        if (unrecordedCount >= BlobLimits.MAX_UNRECORDED) {
            throw new BlobRefusal(
                    Kind.NO_ROOM,
                    "unfinished pushes have left " + unrecordedCount + " layers, which are deleted after "
                            + BlobLimits.ABANDONED_RETENTION.toHours() + " hours");
        }
        DurableFiles.createPrivateDirectory(directory);
        requireSpace(offset, Math.max(offset, minSize) - offset);
        var file = FileChannel.open(
                partial(digest), StandardOpenOption.CREATE, StandardOpenOption.READ, StandardOpenOption.WRITE);
        var writer = new BlobWriter(this, digest, file);
        writers.put(digest, writer);
        unrecordedCount += offset == 0 ? 1 : 0;
        return writer;
    }

    /**
     * Passes a blob to the sink, from an offset. A blob that is read whole is verified, and deleted if it is damaged, so
     * that it is copied from another manager again.
     *
     * @return false if the sink stopped the read
     */
    public boolean read(String digest, long offset, Sink sink) throws IOException, InterruptedException {
        var hash = ImageConfig.newDigest();
        try (var file = FileChannel.open(file(digest))) {
            var input = Channels.newInputStream(file.position(offset));
            var buffer = new byte[BlobChunks.MAX_CHUNK_BYTES];
            for (int length = input.readNBytes(buffer, 0, buffer.length);
                    length > 0;
                    length = input.readNBytes(buffer, 0, buffer.length)) {
                hash.update(buffer, 0, length);
                if (!sink.accept(buffer, length)) {
                    return false;
                }
            }
        }
        if (offset == 0 && !HexFormat.of().formatHex(hash.digest()).equals(digest)) {
            Files.deleteIfExists(file(digest));
            throw new BlobRefusal(Kind.DAMAGED, "layer " + digest + " was damaged on the disk and has been deleted");
        }
        return true;
    }

    /** Opens a complete blob, without verifying it. */
    public InputStream open(String digest) throws IOException {
        return new BufferedInputStream(Files.newInputStream(file(digest)));
    }

    /** Immediately deletes every blob that is neither needed nor being written. For a store that is only a cache. */
    public synchronized void deleteAllExcept(Set<String> needed) throws IOException {
        unrecordedCount = 0;
        if (Files.isDirectory(directory)) {
            try (var files = Files.list(directory)) {
                for (var file : files.toList()) {
                    var digest = name(file).replace(PARTIAL, "");
                    if (!needed.contains(digest) && !writers.containsKey(digest)) {
                        Files.deleteIfExists(file);
                    }
                }
            }
        }
    }

    /**
     * Returns the files that {@link #collectGarbage} would delete, given the blob digests of all images in the cluster state.
     */
    public synchronized List<Path> garbage(Set<String> needed) throws IOException {
        recorded.addAll(needed);
        if (!Files.isDirectory(directory)) {
            recorded.retainAll(needed);
            return List.of();
        }
        List<Path> unneeded;
        try (var files = Files.list(directory)) {
            unneeded = files.filter(file -> !needed.contains(name(file))).toList();
        }
        var names = new HashSet<>(unneeded.stream().map(BlobStore::name).toList());
        recorded.removeIf(digest -> !needed.contains(digest) && !names.contains(digest));
        unrecordedCount = unneeded.size();
        return unneeded.stream().filter(this::expired).toList();
    }

    /** Deletes the blobs that no image in the cluster state and no recent push needs. */
    public synchronized void collectGarbage(Set<String> needed) throws IOException {
        for (var file : garbage(needed)) {
            var writer = writers.get(name(file).replace(PARTIAL, ""));
            if (writer == null || writer.closeIfIdle(BlobLimits.WRITER_IDLE_TIMEOUT)) {
                Files.deleteIfExists(file);
            }
        }
    }

    private boolean expired(Path file) {
        var retention = recorded.contains(name(file)) ? BlobLimits.HOLD_DURATION : BlobLimits.ABANDONED_RETENTION;
        try {
            return Files.getLastModifiedTime(file).toInstant().plus(retention).isBefore(clock.instant());
        } catch (IOException _) {
            // A writer has just renamed or deleted it.
            return false;
        }
    }

    void requireSpace(long size, long additional) throws IOException {
        if (additional > BlobLimits.MAX_BLOB_BYTES - size) {
            throw new BlobRefusal(
                    Kind.NO_ROOM, "a layer exceeds the limit of " + (BlobLimits.MAX_BLOB_BYTES >> 30) + " GiB");
        }
        long free = space.bytes();
        if (free - additional < BlobLimits.RESERVE_BYTES) {
            throw new BlobRefusal(
                    Kind.NO_ROOM,
                    ("the disk that holds %s is full: %d MiB are free, the layer needs at least %d MiB more, and %d MiB"
                                    + " are reserved for the cluster state; free some space, or remove images with"
                                    + " stackctl image rm")
                            .formatted(
                                    directory,
                                    free / MEBIBYTE,
                                    Math.ceilDiv(additional, MEBIBYTE),
                                    BlobLimits.RESERVE_BYTES / MEBIBYTE));
        }
    }

    void publish(String digest) throws IOException {
        synchronized (this) {
            Files.move(partial(digest), file(digest), StandardCopyOption.ATOMIC_MOVE);
            hold(digest);
        }
        DurableFiles.syncDirectory(directory);
    }

    /** Deletes an unfinished blob. */
    public void discard(String digest) throws IOException {
        Files.deleteIfExists(partial(digest));
    }

    synchronized void release(String digest, BlobWriter writer) {
        writers.remove(digest, writer);
    }

    private Path file(String digest) {
        if (!ImageConfig.isDigest(digest)) {
            throw new IllegalArgumentException("not a digest");
        }
        return directory.resolve(digest);
    }

    private Path partial(String digest) {
        return file(digest).resolveSibling(digest + PARTIAL);
    }

    private static String name(Path file) {
        return String.valueOf(file.getFileName());
    }

    private static Optional<Long> sizeOf(Path file) throws IOException {
        try {
            return Optional.of(Files.size(file));
        } catch (NoSuchFileException _) {
            return Optional.empty();
        }
    }
}
