package io.stackctl.node.control.request;

import io.stackctl.cluster.Change;
import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.SealedLogin;
import io.stackctl.cluster.Service;
import io.stackctl.cluster.ServiceLogins;
import io.stackctl.plan.LoginPlans;
import io.stackctl.spec.ImageRegistry;
import io.stackctl.spec.RunOnce;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Adds registry credentials to the changes of a request. Each service's credentials are encrypted under its own name.
 */
final class LoginChanges {
    private LoginChanges() {}

    /**
     * Returns the planned changes plus those that store registry credentials. A pre-deploy job or a {@code stackctl
     * run} job that the request creates inherits the credentials of the service that it was derived from.
     *
     * @param credentials the credentials sent with the request, by service name and registry
     */
    static List<Change> addTo(
            ClusterState before, List<Change> planned, SortedMap<String, SortedMap<String, SealedLogin>> credentials) {
        var changes = LoginPlans.with(before, planned, credentials);
        if (credentials.isEmpty() && before.logins().isEmpty()) {
            return changes;
        }
        var after = before.with(changes);
        var all = new ArrayList<>(changes);
        for (var change : planned) {
            if (change instanceof Change.PutService(var service)
                    && !before.services().contains(service.id())
                    && !after.logins().contains(service.id())) {
                inheritedLogins(after, service).ifPresent(logins -> all.add(new Change.PutLogins(logins)));
            }
        }
        return all;
    }

    private static Optional<ServiceLogins> inheritedLogins(ClusterState state, Service derived) {
        var spec = state.spec(derived);
        var registry = ImageRegistry.of(spec.container().image());
        return RunOnce.source(spec)
                .flatMap(source -> LoginPlans.serviceId(state, source)
                        .flatMap(state.logins()::get)
                        .flatMap(logins ->
                                Optional.ofNullable(logins.registries().get(registry)))
                        .map(encrypted -> {
                            var vault = LoginVault.of(state);
                            var login = vault.seal(
                                    derived.name(), registry, vault.open(state, source, registry, encrypted));
                            return new ServiceLogins(derived.id(), new TreeMap<>(Map.of(registry, login)));
                        }));
    }
}
