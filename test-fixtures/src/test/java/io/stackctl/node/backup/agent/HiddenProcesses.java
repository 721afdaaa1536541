package io.stackctl.node.backup.agent;

import io.stackctl.node.agent.process.OpenPorts;
import io.stackctl.node.agent.process.Processes;
import io.stackctl.node.docker.ContainerState;
import java.util.Optional;

/** What a daemon outside the engine's PID namespace sees of the containers' processes. */
final class HiddenProcesses implements Processes {
    @Override
    public Optional<ProcessIdentity> mainProcess(ContainerState container) {
        return Optional.empty();
    }

    @Override
    public boolean isAlive(ProcessIdentity process) {
        return false;
    }

    @Override
    public boolean hasNoProcess(String container) {
        return false;
    }

    @Override
    public Optional<OpenPorts> openPorts(ContainerState container) {
        return Optional.empty();
    }

    @Override
    public boolean runsIn(String container, long pid) {
        return false;
    }

    @Override
    public void hangUp(String container, long pid) {
        // There is no process to signal.
    }
}
