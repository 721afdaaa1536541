package io.stackctl.node.control.registry;

import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.SealedLogin;
import io.stackctl.node.control.request.LoginVault;
import io.stackctl.node.control.request.Lookup;
import io.stackctl.node.docker.RegistryLogin;
import io.stackctl.spec.ImageRegistry;
import io.stackctl.spec.ServiceSpec;
import io.stackctl.wire.DecodeException;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The registry credentials for one request. Credentials sent with the request take precedence over those stored in the
 * cluster, unless the registry rejects them.
 */
public final class RequestCredentials {
    private final ClusterState state;
    private final SortedMap<String, RegistryLogin> sent;

    /** A warning for each service that keeps its stored credentials because the registry rejected the sent ones. */
    private final SortedMap<String, String> rejected;

    private RequestCredentials(
            ClusterState state, SortedMap<String, RegistryLogin> sent, SortedMap<String, String> rejected) {
        this.rejected = rejected;
        this.state = state;
        this.sent = sent;
    }

    /**
     * Decodes the credentials of a request.
     *
     * @param sent the credentials as the client sent them, by registry host
     */
    public static RequestCredentials of(ClusterState state, Map<String, String> sent) throws DecodeException {
        var logins = new TreeMap<String, RegistryLogin>();
        for (var login : sent.entrySet()) {
            try {
                logins.put(login.getKey(), new RegistryLogin(login.getValue()));
            } catch (IllegalArgumentException refused) {
                throw new DecodeException(String.valueOf(refused.getMessage()), refused);
            }
        }
        return new RequestCredentials(state, logins, new TreeMap<>());
    }

    /** Tries the sent credentials wherever they would replace other ones, and drops those that the registry rejects. */
    RequestCredentials verified(ImageDigests.Registry registry, List<ServiceSpec> services) {
        List<ServiceSpec> affected =
                services.stream().filter(this::replacesStored).toList();
        RegistryLookups lookups = RegistryLookups.of(registry, affected, this);
        var warnings = new TreeMap<String, String>();
        for (ServiceSpec service : affected) {
            String image = service.container().image();
            if (lookups.denied().contains(image)) {
                warnings.put(
                        service.name(),
                        "service " + service.name() + " keeps its stored credentials for image " + image + ": "
                                + lookups.failed().get(image));
            }
        }
        return new RequestCredentials(state, sent, warnings);
    }

    public List<String> warnings() {
        return List.copyOf(rejected.values());
    }

    private boolean replacesStored(ServiceSpec service) {
        String registry = ImageRegistry.of(service.container().image());
        Optional<RegistryLogin> offered = findSent(service.name(), registry);
        if (offered.isEmpty()) {
            return false;
        }
        Optional<RegistryLogin> stored = findStored(service.name(), registry);
        return stored.isPresent() && !stored.equals(offered);
    }

    private Optional<RegistryLogin> findSent(String service, String registry) {
        return rejected.containsKey(service) ? Optional.empty() : Optional.ofNullable(sent.get(registry));
    }

    /** Returns the credentials for looking up the service's image. */
    Optional<RegistryLogin> find(ServiceSpec service) {
        var registry = ImageRegistry.of(service.container().image());
        return findSent(service.name(), registry).or(() -> findStored(service.name(), registry));
    }

    private Optional<RegistryLogin> findStored(String service, String registry) {
        if (state.logins().isEmpty()) {
            return Optional.empty();
        }
        return Lookup.serviceByName(state, service)
                .flatMap(live -> state.logins().get(live.id()))
                .flatMap(logins -> Optional.ofNullable(logins.registries().get(registry)))
                .map(login -> LoginVault.of(state).open(state, service, registry, login));
    }

    /**
     * Encrypts the request's credentials for storage, for the services that need them. Keyed by service name, then by
     * registry.
     */
    public SortedMap<String, SortedMap<String, SealedLogin>> encryptedCredentials(Collection<ServiceSpec> services) {
        var encryptedCredentials = new TreeMap<String, SortedMap<String, SealedLogin>>();
        if (sent.isEmpty()) {
            return encryptedCredentials;
        }
        var vault = LoginVault.of(state);
        for (var service : services) {
            var registry = ImageRegistry.of(service.container().image());
            findSent(service.name(), registry)
                    .ifPresent(login -> encryptedCredentials.put(
                            service.name(),
                            new TreeMap<>(Map.of(registry, vault.seal(service.name(), registry, login)))));
        }
        return encryptedCredentials;
    }
}
