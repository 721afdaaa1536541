package io.stackctl.node.docker.image;

import io.stackctl.node.docker.RegistryLimits;
import io.stackctl.node.docker.RegistryLogin;
import io.stackctl.node.docker.RuntimeFailure;
import io.stackctl.spec.ImageRegistry;
import io.stackctl.wire.retry.Backoff;
import io.stackctl.wire.retry.Deadline;
import java.util.LinkedHashMap;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.regex.Pattern;

/** Remembers which registries have reported a rate limit, so that all pulls of the node back off together. Thread-safe. */
final class RateLimits {
    private static final Pattern MESSAGE = Pattern.compile(
            "(?i)(?:^|\\s)toomanyrequests:|too many requests|\\brate (?:limit|exceeded)|\\bretry-after: |\\blimit exceeded"
                    + "|\\b(?:http|status|status code|request to \\S+):? 429\\b");

    private final PullLimits limits;
    private final SequencedMap<Account, Pause> backoffs = new LinkedHashMap<>();

    /**
     * What a rate limit applies to: registries count requests per set of credentials, and anonymous requests per IP
     * address.
     */
    private record Account(String registry, Optional<RegistryLogin> credentials) {}

    private record Pause(Deadline until, int failures, String message) {
        boolean isActive() {
            return !until.hasExpired();
        }
    }

    RateLimits(PullLimits limits) {
        this.limits = limits;
    }

    /** Starts a pause if the failure is a rate limit, and returns whether it is. */
    synchronized boolean recordFailure(String image, Optional<RegistryLogin> credentials, RuntimeFailure failure) {
        boolean isLimited =
                failure.hasRateLimitStatus() || MESSAGE.matcher(failure.text()).find();
        if (failure.unreachable() || !isLimited) {
            return false;
        }
        var account = new Account(ImageRegistry.of(image), credentials);
        var before = backoffs.get(account);
        if (before == null || !before.isActive()) {
            int failures = before == null ? 1 : before.failures() + 1;
            var pause = new Backoff(limits.initialBackoff(), limits.maxBackoff()).after(failures);
            backoffs.putLast(account, new Pause(Deadline.after(pause), failures, RegistryAccess.safeMessage(failure)));
        }
        if (backoffs.size() > RegistryLimits.MAX_CACHED_LOOKUPS) {
            backoffs.pollFirstEntry();
        }
        return true;
    }

    synchronized void recordSuccess(String image, Optional<RegistryLogin> credentials) {
        backoffs.remove(new Account(ImageRegistry.of(image), credentials));
    }

    /** Returns the registry's rate limit message during the backoff, or empty if the registry may be contacted. */
    synchronized Optional<String> pauseReason(String image, Optional<RegistryLogin> credentials) {
        return Optional.ofNullable(backoffs.get(new Account(ImageRegistry.of(image), credentials)))
                .filter(Pause::isActive)
                .map(Pause::message);
    }
}
