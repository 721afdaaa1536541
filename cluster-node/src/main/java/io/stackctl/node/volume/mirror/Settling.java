package io.stackctl.node.volume.mirror;

import java.time.Instant;

/** When the change times of a pass's files become old enough for another pass to settle them. */
sealed interface Settling {
    record Done() implements Settling {}

    record At(Instant time) implements Settling {}

    /** The change times of a file system are not known to reflect every write. */
    record Never() implements Settling {}

    default Settling later(Settling other) {
        return switch (this) {
            case Done _ -> other;
            case At(var time) -> other.isPendingAt(time) ? other : this;
            case Never _ -> this;
        };
    }

    private boolean isPendingAt(Instant instant) {
        return switch (this) {
            case Done _ -> false;
            case At(var time) -> time.isAfter(instant);
            case Never _ -> true;
        };
    }
}
