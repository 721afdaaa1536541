package io.stackctl.node.image.engine;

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
    private long progressed;

    PullProgress(LongSupplier nanos) {
        this.nanos = nanos;
        this.progressed = nanos.getAsLong();
    }

    /** Returns whether the event shows progress. The containerd image store repeats its lines while nothing arrives. */
    synchronized boolean add(PullEvent event) {
        var status = event.status();
        boolean ofLayer = status.equals(DOWNLOADING) || QUEUED.contains(status) || DOWNLOADED.contains(status);
        if (!ofLayer || event.equals(layers.put(event.id(), event))) {
            return false;
        }
        if (status.equals(DOWNLOADING)) {
            sizes.put(event.id(), event.total());
        }
        progressed = nanos.getAsLong();
        return true;
    }

    /**
     * The engine downloads only a few layers at a time for all pulls together. A pull whose layers are all queued is
     * therefore not stalled while any other pull progresses.
     *
     * @param anyProgress when any pull on this node last made progress
     */
    synchronized boolean stalled(PullLimits limits, long anyProgress) {
        if (silence().compareTo(limits.unpack()) >= 0) {
            return true;
        }
        if (unpacks()) {
            return false;
        }
        boolean queued = !layers.isEmpty()
                && layers.values().stream().noneMatch(layer -> layer.status().equals(DOWNLOADING));
        return silence().compareTo(limits.stall()) >= 0
                && (!queued || nanos.getAsLong() - anyProgress >= limits.stall().toNanos());
    }

    synchronized Duration silence() {
        return Duration.ofNanos(nanos.getAsLong() - progressed);
    }

    /** {@code quiet} is the silence that is worth a mention. */
    synchronized String describe(Duration quiet) {
        if (unpacks()) {
            return "unpacking";
        }
        long bytes = 0;
        for (var layer : layers.values()) {
            bytes += layer.status().equals(DOWNLOADING) ? layer.current() : sizes.getOrDefault(layer.id(), 0L);
        }
        var done = layers.isEmpty()
                ? "waiting for the registry"
                : downloaded() + " of " + layers.size() + " layers, " + bytes / MEGABYTE + " MB";
        return silence().compareTo(quiet) < 0
                ? done
                : done + ", no progress for " + silence().toSeconds() + " s";
    }

    private boolean unpacks() {
        return !layers.isEmpty() && downloaded() == layers.size();
    }

    private long downloaded() {
        return layers.values().stream()
                .filter(layer -> DOWNLOADED.contains(layer.status()))
                .count();
    }
}
