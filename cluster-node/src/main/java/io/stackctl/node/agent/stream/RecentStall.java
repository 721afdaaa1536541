package io.stackctl.node.agent.stream;

import java.time.Duration;

/**
 * How long the latest output of a process was held back. An earlier stall lost nothing, because more output followed it than the
 * engine can hold for a process that has exited.
 */
final class RecentStall {
    // Two consecutive spans of output always include the latest DRAIN_BYTES.
    private Duration previousSpan = Duration.ZERO;
    private Duration currentSpan = Duration.ZERO;
    private int currentBytes;

    void addWait(Duration wait) {
        currentSpan = currentSpan.plus(wait);
    }

    void addOutput(int bytes) {
        currentBytes += bytes;
        if (currentBytes >= Limits.DRAIN_BYTES) {
            previousSpan = currentSpan;
            currentSpan = Duration.ZERO;
            currentBytes = 0;
        }
    }

    void clear() {
        previousSpan = Duration.ZERO;
        currentSpan = Duration.ZERO;
    }

    boolean mayHaveLostOutput() {
        return previousSpan.plus(currentSpan).compareTo(Limits.SAFE_STALL) > 0;
    }
}
