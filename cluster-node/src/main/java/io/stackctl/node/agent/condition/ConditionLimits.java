package io.stackctl.node.agent.condition;

import java.time.Duration;

/** How often the agent checks its node, and how long a result must last to be reported. */
final class ConditionLimits {
    /** The default interval between two runs of a check. */
    static final Duration CHECK_EVERY = Duration.ofSeconds(5);

    /** How long a problem must last to become a condition, and how long it must be gone for the condition to end. */
    static final Duration HOLD = Duration.ofSeconds(10);

    /**
     * A condition that returns within this time must be gone twice as long as before to end again, up to this time.
     */
    static final Duration FLAP_WINDOW = Duration.ofMinutes(10);

    /** The minimum interval between changes of a condition's message. */
    static final Duration MESSAGE_EVERY = Duration.ofMinutes(1);

    private ConditionLimits() {}
}
