package io.stackctl.node.docker.network;

import io.stackctl.node.docker.ContainerDefinition;
import io.stackctl.node.docker.EngineLimits;
import io.stackctl.node.docker.Labels;
import io.stackctl.node.docker.Owner;
import io.stackctl.node.docker.RuntimeFailure;
import io.stackctl.node.docker.TaskInterface;
import io.stackctl.node.docker.container.ContainerRequest;
import io.stackctl.node.docker.http.EngineCall;
import io.stackctl.node.docker.http.EngineHttp;
import io.stackctl.spec.Immutable;
import io.stackctl.spec.Ipv4Address;
import java.util.ArrayList;
import java.util.List;

/**
 * Finds tasks whose MAC address the engine chose. Newer engines ignore the requested MAC address if a network is
 * connected after the container was created, which the first stackctl release did, and which a reassignment does.
 */
public final class LegacyMacInterfaces {
    private final EngineHttp http;
    private final Owner owner;

    /** Only a reassignment adds such a task, so the engine is otherwise not queried once the last has ended. */
    private volatile boolean noneLeft;

    public LegacyMacInterfaces(EngineHttp http, Owner owner) {
        this.http = http;
        this.owner = owner;
    }

    public List<TaskInterface> find(boolean reassigned) throws RuntimeFailure {
        if (noneLeft && !reassigned) {
            return List.of();
        }
        var call = EngineCall.get("containers", "json")
                .with("all", true)
                .with("filters", Labels.filter(ContainerRequest.object(), owner))
                .withTimeout(EngineLimits.DESCRIBE_TIMEOUT);
        var found = new ArrayList<TaskInterface>();
        boolean unstarted = false;
        for (var container : http.call(call)) {
            unstarted |= container.path("State").asString("").equals("created");
            var task = container.path("Labels").path(Labels.TASK).asString("");
            for (var network :
                    container.path("NetworkSettings").path("Networks").properties()) {
                var mac = network.getValue().path("MacAddress").asString("");
                Ipv4Address.parse(network.getValue().path("IPAddress").asString(""))
                        .filter(address -> hasLegacyMac(network.getKey(), address, mac))
                        .ifPresent(address -> found.add(new TaskInterface(task, address, mac)));
            }
        }
        noneLeft = found.isEmpty() && !unstarted;
        return List.copyOf(found);
    }

    /** Ignores the engine's default bridge, which is not connected to other nodes. */
    private static boolean hasLegacyMac(String network, Ipv4Address address, String mac) {
        var expected = new ContainerDefinition.Endpoint(network, address, Immutable.emptyMap()).mac();
        return !network.equals("bridge") && !mac.isEmpty() && !mac.equalsIgnoreCase(expected);
    }
}
