package io.stackctl.cli.progress;

import io.stackctl.cli.ci.SourceLocation;
import io.stackctl.cli.ci.WorkflowCommands;
import io.stackctl.cluster.reason.TaskError;
import io.stackctl.report.WaitAdvice;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;

/**
 * Wraps another printer for GitHub Actions: puts its output in collapsible groups and adds an annotation for each
 * failure.
 */
final class GitHubProgress implements ProgressPrinter {
    private final ProgressPrinter printer;
    private final WorkflowCommands commands;
    private final String subject;
    private final SortedMap<String, SourceLocation> locations;
    private boolean groupOpen;

    /** {@code locations} holds each service's location in the compose files. */
    GitHubProgress(
            ProgressPrinter printer,
            WorkflowCommands commands,
            String subject,
            SortedMap<String, SourceLocation> locations) {
        this.printer = printer;
        this.commands = commands;
        this.subject = subject;
        this.locations = locations;
    }

    private void openGroup() {
        if (!groupOpen) {
            commands.group("progress of " + subject);
            groupOpen = true;
        }
    }

    private void closeGroup() {
        if (groupOpen) {
            commands.endGroup();
            groupOpen = false;
        }
    }

    @Override
    public void show(StackView view, List<ProgressEvent> events, Instant now, Optional<Duration> timeLeft) {
        openGroup();
        printer.show(view, events, now, timeLeft);
    }

    @Override
    public void tick(Instant now, Optional<Duration> timeLeft) {
        openGroup();
        printer.tick(now, timeLeft);
    }

    @Override
    public void showFailure(ProgressEvent failure, List<String> log, Instant now) {
        closeGroup();
        String title = failure.service().isEmpty() ? subject : subject + "/" + failure.service();
        commands.annotate(
                "error",
                Optional.ofNullable(locations.get(failure.service())),
                title,
                TaskError.redactProbeOutput(failure.text()));
        commands.group(title + ": " + failure.text());
        commands.verbatim(log);
        commands.endGroup();
    }

    @Override
    public void showAdvice(WaitAdvice advice, Instant now) {
        closeGroup();
        printer.showAdvice(advice, now);
    }

    @Override
    public void showMessage(String text, Instant now) {
        closeGroup();
        printer.showMessage(text, now);
    }

    @Override
    public void onFinished(Optional<String> failure) {
        closeGroup();
        printer.onFinished(failure);
    }

    @Override
    public Duration interval() {
        return printer.interval();
    }

    @Override
    public void end() {
        closeGroup();
        printer.end();
    }
}
