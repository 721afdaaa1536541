package io.stackctl.node.agent.task;

import io.stackctl.node.agent.process.Processes;
import io.stackctl.node.docker.ContainerCommand;
import io.stackctl.node.docker.ContainerOperations;
import io.stackctl.node.docker.HealthProbe;
import io.stackctl.node.docker.RuntimeFailure;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Runs a container's health check once, on a thread of its own. The engine's health status is not affected. */
final class HealthProbeRun {
    sealed interface Result {}

    record Passed() implements Result {}

    /** {@code output} is the end of what the check printed. It is absent if the engine could not run the check. */
    record Failed(Optional<String> output) implements Result {}

    /** The engine cannot kill the check's process, which may therefore still run. */
    record TimedOut() implements Result {}

    private volatile Optional<Result> result = Optional.empty();

    private HealthProbeRun() {}

    /** {@code whenDone} is called on the run's thread once it has a result. */
    static HealthProbeRun start(
            HealthProbe probe, ContainerOperations container, Processes processes, Runnable whenDone) {
        var run = new HealthProbeRun();
        Thread.ofVirtual().name("health-check").start(() -> {
            run.result = Optional.of(execute(probe, container, processes));
            whenDone.run();
        });
        return run;
    }

    /** Empty while the check runs. */
    Optional<Result> result() {
        return result;
    }

    /** As for the engine's own checks, the user, directory and environment are the container's. */
    private static Result execute(HealthProbe probe, ContainerOperations container, Processes processes) {
        var config =
                new ContainerCommand.ExecConfig(probe.command(), List.of(), "", "", Optional.empty(), false, false);
        try (ContainerCommand command = container.exec(config)) {
            var reading = new FutureTask<>(() -> read(command));
            Thread.ofVirtual().name("health-check-output").start(reading);
            try {
                return reading.get(probe.timeout().toNanos(), TimeUnit.NANOSECONDS);
            } catch (TimeoutException _) {
                hangUp(command, processes);
                return new TimedOut();
            }
        } catch (RuntimeFailure | ExecutionException | InterruptedException _) {
            return new Failed(Optional.empty());
        }
    }

    private static Result read(ContainerCommand command) throws RuntimeFailure, InterruptedException {
        var output = new HookOutput();
        for (var chunk = command.next(); chunk.isPresent(); chunk = command.next()) {
            output.add(chunk.get().bytes());
        }
        return command.exitCode() == 0 ? new Passed() : new Failed(Optional.of(output.text()));
    }

    private static void hangUp(ContainerCommand command, Processes processes) {
        try {
            command.process().ifPresent(process -> processes.hangUp(process.container(), process.pid()));
        } catch (RuntimeFailure _) {
            // The process ends with its container at the latest.
        }
    }
}
