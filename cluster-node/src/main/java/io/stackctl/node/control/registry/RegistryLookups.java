package io.stackctl.node.control.registry;

import io.stackctl.node.control.registry.ImageDigests.Registry;
import io.stackctl.node.docker.RegistryImage;
import io.stackctl.node.docker.RegistryLogin;
import io.stackctl.node.docker.RuntimeFailure;
import io.stackctl.node.docker.image.RegistryAccess;
import io.stackctl.spec.Immutable;
import io.stackctl.spec.ServiceSpec;
import java.util.Collection;
import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The results of registry lookups, by requested image name.
 *
 * @param failed for each failed lookup, the reason and the remedy
 * @param denied the reason and the remedy for each refusal of access, even if the image was then found anonymously
 * @param unavailable the failed lookups whose registry neither denied access nor reported the image as missing
 */
record RegistryLookups(
        SortedMap<String, RegistryImage> found,
        SortedMap<String, String> failed,
        SortedMap<String, String> denied,
        SortedSet<String> unavailable) {
    RegistryLookups {
        found = Immutable.sorted((Map<String, RegistryImage>) found);
        failed = Immutable.sorted((Map<String, String>) failed);
        denied = Immutable.sorted((Map<String, String>) denied);
        unavailable = Collections.unmodifiableSortedSet(new TreeSet<>(unavailable));
    }

    /**
     * Looks up all images in parallel. Services with the same image share one lookup, which uses the first credentials
     * found.
     */
    static RegistryLookups of(Registry registry, Collection<ServiceSpec> services, RequestCredentials logins) {
        start(registry, services, logins);
        var found = new TreeMap<String, RegistryImage>();
        var failed = new TreeMap<String, String>();
        var denied = new TreeMap<String, String>();
        var unavailable = new TreeSet<String>();
        var queries = logins.queries();
        loginsByImage(services, logins).forEach((image, login) -> {
            try {
                var result = queries.await(queries.start(registry, image, login));
                result.value().ifPresent(value -> found.put(image, value));
                result.denial().ifPresent(denial -> denied.put(image, describeDenial(image, denial, login, logins)));
            } catch (RuntimeFailure failure) {
                if (failure.kind() == RuntimeFailure.Kind.LOGIN) {
                    denied.put(image, describeDenial(image, failure, login, logins));
                } else if (failure.kind() != RuntimeFailure.Kind.NOT_FOUND) {
                    unavailable.add(image);
                }
                failed.put(
                        image,
                        denied.getOrDefault(
                                image, RegistryAccess.safeMessage(failure) + "; cannot check for a newer image"));
            }
        });
        return new RegistryLookups(found, failed, denied, unavailable);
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
        return failed.containsKey(image) && !denied.containsKey(image);
    }

    private static String describeDenial(
            String image, RuntimeFailure denial, Optional<RegistryLogin> login, RequestCredentials logins) {
        return RegistryAccess.safeMessage(denial) + "; "
                + login.filter(logins::wasSent)
                        .map(sent -> RegistryAccess.remedyForSent(image, sent))
                        .orElseGet(() -> RegistryAccess.remedy(image, login));
    }
}
