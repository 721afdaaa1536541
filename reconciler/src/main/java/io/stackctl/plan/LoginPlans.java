package io.stackctl.plan;

import io.stackctl.cluster.Change;
import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.SealedLogin;
import io.stackctl.cluster.Service;
import io.stackctl.cluster.ServiceId;
import io.stackctl.cluster.ServiceLogins;
import io.stackctl.cluster.SpecKey;
import io.stackctl.cluster.StackRevision;
import io.stackctl.spec.Immutable;
import io.stackctl.spec.ServiceSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Stores the registry credentials that a request supplies for its services. They are not part of the plan: they change
 * nothing that runs, and a request without credentials keeps the stored ones.
 */
public final class LoginPlans {
    private LoginPlans() {}

    /**
     * Returns the request's changes, plus the changes that store any new credentials.
     *
     * @param supplied the credentials by service name, then by registry
     */
    public static List<Change> with(
            ClusterState before, List<Change> planned, SortedMap<String, SortedMap<String, SealedLogin>> supplied) {
        if (supplied.isEmpty()) {
            return planned;
        }
        var after = before.with(planned);
        var changes = new ArrayList<>(planned);
        supplied.forEach((name, registries) -> serviceId(after, name)
                .flatMap(service -> merge(after, service, registries))
                .ifPresent(logins -> changes.add(new Change.PutLogins(logins))));
        return changes;
    }

    /**
     * Returns the names of the services whose pre-deploy command this job could be running. An earlier stackctl version
     * may have encrypted the job's registry credentials under one of these names instead of the job's own.
     */
    public static List<String> formerNames(ClusterState state, Service job) {
        return state.specs()
                .values()
                .map(ServiceSpec::name)
                .filter(name -> job.preDeploy() && PreDeploys.name(name).equals(job.name()))
                .distinct()
                .toList();
    }

    /** The ID of the named service, which may not be created until the pre-deploy commands have succeeded. */
    public static Optional<ServiceId> serviceId(ClusterState after, String name) {
        return Owners.service(after, name)
                .map(Service::id)
                .or(() -> after.stacks()
                        .values()
                        .filter(stack -> !stack.removing())
                        .flatMap(stack -> stack.current().filter(StackRevision::awaitsPreDeploy).stream())
                        .flatMap(revision -> revision.services().values().stream())
                        .filter(key -> after.spec(key).name().equals(name))
                        .map(SpecKey::service)
                        .findFirst());
    }

    private static Optional<ServiceLogins> merge(
            ClusterState after, ServiceId service, SortedMap<String, SealedLogin> supplied) {
        var stored = after.logins().get(service).map(ServiceLogins::registries).orElse(Immutable.emptyMap());
        var merged = new TreeMap<>(stored);
        supplied.forEach((registry, login) -> {
            // Compare versions, because the same credentials encrypt differently each time.
            boolean same = Optional.ofNullable(stored.get(registry))
                    .map(before -> before.version().equals(login.version()))
                    .orElse(false);
            if (!same) {
                merged.put(registry, login);
            }
        });
        return merged.equals(stored) ? Optional.empty() : Optional.of(new ServiceLogins(service, merged));
    }
}
