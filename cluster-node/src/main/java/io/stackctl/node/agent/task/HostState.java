package io.stackctl.node.agent.task;

/** How far the shutdown of a task's host has progressed. */
public enum HostState {
    UP,
    /** No container starts. Those that run continue until a manager stops them. */
    SHUTTING_DOWN,
    /** Every container stops, even without an order from a manager. */
    STOPPING_TASKS
}
