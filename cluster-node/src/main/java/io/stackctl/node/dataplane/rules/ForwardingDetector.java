package io.stackctl.node.dataplane.rules;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * Detects what the engine's firewall allows. The engine briefly removes its rules while it creates a network, so {@code
 * NONE} is trusted only if it persists.
 */
record ForwardingDetector(Supplier<Forwarding> rules, Duration pause) {
    /** The engine spawns a process for each rule that it restores, which can be slow on a busy host. */
    static final Duration PAUSE = Duration.ofMillis(250);

    private static final int CHECKS = 8;

    /** Fewer checks at daemon startup, because the engine may have no firewall at all. */
    private static final int STARTUP_CHECKS = 3;

    /** {@code before} is the previous result. */
    Forwarding detect(Optional<Forwarding> before) {
        int most = before.isPresent() ? CHECKS : STARTUP_CHECKS;
        var now = rules.get();
        try {
            for (int again = 1; again < most && now == Forwarding.NONE && !before.equals(Optional.of(now)); again++) {
                TimeUnit.NANOSECONDS.sleep(pause.toNanos());
                now = rules.get();
            }
        } catch (InterruptedException stopping) {
            Thread.currentThread().interrupt();
        }
        return now;
    }
}
