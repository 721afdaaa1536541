package io.stackctl.node.io;

import io.stackctl.node.limits.LogLimits;
import io.stackctl.wire.proto.LogLine;
import io.stackctl.wire.retry.Deadline;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;

/*
 * The next line is the earliest of the sources' first lines, once every source has a line or has ended. A reader that
 * follows logs cannot wait for an idle source, so a line then waits only for a limited time, and an earlier line that
 * arrives later appears after it.
 */
/**
 * Merges the lines of several logs in timestamp order. A source that gets too far ahead of the reader is blocked until
 * its lines have been read.
 */
public final class MergedLines implements AutoCloseable {
    private final int capacity;
    private final Optional<Duration> timeout;
    private final Map<Integer, Source> sources = new TreeMap<>();
    private int lastSourceId;
    private boolean closed;

    private record QueuedLine(LogLine line, long queuedAt) {}

    private static final class Source {
        private final Deque<QueuedLine> lines = new ArrayDeque<>();
        private int weight;
        private boolean ended;
    }

    /**
     * Creates a merger with no sources.
     *
     * @param capacity the maximum buffered lines per source; long lines count as several
     * @param timeout how long a line waits for earlier lines; empty to wait indefinitely
     */
    public MergedLines(int capacity, Optional<Duration> timeout) {
        this.capacity = capacity;
        this.timeout = timeout;
    }

    /** Returns how many lines this line counts as, so that the buffer is bounded in bytes as well as lines. */
    public static int weight(LogLine line) {
        return 1 + (line.getText().size() + line.getAttributes().length()) / LogLimits.MIN_SPLIT_BYTES;
    }

    /** Adds a source and returns its ID. Its lines may be older than lines that have already been read. */
    public synchronized int open() {
        lastSourceId++;
        sources.put(lastSourceId, new Source());
        return lastSourceId;
    }

    /** Adds a source's next line, blocking until there is room. Lines from a source that has ended are dropped. */
    public synchronized void put(int source, LogLine line) throws InterruptedException {
        var state = sources.get(source);
        while (state != null && !closed && state.weight >= capacity) {
            wait();
            state = sources.get(source);
        }
        if (state != null && !closed && !state.ended) {
            state.lines.add(new QueuedLine(line, System.nanoTime()));
            state.weight += weight(line);
            notifyAll();
        }
    }

    /** Marks the source as ended. */
    public synchronized void end(int source) {
        var state = sources.get(source);
        if (state != null) {
            state.ended = true;
            removeIfDrained(source, state);
            notifyAll();
        }
    }

    /** Whether the source may still produce lines or has unread lines. */
    public synchronized boolean isOpen(int source) {
        return sources.containsKey(source);
    }

    /** Whether every source has ended and every line has been read. */
    public synchronized boolean isExhausted() {
        return sources.isEmpty();
    }

    /** Returns the next line, or empty if none is due within the limit or all sources are exhausted. */
    public synchronized Optional<LogLine> next(Duration limit) throws InterruptedException {
        var deadline = Deadline.after(limit);
        while (true) {
            var due = untilDue(System.nanoTime());
            if (due.isPresent() && due.get() <= 0) {
                return Optional.of(takeEarliest());
            }
            long remaining = Math.min(deadline.remainingNanos(), due.orElse(Long.MAX_VALUE));
            if (deadline.hasExpired() || sources.isEmpty()) {
                return Optional.empty();
            }
            TimeUnit.NANOSECONDS.timedWait(this, Math.max(1, remaining));
        }
    }

    /**
     * Returns the nanoseconds until the earliest line may be read, or empty if no line can be read until a source adds
     * a line or ends.
     */
    private Optional<Long> untilDue(long now) {
        if (!sources.isEmpty() && sources.values().stream().noneMatch(source -> source.lines.isEmpty())) {
            return Optional.of(0L);
        }
        return timeout.flatMap(maxWait -> untilTimeout(maxWait.toNanos(), now));
    }

    private Optional<Long> untilTimeout(long maxWait, long now) {
        return sources.values().stream()
                .flatMap(source -> Optional.ofNullable(source.lines.peek()).stream())
                .map(first -> maxWait - (now - first.queuedAt))
                .min(Comparator.naturalOrder());
    }

    private LogLine takeEarliest() {
        var earliest = sources.entrySet().stream()
                .filter(entry -> !entry.getValue().lines.isEmpty())
                .min(Comparator.comparingLong(
                        entry -> entry.getValue().lines.element().line().getNanos()))
                .orElseThrow();
        var line = earliest.getValue().lines.remove().line();
        earliest.getValue().weight -= weight(line);
        removeIfDrained(earliest.getKey(), earliest.getValue());
        notifyAll();
        return line;
    }

    private void removeIfDrained(int number, Source source) {
        if (source.ended && source.lines.isEmpty()) {
            sources.remove(number);
        }
    }

    /** Discards all lines and unblocks all sources. */
    @Override
    public synchronized void close() {
        closed = true;
        sources.clear();
        notifyAll();
    }
}
