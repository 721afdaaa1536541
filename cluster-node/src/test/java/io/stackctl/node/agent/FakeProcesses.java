package io.stackctl.node.agent;

import io.stackctl.fixtures.node.FakeRuntime;
import io.stackctl.node.agent.process.OpenPorts;
import io.stackctl.node.agent.process.Processes;
import io.stackctl.node.docker.ContainerState;
import io.stackctl.node.docker.ContainerState.Condition;
import io.stackctl.node.docker.Labels;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** The processes of a fake engine. A process exists as long as the engine lists its container as running. */
record FakeProcesses(FakeRuntime engine, Supplier<Optional<OpenPorts>> ports, List<String> hungUp)
        implements Processes {
    @Override
    public Optional<ProcessIdentity> mainProcess(ContainerState container) {
        return container.label(Labels.TASK).map(task -> new ProcessIdentity(1, task));
    }

    @Override
    public boolean isAlive(ProcessIdentity process) {
        return engine.of(process.startTime())
                .filter(state -> state.condition() == Condition.RUNNING)
                .isPresent();
    }

    @Override
    public boolean hasNoProcess(String container) {
        return false;
    }

    @Override
    public void hangUp(String container, long pid) {
        hungUp.add(container + " " + pid);
    }

    @Override
    public Optional<OpenPorts> openPorts(ContainerState container) {
        return ports.get();
    }

    @Override
    public boolean runsIn(String container, long pid) {
        return true;
    }
}
