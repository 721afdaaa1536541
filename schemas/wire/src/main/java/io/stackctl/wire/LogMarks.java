package io.stackctl.wire;

import io.stackctl.wire.proto.LogLine;
import io.stackctl.wire.proto.LogMark;
import io.stackctl.wire.proto.LogOptions;
import java.time.Instant;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;

/**
 * Tracks how far each task's log has been read, so that a reconnecting reader gets each line exactly once. A task's
 * read position, or mark, is a timestamp and the number of lines read with that timestamp. A resumed log starts at the
 * mark's timestamp, and the lines with that timestamp that were already read are skipped. Not thread-safe.
 */
public final class LogMarks {
    /** The tail value that selects the whole log. */
    public static final int ALL = -1;

    /**
     * The maximum number of tracked tasks. Beyond it, the task that has been idle longest is dropped and its log is
     * read again in full.
     */
    private static final int MAX_TASKS = 10_000;

    private final TreeMap<String, LogMark> marks = new TreeMap<>();
    /** The marks from which logs were resumed, kept until a later line arrives. */
    private final TreeMap<String, LogMark> resumed = new TreeMap<>();

    /** Starts from the marks of a resuming reader, or from none for a new reader. */
    public LogMarks(Collection<LogMark> initial) {
        initial.stream().limit(MAX_TASKS).forEach(mark -> marks.put(mark.getTaskId(), mark));
        resumed.putAll(marks);
    }

    /** Records a line. Returns false if it was already read. */
    public boolean accept(LogLine line) {
        var task = line.getTaskId();
        var from = resumed.get(task);
        if (from != null) {
            if (line.getNanos() < from.getNanos()) {
                return false;
            }
            if (line.getNanos() == from.getNanos() && from.getLines() > 0) {
                resumed.put(task, from.toBuilder().setLines(from.getLines() - 1).build());
                return false;
            }
            if (line.getNanos() > from.getNanos()) {
                resumed.remove(task);
            }
        }
        advance(task, line.getNanos());
        return true;
    }

    private void advance(String task, long nanos) {
        var mark = marks.get(task);
        if (mark == null || nanos > mark.getNanos()) {
            marks.put(task, mark(task, nanos, 1));
            if (marks.size() > MAX_TASKS) {
                marks.remove(marks.values().stream()
                        .min(Comparator.comparingLong(LogMark::getNanos))
                        .orElseThrow()
                        .getTaskId());
            }
        } else if (nanos == mark.getNanos()) {
            marks.put(task, mark(task, nanos, mark.getLines() + 1));
        }
    }

    private static LogMark mark(String task, long nanos, int lines) {
        return LogMark.newBuilder()
                .setTaskId(task)
                .setNanos(nanos)
                .setLines(lines)
                .build();
    }

    /** Returns the mark from which to resume the task's log, or empty if none of it was read. */
    public Optional<LogMark> resume(String task) {
        var mark = Optional.ofNullable(marks.get(task));
        mark.ifPresent(from -> resumed.put(task, from));
        return mark;
    }

    public List<LogMark> all() {
        return List.copyOf(marks.values());
    }

    /**
     * Returns the options for resuming tasks without a mark. A reader that requested no past lines now needs those
     * written since its first request.
     */
    public static LogOptions resumeOptions(LogOptions original, Instant requestedAt) {
        long since = TimeUnit.SECONDS.toNanos(requestedAt.getEpochSecond()) + requestedAt.getNano();
        return original.getTail() != 0
                ? original
                : original.toBuilder()
                        .setTail(ALL)
                        .setSince(Math.max(original.getSince(), since))
                        .build();
    }
}
