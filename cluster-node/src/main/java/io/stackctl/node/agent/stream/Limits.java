package io.stackctl.node.agent.stream;

import java.time.Duration;

/** Limits for the streams of container processes. */
final class Limits {
    /** The output that is buffered while a process runs. */
    static final int READ_AHEAD_BYTES = 128 << 10;

    /** The additional output that is buffered after a process has exited. It must exceed the engine's own buffers. */
    static final int DRAIN_BYTES = 4 << 20;

    /** How often a process with a full buffer is checked. It must be well below the engine's two seconds. */
    static final Duration EXIT_POLL_INTERVAL = Duration.ofMillis(250);

    /** How often the engine is asked for the PID of a process, once per poll, before the process counts as hidden. */
    static final int MAX_PROCESS_LOOKUPS = 40;

    /** How long output may be held back unless the process is known to run. The rest of the two seconds is for reading it. */
    static final Duration SAFE_STALL = Duration.ofMillis(1500);

    /** The largest input message of a run. */
    static final int MAX_INPUT_BYTES = 64 << 10;

    private Limits() {}
}
