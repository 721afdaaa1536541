package io.stackctl.node.docker.image;

import io.stackctl.node.docker.PullEvent;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.LongSupplier;

/** Follows the engine's output during one pull, and decides when the pull has stalled. Thread-safe. */
final class PullProgress {
    private static final String DOWNLOADING = "Downloading";
    private static final Set<String> QUEUED = Set.of("Pulling fs layer", "Waiting");
    private static final Set<String> DOWNLOADED =
            Set.of("Verifying Checksum", "Download complete", "Extracting", "Pull complete", "Already exists");
    private static final long MEGABYTE = 1_000_000;

    private final LongSupplier nanos;
    private final Map<String, PullEvent> layers = new HashMap<>();
    private final Map<String, Long> sizes = new HashMap<>();
    private long lastProgressAt;

    PullProgress(LongSupplier nanos) {
        this.nanos = nanos;
        this.lastProgressAt = nanos.getAsLong();
    }

    /** Returns whether the event shows progress. The containerd image store repeats its lines while nothing arrives. */
    synchronized boolean add(PullEvent event) {
        var status = event.status();
        boolean isLayerEvent = status.equals(DOWNLOADING) || QUEUED.contains(status) || DOWNLOADED.contains(status);
        if (!isLayerEvent || event.equals(layers.put(event.id(), event))) {
            return false;
        }
        if (status.equals(DOWNLOADING)) {
            sizes.put(event.id(), event.total());
        }
        lastProgressAt = nanos.getAsLong();
        return true;
    }

    /**
     * Returns whether the pull has stalled. The engine downloads only a few layers at a time for all pulls together. A
     * pull whose layers are all queued is therefore not stalled while any other pull progresses.
     *
     * @param nodeProgressAt when any pull on this node last made progress
     */
    synchronized boolean stalled(PullLimits limits, long nodeProgressAt) {
        if (idleTime().compareTo(limits.unpackTimeout()) >= 0) {
            return true;
        }
        if (isUnpacking()) {
            return false;
        }
        boolean queued = !layers.isEmpty()
                && layers.values().stream().noneMatch(layer -> layer.status().equals(DOWNLOADING));
        return idleTime().compareTo(limits.stallTimeout()) >= 0
                && (!queued
                        || nanos.getAsLong() - nodeProgressAt
                                >= limits.stallTimeout().toNanos());
    }

    synchronized Duration idleTime() {
        return Duration.ofNanos(nanos.getAsLong() - lastProgressAt);
    }

    /** {@code idleThreshold} is the idle time from which the text reports a lack of progress. */
    synchronized String describe(Duration idleThreshold) {
        if (isUnpacking()) {
            return "unpacking";
        }
        long bytes = 0;
        for (var layer : layers.values()) {
            bytes += layer.status().equals(DOWNLOADING) ? layer.current() : sizes.getOrDefault(layer.id(), 0L);
        }
        var summary = layers.isEmpty()
                ? "waiting for the registry"
                : downloaded() + " of " + layers.size() + " layers, " + bytes / MEGABYTE + " MB";
        return idleTime().compareTo(idleThreshold) < 0
                ? summary
                : summary + ", no progress for " + idleTime().toSeconds() + " s";
    }

    private boolean isUnpacking() {
        return !layers.isEmpty() && downloaded() == layers.size();
    }

    private long downloaded() {
        return layers.values().stream()
                .filter(layer -> DOWNLOADED.contains(layer.status()))
                .count();
    }
}
