package io.stackctl.policy;

import io.stackctl.cluster.Change;
import io.stackctl.policy.Permission.Kind;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Finds existing objects that a request would move into one of the caller's stacks. This must be refused, because once
 * the caller owned them they would pass every other check.
 */
final class Takeovers {
    private Takeovers() {}

    static List<Violation> of(Ownership before, Ownership after, List<Change> changes) {
        return changes.stream()
                .flatMap(change -> of(before, after, change).stream())
                .toList();
    }

    private static Optional<Violation> of(Ownership before, Ownership after, Change change) {
        var state = before.state();
        return switch (change) {
            case Change.PutService(var service)
            when isOutside(state.services().get(service.id()), before::owns) && after.owns(service) ->
                violation(Violation.SERVICES, Kind.SERVICE, service.name());
            case Change.PutNetwork(var network)
            when isOutside(state.networks().get(network.id()), before::owns) && after.owns(network) ->
                violation("networks", Kind.NETWORK, network.name());
            case Change.PutSecret(var secret)
            when isOutside(state.secrets().get(secret.id()), before::owns) && after.owns(secret) ->
                violation("secrets", Kind.SECRET, secret.name());
            case Change.PutConfig(var config)
            when isOutside(state.configs().get(config.id()), before::owns) && after.owns(config) ->
                violation("configs", Kind.CONFIG, config.name());
            default -> Optional.empty();
        };
    }

    private static <T> boolean isOutside(Optional<T> existing, Predicate<T> owned) {
        return existing.filter(owned.negate()).isPresent();
    }

    private static Optional<Violation> violation(String section, Kind kind, String name) {
        return Optional.of(new Violation(section, name, "", "", new Permission(kind, name)));
    }
}
