package io.stackctl.view;

import java.util.List;

/**
 * The part of the desired node state that all nodes on a network share. Computed once, regardless of the number of
 * nodes.
 *
 * @param zones the DNS zone of each network
 * @param frontends the published ports of all services, in the order in which they are sent to nodes
 * @param endpoints the node that hosts each task address
 * @param nodes the network paths between nodes
 * @param services the tasks behind each virtual IP
 */
public record SharedNodeState(
        Zones zones, List<Frontend> frontends, Endpoints endpoints, TransitNodes nodes, ServiceAddresses services) {
    public SharedNodeState {
        frontends = List.copyOf(frontends);
    }
}
