package io.stackctl.schedule;

import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Network;
import io.stackctl.cluster.NetworkEncryption;
import io.stackctl.cluster.NetworkId;
import io.stackctl.spec.LogDriver;
import io.stackctl.spec.MountSpec;
import io.stackctl.spec.NetworkAttachment;
import io.stackctl.spec.NetworkSpec;
import io.stackctl.spec.Placement;
import io.stackctl.spec.Resources;
import io.stackctl.spec.ServiceSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * What a task of one spec requires from its node.
 *
 * @param hostPorts the host ports that it needs exclusively, sorted
 * @param plugins the engine plugins that it needs, as {@code type/name}, excluding built-in plugins
 * @param encrypted its encrypted networks
 */
public record Demand(
        Resources.Reservation reservation,
        Placement placement,
        List<HostPort> hostPorts,
        List<String> plugins,
        List<NetworkId> encrypted) {

    /** stackctl implements this driver itself, so the engine does not need it. */
    private static final String OVERLAY = "overlay";

    public Demand {
        hostPorts = List.copyOf(hostPorts);
        plugins = List.copyOf(plugins);
        encrypted = List.copyOf(encrypted);
    }

    /** The networks that are encrypted, or will be once they span nodes. */
    static List<Network> encrypted(ClusterState state) {
        return state.networks()
                .values()
                .filter(network -> !network.removing())
                .filter(network -> NetworkEncryption.of(state, network))
                .toList();
    }

    /**
     * The requirements of the spec's tasks, given these networks. {@code encrypted} lists the cluster's encrypted
     * networks.
     */
    static Demand of(ServiceSpec spec, List<NetworkSpec> networks, List<Network> encrypted) {
        return new Demand(
                spec.resources().reservation(),
                spec.placement(),
                HostPort.of(spec.ports()),
                plugins(spec, networks),
                encrypted.stream()
                        .filter(network -> spec.networks().stream()
                                .anyMatch(attachment -> attachment.network().equals(network.name())))
                        .map(Network::id)
                        .toList());
    }

    private static List<String> plugins(ServiceSpec spec, List<NetworkSpec> networks) {
        var plugins = new ArrayList<String>();
        for (var mount : spec.container().mounts()) {
            if (mount instanceof MountSpec.Volume volume) {
                volume.driver()
                        .map(MountSpec.Driver::name)
                        .filter(name -> !name.isEmpty() && !name.equals("local"))
                        .ifPresent(name -> plugins.add("Volume/" + name));
            }
        }
        for (var attachment : spec.networks()) {
            driver(attachment, networks).ifPresent(name -> plugins.add("Network/" + name));
        }
        spec.container()
                .logDriver()
                .map(LogDriver::name)
                .filter(name -> !name.isEmpty() && !name.equals("none"))
                .ifPresent(name -> plugins.add("Log/" + name));
        return plugins;
    }

    private static Optional<String> driver(NetworkAttachment attachment, List<NetworkSpec> networks) {
        return networks.stream()
                .filter(network -> network.name().equals(attachment.network()))
                .map(NetworkSpec::driver)
                .filter(driver -> !driver.isEmpty() && !driver.equals(OVERLAY))
                .findFirst();
    }
}
