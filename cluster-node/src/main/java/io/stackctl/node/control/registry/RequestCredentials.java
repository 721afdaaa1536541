package io.stackctl.node.control.registry;

import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Phase;
import io.stackctl.cluster.SealedLogin;
import io.stackctl.cluster.Service;
import io.stackctl.cluster.Task;
import io.stackctl.node.control.request.LoginVault;
import io.stackctl.node.control.request.Lookup;
import io.stackctl.node.docker.RegistryLogin;
import io.stackctl.node.docker.image.RegistryAccess;
import io.stackctl.plan.LoginPlans;
import io.stackctl.spec.ImageRegistry;
import io.stackctl.spec.ServiceSpec;
import io.stackctl.wire.DecodeException;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import java.util.stream.Collectors;

/**
 * The registry credentials for one request. Credentials sent with the request take precedence over those stored in the
 * cluster, unless a lookup with them fails.
 */
public final class RequestCredentials {
    private static final Set<Phase> PHASES_AFTER_PULL =
            Set.of(Phase.REJECTED, Phase.RUNNING, Phase.COMPLETE, Phase.FAILED);

    private final ClusterState state;
    private final RegistryQueries queries;
    private final SortedMap<String, RegistryLogin> sent;

    /** A warning for each service that keeps its stored credentials because a lookup with the sent ones failed. */
    private final SortedMap<String, String> rejected;

    private RequestCredentials(
            ClusterState state,
            SortedMap<String, RegistryLogin> sent,
            SortedMap<String, String> rejected,
            RegistryQueries queries) {
        this.queries = queries;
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
        return new RequestCredentials(state, logins, new TreeMap<>(), new RegistryQueries());
    }

    /** Tries the sent credentials wherever they would replace other ones, and drops those that fail, unless the stored ones are no better. */
    RequestCredentials verified(ImageDigests.Registry registry, List<ServiceSpec> services) {
        List<ServiceSpec> affected =
                services.stream().filter(this::replacesStored).toList();
        RegistryLookups lookups = RegistryLookups.of(registry, affected, this);
        var storedOnly = new RequestCredentials(state, new TreeMap<>(), new TreeMap<>(), queries);
        // One by one, because services with the same image can have different stored credentials.
        affected.stream()
                .filter(lookups::isInconclusive)
                .forEach(service -> RegistryLookups.start(registry, List.of(service), storedOnly));
        var warnings = new TreeMap<String, String>();
        for (ServiceSpec service : affected) {
            String image = service.container().image();
            if (lookups.denied().containsKey(image)
                    || (lookups.isInconclusive(service) && !storedOnly.areReplaceable(registry, service))) {
                warnings.put(
                        service.name(),
                        "service " + service.name() + " keeps its stored credentials for image " + image + ": "
                                + lookups.denied()
                                        .getOrDefault(image, lookups.failed().get(image)));
            }
        }
        return new RequestCredentials(state, sent, warnings, queries);
    }

    /** Whether credentials that could not be checked may replace these. */
    private boolean areReplaceable(ImageDigests.Registry registry, ServiceSpec service) {
        var lookups = RegistryLookups.of(registry, List.of(service), this);
        if (!lookups.isInconclusive(service)) {
            return !lookups.denied().isEmpty();
        }
        return hasDeniedPull(service);
    }

    /** Checks the latest pull of each version, because the tasks of a rollback start from an image that is present. */
    private boolean hasDeniedPull(ServiceSpec service) {
        var latestBySpec = LoginPlans.serviceId(state, service.name()).stream()
                .flatMap(id -> state.tasks().of(id).values())
                .filter(task -> PHASES_AFTER_PULL.contains(task.status().phase()))
                .collect(Collectors.toMap(
                        Task::spec, task -> task, BinaryOperator.maxBy(Comparator.comparing(Task::createdAt))));
        return latestBySpec.values().stream()
                .filter(task -> task.status().phase() == Phase.REJECTED)
                .flatMap(task -> task.status().error().stream())
                .anyMatch(RegistryAccess::isDenial);
    }

    boolean wasSent(RegistryLogin login) {
        return sent.containsValue(login);
    }

    RegistryQueries queries() {
        return queries;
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
        return stored.isPresent() && !stored.get().isSameAs(offered.get());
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
                .map(Service::id)
                .or(() -> LoginPlans.serviceId(state, service))
                .flatMap(state.logins()::get)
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
