package io.stackctl.node.docker.image;

import io.stackctl.node.docker.ContainerRuntime;
import io.stackctl.node.docker.EngineLimits;
import io.stackctl.node.docker.RegistryLimits;
import io.stackctl.node.docker.RegistryLogin;
import io.stackctl.node.docker.RuntimeFailure;
import io.stackctl.node.docker.RuntimeFailure.Kind;
import io.stackctl.node.limits.FairLimit;
import io.stackctl.spec.StoredReference;
import io.stackctl.wire.retry.Deadline;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * Performs a node's pulls: waits for a concurrency permit and for rate limits, and ends a pull that stalls or that no
 * task needs.
 */
final class PullRunner {
    private static final String RATE_LIMITED = "the registry's rate limit is reached";

    private final ContainerRuntime runtime;
    private final PullLimits limits;
    private final PulledImages pulled;
    private final RateLimits rates;
    private final FairLimit pulls = new FairLimit(EngineLimits.MAX_PULLS_IN_FLIGHT);

    /**
     * Stored images do not come from a registry, so loading them has its own concurrency limit and never waits for
     * registry pulls.
     */
    private final FairLimit loads = new FairLimit(EngineLimits.MAX_LOADS_IN_FLIGHT);

    private volatile long nodeProgressAt = System.nanoTime();

    /** Runs at each check of a transfer, and ends it by throwing. */
    private interface Watchdog {
        void check(boolean reportDue) throws RuntimeFailure;
    }

    PullRunner(ContainerRuntime runtime, PullLimits limits, PulledImages pulled) {
        this.runtime = runtime;
        this.limits = limits;
        this.pulled = pulled;
        this.rates = new RateLimits(limits);
    }

    /**
     * Loads a stored image from the managers. There is no stall detection here, because the loader has its own
     * timeouts.
     */
    void load(SharedPull pull, String stack, StoredReference reference, Images.Loader loader)
            throws RuntimeFailure, InterruptedException {
        try (var _ = acquirePermit(loads, pull, stack)) {
            Callable<Boolean> transfer = () -> {
                loader.load(reference);
                return true;
            };
            watch(pull, transfer, reportDue -> {
                if (reportDue) {
                    pull.report("loading it from the managers");
                }
            });
        }
    }

    /** Pulls the image, and retries for as long as a rate limit refuses it and a task needs it. */
    void pull(SharedPull pull, String stack, String image, Optional<RegistryLogin> credentials)
            throws RuntimeFailure, InterruptedException {
        while (!attempt(pull, stack, image, credentials)) {
            for (var pause = rates.pauseReason(image, credentials);
                    pause.isPresent();
                    pause = rates.pauseReason(image, credentials)) {
                requireNeeded(pull);
                pull.reportRateLimit(RATE_LIMITED + " (" + pause.get() + ")");
                TimeUnit.NANOSECONDS.sleep(limits.checkInterval().toNanos());
            }
            requireNeeded(pull);
        }
    }

    /**
     * Pulls the image if the registry has a different one under its name, unless the registry is rate limiting this
     * node.
     */
    void refresh(SharedPull pull, String stack, String image, Optional<RegistryLogin> credentials)
            throws RuntimeFailure, InterruptedException {
        if (rates.pauseReason(image, credentials).isEmpty() && hasNewer(image, credentials)) {
            var _ = attempt(pull, stack, image, credentials);
        }
    }

    private boolean hasNewer(String image, Optional<RegistryLogin> credentials) throws RuntimeFailure {
        try {
            var remote = AnonymousRetry.send(
                            credentials, login -> runtime.lookUp(image, login, RegistryLimits.OPTIONAL_LOOKUP_TIMEOUT))
                    .value();
            return remote.isPresent()
                    && runtime.image(image)
                            .filter(local ->
                                    local.digests().contains(remote.get().digest()))
                            .isEmpty();
        } catch (RuntimeFailure failure) {
            var _ = rates.recordFailure(image, credentials, failure);
            throw failure;
        }
    }

    /** Returns false if a rate limit prevents the pull. */
    private boolean attempt(SharedPull pull, String stack, String image, Optional<RegistryLogin> credentials)
            throws RuntimeFailure, InterruptedException {
        if (rates.pauseReason(image, credentials).isPresent()) {
            return false;
        }
        try (var _ = acquirePermit(pulls, pull, stack)) {
            // The pull that held the permit before may have reached the rate limit.
            if (rates.pauseReason(image, credentials).isPresent()) {
                return false;
            }
            download(pull, image, credentials);
            rates.recordSuccess(image, credentials);
            return true;
        } catch (RuntimeFailure failure) {
            if (rates.recordFailure(image, credentials, failure)) {
                return false;
            }
            throw failure;
        }
    }

    private void download(SharedPull pull, String image, Optional<RegistryLogin> credentials)
            throws RuntimeFailure, InterruptedException {
        var progress = new PullProgress(System::nanoTime);
        Callable<Boolean> transfer = () -> {
            var before = runtime.image(image);
            var existing = existingImages();
            var _ = AnonymousRetry.send(credentials, login -> {
                runtime.pull(image, login, event -> {
                    if (progress.add(event)) {
                        nodeProgressAt = System.nanoTime();
                    }
                });
                return true;
            });
            runtime.image(image)
                    .ifPresent(after ->
                            existing.ifPresent(ids -> pulled.add(image, before, after, ids.contains(after.id()))));
            return true;
        };
        watch(pull, transfer, reportDue -> {
            if (progress.stalled(limits, nodeProgressAt)) {
                throw new RuntimeFailure(
                        Kind.BROKEN, "no progress for " + progress.idleTime().toSeconds() + " s");
            }
            if (reportDue) {
                pull.report(progress.describe(limits.reportInterval()));
            }
        });
    }

    /**
     * Returns the IDs of the engine's images, or empty if it cannot list them. The pull continues in that case, but the
     * cleanup never removes the pulled image.
     */
    private Optional<List<String>> existingImages() {
        try {
            var engine = runtime.images();
            return engine.isPresent() ? Optional.of(engine.get().ids()) : Optional.empty();
        } catch (RuntimeFailure _) {
            return Optional.empty();
        }
    }

    private FairLimit.Permit acquirePermit(FairLimit limit, SharedPull pull, String stack)
            throws RuntimeFailure, InterruptedException {
        var queued = "waiting for other images on this node";
        var permit = limit.acquire(stack, limits.checkInterval(), () -> {
            if (!pull.detail().equals(queued)) {
                pull.report(queued);
            }
            return pull.checkNeeded(limits.linger());
        });
        return permit.orElseThrow(PullRunner::cancelled);
    }

    /**
     * Runs the transfer on its own thread and checks it periodically. Cancelling interrupts that thread, which closes
     * its connection and makes the engine stop downloading.
     */
    private void watch(SharedPull pull, Callable<Boolean> transfer, Watchdog watchdog)
            throws RuntimeFailure, InterruptedException {
        var result = new FutureTask<>(transfer);
        Thread.ofVirtual().name("image-transfer").start(result);
        // An earlier status message, such as a rate limit, is outdated, so replace it at the first check.
        var reportAt =
                pull.detail().isEmpty() ? Deadline.after(limits.reportInterval().dividedBy(3)) : Deadline.expired();
        try {
            while (!awaitDone(result)) {
                requireNeeded(pull);
                boolean reportDue = reportAt.hasExpired();
                watchdog.check(reportDue);
                if (reportDue) {
                    reportAt = Deadline.after(limits.reportInterval());
                }
            }
        } finally {
            result.cancel(true);
        }
    }

    private boolean awaitDone(FutureTask<Boolean> result) throws RuntimeFailure, InterruptedException {
        try {
            return result.get(limits.checkInterval().toNanos(), TimeUnit.NANOSECONDS);
        } catch (TimeoutException _) {
            return false;
        } catch (ExecutionException failure) {
            if (failure.getCause() instanceof RuntimeFailure engineFailure) {
                throw engineFailure;
            }
            if (failure.getCause() instanceof InterruptedException interrupted) {
                throw interrupted;
            }
            throw new IllegalStateException(failure.getCause());
        }
    }

    private void requireNeeded(SharedPull pull) throws RuntimeFailure {
        if (!pull.checkNeeded(limits.linger())) {
            throw cancelled();
        }
    }

    private static RuntimeFailure cancelled() {
        return new RuntimeFailure(Kind.BROKEN, "the pull was cancelled");
    }
}
