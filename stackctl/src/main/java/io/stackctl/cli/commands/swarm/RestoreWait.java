package io.stackctl.cli.commands.swarm;

import io.stackctl.cli.client.ClusterClient;
import io.stackctl.cli.client.DisasterRecoveryClient;
import io.stackctl.cli.client.connection.ClusterException;
import io.stackctl.cli.client.state.BackupOverview;
import io.stackctl.cli.framework.CommandContext;
import io.stackctl.cli.framework.ExitCode;
import io.stackctl.cli.framework.Interruption;
import io.stackctl.cli.framework.Limits;
import io.stackctl.cli.output.Durations;
import io.stackctl.cluster.Node;
import io.stackctl.cluster.Phase;
import io.stackctl.report.ServiceHealth;
import io.stackctl.report.ServiceState;
import io.stackctl.rollout.ServiceVerdict;
import io.stackctl.spec.AnonymousVolumes;
import io.stackctl.spec.MountSpec;
import io.stackctl.spec.ServiceSpec;
import io.stackctl.volume.VolumeMount;
import io.stackctl.wire.retry.Deadline;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** After a cluster is restored, waits until its volumes are restored and its services are running. */
final class RestoreWait {
    static final String FOLLOW_HINT =
            "The restore continues in the cluster. Follow it with: stackctl backup status, and stackctl service ls";

    private static final Duration POLL_INTERVAL = Duration.ofMillis(500);

    /**
     * How long a task status from the backup is treated as stale. After that time, the task's node has either corrected
     * the status or been marked down.
     */
    private static final Duration STALE_STATUS_PERIOD = Duration.ofMinutes(1);

    private final CommandContext context;
    private final ClusterClient client;
    private final Instant takenAt;
    private final List<String> missingVolumes;
    private final Optional<Duration> timeout;
    private final Deadline staleStatusDeadline = Deadline.after(STALE_STATUS_PERIOD);
    private Deadline deadline;
    private Set<String> printed = Set.of();

    RestoreWait(
            CommandContext context,
            ClusterClient client,
            DisasterRecoveryClient.RestoreResult restored,
            Optional<Duration> timeout) {
        this.context = context;
        this.client = client;
        this.takenAt = restored.metadata().takenAt();
        this.missingVolumes = restored.missingVolumes();
        this.timeout = timeout;
        this.deadline =
                Deadline.after(Optional.of(timeout.orElse(Limits.WAIT_TIMEOUT)).filter(Duration::isPositive));
    }

    ExitCode run() throws ClusterException, InterruptedException {
        try (var _ = new Interruption(() -> context.printNotice("\ninterrupted. " + FOLLOW_HINT))) {
            do {
                try {
                    var outcome = poll();
                    if (outcome.isPresent()) {
                        return outcome.get();
                    }
                } catch (ClusterException failure) {
                    // Managers join during the wait, so the leader may change.
                    if (failure.reason() != ClusterException.Reason.TRY_AGAIN
                            && failure.reason() != ClusterException.Reason.TIMEOUT) {
                        throw failure;
                    }
                    printChanges(List.of("waiting for the managers: " + failure.getMessage()));
                }
                Thread.sleep(deadline.atMost(POLL_INTERVAL));
            } while (!deadline.hasExpired());
        }
        context.printNotice("timeout after " + Durations.brief(timeout.orElse(Limits.WAIT_TIMEOUT)) + ":\n  "
                + String.join("\n  ", printed) + "\n" + FOLLOW_HINT);
        return ExitCode.TIMEOUT;
    }

    private Optional<ExitCode> poll() throws ClusterException, InterruptedException {
        var restores = client.backups().describe().restores();
        if (restores.stream().allMatch(BackupOverview.Restore::noBackup)) {
            return pollServices(restores);
        }
        if (timeout.isEmpty() && !restores.stream().allMatch(BackupOverview.Restore::stalled)) {
            deadline = Deadline.after(Limits.WAIT_TIMEOUT);
        }
        printChanges(summarize(restores));
        return Optional.empty();
    }

    /** One line for each cause of a wait, and one for all unfinished restores. */
    private static List<String> summarize(List<BackupOverview.Restore> restores) {
        var byCause = new TreeMap<String, List<BackupOverview.Restore>>();
        restores.stream()
                .filter(BackupOverview.Restore::stalled)
                .forEach(restore -> byCause.computeIfAbsent(restore.error(), _ -> new ArrayList<>())
                        .add(restore));
        var lines = new ArrayList<String>();
        for (var group : byCause.values()) {
            lines.add(group.getFirst().text() + (group.size() > 1 ? " (and " + (group.size() - 1) + " more)" : ""));
        }
        long running = restores.stream().filter(restore -> !restore.stalled()).count();
        if (running > 0) {
            long waiting = restores.size() - running;
            lines.add("volume copies left to restore: " + restores.size()
                    + (waiting > 0 ? " (" + waiting + " waiting)" : ""));
        }
        return lines;
    }

    private Optional<ExitCode> pollServices(List<BackupOverview.Restore> withoutBackup)
            throws ClusterException, InterruptedException {
        var lostVolumes =
                withoutBackup.stream().map(BackupOverview.Restore::volume).collect(Collectors.toSet());
        var lines = new ArrayList<>(summarize(withoutBackup));
        var response = client.tasks(Optional.empty(), List.of());
        var now = context.clock().instant();
        var failed = new ArrayList<String>();
        boolean waiting = false;
        for (var service : response.services()) {
            var verdict = service.verdict(response.nodes(), now);
            if (service.service().stopped() || service.spec().mode().job()) {
                // No task of such a service shows that its data is missing.
                if (mountsMissingData(service.spec())) {
                    failed.add(service.name());
                }
                continue;
            }
            // A global service can look converged, because it has no task for a node that is gone.
            boolean lacksData =
                    VolumeMount.of(service.spec()).stream().anyMatch(mount -> lostVolumes.contains(mount.name()));
            boolean settled = verdict.isUpOrIdle() || service.service().removing();
            if (!lacksData && settled && hasFreshStatus(service, response.nodes())) {
                continue;
            }
            var reason = ServiceHealth.of(service, response.nodes(), now).reason();
            lines.add("service " + service.name() + " is not running yet" + (reason.isEmpty() ? "" : ": " + reason));
            if ((verdict instanceof ServiceVerdict.Blocked(var task) && !task.alive()) || lacksData) {
                failed.add(service.name());
            } else {
                waiting = true;
            }
        }
        printChanges(lines);
        if (waiting) {
            return Optional.empty();
        }
        boolean allStopped = !response.services().isEmpty()
                && response.services().stream()
                        .allMatch(service -> service.service().stopped());
        String complete = allStopped
                ? "The restore is complete. Every service is stopped; start those that you need with: stackctl start SERVICE"
                : "The restore is complete, and the services are running.";
        context.printNotice(
                failed.isEmpty()
                        ? complete
                        : "The cluster is restored, but these services cannot start: " + String.join(", ", failed)
                                + ". Show the causes with: stackctl doctor");
        return Optional.of(failed.isEmpty() ? ExitCode.SUCCESS : ExitCode.FAILED);
    }

    private boolean mountsMissingData(ServiceSpec spec) {
        return VolumeMount.of(spec).stream().anyMatch(mount -> missingVolumes.contains(mount.name()))
                || spec.container().mounts().stream()
                        .anyMatch(mount -> mount instanceof MountSpec.Bind bind
                                && missingVolumes.contains(AnonymousVolumes.normalizePath(bind.source())));
    }

    /**
     * Whether the status of the running tasks is current. The restored state shows them as they were when the backup
     * was taken.
     */
    private boolean hasFreshStatus(ServiceState service, List<Node> nodes) {
        if (nodes.stream().noneMatch(node -> node.status().state() == Node.State.READY)) {
            // A global service has no tasks yet.
            return false;
        }
        var alive = service.tasks().stream()
                .filter(task -> task.alive() && task.occupiesSlot())
                .toList();
        return alive.stream()
                .allMatch(task -> task.phase() != Phase.RUNNING
                        || ((staleStatusDeadline.hasExpired()
                                        || task.status().at().isAfter(takenAt))
                                && nodes.stream()
                                        .anyMatch(node -> node.status().state() == Node.State.READY
                                                && task.node().equals(Optional.of(node.id())))));
    }

    private void printChanges(List<String> lines) {
        lines.stream().filter(line -> !printed.contains(line)).forEach(context::printNotice);
        printed = new LinkedHashSet<>(lines);
    }
}
