package io.stackctl.node.control.leader;

import io.stackctl.node.control.loop.ControlLoop;
import java.util.OptionalLong;

/** The term in which some work began. {@code number} is empty if this manager was not the leader. */
public record LeaderTerm(ControlLoop loop, OptionalLong number) {
    public static LeaderTerm of(ControlLoop loop) {
        return new LeaderTerm(loop, loop.leaderTerm());
    }

    /** Stays false after a reelection, because another leader may have acted in between. */
    public boolean isCurrent() {
        return number.isPresent() && loop.leaderTerm().equals(number);
    }
}
