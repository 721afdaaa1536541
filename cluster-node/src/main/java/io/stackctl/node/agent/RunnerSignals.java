package io.stackctl.node.agent;

import io.stackctl.node.agent.task.EngineWatch;
import io.stackctl.node.agent.task.StaleImageCheck;
import io.stackctl.node.agent.task.TaskContainer;
import io.stackctl.node.agent.task.TaskRunner;
import io.stackctl.node.docker.image.Images;
import io.stackctl.spec.project.SharedNamespaces;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** Wakes the task runners affected by an engine event. */
final class RunnerSignals implements EngineWatch.Listener {
    private final Consumer<String> signalTask;
    private final Supplier<List<TaskRunner>> runners;
    private final Images images;
    private volatile Runnable onNetworkLoss = () -> {};

    RunnerSignals(Consumer<String> signalTask, Supplier<List<TaskRunner>> runners, Images images) {
        this.signalTask = signalTask;
        this.runners = runners;
        this.images = images;
    }

    void onNetworkLoss(Runnable callback) {
        onNetworkLoss = callback;
    }

    @Override
    public void taskChanged(String task) {
        signalTask.accept(task);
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
        find(task).ifPresent(runner -> {
            runner.container().markStarted();
            runner.manualStop().onStarted();
        });
        // A container that was restarted has new namespaces.
        signal(runner ->
                !SharedNamespaces.of(runner.instructions().assignment().spec()).isEmpty());
    }

    private Optional<TaskRunner> find(String task) {
        return runners.get().stream()
                .filter(runner ->
                        runner.instructions().assignment().key().task().value().equals(task))
                .findFirst();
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
