package io.stackctl.node.control.session;

import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Desired;
import io.stackctl.cluster.ServiceId;
import io.stackctl.cluster.ServiceLogins;
import io.stackctl.node.control.request.LoginVault;
import io.stackctl.spec.Immutable;
import io.stackctl.view.DesiredNodeState;
import io.stackctl.wire.proto.Assignments;
import io.stackctl.wire.proto.RegistryLoginMessage;
import java.util.SortedMap;
import java.util.TreeMap;

/** Selects the registry credentials for a node: those of the services that have a task to run there. */
public final class AssignedLogins {
    private AssignedLogins() {}

    /** Returns the credentials, still encrypted. */
    public static SortedMap<ServiceId, ServiceLogins> of(ClusterState state, DesiredNodeState nodeState) {
        if (state.logins().isEmpty()) {
            return Immutable.emptyMap();
        }
        var logins = new TreeMap<ServiceId, ServiceLogins>();
        for (var task : nodeState.tasks().values()) {
            if (task.desired().compareTo(Desired.SHUTDOWN) < 0) {
                state.logins().get(task.key().service()).ifPresent(found -> logins.put(found.service(), found));
            }
        }
        return logins;
    }

    /** Adds the complete set of credentials to the message, replacing those that the node has. */
    static void add(Assignments.Builder message, SortedMap<ServiceId, ServiceLogins> byService, ClusterState state) {
        message.setLoginsChanged(true);
        if (byService.isEmpty()) {
            return;
        }
        var vault = LoginVault.of(state);
        for (var logins : byService.values()) {
            var service = state.services()
                    .get(logins.service())
                    .orElseThrow(() -> new IllegalStateException("a service with tasks must be in the cluster state"));
            logins.registries()
                    .forEach((registry, login) -> message.addLogins(RegistryLoginMessage.newBuilder()
                            .setServiceId(logins.service().value())
                            .setRegistry(registry)
                            .setLogin(vault.open(state, service.name(), registry, login)
                                    .encoded())));
        }
    }
}
