package io.stackctl.node.supervision;

import io.stackctl.wire.process.Program;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeoutException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Tells a shutdown of the host from a stop of the daemon. Both arrive as SIGTERM. */
public final class SystemState {
    private static final Logger LOG = LoggerFactory.getLogger(SystemState.class);
    private static final Duration TIMEOUT = Duration.ofSeconds(10);
    private static final int MAX_OUTPUT_BYTES = 256;

    private SystemState() {}

    /** False if that is unknown, as without systemd, because a restart of the daemon must never stop a task. */
    public static boolean isShuttingDown() {
        if (!Files.isDirectory(Path.of("/run/systemd/system"))) {
            return false;
        }
        var query = new Program(List.of("systemctl", "is-system-running")).input("");
        // Newer versions would report their exit to systemd as if it were the daemon's.
        query.environment().remove("NOTIFY_SOCKET");
        try {
            return query.run(TIMEOUT, MAX_OUTPUT_BYTES).output().text().strip().equals("stopping");
        } catch (IOException | TimeoutException failure) {
            LOG.warn("cannot ask systemd whether the host is shutting down: {}", failure.toString());
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
        return false;
    }
}
