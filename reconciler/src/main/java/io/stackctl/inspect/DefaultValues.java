package io.stackctl.inspect;

/** Whether a rendered spec includes default values. */
public enum DefaultValues {
    SHOWN,
    /** Omits defaults, as swarm mode does unless they are requested. This makes list responses a third smaller. */
    LEFT_OUT
}
