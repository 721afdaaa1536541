package io.stackctl.node.engineapi.swarm;

import io.stackctl.cluster.ClusterState;
import io.stackctl.identity.ComposeIdentity;
import io.stackctl.identity.SharedNames;
import io.stackctl.node.engineapi.http.AmbiguousName;
import io.stackctl.spec.ServiceSpec;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;

/** Refuses a container name that could mean more than one service. */
final class ContainerNames {
    private ContainerNames() {}

    /**
     * @param local the specs of this node's tasks that have the name
     * @param state empty on a worker, which learns of other services from the specs in its assignments
     */
    static void requireUnambiguous(String name, List<ServiceSpec> local, Optional<ClusterState> state)
            throws AmbiguousName {
        var services = new TreeSet<String>();
        local.forEach(spec -> services.add(spec.name()));
        local.forEach(spec -> SharedNames.otherService(spec, name).ifPresent(services::add));
        state.ifPresent(known -> known.services()
                .values()
                .filter(service -> !service.removing())
                .flatMap(service -> known.specs().get(service.spec()).stream())
                .filter(spec -> ComposeIdentity.hasContainerNamed(spec, name))
                .forEach(spec -> services.add(spec.name())));
        if (services.size() > 1) {
            throw new AmbiguousName("several services have a container named " + name + " ("
                    + String.join(", ", services) + "); use the container's ID, or a name such as PROJECT-SERVICE-1");
        }
    }
}
