package io.stackctl.node.volume.mirror;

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
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps mirrors and restic's cache between backups and syncs, so that the next one reads only what has changed. They are
 * deleted well before the disk is low. Deleting holds the lock, so that a caller that needs the space waits for it.
 */
public final class MirrorCache {
    private static final Logger LOG = LoggerFactory.getLogger(MirrorCache.class);

    private final List<MirrorSet> idle = new ArrayList<>();
    private final Lock pauseLock = new ReentrantLock(true);
    private Optional<Scratch> resticCache = Optional.empty();
    private int inUse;
    private boolean watching;
    private boolean closed;

    public enum Use {
        BACKUP,
        SYNC
    }

    /** Held while containers are paused, because two commands may involve the same container. */
    public Lock pauseLock() {
        return pauseLock;
    }

    /** Returns the kept mirrors of the directories, or else empty ones. The caller must {@link #release} them. */
    public MirrorSet acquire(EngineVolumes engine, Map<String, Path> sources, Use use)
            throws IOException, RuntimeFailure, InterruptedException {
        Optional<MirrorSet> kept = take(sources, use);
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

    private synchronized Optional<MirrorSet> take(Map<String, Path> sources, Use use) {
        inUse++;
        discardIf(MirrorSet::isObsolete);
        Optional<MirrorSet> kept =
                idle.stream().filter(set -> set.sources().equals(sources)).findFirst();
        kept.ifPresent(idle::remove);
        discardSuperseded(sources, use);
        return kept;
    }

    /** A backup and a standby may group the same volumes differently, and must not discard each other's mirrors. */
    private void discardSuperseded(Map<String, Path> sources, Use use) {
        discardIf(set -> set.sources().equals(sources)
                || (set.use() == use && !Collections.disjoint(set.sources().keySet(), sources.keySet())));
    }

    /** Fails unless new mirrors fit on the disk. Returns the bytes that they need; 0 for kept mirrors and reflinks. */
    public long requireRoomToFill(MirrorSet set) throws IOException, InterruptedException {
        set.scratch().requireSpace(0);
        if (set.isFinished() || set.sharesBlocks()) {
            return 0;
        }
        long size = MirrorSet.measure(set.sources());
        makeRoom(size);
        set.scratch().requireSpace(size);
        return size;
    }

    /** Valid until the caller releases its mirrors. */
    public synchronized Path resticCache(EngineVolumes engine) throws IOException, RuntimeFailure {
        if (resticCache.isEmpty()) {
            resticCache = Optional.of(Scratch.createLasting(engine));
        }
        return resticCache.get().path();
    }

    public synchronized void release(MirrorSet set) {
        if (closed || !set.isFinished() || set.sources().isEmpty()) {
            set.close();
        } else {
            // A concurrent backup to another repository has mirrors of its own.
            discardSuperseded(set.sources(), set.use());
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
                wait(MirrorLimits.CACHE_CHECK_INTERVAL.toMillis());
                makeRoom(0);
            }
        } catch (InterruptedException _) {
            // The next backup starts another thread.
        } finally {
            watching = false;
        }
    }

    /** Deletes mirrors, the largest first, until the disk would still have headroom after {@code bytes} are written. */
    public synchronized void makeRoom(long bytes) {
        discardIf(MirrorSet::isObsolete);
        makeRoom(bytes, Use.BACKUP);
        makeRoom(bytes, Use.SYNC);
    }

    private void makeRoom(long bytes, Use use) {
        List<MirrorSet> candidates = idle.stream()
                .filter(set -> set.use() == use)
                .sorted(Comparator.comparingLong(MirrorSet::diskBytes).reversed())
                .toList();
        for (MirrorSet largest : candidates) {
            if (hasHeadroomAfter(bytes, use)) {
                return;
            }
            LOG.info(
                    "deleting the mirror of {} to keep disk space free; the next copy reads every file",
                    largest.sources().keySet());
            discardIf(largest::equals);
        }
    }

    private boolean hasHeadroomAfter(long bytes, Use use) {
        try {
            DiskUsage disk = DiskUsage.of(idle.getFirst().scratch().path());
            long share = disk.bytes() / 100 * MirrorLimits.HEADROOM_PERCENT;
            if (use == Use.SYNC) {
                return disk.freeBytes() - bytes >= Math.min(share, MirrorLimits.MIN_HEADROOM_BYTES) && !disk.low();
            }
            long headroom = Math.clamp(share, MirrorLimits.MIN_HEADROOM_BYTES, MirrorLimits.MAX_HEADROOM_BYTES);
            long kept = idle.stream().mapToLong(MirrorSet::diskBytes).sum();
            return disk.freeBytes() - bytes >= Math.max(headroom, kept)
                    && disk.freeInodes() >= disk.inodes() / 100 * MirrorLimits.HEADROOM_PERCENT;
        } catch (IOException _) {
            return false;
        }
    }

    public void discard(String volume) {
        discardIf(set -> set.sources().containsKey(volume));
    }

    public synchronized void discardIf(Predicate<MirrorSet> condition) {
        for (MirrorSet set : idle.stream().filter(condition).toList()) {
            idle.remove(set);
            set.close();
        }
        if (idle.isEmpty() && inUse == 0) {
            resticCache.ifPresent(Scratch::close);
            resticCache = Optional.empty();
        }
    }

    public synchronized void close() {
        closed = true;
        discardIf(_ -> true);
        notifyAll();
    }
}
