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
import io.stackctl.cli.progress.ReportBlock;
import io.stackctl.cluster.Progress;
import io.stackctl.cluster.SpecKey;
import io.stackctl.cluster.Stack;
import io.stackctl.cluster.Task;
import io.stackctl.cluster.TaskId;
import io.stackctl.cluster.reason.TaskWarning;
import io.stackctl.plan.PlanStep;
import io.stackctl.release.Rollbacks;
import io.stackctl.report.Expectation;
import io.stackctl.report.FailureCause;
import io.stackctl.report.Fault;
import io.stackctl.report.HeldUpdates;
import io.stackctl.report.PartialStatus;
import io.stackctl.report.RecoveredService;
import io.stackctl.report.ReleaseFacts;
import io.stackctl.report.ReleaseReport;
import io.stackctl.report.RolloutWaits;
import io.stackctl.report.ServiceState;
import io.stackctl.report.StackStatus;
import io.stackctl.report.Verdict;
import io.stackctl.rollout.IgnoredFailures;
import io.stackctl.spec.ServiceSpec;
import io.stackctl.spec.project.ProjectLifecycle;
import io.stackctl.view.StackPhase;
import io.stackctl.wire.retry.Deadline;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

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

    /** The specs that the services have had during the wait. A rollback may delete them. */
    private final SortedMap<SpecKey, ServiceSpec> specs = new TreeMap<>();

    private final WaitAdvisor advisor = new WaitAdvisor(this::findSpec);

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

    /** Does not repeat the events up to the status, which another wait has printed. */
    DeployWait continuing(Optional<StackStatus> printed) {
        last = printed;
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
        List<Task> newFailures =
                events.stream().flatMap(event -> event.failedTask().stream()).toList();
        for (ServiceState service : status.services()) {
            failures.observe(service, newFailures);
            specs.put(service.service().spec(), service.spec());
        }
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
        advisor.newAdvice(status)
                .forEach(advice -> printer.showAdvice(advice, context.clock().instant()));
        startDeferred = new RolloutWaits(status, Optional.empty()).defersStart();
        return switch (awaited.verdict(client, status, expected)) {
            case Verdict.InProgress _ -> Optional.empty();
            case Verdict.Converged _ -> Optional.of(finishConverged(status));
            case Verdict.Canary(var summary) -> Optional.of(finishCanary(summary, status));
            case Verdict.RolledBack _ -> finishFailed(ExitCode.ROLLED_BACK, "failed and was rolled back", status);
            case Verdict.Failed _ ->
                finishFailed(
                        ExitCode.FAILED,
                        isPartlyRolledBack(status)
                                ? "failed and was partly rolled back"
                                : "failed and was not rolled back",
                        status);
            case Verdict.Degraded(var broken) -> finishDegraded(broken, status);
            case Verdict.Superseded(long newerRevision) ->
                finish(ExitCode.CONFLICT, awaited.supersededMessage(newerRevision));
            case Verdict.Removed _ -> finish(ExitCode.CONFLICT, awaited.removedMessage());
        };
    }

    /** Whether an automatic rollback has restored some services, and has left a failed one as it is. */
    private static boolean isPartlyRolledBack(StackStatus status) {
        List<Progress> all = status.services().stream()
                .map(service -> service.service().progress())
                .toList();
        return status.rollbackReason().isPresent()
                && all.stream().anyMatch(Progress.RolledBack.class::isInstance)
                && all.stream().noneMatch(Progress::isPausedRollback);
    }

    private Optional<ExitCode> finishDegraded(Fault.Broken broken, StackStatus status) throws InterruptedException {
        ReleaseReport report = ReleaseReport.of(facts(status));
        String service = broken.shortName() + (broken.changed() ? "" : ", which was not changed,");
        printReport(
                awaited.operation() + " has finished, but service " + service + " " + trouble(broken, report), report);
        return Optional.of(ExitCode.FAILED);
    }

    /** A broken service may still serve, such as from a drained node that no other node can take over from. */
    private static String trouble(Fault.Broken broken, ReleaseReport report) {
        if (broken.crashLooping()) {
            return "is crash-looping";
        }
        return report.serving().stream()
                .filter(replicas -> replicas.service().equals(broken.service()) && !replicas.isDown())
                .findFirst()
                .map(replicas -> replicas.isComplete() ? "cannot replace a task that still serves" : "lacks replicas")
                .orElse("is not up");
    }

    /** Names who has aborted or rolled back the awaited revision. */
    private Optional<String> takeover() throws InterruptedException {
        return awaited.history(client)
                .flatMap(stack -> Rollbacks.endedBy(stack, expected.stackRevision()))
                .map(rollback -> awaited.supersededMessage(rollback.number()) + ": " + Rollbacks.requester(rollback)
                        + " rolled the stack back to revision "
                        + rollback.restores().orElseThrow());
    }

    /** Why the rollout waits, and until when. Nothing has failed yet, so there is no advice to roll back. */
    private List<String> explainWait() throws InterruptedException {
        if (last.isEmpty()) {
            return List.of();
        }
        StackStatus status = last.get().after(sinceLastStatus.elapsed());
        Optional<Stack> history = awaited.history(client);
        var lines = new ArrayList<>(new RolloutWaits(status, history.flatMap(Stack::current)).linesWithoutAdvice());
        lines.addAll(HeldUpdates.notes(status.services()));
        return List.copyOf(lines);
    }

    private Optional<ExitCode> finishFailed(ExitCode code, String outcome, StackStatus status)
            throws InterruptedException {
        ReleaseReport report = ReleaseReport.of(facts(status));
        String headline = awaited.operation() + " " + outcome;
        // Scripts take the cause from this line, so it repeats the block's first line.
        printReport(headline, withCause(headline, report), report);
        return Optional.of(code);
    }

    private Optional<ServiceSpec> findSpec(SpecKey key) throws InterruptedException {
        if (!specs.containsKey(key)) {
            specs.putAll(awaited.taskSpecs(client));
        }
        return Optional.ofNullable(specs.get(key));
    }

    private ReleaseFacts facts(StackStatus status) throws InterruptedException {
        specs.putAll(awaited.taskSpecs(client));
        return new ReleaseFacts(
                status, expected, awaited.scope(), awaited.history(client), specs, failures.witnessed());
    }

    private static String withCause(String headline, ReleaseReport report) {
        return report.cause().map(cause -> headline + ": " + cause.summary()).orElse(headline);
    }

    private void printReport(String headline, ReleaseReport report) throws InterruptedException {
        printReport(headline, headline, report);
    }

    private void printReport(String headline, String firstLine, ReleaseReport report) throws InterruptedException {
        Optional<Task> failed = report.cause().flatMap(FailureCause::task);
        List<String> log = failed.isPresent() ? logs.tail(failed.get(), failures.firstLike(failed.get())) : List.of();
        printRepeatCounts();
        warnAboutIgnoredFailures();
        warnAboutNodes();
        context.printNotice(firstLine);
        List<String> block = ReportBlock.lines(report.withCommands(context::onSameCluster), log);
        // The block quotes a container's output, which must not give commands to a CI runner.
        context.ciWorkflowCommands()
                .ifPresentOrElse(
                        commands -> commands.verbatim(
                                block.stream().map(context::hideSecrets).toList()),
                        () -> block.forEach(context::printNotice));
        printer.onFinished(Optional.of(withCause(headline, report)));
        annotate(headline + "\n"
                + String.join("\n", ReportBlock.withoutOutput(report.withCommands(context::onSameCluster))));
    }

    /** Prints how often each failure recurred, since only its first occurrence was shown. */
    private void printRepeatCounts() {
        printer.end();
        failures.repeated()
                .forEach(group ->
                        printMessage((group.service().isEmpty() ? "" : group.service() + ": ") + group.text()));
    }

    private ExitCode finishConverged(StackStatus status) throws InterruptedException {
        printRepeatCounts();
        if (expected.changed()
                || (expected.rollback() && sawRollout)
                || expected.steps().stream().anyMatch(PlanStep::onlyRestarts)) {
            printMessage(awaited.convergedMessage(sinceStart.elapsed()));
        } else {
            printMessage(Expectation.unchangedMessage(expected.uncheckedServices()));
        }
        printer.end();
        warnAboutIgnoredFailures();
        warnAboutRecoveredServices(status);
        warnAboutNodes();
        printer.onFinished(Optional.empty());
        return ExitCode.SUCCESS;
    }

    private void warnAboutRecoveredServices(StackStatus status) throws InterruptedException {
        if (Verdict.brokenService(status, expected).isEmpty()) {
            return;
        }
        for (var service : RecoveredService.of(status, expected, awaited.history(client))) {
            context.printNotice(
                    "warning: service " + service.shortName() + ", which was not changed, failed " + service.failures()
                            + " times in a row, starting before this release, and serves again. See why with: "
                            + context.onSameCluster("stackctl service ps " + service.name()));
        }
    }

    /** Explains why a failure that this command has shown did not fail it. */
    private void warnAboutIgnoredFailures() {
        Set<TaskId> seen =
                failures.witnessed().stream().map(found -> found.task().id()).collect(Collectors.toSet());
        for (var service : last.map(StackStatus::services).orElse(List.of())) {
            service.tasks().stream()
                    .filter(task -> IgnoredFailures.isMarked(task) && seen.contains(task.id()))
                    .findFirst()
                    .ifPresent(task -> context.printNotice("warning: " + service.shortName() + " has failed; "
                            + TaskWarning.IGNORED_FAILURE.text() + ". Check that with: stackctl logs --tail 20 "
                            + task.id().value()));
        }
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

    private ExitCode finishCanary(String summary, StackStatus status) throws InterruptedException {
        printRepeatCounts();
        warnAboutRecoveredServices(status);
        warnAboutNodes();
        context.printNotice("canary of " + awaited.name() + " is serving: " + summary + ". Continue with: "
                + context.onSameCluster("stackctl promote " + awaited.name()) + ", or roll back with: "
                + context.onSameCluster("stackctl abort " + awaited.name()));
        printer.onFinished(Optional.empty());
        return ExitCode.SUCCESS;
    }

    /** Prints an informational message, which {@code --progress quiet} suppresses. */
    private void printMessage(String text) {
        printer.showMessage(text, context.clock().instant());
    }

    private Optional<ExitCode> finish(ExitCode code, String reason) {
        printRepeatCounts();
        warnAboutNodes();
        context.printNotice(reason);
        reportFailure(reason);
        return Optional.of(code);
    }

    private ExitCode finishTimedOut() throws InterruptedException {
        String headline = "timeout after " + Durations.brief(timeout.total().orElse(Duration.ZERO)) + ": "
                + awaited.name() + " has not converged; the rollout continues in the cluster";
        if (last.isEmpty()) {
            finish(ExitCode.TIMEOUT, headline + ". Follow it with: " + context.onSameCluster(awaited.followCommand()));
        } else {
            printReport(headline, ReleaseReport.afterTimeout(facts(last.get().after(sinceLastStatus.elapsed()))));
        }
        return ExitCode.TIMEOUT;
    }

    private void onInterrupt() {
        context.terminal()
                .err()
                .println("\ninterrupted: the rollout of " + awaited.name()
                        + " continues in the cluster. Follow it with: "
                        + context.onSameCluster(awaited.followCommand()));
        reportFailure("interrupted: the rollout continues in the cluster");
    }

    private void reportFailure(String reason) {
        printer.onFinished(Optional.of(reason));
        annotate(reason);
    }

    private void annotate(String message) {
        context.ciWorkflowCommands()
                .ifPresent(commands -> commands.annotate("error", Optional.empty(), awaited.name(), message));
    }
}
