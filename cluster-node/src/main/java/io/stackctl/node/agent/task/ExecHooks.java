package io.stackctl.node.agent.task;

import io.stackctl.node.docker.ContainerCommand;
import io.stackctl.node.docker.ContainerOperations;
import io.stackctl.node.docker.RuntimeFailure;
import io.stackctl.spec.Hooks.Hook;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/** Runs hooks in a task's container, in order, on a thread of its own so that a hook that hangs cannot block the task. */
final class ExecHooks {
    private final CountDownLatch ended = new CountDownLatch(1);
    private volatile Optional<String> failure = Optional.empty();
    private volatile Optional<ContainerCommand> current = Optional.empty();
    private volatile boolean abandoned;

    private ExecHooks() {}

    /**
     * Starts the hooks. The first one that fails ends the run.
     *
     * @param key the compose key, for messages
     * @param whenDone called on the hooks' thread after the run has ended
     */
    static ExecHooks start(String key, List<Hook> hooks, ContainerOperations container, Runnable whenDone) {
        var run = new ExecHooks();
        Thread.ofVirtual().name(key).start(() -> {
            try {
                for (int index = 0; index < hooks.size() && run.failure.isEmpty() && !run.abandoned; index++) {
                    run.failure = run.execute(key + " hook " + (index + 1), hooks.get(index), container);
                }
            } finally {
                run.ended.countDown();
                whenDone.run();
            }
        });
        return run;
    }

    private Optional<String> execute(String title, Hook hook, ContainerOperations container) {
        var options = new ContainerCommand.ExecConfig(
                hook.command(),
                hook.environment(),
                hook.user().orElse(""),
                hook.workingDirectory().orElse(""),
                Optional.empty(),
                false,
                hook.privileged());
        try (var command = container.exec(options)) {
            current = Optional.of(command);
            if (abandoned) {
                return Optional.empty();
            }
            var output = new HookOutput();
            for (var chunk = command.next(); chunk.isPresent(); chunk = command.next()) {
                output.add(chunk.get().bytes());
            }
            int code = abandoned ? 0 : command.exitCode();
            return code == 0 ? Optional.empty() : Optional.of(output.failure(title, code));
        } catch (RuntimeFailure runtimeFailure) {
            return Optional.of("cannot run " + title + ": " + runtimeFailure.text());
        } catch (InterruptedException _) {
            return Optional.of(title + " was interrupted");
        }
    }

    boolean done() {
        return ended.getCount() == 0;
    }

    /** Returns whether the run ended in time. */
    boolean await(Duration limit) throws InterruptedException {
        return ended.await(limit.toNanos(), TimeUnit.NANOSECONDS);
    }

    Optional<String> failure() {
        return failure;
    }

    /** Starts no further hook. The engine cannot kill the current one, which ends with the container. */
    void abandon() {
        abandoned = true;
        current.ifPresent(ContainerCommand::close);
    }
}
