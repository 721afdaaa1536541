package io.stackctl.cli.progress;

import io.stackctl.cli.ci.SourceLocation;
import io.stackctl.cli.ci.WorkflowCommands;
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
    private final SortedMap<String, SourceLocation> places;
    private boolean open;

    /** {@code places} holds each service's location in the compose files. */
    GitHubProgress(
            ProgressPrinter printer,
            WorkflowCommands commands,
            String subject,
            SortedMap<String, SourceLocation> places) {
        this.printer = printer;
        this.commands = commands;
        this.subject = subject;
        this.places = places;
    }

    private void open() {
        if (!open) {
            commands.group("progress of " + subject);
            open = true;
        }
    }

    private void fold() {
        if (open) {
            commands.endGroup();
            open = false;
        }
    }

    @Override
    public void show(StackView view, List<ProgressEvent> events, Instant now, Optional<Duration> timeLeft) {
        open();
        printer.show(view, events, now, timeLeft);
    }

    @Override
    public void tick(Instant now, Optional<Duration> timeLeft) {
        open();
        printer.tick(now, timeLeft);
    }

    @Override
    public void failed(ProgressEvent failure, List<String> log, Instant now) {
        fold();
        String who = failure.service().isEmpty() ? subject : subject + "/" + failure.service();
        commands.annotate("error", Optional.ofNullable(places.get(failure.service())), who, failure.text());
        commands.group(who + ": " + failure.text());
        commands.verbatim(log);
        commands.endGroup();
    }

    @Override
    public void remark(String text, Instant now) {
        fold();
        printer.remark(text, now);
    }

    @Override
    public void over(Optional<String> failure) {
        fold();
        printer.over(failure);
    }

    @Override
    public Duration interval() {
        return printer.interval();
    }

    @Override
    public void end() {
        fold();
        printer.end();
    }
}
