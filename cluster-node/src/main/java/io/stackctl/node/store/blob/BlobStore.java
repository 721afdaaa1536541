package io.stackctl.node.store.blob;

import io.stackctl.node.store.DurableFiles;
import io.stackctl.node.store.blob.BlobRefusal.Kind;
import io.stackctl.text.Sha256;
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
import java.security.MessageDigest;
import java.time.Duration;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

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

    /** The unneeded files that {@link #recordNeeded} last counted, plus the blobs started since. Limits new writes. */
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
        Optional<Long> size = size(digest);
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
        makeRoomForWriter(digest);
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
        FileChannel file = FileChannel.open(
                partial(digest), StandardOpenOption.CREATE, StandardOpenOption.READ, StandardOpenOption.WRITE);
        var writer = new BlobWriter(this, digest, file);
        writers.put(digest, writer);
        if (offset == 0) {
            unrecordedCount++;
        }
        return writer;
    }

    /** Closes the idle writers that are in the way of a new one, and refuses if active ones remain. */
    private void makeRoomForWriter(String digest) throws BlobRefusal {
        boolean available = tryCloseIdleWriter(digest);
        if (!available) {
            throw new BlobRefusal(Kind.BUSY, "another transfer is writing layer " + digest);
        }
        if (writers.size() >= BlobLimits.MAX_WRITERS) {
            List.copyOf(writers.keySet()).forEach(this::tryCloseIdleWriter);
        }
        if (writers.size() >= BlobLimits.MAX_WRITERS) {
            throw new BlobRefusal(Kind.BUSY, BlobLimits.MAX_WRITERS + " layers are being transferred already");
        }
    }

    /** Returns false if the blob has an active writer. */
    private boolean tryCloseIdleWriter(String digest) {
        BlobWriter writer = writers.get(digest);
        return writer == null || writer.closeIfIdle(BlobLimits.WRITER_IDLE_TIMEOUT);
    }

    /**
     * Passes a blob to the sink, from an offset. A blob that is read whole is verified, and deleted if it is damaged, so
     * that it is copied from another manager again.
     *
     * @return false if the sink stopped the read
     */
    public boolean read(String digest, long offset, Sink sink) throws IOException, InterruptedException {
        MessageDigest hash = Sha256.newDigest();
        try (FileChannel file = FileChannel.open(file(digest))) {
            InputStream input = Channels.newInputStream(file.position(offset));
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
        for (Path file : files()) {
            String digest = digestOf(file);
            if (!needed.contains(digest) && !writers.containsKey(digest)) {
                Files.deleteIfExists(file);
            }
        }
    }

    /** Records the blob digests of all images in the cluster state, and recounts the other files. */
    public synchronized void recordNeeded(Set<String> needed) throws IOException {
        Set<String> unneeded =
                unneededFiles(needed).stream().map(BlobStore::name).collect(Collectors.toSet());
        recorded.retainAll(unneeded);
        recorded.addAll(needed);
        unrecordedCount = unneeded.size();
    }

    /** Returns the files that are not needed and have expired. */
    public synchronized List<Path> garbage(Set<String> needed) throws IOException {
        return unneededFiles(needed).stream().filter(this::isExpired).toList();
    }

    /** Deletes the blobs that no image in the cluster state and no recent push needs. */
    public synchronized void collectGarbage(Set<String> needed) throws IOException {
        recordNeeded(needed);
        for (Path file : garbage(needed)) {
            boolean unused = tryCloseIdleWriter(digestOf(file));
            if (unused) {
                Files.deleteIfExists(file);
            }
        }
    }

    /** Includes every partial file, because its name is not a digest. */
    private List<Path> unneededFiles(Set<String> needed) throws IOException {
        return files().stream().filter(file -> !needed.contains(name(file))).toList();
    }

    private List<Path> files() throws IOException {
        if (!Files.isDirectory(directory)) {
            return List.of();
        }
        try (Stream<Path> files = Files.list(directory)) {
            return files.toList();
        }
    }

    private boolean isExpired(Path file) {
        Duration retention = recorded.contains(name(file)) ? BlobLimits.HOLD_DURATION : BlobLimits.ABANDONED_RETENTION;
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

    private static String digestOf(Path file) {
        return name(file).replace(PARTIAL, "");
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
