package io.stackctl.node.agent;

import io.stackctl.node.agent.task.EngineWatch;
import io.stackctl.node.agent.task.StaleImageCheck;
import io.stackctl.node.agent.task.TaskContainer;
import io.stackctl.node.agent.task.TaskRunner;
import io.stackctl.node.docker.image.Images;
import io.stackctl.spec.project.SharedNamespaces;
import io.stackctl.view.TaskAssignment;
import java.util.List;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Wakes the task runners affected by an engine event. */
final class RunnerSignals implements EngineWatch.Listener {
    private final Supplier<List<TaskRunner>> runners;
    private final Images images;
    private volatile Runnable onNetworkLoss = () -> {};
    private volatile Runnable onReassignedStart = () -> {};

    RunnerSignals(Supplier<List<TaskRunner>> runners, Images images) {
        this.runners = runners;
        this.images = images;
    }

    void onNetworkLoss(Runnable callback) {
        onNetworkLoss = callback;
    }

    void onReassignedStart(Runnable callback) {
        onReassignedStart = callback;
    }

    @Override
    public void taskChanged(String task) {
        find(task).forEach(TaskRunner::checkSoon);
    }

    @Override
    public boolean belongsToTask(String container) {
        return runners.get().stream().anyMatch(runner -> runner.container().hasId(container));
    }

    @Override
    public void disconnected(String container) {
        signal(runner -> runner.container().hasId(container));
    }

    @Override
    public void terminating(String container) {
        runners.get().stream()
                .map(TaskRunner::container)
                .filter(candidate -> candidate.hasId(container))
                .forEach(TaskContainer::markTerminated);
    }

    @Override
    public void started(String task) {
        find(task).forEach(runner -> {
            runner.container().markStarted();
            runner.manualStop().onStarted();
            if (runner.instructions().assignment().origin().isPresent()) {
                onReassignedStart.run();
            }
        });
        // A container that was restarted has new namespaces.
        signal(runner ->
                !SharedNamespaces.of(runner.instructions().assignment().spec()).isEmpty());
    }

    /** The runners that use a container with this task label. A hook's container has the ID of the task that runs it. */
    private Stream<TaskRunner> find(String label) {
        return runners.get().stream().filter(runner -> {
            TaskAssignment task = runner.instructions().assignment();
            return task.containerTask().equals(label)
                    || task.key().task().value().equals(label);
        });
    }

    @Override
    public void imagesChanged() {
        images.onNamesChanged();
        signal(runner -> StaleImageCheck.isUnpinned(runner.instructions().assignment()));
    }

    @Override
    public void networksChanged() {
        onNetworkLoss.run();
    }

    @Override
    public void anythingChanged() {
        signal(_ -> true);
    }

    private void signal(Predicate<TaskRunner> affected) {
        runners.get().stream().filter(affected).forEach(TaskRunner::checkSoon);
    }
}
