package io.stackctl.node.agent.process;

import java.time.Duration;

/** A monotonic clock that counts from host boot, including time when the daemon is down or the host is suspended. */
public interface BootClock {
    /** The ID of the current boot. Times from different boots are not comparable. */
    String bootId();

    Duration uptime();
}
