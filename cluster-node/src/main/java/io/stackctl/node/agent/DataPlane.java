package io.stackctl.node.agent;

import io.stackctl.node.docker.JoinedContainer;
import io.stackctl.node.docker.TaskInterface;
import io.stackctl.node.rules.FirewallFaults;
import io.stackctl.spec.Ipv4Address;
import io.stackctl.spec.PortSpec;
import io.stackctl.view.NodePicture;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/** The names and published ports of a node. */
public interface DataPlane {
    /**
     * Serves what the picture says; when this returns, no traffic goes by an older one.
     *
     * @throws IOException something could not be had, such as a port; what can be served is served all the same
     */
    void follow(NodePicture picture) throws IOException, InterruptedException;

    /** The same with what was kept on disk, until a manager says what holds now. */
    default void resume(NodePicture kept) throws IOException, InterruptedException {
        follow(kept);
    }

    /**
     * Who is on networks of the cluster here now with a hardware address that may be any.
     *
     * @param containers all that are no tasks
     */
    default void joined(List<JoinedContainer> containers, List<TaskInterface> tasks) {}

    /**
     * Whether that node answers to encrypted packets; empty when this one shares no encrypted network with it.
     *
     * @param other its address on the transit
     */
    default Optional<Boolean> encryptedWay(Ipv4Address other) {
        return Optional.empty();
    }

    /** The other program that has this published port here, as one line for the user. */
    default Optional<String> holder(PortSpec port) {
        return Optional.empty();
    }

    /** {@code tunnelPort}: UDP; empty when no other node sends there. */
    default FirewallFaults firewallFaults(Optional<Integer> tunnelPort) {
        return FirewallFaults.NONE;
    }
}
