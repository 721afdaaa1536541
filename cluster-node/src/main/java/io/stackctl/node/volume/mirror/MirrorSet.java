package io.stackctl.node.volume.mirror;

import io.stackctl.node.agent.volume.VolumeDirectory;
import io.stackctl.wire.retry.Deadline;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;

/** The mirrors of the volumes that are saved together, in one directory. */
public final class MirrorSet implements AutoCloseable {
    private final Scratch scratch;
    private final Map<String, Path> sources;
    private final Map<String, Mirror> mirrors = new TreeMap<>();
    private long diskBytes;
    private Deadline idleDeadline = Deadline.expired();
    private Deadline syncPriority = Deadline.expired();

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
        syncPriority = Deadline.after(MirrorLimits.SYNC_PRIORITY_TIME);
    }

    MirrorCache.Use use() {
        return syncPriority.hasExpired() ? MirrorCache.Use.BACKUP : MirrorCache.Use.SYNC;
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
        idleDeadline = Deadline.after(MirrorLimits.MAX_MIRROR_IDLE_TIME);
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
        return idleDeadline.hasExpired() || mirrors.values().stream().anyMatch(Mirror::isSourceGone);
    }

    @Override
    public void close() {
        mirrors.values().forEach(Mirror::close);
        scratch.close();
    }
}
