package io.stackctl.cli.wait;

import io.stackctl.cli.client.ClusterClient;
import io.stackctl.cli.client.StackFeed;
import io.stackctl.cli.client.connection.ClusterException;
import io.stackctl.cli.framework.CommandContext;
import io.stackctl.cli.framework.ExitCode;
import io.stackctl.cli.framework.Interruption;
import io.stackctl.cli.listing.NodeConditions;
import io.stackctl.cli.listing.OutOfSyncNodes;
import io.stackctl.cli.output.Durations;
import io.stackctl.cli.progress.Limits;
import io.stackctl.cli.progress.ProgressEvent;
import io.stackctl.cli.progress.ProgressPrinter;
import io.stackctl.cluster.Phase;
import io.stackctl.cluster.Stack;
import io.stackctl.cluster.Task;
import io.stackctl.cluster.reason.RolloutCause;
import io.stackctl.plan.PlanStep;
import io.stackctl.release.rollback.Rollbacks;
import io.stackctl.report.Expectation;
import io.stackctl.report.HeldUpdates;
import io.stackctl.report.LastServingTask;
import io.stackctl.report.NextStep;
import io.stackctl.report.PartialStatus;
import io.stackctl.report.RecoveryHints;
import io.stackctl.report.RolloutWaits;
import io.stackctl.report.ServiceState;
import io.stackctl.report.StackStatus;
import io.stackctl.report.Verdict;
import io.stackctl.spec.project.ProjectLifecycle;
import io.stackctl.view.StackPhase;
import io.stackctl.wire.retry.Deadline;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Waits for a deploy or a change to one service. Prints each status as it arrives until {@link Verdict} reports an
 * outcome.
 */
public final class DeployWait {
    /** How long nothing may happen before the wait is explained. */
    private static final Duration STALL_NOTICE_DELAY = Duration.ofSeconds(15);

    private static final Duration RECHECK_INTERVAL = Duration.ofSeconds(1);

    private final CommandContext context;
    private final ClusterClient client;
    private final Awaited awaited;
    private final Expectation expected;
    private final ProgressPrinter printer;
    private final FailureLogs logs;
    private WaitTimeout timeout;
    private Deadline sinceStart = Deadline.after(Optional.empty());
    private boolean startDeferred;
    private boolean timeoutExtended;
    private boolean sawRollout;
    private Deadline stallNotice = Deadline.after(STALL_NOTICE_DELAY);
    private Deadline sinceLastStatus = Deadline.expired();
    private List<String> skippedServices = List.of();
    private final TaskFailures failures = new TaskFailures();
    private Optional<StackStatus> last = Optional.empty();

    public DeployWait(
            CommandContext context,
            ClusterClient client,
            Awaited awaited,
            Expectation expected,
            ProgressPrinter printer,
            WaitTimeout timeout) {
        this.context = context;
        this.client = client;
        this.awaited = awaited;
        this.expected = expected;
        this.printer = printer;
        this.timeout = timeout;
        this.logs = new FailureLogs(client);
    }

    /** Leaves the services that a partial deploy skipped out of the progress and the outcome. */
    public DeployWait ignoring(List<String> services) {
        skippedServices = services;
        return this;
    }

    /** Returns the command's exit code. For any outcome but success, the reason has already been printed. */
    public ExitCode run() throws ClusterException, InterruptedException {
        try (var _ = new Interruption(this::onInterrupt);
                var feed = awaited.watch(client)) {
            return await(feed);
        } finally {
            printer.end();
        }
    }

    private ExitCode await(StackFeed feed) throws ClusterException, InterruptedException {
        while (true) {
            timeout.advanceTo(sinceStart.elapsed(), startDeferred);
            if (timeout.hasExpired() && !timeoutExtended && isProjectRollingBack()) {
                timeoutExtended = true;
                timeout = timeout.restarted();
                sinceStart = Deadline.after(Optional.empty());
            }
            if (timeout.hasExpired()) {
                Optional<ExitCode> result = awaitFirstStatus(feed);
                return result.isPresent() ? result.get() : finishTimedOut();
            }
            if (stallNotice.hasExpired()) {
                stallNotice = Deadline.after(Optional.empty());
                explainWait().forEach(this::printMessage);
            }
            Optional<StackStatus> status = feed.next(Collections.min(List.of(
                    printer.interval(), RECHECK_INTERVAL, timeout.remaining().orElse(RECHECK_INTERVAL))));
            Optional<ExitCode> exitCode = status.isPresent() ? onStatus(status.get()) : onSilence();
            if (exitCode.isPresent()) {
                return exitCode.get();
            }
        }
    }

    /** Time alone can show that a blocked task stays blocked. */
    private Optional<ExitCode> onSilence() throws InterruptedException {
        printer.tick(context.clock().instant(), timeout.remaining());
        return last.isPresent() ? conclude(last.get().after(sinceLastStatus.elapsed())) : Optional.empty();
    }

    /**
     * Whether a compose project is being rolled back automatically. In a project, an unhealthy task fails the deploy
     * only when the timeout expires, so the caller restarts the timeout once to wait for that rollback.
     */
    private boolean isProjectRollingBack() {
        return last.filter(status -> status.phase() == StackPhase.ROLLING
                        && status.stackRevision() == expected.stackRevision() + 1
                        && status.rollbackReason().isPresent())
                .filter(status ->
                        status.services().stream().anyMatch(service -> ProjectLifecycle.applies(service.spec())))
                .isPresent();
    }

    /**
     * If the timeout expires before the first status arrives, waits for that status so that the error can list what is
     * missing.
     */
    private Optional<ExitCode> awaitFirstStatus(StackFeed feed) throws ClusterException, InterruptedException {
        var status = last.isPresent() ? Optional.<StackStatus>empty() : feed.next(Limits.FIRST_STATUS_TIMEOUT);
        return status.isPresent() ? onStatus(status.get()) : Optional.empty();
    }

    private Optional<ExitCode> onStatus(StackStatus whole) throws InterruptedException {
        StackStatus status = PartialStatus.of(whole, skippedServices, expected);
        if (status.revision().compareTo(expected.revision()) < 0) {
            return Optional.empty();
        }
        List<ProgressEvent> events = awaited.events(last, status, expected);
        boolean replaced = status.stackRevision()
                > Math.max(
                        expected.stackRevision(),
                        last.map(StackStatus::stackRevision).orElse(0L));
        last = Optional.of(status);
        sinceLastStatus = Deadline.after(Optional.empty());
        sawRollout |= status.phase() == StackPhase.ROLLING;
        if (!events.isEmpty()) {
            stallNotice = Deadline.after(STALL_NOTICE_DELAY);
        }
        status.services().forEach(service -> service.tasks().forEach(failures::observe));
        printer.show(awaited.view(status, expected), events, context.clock().instant(), timeout.remaining());
        for (ProgressEvent event : events) {
            if (event.failedTask().isPresent()
                    && failures.add(event.service(), event.failedTask().get())) {
                printer.showFailure(event, logs.excerpt(event), context.clock().instant());
            }
        }
        var quarantine = ServiceState.quarantines(status.services()).stream().findFirst();
        if (quarantine.isPresent()) {
            return finish(
                    ExitCode.FAILED,
                    awaited.operation() + " failed: " + quarantine.get().explanation());
        }
        Optional<String> takeover = replaced ? takeover() : Optional.empty();
        if (takeover.isPresent()) {
            return finish(ExitCode.CONFLICT, takeover.get());
        }
        return conclude(status);
    }

    private Optional<ExitCode> conclude(StackStatus status) throws InterruptedException {
        startDeferred = new RolloutWaits(status, Optional.empty()).defersStart();
        return switch (Verdict.of(status, expected)) {
            case Verdict.InProgress _ -> Optional.empty();
            case Verdict.Converged _ -> Optional.of(finishConverged());
            case Verdict.Canary(var summary) -> Optional.of(finishCanary(summary));
            case Verdict.RolledBack(var reason, var failedTasks) ->
                finishFailed(ExitCode.ROLLED_BACK, " failed and was rolled back: ", reason, failedTasks, status);
            case Verdict.Failed(var reason, var failedTasks) ->
                finishFailed(ExitCode.FAILED, " failed and was not rolled back: ", reason, failedTasks, status);
            case Verdict.Degraded(var reason, var failedTasks) ->
                finishFailed(ExitCode.FAILED, " has finished, but ", reason, failedTasks, status);
            case Verdict.Superseded(long newerRevision) ->
                finish(ExitCode.CONFLICT, awaited.supersededMessage(newerRevision));
            case Verdict.Removed _ -> finish(ExitCode.CONFLICT, awaited.removedMessage());
        };
    }

    /** Names who has aborted or rolled back the awaited revision. */
    private Optional<String> takeover() throws InterruptedException {
        return awaited.history(client)
                .flatMap(stack -> Rollbacks.endedBy(stack, expected.stackRevision()))
                .map(rollback -> awaited.supersededMessage(rollback.number()) + ": " + Rollbacks.requester(rollback)
                        + " rolled the stack back to revision "
                        + rollback.restores().orElseThrow());
    }

    /** Why the rollout waits, until when, and how to end it. */
    private List<String> explainWait() throws InterruptedException {
        if (last.isEmpty()) {
            return List.of();
        }
        StackStatus status = last.get().after(sinceLastStatus.elapsed());
        Optional<Stack> history = awaited.history(client);
        var lines = new ArrayList<>(new RolloutWaits(status, history.flatMap(Stack::current)).lines());
        lines.addAll(HeldUpdates.notes(status.services()));
        lines.addAll(awaited.recoveryHints(history, status));
        return lines;
    }

    /** Finishes the wait by printing the cause, followed by the commands to run next. */
    private Optional<ExitCode> finishFailed(
            ExitCode code, String outcome, String reason, List<String> failedTasks, StackStatus status)
            throws InterruptedException {
        var tasks = status.services().stream()
                .flatMap(service -> service.tasks().stream())
                .toList();
        List<TaskFailures.Group> blamed = failures.groupsOf(failedTasks, tasks);
        List<RolloutCause> causes = status.services().stream()
                .flatMap(service -> Verdict.stopCause(service).stream())
                .toList();
        var hints = new ArrayList<String>();

        hints.add(Stream.concat(blamed.stream(), failures.all().stream())
                .flatMap(group -> troubleshootingHint(group.first(), status).stream())
                .findFirst()
                .orElse("Show the tasks with: " + awaited.progressCommand()));
        if (code == ExitCode.FAILED) {
            hints.addAll(awaited.recoveryHints(awaited.history(client), status));
            hints.addAll(RecoveryHints.ofEndedTasks(status).stream()
                    .map(NextStep::text)
                    .toList());
        }
        List<Task> alreadyBroken = failures.inBrokenSlots(failedTasks);
        for (ServiceState service : status.services()) {
            if (alreadyBroken.stream().anyMatch(failed -> LastServingTask.wasKept(status, service, failed))) {
                hints.add(keptTaskHint(service));
            }
        }
        return finish(
                code,
                awaited.operation() + outcome + failures.explain(reason, failedTasks, tasks),
                hints,
                failures.repeatedExcept(blamed, causes));
    }

    private String keptTaskHint(ServiceState service) {
        String override = switch (awaited) {
            case AwaitedStack _ -> "deploy with --on-failure keep";
            case AwaitedService _ -> "update with --update-failure-action continue";
        };
        return "The last serving task of " + service.name()
                + " was kept, because the new version failed in a replica that was already failing."
                + " Repair that replica or add one. To replace the task at the risk of an outage, " + override;
    }

    /**
     * Suggests the command that shows the task's log, or its error if it never ran and so has no log. Returns empty if
     * its service is gone.
     */
    private static Optional<String> troubleshootingHint(Task failed, StackStatus status) {
        boolean ran = failed.status().container().isPresent() && failed.phase() != Phase.REJECTED;
        return status.services().stream()
                .filter(service -> service.service().id().equals(failed.spec().service())
                        && !service.service().removing())
                .findFirst()
                .map(service -> (ran
                                ? "Show the logs with: stackctl logs "
                                : "Show the errors with: stackctl service ps --no-trunc ")
                        + service.name());
    }

    /** Prints how often each failure recurred, since only its first occurrence was shown. */
    private void printRepeatCounts(List<TaskFailures.Group> repeated) {
        printer.end();
        repeated.forEach(
                group -> printMessage((group.service().isEmpty() ? "" : group.service() + ": ") + group.text()));
    }

    private ExitCode finishConverged() {
        printRepeatCounts(failures.repeated());
        if (expected.changed()
                || (expected.rollback() && sawRollout)
                || expected.steps().stream().anyMatch(PlanStep::onlyRestarts)) {
            printMessage(awaited.convergedMessage(sinceStart.elapsed()));
        } else {
            printMessage(Expectation.unchangedMessage(expected.uncheckedServices()));
        }
        printer.end();
        warnAboutNodes();
        printer.onFinished(Optional.empty());
        return ExitCode.SUCCESS;
    }

    /**
     * Warns about out-of-sync nodes, which may not route traffic to the deployed version, and about node conditions
     * that may break tasks.
     */
    private void warnAboutNodes() {
        last.ifPresent(status -> {
            OutOfSyncNodes.warnings(status.nodes()).forEach(context::printNotice);
            NodeConditions.warnings(status.nodes(), status.services()).forEach(context::printNotice);
        });
    }

    private ExitCode finishCanary(String summary) {
        printRepeatCounts(failures.repeated());
        warnAboutNodes();
        context.printNotice(
                "canary of " + awaited.name() + " is serving: " + summary + ". Continue with: stackctl promote "
                        + awaited.name() + ", or roll back with: stackctl abort " + awaited.name());
        printer.onFinished(Optional.empty());
        return ExitCode.SUCCESS;
    }

    /** Prints an informational message, which {@code --progress quiet} suppresses. */
    private void printMessage(String text) {
        printer.showMessage(text, context.clock().instant());
    }

    private Optional<ExitCode> finish(ExitCode code, String reason) {
        return finish(code, reason, List.of(), failures.repeated());
    }

    private Optional<ExitCode> finish(
            ExitCode code, String reason, List<String> hints, List<TaskFailures.Group> repeated) {
        printRepeatCounts(repeated);
        warnAboutNodes();
        context.printNotice(reason);
        hints.forEach(context::printNotice);
        reportFailure(reason);
        return Optional.of(code);
    }

    private ExitCode finishTimedOut() throws InterruptedException {
        String missing =
                last.map(status -> awaited.view(status, expected).waitingFor()).orElse("");
        printRepeatCounts(failures.repeated());
        warnAboutNodes();
        String reason = "timeout after " + Durations.brief(timeout.total().orElse(Duration.ZERO)) + ": "
                + awaited.name() + " has not converged" + (missing.isEmpty() ? "" : ", still waiting for " + missing);
        context.printNotice(
                reason + "; the rollout continues in the cluster. Follow it with: " + awaited.followCommand());
        explainWait().forEach(context::printNotice);
        reportFailure(reason);
        return ExitCode.TIMEOUT;
    }

    private void onInterrupt() {
        context.terminal()
                .err()
                .println("\ninterrupted: the rollout of " + awaited.name()
                        + " continues in the cluster. Follow it with: " + awaited.followCommand());
        reportFailure("interrupted: the rollout continues in the cluster");
    }

    private void reportFailure(String reason) {
        printer.onFinished(Optional.of(reason));
        context.ciWorkflowCommands()
                .ifPresent(commands -> commands.annotate("error", Optional.empty(), awaited.name(), reason));
    }
}
