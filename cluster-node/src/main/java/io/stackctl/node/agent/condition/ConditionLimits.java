package io.stackctl.node.agent.condition;

import java.time.Duration;

/** How often the agent checks its node, and how long a result must last to be reported. */
final class ConditionLimits {
    /** The default interval between two runs of a check. */
    static final Duration CHECK_INTERVAL = Duration.ofSeconds(5);

    /** How long a problem must last to become a condition, and how long it must be gone for the condition to end. */
    static final Duration HOLD_TIME = Duration.ofSeconds(10);

    /**
     * Flap damping: if a condition recurs within this window, the time that the problem must be absent for the
     * condition to end is doubled, up to the length of the window.
     */
    static final Duration FLAP_WINDOW = Duration.ofMinutes(10);

    /** The minimum interval between changes of a condition's message. */
    static final Duration MIN_MESSAGE_INTERVAL = Duration.ofMinutes(1);

    /** How often the engine is asked for its root directory, and how soon again if it does not respond. */
    static final Duration ENGINE_DIRECTORY_INTERVAL = Duration.ofMinutes(5);

    static final Duration ENGINE_DIRECTORY_RETRY_DELAY = Duration.ofSeconds(10);

    /** The number of recent heartbeats from which the leader's time is estimated. */
    static final int CLOCK_SAMPLES = 3;

    /** The number of nodes that must all fail to respond for a node's overlay network to count as broken. */
    static final int OVERLAY_NEIGHBORS = 4;

    private ConditionLimits() {}
}
