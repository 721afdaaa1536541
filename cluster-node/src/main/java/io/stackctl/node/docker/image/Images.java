package io.stackctl.node.docker.image;

import io.stackctl.node.docker.ContainerRuntime;
import io.stackctl.node.docker.EngineLimits;
import io.stackctl.node.docker.RegistryLimits;
import io.stackctl.node.docker.RegistryLogin;
import io.stackctl.node.docker.RuntimeFailure;
import io.stackctl.spec.StoredReference;
import io.stackctl.spec.archive.ArchiveConfigs;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Pulls missing images. Tasks that need the same image share one pull, which continues if the first task is stopped,
 * because its replacement will need the image too.
 */
public final class Images {
    private final ContainerRuntime runtime;
    private final Semaphore pulls = new Semaphore(EngineLimits.PULLS_IN_FLIGHT, true);
    private final ImageUsers users = new ImageUsers();
    private final AtomicLong names = new AtomicLong();
    /** Guarded by itself. */
    private final Map<Wanted, Pull> running = new HashMap<>();
    /** When the registry was last checked for each local image. Guarded by {@link #running}. */
    private final Map<String, Long> renewed = new LinkedHashMap<>() {
        private static final long serialVersionUID = 1;

        @Override
        protected boolean removeEldestEntry(Map.Entry<String, Long> eldest) {
            return size() > RegistryLimits.REMEMBERED;
        }
    };

    private volatile Loader loader = _ -> {
        throw new RuntimeFailure(RuntimeFailure.Kind.REFUSED, "this node cannot load images");
    };

    private volatile Loader fileLoader = loader;

    public Images(ContainerRuntime runtime) {
        this.runtime = runtime;
    }

    /** Loads an image that the managers store. */
    public interface Loader {
        void load(StoredReference reference) throws RuntimeFailure, InterruptedException;
    }

    /** Sets the source of stored images, which needs the agent's connection. */
    public void loadWith(Loader stored) {
        loader = stored;
    }

    /** Sets the source of large project files, which are stored as images. */
    public void loadFilesWith(Loader stored) {
        fileLoader = stored;
    }

    /**
     * Identifies a pull. It includes the credentials, because they determine whether the pull is allowed.
     *
     * @param there whether the node already has an image with this name to fall back on
     */
    private record Wanted(String reference, Optional<RegistryLogin> login, boolean there) {}

    /** One pull, shared by all tasks that need the image. */
    public static final class Pull {
        private final CompletableFuture<Optional<RuntimeFailure>> end = new CompletableFuture<>();

        /** Runs the callback on any thread when the pull ends, or immediately if it has ended. */
        public void whenDone(Runnable callback) {
            var _ = end.thenRun(callback);
        }

        public boolean done() {
            return end.isDone();
        }

        /** Throws the pull's error if it has failed. */
        public void check() throws RuntimeFailure {
            var failure = end.getNow(Optional.empty());
            if (failure.isPresent()) {
                throw failure.get();
            }
        }
    }

    public ImageUsers users() {
        return users;
    }

    /** Records that an image name may now refer to another image. */
    public void renamed() {
        names.incrementAndGet();
    }

    /** A counter that changes whenever image names may have changed. */
    public long names() {
        return names.get();
    }

    /** Returns whether the image exists locally. */
    public boolean present(String reference) throws RuntimeFailure {
        return runtime.hasImage(reference);
    }

    /** Starts pulling the image, or joins the pull in progress. */
    public Pull pull(String reference, Optional<RegistryLogin> login) {
        return begin(new Wanted(reference, login, false));
    }

    /**
     * Pulls the image if the registry has a different one under this name. The pull never fails, because the local
     * image is the fallback. Returns empty if the registry was checked recently, so that tasks started in sequence
     * share one check.
     */
    public Optional<Pull> renew(String reference, Optional<RegistryLogin> login) {
        if (ImageName.isId(reference) || reference.contains("@")) {
            return Optional.empty();
        }
        synchronized (running) {
            var last = renewed.get(reference);
            if (last != null && System.nanoTime() - last < RegistryLimits.FRESH.toNanos()) {
                return Optional.empty();
            }
            return Optional.of(begin(new Wanted(reference, login, true)));
        }
    }

    private Pull begin(Wanted wanted) {
        synchronized (running) {
            var under = running.get(wanted);
            if (under != null) {
                return under;
            }
            var pull = new Pull();
            running.put(wanted, pull);
            Thread.ofVirtual().name("pull-" + wanted.reference()).start(() -> fetch(wanted, pull));
            return pull;
        }
    }

    private void fetch(Wanted wanted, Pull pull) {
        var failure = Optional.<RuntimeFailure>empty();
        try {
            if (wanted.there() && !hasNewer(wanted)) {
                return;
            }
            pulls.acquire();
            try {
                var stored = StoredReference.parse(wanted.reference());
                if (stored.isPresent()) {
                    (ArchiveConfigs.holdsFiles(wanted.reference()) ? fileLoader : loader).load(stored.get());
                } else {
                    runtime.pull(wanted.reference(), wanted.login());
                }
            } finally {
                pulls.release();
            }
        } catch (RuntimeFailure wrong) {
            failure = wanted.there()
                    ? Optional.empty()
                    : Optional.of(new RuntimeFailure(wrong.kind(), told(wanted, wrong)));
        } catch (InterruptedException _) {
            failure = Optional.of(new RuntimeFailure(RuntimeFailure.Kind.BROKEN, "the image pull was interrupted"));
        } finally {
            synchronized (running) {
                running.remove(wanted);
                if (wanted.there()) {
                    renewed.put(wanted.reference(), System.nanoTime());
                }
            }
            pull.end.complete(failure);
        }
    }

    private boolean hasNewer(Wanted wanted) throws RuntimeFailure {
        var there = runtime.lookUp(wanted.reference(), wanted.login());
        var here = runtime.image(wanted.reference());
        return there.isPresent()
                && here.filter(image -> image.digests().contains(there.get().digest()))
                        .isEmpty();
    }

    private static String told(Wanted wanted, RuntimeFailure wrong) {
        if (ArchiveConfigs.holdsFiles(wanted.reference())) {
            return "cannot download the upload of a bound path: " + wrong.text();
        }
        var text = "cannot pull image " + wanted.reference() + ": " + wrong.text();
        return wrong.kind() == RuntimeFailure.Kind.LOGIN
                ? text + "; "
                        + RegistryAccess.remedy(
                                wanted.reference(), wanted.login().isPresent())
                : text;
    }
}
