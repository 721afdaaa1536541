package io.stackctl.cli.commands.migration;

import java.time.Duration;

/** Timeouts and size limits for calls to the old swarm. */
final class Limits {
    private Limits() {}

    /** The timeout of one docker command. */
    static final Duration COMMAND_TIMEOUT = Duration.ofSeconds(60);

    /** The interval for polling whether tasks have started or stopped. */
    static final Duration POLL_INTERVAL = Duration.ofMillis(250);

    /** The startup timeout of the task that reads secrets, whose image may have to be pulled. */
    static final Duration SECRET_TASK_TIMEOUT = Duration.ofMinutes(2);

    /** The number of objects inspected per command. */
    static final int INSPECT_BATCH_SIZE = 100;

    /** The maximum size of a command's output in bytes, enough for a hundred maximum-size configs in base64. */
    static final int MAX_OUTPUT_BYTES = 160 << 20;
}
