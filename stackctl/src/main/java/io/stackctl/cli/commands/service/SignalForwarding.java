package io.stackctl.cli.commands.service;

import io.stackctl.cli.client.RemoteRun;
import io.stackctl.cli.framework.SignalTrap;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Passes this process's signals on to a one-off task. A container's first process ignores the signals that it does not handle, so
 * the CLI still exits after the stop grace period or the third signal. Its shutdown hook then removes the task.
 */
final class SignalForwarding implements AutoCloseable {
    private static final Map<String, Integer> EXIT_CODES = Map.of("HUP", 129, "INT", 130, "TERM", 143);
    private static final int SIGNALS_TO_FORCE_EXIT = 3;

    private final List<SignalTrap> traps = new ArrayList<>();
    private final AtomicInteger received = new AtomicInteger();
    private final CountDownLatch closed = new CountDownLatch(1);
    private final RemoteRun remote;
    private final Duration grace;

    SignalForwarding(RemoteRun remote, Duration grace) {
        this.remote = remote;
        this.grace = grace;
        EXIT_CODES.forEach((name, code) ->
                SignalTrap.set(name, () -> terminate(name, code)).ifPresent(traps::add));
        SignalTrap.set("USR1", () -> remote.signal("USR1")).ifPresent(traps::add);
    }

    boolean requestedExit() {
        return received.get() > 0;
    }

    private void terminate(String name, int exitCode) {
        boolean force = received.incrementAndGet() >= SIGNALS_TO_FORCE_EXIT;
        remote.signal(name);
        try {
            if (force || !closed.await(grace.toMillis(), TimeUnit.MILLISECONDS)) {
                Runtime.getRuntime().exit(exitCode);
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    @Override
    public void close() {
        closed.countDown();
        traps.forEach(SignalTrap::close);
    }
}
