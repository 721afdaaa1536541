package io.stackctl.cli.wait;

import io.stackctl.cli.ci.SourceLocation;
import io.stackctl.cli.framework.CommandContext;
import io.stackctl.cli.framework.ProgressChoice;
import io.stackctl.cli.framework.TerminalWidth;
import io.stackctl.cli.progress.ProgressPrinter;
import io.stackctl.cli.progress.ProgressPrinters;
import java.time.Duration;
import java.util.Collections;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TimeZone;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** Options that control how a command waits for the cluster to converge. */
public final class WaitOptions {
    /** Covers the default progress deadline, and the rollback that may follow it. */
    private static final Duration DEFAULT_TIMEOUT = Duration.ofMinutes(20);

    @Option(
            names = {"-d", "--detach"},
            description = "Exit immediately instead of waiting for the cluster to converge")
    public boolean detach;

    @Option(
            names = "--timeout",
            paramLabel = "DURATION",
            description = "Maximum time to wait, such as 90s or 10m; 0 waits indefinitely (default: 20m)")
    public @Nullable Duration timeout;

    @Option(
            names = "--progress",
            paramLabel = "TYPE",
            description = "Type of progress output: auto, tty, plain, json or quiet (default: auto)")
    public ProgressChoice progress = ProgressChoice.AUTO;

    @Option(
            names = {"-q", "--quiet"},
            description = "Suppress progress output")
    boolean quiet;

    /** Whether stderr must carry no free text: progress is off, or is JSON. */
    public boolean suppressesTextProgress() {
        return quiet || progress == ProgressChoice.QUIET || progress == ProgressChoice.JSON;
    }

    /** Returns the timeout, or empty to wait indefinitely. */
    public Optional<Duration> timeLimit() {
        return timeout == null ? Optional.of(DEFAULT_TIMEOUT) : givenTimeLimit();
    }

    /** A new timeout for one rollout. An explicit {@code --timeout} is never extended. */
    public WaitTimeout rolloutTimeout() {
        return timeout == null
                ? WaitTimeout.excludingDeferredStarts(DEFAULT_TIMEOUT)
                : WaitTimeout.fixed(givenTimeLimit());
    }

    /** Empty without {@code --timeout}, and for an indefinite wait. */
    public Optional<Duration> givenTimeLimit() {
        return Optional.ofNullable(timeout).filter(limit -> !limit.isZero());
    }

    /** Whether the progress is drawn in place for a person. */
    public boolean isLive(CommandContext context) {
        boolean canRedraw = context.terminal().errIsTerminal()
                && !context.environment().getOrDefault("TERM", "dumb").equals("dumb");
        return !quiet && (progress == ProgressChoice.TTY || (progress == ProgressChoice.AUTO && canRedraw));
    }

    public ProgressPrinter printer(CommandContext context, String subject) {
        return printer(context, subject, Collections.emptySortedMap());
    }

    /** {@code locations} holds the services' locations in the compose files, by short name. */
    public ProgressPrinter printer(
            CommandContext context, String subject, SortedMap<String, SourceLocation> locations) {
        var terminal = context.terminal();
        boolean live = isLive(context);
        return switch (quiet ? ProgressChoice.QUIET : progress) {
            case AUTO ->
                live ? live(context, subject) : withCiAnnotations(context, plain(context, subject), subject, locations);
            case TTY -> live(context, subject);
            case PLAIN -> withCiAnnotations(context, plain(context, subject), subject, locations);
            case JSON -> ProgressPrinters.json(terminal.err(), subject);
            case QUIET ->
                withCiAnnotations(context, ProgressPrinters.quiet(terminal.err(), subject), subject, locations);
        };
    }

    private static ProgressPrinter withCiAnnotations(
            CommandContext context,
            ProgressPrinter printer,
            String subject,
            SortedMap<String, SourceLocation> locations) {
        return context.ciWorkflowCommands()
                .map(commands -> ProgressPrinters.gitHub(printer, commands, subject, locations))
                .orElse(printer);
    }

    private static ProgressPrinter live(CommandContext context, String subject) {
        var width = new TerminalWidth();
        return ProgressPrinters.live(context.terminal().err(), subject, context.color(), width::columns);
    }

    private static ProgressPrinter plain(CommandContext context, String subject) {
        return ProgressPrinters.plain(
                context.terminal().err(),
                subject,
                TimeZone.getDefault(),
                context.globals().printsDetails());
    }

    public boolean printsJson() {
        return !quiet && progress == ProgressChoice.JSON;
    }
}
