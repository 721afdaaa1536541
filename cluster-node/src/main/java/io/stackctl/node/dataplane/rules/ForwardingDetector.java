package io.stackctl.node.dataplane.rules;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * Detects what the engine's firewall allows. The engine briefly removes its rules while it creates a network, so {@code
 * NONE} is trusted only if it persists.
 */
record ForwardingDetector(Supplier<Forwarding> rules, Duration retryDelay) {
    /**
     * The delay between checks. The engine spawns a process for each rule that it restores, which can be slow on a busy
     * host.
     */
    static final Duration RETRY_DELAY = Duration.ofMillis(250);

    private static final int MAX_CHECKS = 8;

    /** Fewer checks at daemon startup, because the engine may have no firewall at all. */
    private static final int MAX_STARTUP_CHECKS = 3;

    /** {@code before} is the previous result. */
    Forwarding detect(Optional<Forwarding> before) {
        int maxChecks = before.isPresent() ? MAX_CHECKS : MAX_STARTUP_CHECKS;
        var current = rules.get();
        try {
            for (int checks = 1;
                    checks < maxChecks && current == Forwarding.NONE && !before.equals(Optional.of(current));
                    checks++) {
                TimeUnit.NANOSECONDS.sleep(retryDelay.toNanos());
                current = rules.get();
            }
        } catch (InterruptedException stopping) {
            Thread.currentThread().interrupt();
        }
        return current;
    }
}
