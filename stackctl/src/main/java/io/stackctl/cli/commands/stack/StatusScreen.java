package io.stackctl.cli.commands.stack;

import io.stackctl.cli.listing.Cells;
import io.stackctl.cli.listing.RevisionRows;
import io.stackctl.cli.listing.RowBuilder;
import io.stackctl.cli.output.Layout;
import io.stackctl.cli.output.Listing;
import io.stackctl.cli.output.Output;
import io.stackctl.cli.output.WordWrap;
import io.stackctl.cli.progress.ReportBlock;
import io.stackctl.cli.wait.AwaitedStack;
import io.stackctl.cluster.Progress;
import io.stackctl.cluster.Stack;
import io.stackctl.cluster.StackRevision;
import io.stackctl.cluster.reason.RevisionOrigin;
import io.stackctl.problem.Problem;
import io.stackctl.problem.ProblemKind;
import io.stackctl.problem.Remedy;
import io.stackctl.release.Rollbacks;
import io.stackctl.report.FailureCause;
import io.stackctl.report.FailureCauses;
import io.stackctl.report.HeldUpdates;
import io.stackctl.report.NextStep;
import io.stackctl.report.RecoveryHints;
import io.stackctl.report.ReleaseReport;
import io.stackctl.report.ServiceHealth;
import io.stackctl.report.ServiceState;
import io.stackctl.rollout.ServiceVerdict;
import io.stackctl.spec.StoredReference;
import io.stackctl.template.TerminalText;
import io.stackctl.template.Value;
import io.stackctl.view.StackPhase;
import io.stackctl.wire.LockHolder;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Formats one stack's report for people.
 *
 * @param locks the holder of the stack's lock, and those that wait for it
 * @param width the terminal's columns; empty if lines must not be wrapped
 * @param onSameCluster completes a suggested command
 */
record StatusScreen(
        StackReport report,
        List<LockHolder> locks,
        OptionalInt width,
        boolean color,
        UnaryOperator<String> onSameCluster) {
    private static final Layout SERVICES = Layout.of(
            "{{.Name}}\t{{.Replicas}}\t{{.Verdict}}\t{{.Image}}",
            "",
            "",
            "Name",
            "SERVICE",
            "Replicas",
            "REPLICAS",
            "Verdict",
            "VERDICT",
            "Image",
            "IMAGE");

    String text() {
        ReleaseReport release = report.release();
        List<NextStep> steps = nextSteps(release);
        var text = new StringBuilder(headline());
        report.deploy().stack().current().ifPresent(revision -> text.append(line("", describe(revision))));
        locks.stream().findFirst().ifPresent(holder -> text.append(line("", holder.toString())));
        locks.stream().skip(1).forEach(claim -> text.append(line("", RollbackText.queued(claim))));
        text.append('\n').append(table(release));
        for (Problem problem : report.problems()) {
            boolean omitted = problem.message().isEmpty() || repeatsCause(problem, release);
            String message = omitted ? "" : ": " + problem.message();
            text.append('\n').append(line("", heading(problem) + " " + problem.subject() + message));
            if (hasOwnAdvice(problem, release, steps)) {
                text.append(line("  fix: ", problem.remedy().text()));
            }
        }
        return text.append(ending(release.with(HeldUpdates.notes(report.services()), steps)
                        .withCommands(onSameCluster)))
                .toString();
    }

    /** The closing lines advise on the failure that they explain, so a problem keeps only a remedy that adds to them. */
    private boolean hasOwnAdvice(Problem problem, ReleaseReport release, List<NextStep> steps) {
        String remedy = problem.remedy().text();
        if (remedy.isEmpty() || steps.stream().anyMatch(step -> remedy.endsWith(step.command()))) {
            return false;
        }
        boolean explained = Stream.of(
                        release.cause().stream(), release.otherCauses().stream(), release.rollbackFailure().stream())
                .flatMap(causes -> causes)
                .anyMatch(cause -> cause.service().equals(Optional.of(problem.subject())));
        boolean generic = problem.kind() == ProblemKind.DEPLOY_FAILED
                || problem.remedy().equals(Remedy.inspection(problem.subject()));
        return !repeatsCause(problem, release) && !(explained && generic);
    }

    private boolean hasRemedyForStack() {
        return report.problems().stream()
                .anyMatch(problem -> problem.stack().equals(report.status().name())
                        && !problem.remedy().text().isEmpty());
    }

    /** Webhooks and scripts know an evicted task by the kind {@code crash-loop}, although nothing has crashed. */
    private String heading(Problem problem) {
        boolean evicted = problem.kind() == ProblemKind.CRASH_LOOP
                && report.services().stream()
                        .filter(service -> service.name().equals(problem.subject()))
                        .anyMatch(service -> service.evictedTask(
                                        report.status().nodes(), report.status().at())
                                .isPresent());
        return evicted ? "not-replaced" : problem.kind().label();
    }

    /** When all is well, the table already says what serves. */
    private String ending(ReleaseReport release) {
        if (report.state() == StackReport.State.CONVERGED) {
            return paragraph(Stream.concat(
                            release.notes().stream(), release.next().stream().map(NextStep::text))
                    .map(text -> line("", text)));
        }
        return paragraph(ReportBlock.lines(release, List.of()).stream()
                .map(text ->
                        line(text.substring(0, ReportBlock.TEXT_COLUMN), text.substring(ReportBlock.TEXT_COLUMN))));
    }

    private boolean repeatsCause(Problem problem, ReleaseReport release) {
        return problem.kind() == ProblemKind.DEPLOY_FAILED
                && problem.id().equals(report.deploy().stack().id().value())
                && release.cause().isPresent();
    }

    /** Scripts may read the cells of a piped table, so only a terminal gets the plainer wording. */
    private boolean onTerminal() {
        return width.isPresent();
    }

    private String headline() {
        StackReport.State state = report.state();
        String label = state.label().replace('-', ' ') + remark(state);
        String code = switch (state) {
            case QUARANTINED, FAILED, DEGRADED -> "31";
            case ROLLED_BACK, PAUSED, CONVERGING, CANARY, STOPPED -> "33";
            case CONVERGED -> hasStalledSchedule() ? "33" : "32";
        };
        return report.status().name() + ": " + (color ? "\u001b[" + code + "m" + label + "\u001b[0m" : label) + "\n";
    }

    private String remark(StackReport.State state) {
        if (state == StackReport.State.CONVERGING) {
            return course();
        }
        return state == StackReport.State.CONVERGED && hasStalledSchedule() ? " (scheduled work needs attention)" : "";
    }

    private boolean hasStalledSchedule() {
        var kinds = List.of(ProblemKind.JOB_OVERDUE, ProblemKind.JOB_FAILED, ProblemKind.BACKUP, ProblemKind.STANDBY);
        return report.problems().stream().map(Problem::kind).anyMatch(kinds::contains);
    }

    /** Keeps "converging" from contradicting a failure that is listed below it. */
    private String course() {
        Optional<Long> target = Rollbacks.unfinishedTarget(report.deploy().stack());
        if (target.isPresent()) {
            return " (rolling back to revision " + target.get() + ")";
        }
        return report.problems().stream().anyMatch(problem -> problem.kind() == ProblemKind.DEPLOY_FAILED)
                ? " (an update has failed)"
                : "";
    }

    private String describe(StackRevision revision) {
        String header = "revision " + revision.number()
                + revision.restores()
                        .map(number -> " (restores " + number + ")")
                        .orElse("")
                + revision.gitRevision()
                        .map(commit -> ", git " + RevisionRows.shortCommit(commit))
                        .orElse("")
                + ", " + Cells.lowercaseAgo(revision.at(), report.status().at());
        if (revision.origin() instanceof RevisionOrigin.AutomaticRollback) {
            // The block has the cause and the notes.
            return header;
        }
        String author = RevisionRows.authorAndCaller(revision);
        return header
                + (author.isEmpty() ? "" : " by " + author)
                + (revision.message().isEmpty() ? "" : ": " + revision.message());
    }

    /** The details are appended separately, so that they wrap within their column. */
    private String table(ReleaseReport release) {
        var causes = new FailureCauses(report.facts());
        List<ServiceState> services = report.status().services();
        List<String> rows = new Listing(SERVICES, new Output.Table(Optional.empty()), false)
                .print(services.stream().map(service -> row(service, release)).toList())
                .lines()
                .toList();
        String cell = "%-" + (rows.stream().mapToInt(String::length).max().orElse(0) + 3) + "s";
        var text = new StringBuilder(cell.formatted(rows.getFirst()) + "DETAIL\n");
        for (int index = 0; index < services.size(); index++) {
            text.append(line(cell.formatted(rows.get(index + 1)), detail(services.get(index), release, causes)));
        }
        return text.toString();
    }

    private String detail(ServiceState service, ReleaseReport release, FailureCauses causes) {
        if (!onTerminal()) {
            return StatusOutput.detail(report, service);
        }
        String reason = causes.reason(service, report.health(service));
        boolean shownAsCause = release.cause().map(FailureCause::summary).equals(Optional.of(reason));
        return StatusOutput.detail(report, service, shownAsCause ? "" : reason);
    }

    private String verdict(ServiceState service) {
        ServiceVerdict verdict = report.verdict(service);
        if (onTerminal()
                && verdict instanceof ServiceVerdict.Starting
                && service.service().progress() instanceof Progress.Paused) {
            return "paused";
        }
        boolean recovering = verdict instanceof ServiceVerdict.Up
                && report.health(service).state() == ServiceHealth.State.RESTARTING;
        return recovering ? "recovering" : StatusOutput.label(verdict);
    }

    private Value.Struct row(ServiceState service, ReleaseReport release) {
        return new RowBuilder()
                .put("Name", service.name())
                .put("Replicas", StatusOutput.replicas(report, service))
                .put("Verdict", verdict(service))
                .put("Image", TerminalText.singleLine(images(service, release)))
                .row();
    }

    /** The images that serve, the oldest first. If none does, the image that the service should run. */
    private static String images(ServiceState service, ReleaseReport release) {
        List<String> serving = release.serving().stream()
                .filter(replicas -> replicas.service().equals(service.name())
                        && !service.service().removing())
                .flatMap(replicas -> replicas.versions().stream())
                .flatMap(share -> share.version().image().stream())
                .distinct()
                .toList();
        return serving.isEmpty()
                ? StoredReference.describe(service.spec().container().image())
                : String.join(",", serving);
    }

    private List<NextStep> nextSteps(ReleaseReport release) {
        Stack stack = report.deploy().stack();
        var steps = new ArrayList<NextStep>();
        switch (report.state()) {
            case CONVERGING ->
                steps.add(new NextStep("Follow it with", new AwaitedStack(stack.name()).followCommand()));
            case STOPPED -> steps.add(new NextStep("Start it with", "stackctl start " + stack.name()));
            case FAILED, DEGRADED -> {
                if (release.next().isEmpty() && !hasRemedyForStack()) {
                    steps.add(new NextStep("Show the tasks with", "stackctl ps --no-trunc --all " + stack.name()));
                }
            }
            case CANARY, PAUSED, ROLLED_BACK, QUARANTINED, CONVERGED -> {}
        }
        // The report advises only after a failure, but someone who asks about an unfinished release may want to end it.
        Stream.of(
                        release.next(),
                        RecoveryHints.ofRollouts(stack, report.services()),
                        RecoveryHints.ofEndedTasks(report.status()))
                .flatMap(List::stream)
                .distinct()
                .forEach(steps::add);
        if (report.status().phase() == StackPhase.SETTLED
                && stack.settledBefore().isPresent()
                && stack.revisions().getLast().restores().isEmpty()) {
            steps.add(new NextStep("If this release is wrong, undo it with", "stackctl rollback " + stack.name()));
        }
        return steps;
    }

    private static String paragraph(Stream<String> lines) {
        String text = lines.collect(Collectors.joining());
        return text.isEmpty() ? "" : "\n" + text;
    }

    private String line(String prefix, String text) {
        String safe = TerminalText.singleLine(text);
        if (width.isEmpty() || prefix.length() + safe.length() <= width.getAsInt()) {
            return prefix + safe + "\n";
        }
        if (prefix.length() > width.getAsInt() / 2) {
            return prefix.stripTrailing() + "\n" + String.join("\n", WordWrap.hanging("  ", safe, width.getAsInt()))
                    + "\n";
        }
        return String.join("\n", WordWrap.hanging(prefix, safe, width.getAsInt())) + "\n";
    }
}
