package io.stackctl.node.docker.image;

import io.stackctl.cluster.TaskKey;
import io.stackctl.node.docker.ContainerRuntime;
import io.stackctl.node.docker.RegistryLimits;
import io.stackctl.node.docker.RegistryLogin;
import io.stackctl.node.docker.RuntimeFailure;
import io.stackctl.node.limits.FairLimit;
import io.stackctl.spec.Restart;
import io.stackctl.spec.ServiceSpec;
import io.stackctl.spec.StoredReference;
import io.stackctl.spec.archive.ArchiveConfigs;
import io.stackctl.text.ImageName;
import io.stackctl.view.TaskAssignment;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Pulls missing images. Tasks that need the same image share one pull, which is cancelled shortly after the last of
 * them has ended.
 */
public final class Images {
    private final ContainerRuntime runtime;
    private final PullLimits limits;
    private final PullRunner runner;
    private final PulledImages pulled = new PulledImages();
    private final ImageUsers users = new ImageUsers();
    private final AtomicLong nameGeneration = new AtomicLong();
    private final Map<String, CompletableFuture<Boolean>> lookups = new ConcurrentHashMap<>();
    /** Guarded by itself. */
    private final Map<PullKey, SharedPull> running = new HashMap<>();
    /** When the registry was last checked for each local image. Guarded by {@link #running}. */
    private final Map<String, Long> refreshedAt = new LinkedHashMap<>() {
        private static final long serialVersionUID = 1;

        @Override
        protected boolean removeEldestEntry(Map.Entry<String, Long> eldest) {
            return size() > RegistryLimits.MAX_CACHED_LOOKUPS;
        }
    };

    private volatile Loader loader = _ -> {
        throw new RuntimeFailure(RuntimeFailure.Kind.REFUSED, "this node cannot load images");
    };

    private volatile Loader fileLoader = loader;
    private volatile Optional<UnsyncedImages> unsynced = Optional.empty();

    public Images(ContainerRuntime runtime) {
        this(runtime, PullLimits.DEFAULT);
    }

    public Images(ContainerRuntime runtime, PullLimits limits) {
        this.runtime = runtime;
        this.limits = limits;
        this.runner = new PullRunner(runtime, limits, pulled);
    }

    /** Loads an image that the managers store. */
    public interface Loader {
        void load(StoredReference reference) throws RuntimeFailure, InterruptedException;
    }

    /** Sets the source of stored images, which needs the agent's connection. */
    public void setImageLoader(Loader stored) {
        loader = stored;
    }

    /** Sets the source of large project files, which are stored as images. */
    public void setFileLoader(Loader stored) {
        fileLoader = stored;
    }

    /**
     * Identifies a pull. It includes the credentials, because they determine whether the pull is allowed.
     *
     * @param hasLocalImage whether the node already has an image with this name to fall back on
     */
    private record PullKey(String reference, Optional<RegistryLogin> credentials, boolean hasLocalImage) {}

    /** One task's view of a pull. */
    public static final class Pull {
        private final SharedPull shared;
        private final String reference;
        private final Duration timeout;
        private final long joinedAt = System.nanoTime();

        private Pull(SharedPull shared, String reference, Duration timeout) {
            this.shared = shared;
            this.reference = reference;
            this.timeout = timeout;
        }

        /**
         * Returns whether the pull has succeeded.
         *
         * @throws RuntimeFailure if it has failed, or a rate limit has delayed this task for too long
         */
        public boolean done() throws RuntimeFailure {
            if (shared.done()) {
                var failure = shared.failure();
                if (failure.isPresent()) {
                    throw failure.get();
                }
                return true;
            }
            if (System.nanoTime() - joinedAt >= timeout.toNanos()
                    && shared.rateLimitedFor()
                            .filter(held -> held.compareTo(timeout) >= 0)
                            .isPresent()) {
                throw new RuntimeFailure(
                        RuntimeFailure.Kind.REFUSED,
                        "cannot pull image " + reference + ": " + shared.detail() + "; deploy with --with-registry-auth"
                                + " for a higher limit, or store the image in the cluster with stackctl image push");
            }
            return false;
        }

        public boolean rateLimited() {
            return shared.rateLimitedFor().isPresent();
        }

        /** The status message of a task that waits for the pull. */
        public String message() {
            var detail = shared.detail();
            return "pulling image " + reference + (detail.isEmpty() ? "" : ": " + detail);
        }
    }

    public void protectFromPowerCuts(Path markers, UnsyncedImages.DiskSync disk) {
        unsynced = Optional.of(new UnsyncedImages(runtime, markers, disk));
    }

    public PulledImages pulled() {
        return pulled;
    }

    public ImageUsers users() {
        return users;
    }

    /** Records that an image name may now refer to another image. */
    public void onNamesChanged() {
        nameGeneration.incrementAndGet();
    }

    /** A counter that changes whenever image names may have changed. */
    public long nameGeneration() {
        return nameGeneration.get();
    }

    /** Returns whether the image exists locally. The tasks of a new service share one lookup. */
    public boolean isPresent(String reference) throws RuntimeFailure {
        if (unsynced.isPresent() && unsynced.get().contains(reference)) {
            return false;
        }
        var own = new CompletableFuture<Boolean>();
        var other = lookups.putIfAbsent(reference, own);
        if (other != null) {
            // Check again if the shared lookup found nothing: it may have failed, or have begun before this caller's
            // pull ended.
            return other.join() || runtime.hasImage(reference);
        }
        boolean found = false;
        try {
            found = runtime.hasImage(reference);
            return found;
        } finally {
            lookups.remove(reference);
            own.complete(found);
        }
    }

    /**
     * Starts pulling the image, or joins the pull in progress. {@code onChange} is called on any thread when the pull has
     * a new message or has ended, until the task is released.
     */
    public Pull pull(TaskAssignment task, String reference, Optional<RegistryLogin> credentials, Runnable onChange) {
        return pull(task.key(), task.spec(), reference, credentials, onChange);
    }

    /** The same for a task that is not assigned to this node yet. */
    public Pull pull(
            TaskKey task, ServiceSpec spec, String reference, Optional<RegistryLogin> credentials, Runnable onChange) {
        return startOrJoin(new PullKey(reference, credentials, false), task, spec, onChange);
    }

    /**
     * Pulls the image if the registry has a different one under this name. The pull never fails, because the local
     * image is the fallback. Returns empty if the registry was checked recently, so that tasks started in sequence
     * share one check.
     */
    public Optional<Pull> refresh(
            TaskAssignment task, String reference, Optional<RegistryLogin> credentials, Runnable onChange) {
        if (ImageName.isId(reference) || reference.contains("@")) {
            return Optional.empty();
        }
        synchronized (running) {
            var last = refreshedAt.get(reference);
            if (last != null && System.nanoTime() - last < RegistryLimits.MIN_LOOKUP_INTERVAL.toNanos()) {
                return Optional.empty();
            }
            return Optional.of(
                    startOrJoin(new PullKey(reference, credentials, true), task.key(), task.spec(), onChange));
        }
    }

    /** Removes the task from all running pulls, because it no longer needs any image. */
    public void release(TaskKey task) {
        running().forEach(pull -> pull.leave(task));
    }

    public void cancelAll() {
        running().forEach(SharedPull::cancel);
    }

    private List<SharedPull> running() {
        synchronized (running) {
            return List.copyOf(running.values());
        }
    }

    private Pull startOrJoin(PullKey key, TaskKey task, ServiceSpec spec, Runnable onChange) {
        synchronized (running) {
            var pull = running.get(key);
            if (pull == null || !pull.join(task, onChange)) {
                var started = new SharedPull();
                var _ = started.join(task, onChange);
                running.put(key, started);
                var stack = FairLimit.stackOf(spec);
                Thread.ofVirtual().name("pull-" + key.reference()).start(() -> fetch(key, stack, started));
                pull = started;
            }
            return new Pull(pull, key.reference(), rateLimitTimeout(spec));
        }
    }

    /**
     * Returns how long the task waits for a rate limit before it is rejected. A rejection uses up a restart attempt, so
     * a task whose restarts are limited waits longer.
     */
    private Duration rateLimitTimeout(ServiceSpec spec) {
        var restart = spec.restart();
        boolean alwaysReplaced = restart.condition() != Restart.Condition.NONE && restart.maxAttempts() == 0;
        return alwaysReplaced ? limits.rateLimitTimeout() : limits.limitedRestartsRateLimitTimeout();
    }

    private void fetch(PullKey key, String stack, SharedPull pull) {
        var failure = Optional.of(new RuntimeFailure(RuntimeFailure.Kind.BROKEN, "the image pull was interrupted"));
        try {
            if (unsynced.isEmpty()) {
                transfer(key, stack, pull);
            } else if (ArchiveConfigs.isArchiveImage(key.reference())) {
                unsynced.get().fetchUnmarked(() -> transfer(key, stack, pull));
            } else {
                unsynced.get().fetch(key.reference(), () -> transfer(key, stack, pull));
            }
            failure = Optional.empty();
        } catch (RuntimeFailure cause) {
            failure = key.hasLocalImage()
                    ? Optional.empty()
                    : Optional.of(new RuntimeFailure(cause.kind(), describeFailure(key, cause)));
        } catch (InterruptedException _) {
            // The daemon is stopping.
        } finally {
            synchronized (running) {
                running.remove(key, pull);
                if (key.hasLocalImage()) {
                    refreshedAt.put(key.reference(), System.nanoTime());
                }
            }
            pull.end(failure);
        }
    }

    private void transfer(PullKey key, String stack, SharedPull pull) throws RuntimeFailure, InterruptedException {
        var stored = StoredReference.parse(key.reference());
        if (stored.isPresent()) {
            runner.load(
                    pull, stack, stored.get(), ArchiveConfigs.isArchiveImage(key.reference()) ? fileLoader : loader);
        } else if (key.hasLocalImage()) {
            runner.refresh(pull, stack, key.reference(), key.credentials());
        } else {
            runner.pull(pull, stack, key.reference(), key.credentials());
        }
    }

    private static String describeFailure(PullKey key, RuntimeFailure cause) {
        if (ArchiveConfigs.isArchiveImage(key.reference())) {
            return "cannot download the uploaded files of a bind mount: " + cause.text();
        }
        var text = "cannot pull image " + key.reference() + ": " + cause.text();
        return cause.kind() == RuntimeFailure.Kind.LOGIN
                ? text + "; " + RegistryAccess.remedy(key.reference(), key.credentials())
                : text;
    }
}
