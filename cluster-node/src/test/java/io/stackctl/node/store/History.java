package io.stackctl.node.store;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Records clients' reads and writes of a register, and their timing. Each response names a revision, which places the
 * operation in a total order. The history is linearizable if that order contradicts neither the clients' clocks nor the
 * values that were read.
 */
final class History {
    sealed interface Operation {
        long began();

        long ended();

        long revision();
    }

    /** A write that was acknowledged. */
    record Write(long began, long ended, long revision, String value) implements Operation {}

    /** {@code value} is empty if the register has never been written. */
    record Read(long began, long ended, long revision, Optional<String> value) implements Operation {}

    private final List<Operation> operations = new ArrayList<>();
    private final List<String> doubtful = new ArrayList<>();
    private long now;

    synchronized long tick() {
        return ++now;
    }

    synchronized void add(Operation operation) {
        operations.add(operation);
    }

    /** Records a write with an unknown outcome, which may or may not be visible. */
    synchronized void doubt(String value) {
        doubtful.add(value);
    }

    synchronized int size() {
        return operations.size();
    }

    /** Describes a contradiction of the revision order; empty for a linearizable history. */
    synchronized Optional<String> contradiction() {
        return time().or(this::values);
    }

    /**
     * Checks that an operation that ended before another began is ordered first, and that a write has its own revision.
     */
    private Optional<String> time() {
        var byEnd = new ArrayList<>(operations);
        byEnd.sort(Comparator.comparingLong(Operation::ended));
        var byBegin = new ArrayList<>(operations);
        byBegin.sort(Comparator.comparingLong(Operation::began));
        int finished = 0;
        long latest = 0;
        Operation holder = null;
        for (var operation : byBegin) {
            while (finished < byEnd.size() && byEnd.get(finished).ended() < operation.began()) {
                var before = byEnd.get(finished++);
                if (before.revision() > latest) {
                    latest = before.revision();
                    holder = before;
                }
            }
            boolean earlier =
                    operation instanceof Write ? operation.revision() <= latest : operation.revision() < latest;
            if (holder != null && earlier) {
                return Optional.of(operation + " began after the end of " + holder);
            }
        }
        return Optional.empty();
    }

    /**
     * Checks that a read returns the last write at or before its revision, or a later write with an unknown outcome.
     */
    private Optional<String> values() {
        var written = new TreeMap<Long, String>();
        for (var operation : operations) {
            if (operation instanceof Write write && written.put(write.revision(), write.value()) != null) {
                return Optional.of("two writes have revision " + write.revision());
            }
        }
        for (var operation : operations) {
            if (operation instanceof Read read) {
                var last =
                        Optional.ofNullable(written.floorEntry(read.revision())).map(java.util.Map.Entry::getValue);
                boolean explained = read.value().equals(last)
                        || read.value().filter(doubtful::contains).isPresent();
                if (!explained) {
                    return Optional.of(read + " should have seen " + last);
                }
            }
        }
        return Optional.empty();
    }
}
