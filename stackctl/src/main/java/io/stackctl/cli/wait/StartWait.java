package io.stackctl.cli.wait;

import io.stackctl.cli.client.ClusterClient;
import io.stackctl.cli.client.StackFeed;
import io.stackctl.cli.client.connection.ClusterException;
import io.stackctl.cli.framework.CommandContext;
import io.stackctl.cli.framework.ExitCode;
import io.stackctl.cli.framework.Interruption;
import io.stackctl.cli.output.Durations;
import io.stackctl.cli.progress.ProgressPrinter;
import io.stackctl.cluster.StackRevision;
import io.stackctl.plan.PlanStep;
import io.stackctl.release.Release;
import io.stackctl.report.Expectation;
import io.stackctl.report.PartialStatus;
import io.stackctl.report.ServiceState;
import io.stackctl.report.StackStatus;
import io.stackctl.report.Verdict;
import io.stackctl.wire.retry.Deadline;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/**
 * The wait of {@code up -d --project}, which ends once the new containers have started. If the release fails before
 * then, the command ends as a waiting deploy does.
 */
public final class StartWait {
    private static final Duration RECHECK_INTERVAL = Duration.ofSeconds(1);

    /**
     * How long an unhealthy container, or a task without a node, may hold up the command without {@code --timeout}. The
     * script's next command may remove the cause, and must get its turn before the progress deadline fails the release.
     */
    private static final Duration PATIENCE = Duration.ofMinutes(2);

    private sealed interface Outcome {}

    private record Started() implements Outcome {}

    private record Failed() implements Outcome {}

    private record GaveUp(String reason) implements Outcome {}

    private final CommandContext context;
    private final ClusterClient client;
    private final AwaitedStack awaited;
    private final Expectation expected;
    private final ProgressPrinter printer;
    private final WaitOptions options;
    private List<String> skippedServices = List.of();
    private Optional<StackRevision> release = Optional.empty();
    private Optional<StackStatus> last = Optional.empty();
    private Deadline sinceLastStatus = Deadline.expired();

    public StartWait(
            CommandContext context,
            ClusterClient client,
            AwaitedStack awaited,
            Expectation expected,
            ProgressPrinter printer,
            WaitOptions options) {
        this.context = context;
        this.client = client;
        this.awaited = awaited;
        this.expected = expected;
        this.printer = printer;
        this.options = options;
    }

    /** Does not wait for the services that a partial deploy skipped. */
    public StartWait ignoring(List<String> services) {
        skippedServices = services;
        return this;
    }

    public ExitCode run() throws ClusterException, InterruptedException {
        var sinceStart = Deadline.after(Optional.empty());
        Outcome outcome = await();
        switch (outcome) {
            case Started _ ->
                printMessage(
                        expected.changed() || expected.steps().stream().anyMatch(PlanStep::onlyRestarts)
                                ? "containers started in " + Durations.brief(sinceStart.elapsed())
                                : Expectation.unchangedMessage(expected.uncheckedServices()));
            case GaveUp(String reason) -> warn(reason);
            case Failed _ -> {
                return new DeployWait(context, client, awaited, expected, printer, options.rolloutTimeout())
                        .ignoring(skippedServices)
                        .continuing(last)
                        .run();
            }
        }
        printer.end();
        printer.onFinished(outcome instanceof GaveUp(String reason) ? Optional.of(reason) : Optional.empty());
        return ExitCode.SUCCESS;
    }

    private Outcome await() throws InterruptedException {
        try (var _ = new Interruption(this::onInterrupt);
                var feed = awaited.watch(client)) {
            return follow(feed);
        } catch (ClusterException failure) {
            return new GaveUp("cannot follow the rollout: " + failure.getMessage());
        } finally {
            printer.end();
        }
    }

    private Outcome follow(StackFeed feed) throws ClusterException, InterruptedException {
        var timeout = WaitTimeout.fixed(options.timeLimit());
        var sinceStart = Deadline.after(Optional.empty());
        while (!timeout.hasExpired()) {
            Optional<StackStatus> status = feed.next(Collections.min(List.of(
                    printer.interval(), RECHECK_INTERVAL, timeout.remaining().orElse(RECHECK_INTERVAL))));
            timeout.advanceTo(sinceStart.elapsed(), false);
            status.filter(whole -> whole.revision().compareTo(expected.revision()) >= 0)
                    .ifPresentOrElse(
                            whole -> show(PartialStatus.of(whole, skippedServices, expected), timeout),
                            () -> printer.tick(context.clock().instant(), timeout.remaining()));
            Optional<Outcome> outcome =
                    last.isPresent() ? conclude(last.get().after(sinceLastStatus.elapsed())) : Optional.empty();
            if (outcome.isPresent()) {
                return outcome.get();
            }
        }
        String missing = last.map(status -> awaited.view(status, expected).waitingFor())
                .filter(text -> !text.isEmpty())
                .map(text -> " (" + text + ")")
                .orElse("");
        return new GaveUp("timeout after " + Durations.brief(timeout.total().orElseThrow()) + missing);
    }

    private void show(StackStatus status, WaitTimeout timeout) {
        printer.show(
                awaited.view(status, expected),
                awaited.events(last, status, expected),
                context.clock().instant(),
                timeout.remaining());
        last = Optional.of(status);
        sinceLastStatus = Deadline.after(Optional.empty());
    }

    private Optional<Outcome> conclude(StackStatus status) throws InterruptedException {
        var quarantine = ServiceState.quarantines(status.services()).stream().findFirst();
        if (quarantine.isPresent()) {
            return Optional.of(new Failed());
        }
        return switch (awaited.verdict(client, status, expected)) {
            case Verdict.InProgress _ -> concludeRollout(status);
            case Verdict.Converged _ -> Optional.of(new Started());
            case Verdict.Canary(var summary) -> giveUp("only the canary is updated until it is promoted: " + summary);
            case Verdict.RolledBack _, Verdict.Failed _ -> Optional.of(new Failed());
            case Verdict.Degraded(var broken) -> giveUp("service " + broken.shortName() + " is not up");
            case Verdict.Superseded(long newerRevision) -> giveUp(awaited.supersededMessage(newerRevision));
            case Verdict.Removed _ -> giveUp(awaited.removedMessage());
        };
    }

    private Optional<Outcome> concludeRollout(StackStatus status) throws InterruptedException {
        if (status.stackRevision() > expected.stackRevision()) {
            return status.rollbackReason().isPresent()
                    ? Optional.of(new Failed())
                    : giveUp(awaited.supersededMessage(status.stackRevision()));
        }
        var progress = new StartProgress(status, expected, skippedServices);
        if (release().filter(progress::isComplete).isPresent()) {
            return Optional.of(new Started());
        }
        Optional<ServiceState> paused = progress.pausedService();
        if (paused.isPresent() && release().filter(progress::hasAppliedSpecs).isPresent()) {
            return Release.failure(paused.get().service()).isPresent()
                    ? Optional.of(new Failed())
                    : giveUp("the rollout of " + paused.get().shortName() + " is paused");
        }
        if (options.timeout != null) {
            return Optional.empty();
        }
        String patience = Durations.brief(PATIENCE);
        return progress.unhealthyFor(PATIENCE)
                .map(service -> "the remaining containers start once " + service.shortName()
                        + " is healthy, and it is not after " + patience)
                .or(() -> progress.unplacedFor(PATIENCE)
                        .map(service ->
                                "a task of " + service.shortName() + " has had no suitable node for " + patience))
                .map(GaveUp::new);
    }

    /** Empty while the history cannot be read, in which case only convergence shows that the containers have started. */
    private Optional<StackRevision> release() throws InterruptedException {
        if (release.isEmpty()) {
            release = awaited.history(client).stream()
                    .flatMap(stack -> stack.revisions().stream())
                    .filter(revision -> revision.number() == expected.stackRevision())
                    .findFirst();
        }
        return release;
    }

    private static Optional<Outcome> giveUp(String reason) {
        return Optional.of(new GaveUp(reason));
    }

    private void warn(String reason) {
        String warning = "WARNING: stopped waiting for the containers of " + awaited.name() + " to start: " + reason
                + ". The next command may reach the old version, or no container. Check with: stackctl status "
                + awaited.name();
        if (options.printsJson()) {
            printMessage(warning);
        } else {
            context.printNotice(warning);
        }
    }

    private void printMessage(String text) {
        printer.showMessage(text, context.clock().instant());
    }

    private void onInterrupt() {
        context.terminal()
                .err()
                .println("\ninterrupted: the rollout of " + awaited.name()
                        + " continues in the cluster. Follow it with: "
                        + context.onSameCluster(awaited.followCommand()));
        printer.onFinished(Optional.of("interrupted"));
    }
}
