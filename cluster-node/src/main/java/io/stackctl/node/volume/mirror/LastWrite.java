package io.stackctl.node.volume.mirror;

import java.time.Instant;

/** The newest change that a pass saw. */
sealed interface LastWrite {
    /** No file had changed, or all change times are in the future. */
    record None() implements LastWrite {}

    record At(Instant time) implements LastWrite {}

    /** A file changed or vanished while the pass was copying it. */
    record DuringPass() implements LastWrite {}

    /** {@code instant} must not be later than the start of the pass. */
    default boolean isAfter(Instant instant) {
        return switch (this) {
            case None _ -> false;
            case At(var time) -> time.isAfter(instant);
            case DuringPass _ -> true;
        };
    }

    default LastWrite later(LastWrite other) {
        return switch (this) {
            case None _ -> other;
            case At(var time) -> other.isAfter(time) ? other : this;
            case DuringPass _ -> this;
        };
    }
}
