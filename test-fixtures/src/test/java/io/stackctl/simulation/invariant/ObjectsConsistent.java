package io.stackctl.simulation.invariant;

import io.stackctl.cluster.Change;
import io.stackctl.cluster.ClusterState;
import io.stackctl.simulation.engine.World;
import io.stackctl.spec.ServiceSpec;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;

/** No two services share a name or a published port, and nothing that a service or a wanted task uses is removed. */
public final class ObjectsConsistent implements Invariant {
    private ClusterState seen = ClusterState.EMPTY;

    @Override
    @SuppressWarnings("ReferenceEquality") // Unchanged tables are the same object.
    public void committed(World world, List<Change> changes) {
        var state = world.state;
        boolean same = state.services() == seen.services()
                && state.networks() == seen.networks()
                && state.secrets() == seen.secrets()
                && state.configs() == seen.configs();
        seen = state;
        if (same) {
            return;
        }
        var names = new HashSet<String>();
        var ports = new HashSet<Integer>();
        for (var service : state.services()) {
            if (service.removing()) {
                continue;
            }
            Violation.unless(names.add(service.name()), "two services share the name %s", service.name());
            for (var port : service.ports()) {
                Violation.unless(
                        ports.add(port.published().orElseThrow()), "two services share port %s", port.published());
            }
            if (!service.preDeploy()) {
                hasAll(state, state.spec(service));
            }
            for (var task : state.tasks().of(service.id())) {
                if (task.alive() && task.occupiesSlot()) {
                    hasAll(state, state.spec(task.spec()));
                }
            }
        }
    }

    private static void hasAll(ClusterState state, ServiceSpec spec) {
        for (var attachment : spec.networks()) {
            boolean exists = state.networks()
                    .values()
                    .anyMatch(network -> !network.removing() && network.name().equals(attachment.network()));
            Violation.unless(exists, "a network was removed while in use: %s by %s", attachment.network(), spec.name());
        }
        for (var file : spec.container().secrets()) {
            boolean exists =
                    state.secrets().values().anyMatch(secret -> file.version().equals(Optional.of(secret.version())));
            Violation.unless(exists, "a secret was removed while in use: %s by %s", file.name(), spec.name());
        }
        for (var file : spec.container().configs()) {
            boolean exists =
                    state.configs().values().anyMatch(config -> file.version().equals(Optional.of(config.version())));
            Violation.unless(exists, "a config was removed while in use: %s by %s", file.name(), spec.name());
        }
    }
}
