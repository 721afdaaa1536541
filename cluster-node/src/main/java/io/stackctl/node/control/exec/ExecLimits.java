package io.stackctl.node.control.exec;

import java.time.Duration;

/** Limits for the commands that a manager relays. */
final class ExecLimits {
    /**
     * How long a node may take to connect, and then to open the command's stream to this manager. It normally opens the
     * stream immediately.
     */
    static final Duration NODE_TIMEOUT = Duration.ofSeconds(10);

    /** How often a manager checks whether a node has connected. */
    static final Duration NODE_POLL_INTERVAL = Duration.ofMillis(100);

    /** Maximum concurrent commands across all clients. Each command holds two streams. */
    static final int MAX_COMMANDS = 512;

    private ExecLimits() {}
}
