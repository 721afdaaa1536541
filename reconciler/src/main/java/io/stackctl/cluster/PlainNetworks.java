package io.stackctl.cluster;

import io.stackctl.spec.NetworkSpec;
import java.util.List;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Finds the networks that are not encrypted, although their specs do not ask for plain text. */
public final class PlainNetworks {
    private PlainNetworks() {}

    /** Those that a service or a standalone container uses. A replaced network remains for rollbacks, but is idle. */
    public static List<Network> inUse(ClusterState state) {
        List<Network> plain = all(state).toList();
        if (plain.isEmpty()) {
            return plain;
        }
        var names = new TreeSet<String>();
        state.services()
                .values()
                .filter(service -> !service.removing())
                .forEach(service ->
                        state.spec(service).networks().forEach(attachment -> names.add(attachment.network())));
        var attached = new TreeSet<NetworkId>();
        for (Node node : state.nodes()) {
            node.description().attached().forEach(container -> attached.add(container.network()));
        }
        return plain.stream()
                .filter(network -> names.contains(network.name()) || attached.contains(network.id()))
                .toList();
    }

    /**
     * The changes that go with the removal of a node. They record which networks already cross public addresses, so that
     * the server that replaces the node does not count as the first to expose them.
     */
    public static List<Change> recordExposure(ClusterState state) {
        if (!PublicAddresses.areCrossed(state)) {
            return List.of();
        }
        return all(state)
                .filter(network -> !network.exposed())
                .<Change>map(network -> new Change.PutNetwork(network.markedAsExposed()))
                .toList();
    }

    private static Stream<Network> all(ClusterState state) {
        return state.networks()
                .values()
                .filter(network -> !network.removing()
                        && network.spec().spansNodes()
                        && !network.spec().declinesEncryption()
                        && !network.name().equals(NetworkSpec.INGRESS)
                        && !NetworkEncryption.of(state, network));
    }
}
