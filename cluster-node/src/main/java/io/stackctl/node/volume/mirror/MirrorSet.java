package io.stackctl.node.volume.mirror;

import io.stackctl.node.agent.volume.VolumeDirectory;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.OptionalLong;
import java.util.TreeMap;

/** The mirrors of the volumes that are saved together, in one directory. */
public final class MirrorSet implements AutoCloseable {
    private final Scratch scratch;
    private final Map<String, Path> sources;
    private final Map<String, Mirror> mirrors = new TreeMap<>();
    private long diskBytes;
    private long usedAtNanos;
    private OptionalLong syncedAtNanos = OptionalLong.empty();

    /** Takes ownership of {@code scratch}. */
    MirrorSet(Scratch scratch, Map<String, Path> sources) throws IOException {
        this.scratch = scratch;
        this.sources = sources;
        try {
            for (var source : sources.entrySet()) {
                mirrors.put(
                        source.getKey(),
                        new Mirror(source.getValue(), scratch.path().resolve(source.getKey())));
            }
        } catch (IOException failure) {
            close();
            throw failure;
        }
    }

    public Scratch scratch() {
        return scratch;
    }

    Map<String, Path> sources() {
        return sources;
    }

    public Map<String, Mirror> mirrors() {
        return mirrors;
    }

    /** Whether the mirrors are reflinks of the volumes, and so need little space. */
    boolean sharesBlocks() throws IOException, InterruptedException {
        for (Path source : sources.values()) {
            if (!scratch.sharesFileSystem(source)) {
                return false;
            }
        }
        return scratch.hasReflinks();
    }

    public static long measure(Map<String, Path> directories) throws IOException, InterruptedException {
        long size = 0;
        for (var directory : directories.values()) {
            size += new VolumeDirectory(directory)
                    .size(MirrorLimits.MEASURE_TIMEOUT)
                    .orElse(0);
        }
        return size;
    }

    public void markSynced() {
        syncedAtNanos = OptionalLong.of(System.nanoTime());
    }

    MirrorCache.Use use() {
        boolean synced = syncedAtNanos.isPresent()
                && System.nanoTime() - syncedAtNanos.getAsLong() < MirrorLimits.SYNC_PRIORITY_TIME.toNanos();
        return synced ? MirrorCache.Use.SYNC : MirrorCache.Use.BACKUP;
    }

    long diskBytes() {
        return diskBytes;
    }

    public Map<String, MirrorSummary> finish() throws IOException, InterruptedException {
        var summaries = new TreeMap<String, MirrorSummary>();
        for (var mirror : mirrors.entrySet()) {
            summaries.put(mirror.getKey(), mirror.getValue().finish());
        }
        diskBytes = sharesBlocks()
                ? 0
                : summaries.values().stream()
                        .mapToLong(MirrorSummary::diskBytes)
                        .sum();
        usedAtNanos = System.nanoTime();
        return summaries;
    }

    boolean isFinished() {
        return mirrors.values().stream().allMatch(Mirror::isFinished);
    }

    boolean isIntact() throws InterruptedException {
        for (var mirror : mirrors.values()) {
            if (!mirror.isIntact()) {
                return false;
            }
        }
        return true;
    }

    /** Whether a volume was removed or replaced, or is no longer backed up. */
    boolean isObsolete() {
        return System.nanoTime() - usedAtNanos > MirrorLimits.MAX_MIRROR_IDLE_TIME.toNanos()
                || mirrors.values().stream().anyMatch(Mirror::isSourceGone);
    }

    @Override
    public void close() {
        mirrors.values().forEach(Mirror::close);
        scratch.close();
    }
}
