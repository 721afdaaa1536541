package io.stackctl.node.docker.engine;

import io.stackctl.node.docker.ContainerRuntime;
import io.stackctl.node.docker.RuntimeFailure;
import io.stackctl.wire.process.Program;
import io.stackctl.wire.retry.Deadline;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Freezes a container without the engine. A guard process thaws it when its time is up or the daemon dies. */
final class GuardedFreeze implements ContainerRuntime.Pause {
    /** The second thaw is for a daemon that stalls, freezes the container too late, and then dies. */
    private static final String GUARD_SCRIPT = """
            trap '' HUP INT TERM
            [ "$(timeout -s KILL "$0" cat)" = resumed ] && exit
            echo "$1" > "$2"
            [ "$(cat)" = resumed ] || echo "$1" > "$2"
            """;

    /** With cgroup v1, a process that waits for a frozen one can block the freeze until it is started over. */
    private static final int POLLS_PER_REQUEST = 100;

    private final Freezer freezer;
    private final Deadline deadline;
    private final Process guard;
    private boolean closed;

    private GuardedFreeze(Freezer freezer, Duration limit) throws IOException {
        this.freezer = freezer;
        this.deadline = Deadline.after(limit);
        // A timeout of zero would never expire.
        String seconds = BigDecimal.valueOf(Math.max(1, limit.toMillis()), 3).toPlainString();
        var command = List.of(
                "setsid",
                "sh",
                "-c",
                GUARD_SCRIPT,
                seconds,
                freezer.thawedValue(),
                freezer.file().toString());
        this.guard = new Program(command).allOutput(Redirect.DISCARD).start();
    }

    /** Returns when the container is frozen, or the limit has passed. */
    static GuardedFreeze begin(Freezer freezer, Duration limit) throws RuntimeFailure {
        try {
            var freeze = new GuardedFreeze(freezer, limit);
            freeze.awaitFrozen();
            return freeze;
        } catch (IOException failure) {
            throw new RuntimeFailure(
                    RuntimeFailure.Kind.REFUSED, "cannot freeze the container: " + failure.getMessage());
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw new RuntimeFailure(RuntimeFailure.Kind.REFUSED, "interrupted while freezing the container");
        }
    }

    private void awaitFrozen() throws IOException, InterruptedException {
        try {
            for (int poll = 1; !hasExpired() && !freezer.isFrozen(); poll++) {
                if (poll % POLLS_PER_REQUEST == 0) {
                    var _ = freezer.thaw();
                } else {
                    freezer.requestFreeze();
                }
                TimeUnit.MILLISECONDS.sleep(2);
            }
        } catch (IOException | InterruptedException failure) {
            close();
            throw failure;
        }
    }

    @Override
    public boolean hasExpired() {
        return deadline.hasExpired();
    }

    @Override
    public void close() {
        if (closed) {
            return;
        }
        closed = true;
        try (var pipe = guard.getOutputStream()) {
            if (freezer.thaw()) {
                pipe.write("resumed".getBytes(StandardCharsets.US_ASCII));
            }
        } catch (IOException _) {
            // The guard has ended already.
        }
    }
}
