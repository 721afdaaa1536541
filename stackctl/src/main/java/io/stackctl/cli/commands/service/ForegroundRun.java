package io.stackctl.cli.commands.service;

import io.stackctl.cli.client.ClusterClient;
import io.stackctl.cli.client.RemoteRun;
import io.stackctl.cli.client.connection.ClusterException;
import io.stackctl.cli.framework.CommandContext;
import io.stackctl.cli.framework.CommandException;
import io.stackctl.cli.framework.Interruption;
import io.stackctl.cli.framework.Limits;
import io.stackctl.cluster.Task;
import io.stackctl.spec.ServiceSpec;
import java.util.List;

/** Follows a one-off service from its creation to its removal. */
final class ForegroundRun {
    private final ClusterClient client;
    private final ServiceSpec spec;
    private final String service;
    private final ProcessStreams streams;
    private final RunWatch watch;
    private volatile boolean remove;

    /** {@code service} is the ID of the service that was created from {@code spec}. */
    ForegroundRun(
            CommandContext context,
            ClusterClient client,
            ServiceSpec spec,
            String service,
            ProcessStreams streams,
            boolean remove) {
        this.client = client;
        this.spec = spec;
        this.service = service;
        this.streams = streams;
        this.watch = new RunWatch(context, client, service);
        this.remove = remove;
    }

    /** Returns the exit code. */
    int follow() throws CommandException, ClusterException, InterruptedException {
        var interruption = new Interruption(this::cleanUp);
        try {
            Task task = watch.await(current -> current.phase().started());
            return endedWithoutRunning(task) ? watch.outcome(task) : attach(task);
        } finally {
            cleanUp();
            interruption.close();
        }
    }

    private static boolean endedWithoutRunning(Task task) {
        return OneOffTask.isFinished(task) && task.status().exitCode().isEmpty();
    }

    private int attach(Task task) throws CommandException, ClusterException, InterruptedException {
        try (RemoteRun remote = client.containers().run(task.id().value(), streams.size())) {
            try {
                remote.awaitStart();
            } catch (ClusterException failure) {
                throw failure.reason() == ClusterException.Reason.REFUSED
                        ? CommandException.error(String.valueOf(failure.getMessage()))
                        : brokenStream(failure);
            }
            return relay(remote);
        }
    }

    private int relay(RemoteRun remote) throws CommandException, ClusterException, InterruptedException {
        int code;
        try (var signals = new SignalForwarding(remote, spec.container().stopGrace())) {
            code = streams.relay(remote, Limits.MAX_DISCARDED_BYTES)
                    .orElseThrow(() -> CommandException.error("stdout was closed before the command finished"));
            if (signals.requestedExit()) {
                return code;
            }
        } catch (ClusterException failure) {
            throw brokenStream(failure);
        }
        Task task = watch.awaitFinalStatus();
        if (!OneOffTask.isFinished(task)) {
            throw CommandException.error("the command exited with code " + code
                    + ", but its node has not reported whether it finished or was stopped");
        }
        if (!spec.container().command().hooks().isEmpty()) {
            task.status().warnings().forEach(watch::warn);
        }
        return watch.outcome(task);
    }

    /** Keeps the service, because removing it could interrupt a migration. */
    private CommandException brokenStream(ClusterException cause) {
        remove = false;
        return CommandException.error(
                "lost the connection to the command, so its input and output are incomplete: " + cause.getMessage()
                        + "\nIt may still be running. Check with: stackctl service ps " + spec.name()
                        + "\nRemove it with: stackctl service rm " + spec.name());
    }

    /** Also called when the user interrupts the command. */
    private void cleanUp() {
        if (!remove) {
            return;
        }
        try {
            client.removeServices(List.of(service));
        } catch (ClusterException failure) {
            watch.warn("could not remove the one-off service (run stackctl service rm " + service + "): "
                    + failure.getMessage());
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
    }
}
