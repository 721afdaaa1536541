package io.stackctl.node.agent.process;

import io.stackctl.node.docker.ContainerState;
import java.util.Optional;

/** Inspects the host's processes, which works even while the engine is unreachable. */
public interface Processes {
    /**
     * Returns the main process of a running container; empty if it is not visible, for example from another PID
     * namespace.
     */
    Optional<ProcessIdentity> mainProcess(ContainerState container);

    /** Returns whether this exact process is still alive. */
    boolean isAlive(ProcessIdentity process);

    /** Returns whether the container with this ID has no process; false if that cannot be determined. */
    boolean hasNoProcess(String container);

    /** Returns the listening ports of a running container; empty if they cannot be determined. */
    Optional<OpenPorts> openPorts(ContainerState container);

    /** Returns whether the process is visible, belongs to the container with this ID, and has not exited. */
    boolean runsIn(String container, long pid);

    /** Sends SIGHUP to a process, but only if it belongs to the container with this ID. */
    void hangUp(String container, long pid);

    /** A process. {@code startTime} distinguishes it from a later process with the same PID. */
    record ProcessIdentity(long pid, String startTime) {}
}
