package io.stackctl.simulation.engine;

import io.stackctl.cluster.Phase;
import io.stackctl.cluster.Slot;
import io.stackctl.cluster.reason.ListeningPorts;
import io.stackctl.spec.Lease;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** The actual state of a task's container, which may differ from the cluster's view. */
public final class Container {
    public final Slot slot;
    public final Optional<Lease> lease;
    public Phase phase = Phase.ACCEPTED;
    boolean starting;
    public boolean stopping;
    public boolean survivedKill;
    /** The process exited while the engine was unresponsive, so its exit status is unknown. */
    boolean gone;
    /** The node was marked down while the container ran, so the cluster may have started a replacement. */
    public boolean abandoned;

    /** The ports that the program has opened. */
    Set<Integer> openPorts = Set.of();
    /** The ports that the program has opened on the loopback interface. */
    Set<Integer> loopbackPorts = Set.of();
    /** The ports that the program has opened only for IPv6, which no client uses. */
    Set<Integer> ipv6OnlyPorts = Set.of();
    /** The containers that have joined this one's network namespace. */
    final List<Container> sidecars = new ArrayList<>();
    /** What the agent last observed of them. */
    ListeningPorts reportedPorts = ListeningPorts.UNKNOWN;

    /** Present from the container's creation, if its program writes and has a mount for that. */
    public Optional<TaskFiles> files = Optional.empty();

    Container(Slot slot, Optional<Lease> lease) {
        this.slot = slot;
        this.lease = lease;
    }

    boolean listensOn(int port) {
        return holdsPorts() && (openPorts.contains(port) || sidecars.stream().anyMatch(other -> other.listensOn(port)));
    }

    /** A program closes its ports as soon as it gets the stop signal. */
    boolean holdsPorts() {
        return live() && !stopping;
    }

    boolean ended() {
        return phase.terminal();
    }

    /** Returns whether the container has a running process. */
    public boolean live() {
        return !gone && (phase == Phase.STARTING || phase == Phase.RUNNING);
    }
}
