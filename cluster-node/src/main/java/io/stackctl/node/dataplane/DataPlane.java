package io.stackctl.node.dataplane;

import io.stackctl.node.dataplane.rules.BlockedPort;
import io.stackctl.node.dataplane.rules.FirewallFaults;
import io.stackctl.node.docker.StandaloneAttachment;
import io.stackctl.node.docker.TaskInterface;
import io.stackctl.spec.Ipv4Address;
import io.stackctl.spec.PortSpec;
import io.stackctl.view.DesiredNodeState;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/** A node's DNS, load balancing and published ports. */
public interface DataPlane {
    /**
     * Applies the desired node state. After this returns, no traffic is routed by an older state.
     *
     * @throws IOException if a resource such as a port is unavailable; everything else is still applied
     */
    void apply(DesiredNodeState nodeState) throws IOException, InterruptedException;

    /** Applies the state saved on disk, until a manager sends the current state. */
    default void resume(DesiredNodeState saved) throws IOException, InterruptedException {
        apply(saved);
    }

    /**
     * Updates the list of local containers that are attached to cluster networks and may have arbitrary MAC addresses.
     *
     * @param containers all attached containers that are not tasks
     */
    default void updateAttachments(List<StandaloneAttachment> containers, List<TaskInterface> tasks) {}

    /**
     * Returns whether another node responds to encrypted packets; empty if the nodes share no encrypted network.
     *
     * @param other the other node's address on the transit network
     */
    default Optional<Boolean> respondsEncrypted(Ipv4Address other) {
        return Optional.empty();
    }

    /** Describes, in one line for the user, the other process that occupies this published port. */
    default Optional<String> portOwner(PortSpec port) {
        return Optional.empty();
    }

    /**
     * Returns the problems found in the host's firewall. {@code tunnelPort} is the UDP port of the overlay tunnel, or
     * empty if no other node sends to it.
     */
    default FirewallFaults firewallFaults(Optional<Integer> tunnelPort) {
        return FirewallFaults.NONE;
    }

    /** Returns those of the routing mesh ports that the host's firewall closes to clients. */
    default List<BlockedPort> blockedPorts(List<PortSpec> ports) {
        return List.of();
    }
}
