package io.stackctl.policy;

import io.stackctl.cluster.Change;
import io.stackctl.cluster.Network;
import io.stackctl.cluster.Service;
import io.stackctl.cluster.StoredConfig;
import io.stackctl.cluster.StoredSecret;
import io.stackctl.identity.ComposeIdentity;
import io.stackctl.policy.Permission.Kind;
import io.stackctl.spec.RunOnce;
import io.stackctl.spec.ServiceSpec;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Finds new objects whose names another stack may need. Names are unique in the cluster, so such an object would make the deploys of
 * that stack fail. A name without an underscore is not the default name of any stack's object.
 */
record NewNames(Ownership before) {
    List<Violation> check(Change change) {
        return switch (change) {
            case Change.PutNetwork(var network)
            when !before.state().networks().contains(network.id()) && isNew(networks(), network.name()) ->
                checkPrefix("networks", network.name());
            case Change.PutSecret(var secret)
            when !before.state().secrets().contains(secret.id()) && isNew(secrets(), secret.name()) ->
                checkPrefix("secrets", secret.name());
            case Change.PutConfig(var config)
            when !before.state().configs().contains(config.id()) && isNew(configs(), config.name()) ->
                checkPrefix("configs", config.name());
            default -> List.of();
        };
    }

    /**
     * Checks the name of a new service. Takes the spec instead of the service, because a revision that waits for
     * pre-deploy commands creates the service later.
     */
    List<Violation> check(ServiceSpec spec) {
        var name = spec.name();
        if (!isNew(services(), name)) {
            return List.of();
        }
        var sameInDns = before.outsideServices()
                .map(Service::name)
                .filter(other -> other.equalsIgnoreCase(name) && !other.equals(name))
                .findFirst();
        if (sameInDns.isPresent()) {
            return List.of(Violation.ofService(name, "", "", Kind.SERVICE, sameInDns.get()));
        }
        boolean derived = RunOnce.source(spec)
                .filter(source -> name.startsWith(source + "-") && name.indexOf('_', source.length()) < 0)
                .filter(source -> !isNew(services(), source))
                .isPresent();
        return derived ? List.of() : checkPrefix(Violation.SERVICES, name);
    }

    /** Checks the names by which clients find a project's container. A name that the service already has stays usable. */
    List<Violation> checkContainerNames(ServiceSpec spec) {
        return ComposeIdentity.names(spec).stream()
                .filter(name -> specs(before.state().services().values().filter(before::owns))
                        .noneMatch(
                                own -> own.name().equals(spec.name()) && ComposeIdentity.hasContainerNamed(own, name)))
                .flatMap(this::outsideClaims)
                .map(needed -> new Violation(Violation.SERVICES, spec.name(), "container_name", "", needed))
                .toList();
    }

    private Stream<Permission> outsideClaims(String containerName) {
        return Stream.concat(
                specs(before.outsideServices())
                        .filter(other -> ComposeIdentity.hasContainerNamed(other, containerName))
                        .map(other -> new Permission(Kind.SERVICE, other.name())),
                before.outsideStackOf(containerName).map(stack -> new Permission(Kind.PREFIX, stack)).stream());
    }

    private Stream<ServiceSpec> specs(Stream<Service> services) {
        return services.filter(service -> !service.removing())
                .flatMap(service -> before.state().specs().get(service.spec()).stream());
    }

    /** Checks a name as if the object did not exist yet. */
    List<Violation> checkPrefix(String section, String name) {
        return before.outsideStackOf(name).or(() -> unusedPrefix(name)).stream()
                .map(prefix -> new Violation(section, name, "", "", new Permission(Kind.PREFIX, prefix)))
                .toList();
    }

    /**
     * Returns the name's prefix (the part before the first underscore) if the caller may not use it. A prefix that the
     * caller's objects already have stays usable, so that {@code name: app_key_v2} can follow {@code app_key_v1}.
     */
    private Optional<String> unusedPrefix(String name) {
        int end = name.indexOf('_');
        if (end <= 0 || before.hasOwnPrefix(name)) {
            return Optional.empty();
        }
        boolean used = Stream.of(services(), networks(), secrets(), configs())
                .flatMap(Function.identity())
                // Owning the objects of stack shop_admin does not make the prefix shop usable.
                .filter(ownedName -> !before.hasOwnPrefix(ownedName))
                .anyMatch(ownedName -> ownedName.regionMatches(0, name, 0, end + 1));
        return used ? Optional.empty() : Optional.of(name.substring(0, end));
    }

    private static boolean isNew(Stream<String> ownedNames, String name) {
        return ownedNames.noneMatch(name::equals);
    }

    private Stream<String> services() {
        return before.state().services().values().filter(before::owns).map(Service::name);
    }

    private Stream<String> networks() {
        return before.state().networks().values().filter(before::owns).map(Network::name);
    }

    private Stream<String> secrets() {
        return before.state().secrets().values().filter(before::owns).map(StoredSecret::name);
    }

    private Stream<String> configs() {
        return before.state().configs().values().filter(before::owns).map(StoredConfig::name);
    }
}
