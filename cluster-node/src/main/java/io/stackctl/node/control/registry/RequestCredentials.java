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
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The registry credentials for one request. Credentials sent with the request take precedence over those stored in the
 * cluster.
 */
public final class RequestCredentials {
    private final ClusterState state;
    private final SortedMap<String, RegistryLogin> sent;

    private RequestCredentials(ClusterState state, SortedMap<String, RegistryLogin> sent) {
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
        return new RequestCredentials(state, logins);
    }

    /** Returns the credentials for looking up the service's image. */
    Optional<RegistryLogin> find(ServiceSpec service) {
        var registry = ImageRegistry.of(service.container().image());
        return Optional.ofNullable(sent.get(registry)).or(() -> findStored(service.name(), registry));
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
            Optional.ofNullable(sent.get(registry))
                    .ifPresent(login -> encryptedCredentials.put(
                            service.name(),
                            new TreeMap<>(Map.of(registry, vault.seal(service.name(), registry, login)))));
        }
        return encryptedCredentials;
    }
}
