package io.stackctl.node.control.registry;

import io.stackctl.node.control.registry.ImageDigests.Registry;
import io.stackctl.node.docker.RegistryImage;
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

/**
 * The results of registry lookups, by requested image name.
 *
 * @param failed for each failed lookup, the reason and the remedy
 * @param denied the failed lookups for which the registry refused access
 */
record RegistryLookups(SortedMap<String, RegistryImage> found, SortedMap<String, String> failed, Set<String> denied) {
    RegistryLookups {
        found = Immutable.sorted((Map<String, RegistryImage>) found);
        failed = Immutable.sorted((Map<String, String>) failed);
    }

    /**
     * Looks up all images in parallel. Services with the same image share one lookup, which uses the first credentials
     * found.
     */
    static RegistryLookups of(Registry registry, Collection<ServiceSpec> services, RequestCredentials logins) {
        start(registry, services, logins);
        var found = new TreeMap<String, RegistryImage>();
        var failed = new TreeMap<String, String>();
        var denied = new TreeSet<String>();
        var queries = logins.queries();
        loginsByImage(services, logins).forEach((image, login) -> {
            try {
                queries.await(queries.start(registry, image, login)).ifPresent(result -> found.put(image, result));
            } catch (RuntimeFailure failure) {
                failed.put(image, reason(image, failure, login.isPresent()));
                if (failure.kind() == RuntimeFailure.Kind.LOGIN) {
                    denied.add(image);
                }
            }
        });
        return new RegistryLookups(found, failed, Set.copyOf(denied));
    }

    /** Starts the lookups without waiting for them. */
    static void start(Registry registry, Collection<ServiceSpec> services, RequestCredentials logins) {
        loginsByImage(services, logins).forEach((image, login) -> {
            var _ = logins.queries().start(registry, image, login);
        });
    }

    private static Map<String, Optional<RegistryLogin>> loginsByImage(
            Collection<ServiceSpec> services, RequestCredentials logins) {
        var byImage = new TreeMap<String, Optional<RegistryLogin>>();
        for (var service : services) {
            byImage.merge(service.container().image(), logins.find(service), (first, next) -> first.or(() -> next));
        }
        return byImage;
    }

    /** Whether the lookup failed for a reason that says nothing about its credentials. */
    boolean isInconclusive(ServiceSpec service) {
        var image = service.container().image();
        return failed.containsKey(image) && !denied.contains(image);
    }

    private static String reason(String image, RuntimeFailure failure, boolean credentialsSent) {
        return RegistryAccess.safeMessage(failure) + "; "
                + (failure.kind() == RuntimeFailure.Kind.LOGIN
                        ? RegistryAccess.remedy(image, credentialsSent)
                        : "cannot check for a newer image");
    }
}
