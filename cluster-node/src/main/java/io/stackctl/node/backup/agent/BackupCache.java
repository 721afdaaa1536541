package io.stackctl.node.backup.agent;

import io.stackctl.node.docker.EngineVolumes;
import io.stackctl.node.docker.RuntimeFailure;
import io.stackctl.node.io.DiskUsage;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps mirrors and restic's cache between backups, so that the next backup reads only what has changed. They are
 * deleted well before the disk is low. Deleting holds the lock, so that a caller that needs the space waits for it.
 */
final class BackupCache {
    private static final Logger LOG = LoggerFactory.getLogger(BackupCache.class);

    private final List<MirrorSet> idle = new ArrayList<>();
    private Optional<Scratch> resticCache = Optional.empty();
    private int inUse;
    private boolean watching;
    private boolean closed;

    /** Returns the kept mirrors of the directories, or else empty ones. The caller must {@link #release} them. */
    MirrorSet acquire(EngineVolumes engine, Map<String, Path> sources)
            throws IOException, RuntimeFailure, InterruptedException {
        Optional<MirrorSet> kept = take(sources);
        Optional<MirrorSet> acquired = Optional.empty();
        try {
            acquired = kept.isPresent() && kept.get().isIntact()
                    ? kept
                    : Optional.of(new MirrorSet(Scratch.createLasting(engine), sources));
            return acquired.get();
        } finally {
            if (!acquired.equals(kept)) {
                kept.ifPresent(MirrorSet::close);
            }
            if (acquired.isEmpty()) {
                endUse();
            }
        }
    }

    private synchronized Optional<MirrorSet> take(Map<String, Path> sources) {
        inUse++;
        Optional<MirrorSet> kept =
                idle.stream().filter(set -> set.sources().equals(sources)).findFirst();
        kept.ifPresent(idle::remove);
        sources.keySet().forEach(this::discard);
        return kept;
    }

    /** Valid until the caller releases its mirrors. */
    synchronized Path resticCache(EngineVolumes engine) throws IOException, RuntimeFailure {
        if (resticCache.isEmpty()) {
            resticCache = Optional.of(Scratch.createLasting(engine));
        }
        return resticCache.get().path();
    }

    synchronized void release(MirrorSet set) {
        if (closed || !set.isFinished()) {
            set.close();
        } else {
            // A concurrent backup to another repository has mirrors of its own.
            set.sources().keySet().forEach(this::discard);
            idle.add(set);
        }
        endUse();
        if (!idle.isEmpty() && !watching) {
            watching = true;
            Thread.ofPlatform().daemon().name("backup-cache").start(this::watch);
        }
    }

    private synchronized void endUse() {
        inUse--;
        makeRoom(0);
    }

    private synchronized void watch() {
        try {
            while (!idle.isEmpty()) {
                wait(BackupLimits.CACHE_CHECK_INTERVAL.toMillis());
                makeRoom(0);
            }
        } catch (InterruptedException _) {
            // The next backup starts another thread.
        } finally {
            watching = false;
        }
    }

    /** Deletes mirrors, the largest first, until the disk would still have headroom after {@code bytes} are written. */
    synchronized void makeRoom(long bytes) {
        discardIf(MirrorSet::isObsolete);
        while (!idle.isEmpty() && !hasHeadroomAfter(bytes)) {
            MirrorSet largest = Collections.max(idle, Comparator.comparingLong(MirrorSet::diskBytes));
            LOG.info(
                    "deleting the mirror of {} to keep disk space free; the next backup reads every file",
                    largest.sources().keySet());
            discardIf(largest::equals);
        }
    }

    private boolean hasHeadroomAfter(long bytes) {
        try {
            DiskUsage disk = DiskUsage.of(idle.getFirst().scratch().path());
            long headroom = Math.clamp(
                    disk.bytes() / 100 * BackupLimits.HEADROOM_PERCENT,
                    BackupLimits.MIN_HEADROOM_BYTES,
                    BackupLimits.MAX_HEADROOM_BYTES);
            long kept = idle.stream().mapToLong(MirrorSet::diskBytes).sum();
            return disk.freeBytes() - bytes >= Math.max(headroom, kept)
                    && disk.freeInodes() >= disk.inodes() / 100 * BackupLimits.HEADROOM_PERCENT;
        } catch (IOException _) {
            return false;
        }
    }

    void discard(String volume) {
        discardIf(set -> set.sources().containsKey(volume));
    }

    synchronized void discardIf(Predicate<MirrorSet> condition) {
        for (MirrorSet set : idle.stream().filter(condition).toList()) {
            idle.remove(set);
            set.close();
        }
        if (idle.isEmpty() && inUse == 0) {
            resticCache.ifPresent(Scratch::close);
            resticCache = Optional.empty();
        }
    }

    synchronized void close() {
        closed = true;
        discardIf(_ -> true);
        notifyAll();
    }
}
