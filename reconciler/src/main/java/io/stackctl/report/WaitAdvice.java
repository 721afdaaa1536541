package io.stackctl.report;

/**
 * Names the setting behind a wait that has cost time. It holds no output of a container.
 *
 * @param service the service's short name
 */
public record WaitAdvice(String service, Topic topic, String text) {
    /** A command gives each service's advice on a topic once. */
    public enum Topic {
        KILLED_TASK,
        SLOW_STOP,
        DRAIN,
        LEASE,
        HEALTH_CHECK,
        LOST_PORT,
        MONITOR,
        DELAY
    }
}
