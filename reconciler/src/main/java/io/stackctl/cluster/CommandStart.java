package io.stackctl.cluster;

import java.util.Comparator;

/**
 * When a command started, as the leader saw it. The order of two starts depends on no clock.
 *
 * @param revision the cluster's revision at that time, which also orders the starts before and after a restore
 * @param term the leader's term
 * @param count the number of starts that this manager had issued
 */
public record CommandStart(Revision revision, long term, long count) implements Comparable<CommandStart> {
    private static final Comparator<CommandStart> ORDER = Comparator.comparing(CommandStart::revision)
            .thenComparingLong(CommandStart::term)
            .thenComparingLong(CommandStart::count);

    @Override
    public int compareTo(CommandStart other) {
        return ORDER.compare(this, other);
    }

    public boolean isBefore(CommandStart other) {
        return compareTo(other) < 0;
    }
}
