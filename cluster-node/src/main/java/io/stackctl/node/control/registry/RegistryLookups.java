package io.stackctl.node.control.registry;

import io.stackctl.node.control.registry.ImageDigests.Registry;
import io.stackctl.node.docker.RegistryImage;
import io.stackctl.node.docker.RegistryLimits;
import io.stackctl.node.docker.RegistryLogin;
import io.stackctl.node.docker.RuntimeFailure;
import io.stackctl.node.docker.image.RegistryAccess;
import io.stackctl.spec.Immutable;
import io.stackctl.spec.ServiceSpec;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * The results of registry lookups, by requested image name.
 *
 * @param failed for each failed lookup, the reason and the remedy
 * @param denied the failed lookups for which the registry refused access
 */
record RegistryLookups(SortedMap<String, RegistryImage> found, SortedMap<String, String> failed, Set<String> denied) {
    /** Registry lookups have their own timeout; this one covers an engine that ignores it. */
    private static final long WAIT_NANOS =
            RegistryLimits.RESPONSE_TIMEOUT.plusSeconds(1).toNanos();

    RegistryLookups {
        found = Immutable.sorted((Map<String, RegistryImage>) found);
        failed = Immutable.sorted((Map<String, String>) failed);
    }

    /**
     * Looks up all images in parallel. Services with the same image share one lookup, which uses the first credentials
     * found.
     */
    static RegistryLookups of(Registry registry, Collection<ServiceSpec> services, RequestCredentials logins) {
        var queries = new TreeMap<String, Optional<RegistryLogin>>();
        for (var service : services) {
            queries.merge(service.container().image(), logins.find(service), (first, next) -> first.or(() -> next));
        }
        var found = new TreeMap<String, RegistryImage>();
        var failed = new TreeMap<String, String>();
        var denied = new TreeSet<String>();
        try (var executor = Executors.newVirtualThreadPerTaskExecutor()) {
            var pending = new TreeMap<String, Future<Optional<RegistryImage>>>();
            queries.forEach((image, login) -> {
                Callable<Optional<RegistryImage>> lookup = () -> registry.lookUp(image, login);
                pending.put(image, executor.submit(lookup));
            });
            long deadline = System.nanoTime() + WAIT_NANOS;
            pending.forEach((image, response) -> {
                try {
                    await(response, deadline - System.nanoTime()).ifPresent(result -> found.put(image, result));
                } catch (RuntimeFailure failure) {
                    boolean credentialsSent =
                            queries.getOrDefault(image, Optional.empty()).isPresent();
                    failed.put(image, reason(image, failure, credentialsSent));
                    if (failure.kind() == RuntimeFailure.Kind.LOGIN) {
                        denied.add(image);
                    }
                }
            });
            executor.shutdownNow();
        }
        return new RegistryLookups(found, failed, Set.copyOf(denied));
    }

    private static String reason(String image, RuntimeFailure failure, boolean credentialsSent) {
        return RegistryAccess.safeMessage(failure) + "; "
                + (failure.kind() == RuntimeFailure.Kind.LOGIN
                        ? RegistryAccess.remedy(image, credentialsSent)
                        : "cannot check for a newer image");
    }

    private static Optional<RegistryImage> await(Future<Optional<RegistryImage>> response, long nanos)
            throws RuntimeFailure {
        try {
            return response.get(Math.max(0, nanos), TimeUnit.NANOSECONDS);
        } catch (TimeoutException _) {
            response.cancel(true);
            throw new RuntimeFailure(RuntimeFailure.Kind.BROKEN, "the engine did not respond in time");
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw new RuntimeFailure(RuntimeFailure.Kind.BROKEN, "the lookup was interrupted");
        } catch (ExecutionException e) {
            if (e.getCause() instanceof RuntimeFailure failed) {
                throw failed;
            }
            throw new IllegalStateException("unexpected exception during a registry lookup", e);
        }
    }
}
