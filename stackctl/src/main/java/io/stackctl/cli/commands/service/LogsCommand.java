package io.stackctl.cli.commands.service;

import io.stackctl.cli.ci.WorkflowCommands;
import io.stackctl.cli.client.Requests;
import io.stackctl.cli.client.Responses.LoggedLine;
import io.stackctl.cli.client.connection.ClusterException;
import io.stackctl.cli.compose.LocalProject;
import io.stackctl.cli.framework.CommandContext;
import io.stackctl.cli.framework.CommandException;
import io.stackctl.cli.framework.ExitCode;
import io.stackctl.cli.framework.ProjectCommand;
import io.stackctl.compose.GoDurations;
import io.stackctl.template.TerminalText;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code stackctl logs}: prints the logs of a service, a task, or all services of a stack. */
@Command(
        description = "Fetch the logs of services, tasks or whole stacks",
        footerHeading = "%nExamples:%n",
        footer = {
            "  stackctl logs -f demo_web demo_worker",
            "  stackctl logs --since 10m --tail 100 demo",
            "  stackctl logs demo_web.1",
            "",
            "Specify a task by its ID, its container name in docker ps, or its name in stackctl ps, which "
                    + "selects all tasks that had that name.",
            "Lines from all nodes are merged in timestamp order. Unreachable nodes are reported on stderr.",
            "A container's stderr is written to stderr."
        })
public final class LogsCommand implements Callable<Integer>, ProjectCommand {
    private final CommandContext context;

    @Parameters(
            arity = "1..*",
            paramLabel = "SERVICE|TASK|STACK",
            description = "Services, tasks or stacks whose logs to fetch")
    private List<String> names = new ArrayList<>();

    @Option(
            names = {"-f", "--follow"},
            description = "Follow log output")
    private boolean follow;

    @Option(
            names = "--since",
            paramLabel = "TIME",
            description = "Show logs since a timestamp (e.g. 2013-01-02T13:23:37Z) or a relative time (e.g. 42m)")
    private String since = "";

    @Option(
            names = "--until",
            paramLabel = "TIME",
            description = "Show logs before a timestamp (e.g. 2013-01-02T13:23:37Z) or a relative time (e.g. 42m)")
    private String until = "";

    @Option(
            names = {"-n", "--tail"},
            paramLabel = "LINES",
            description = "Number of lines to show from the end of the logs (default: all)")
    private String tail = "all";

    @Option(
            names = {"-a", "--all"},
            description = "With --tail, also show the earlier tasks of a project")
    private boolean all;

    @Option(
            names = {"-t", "--timestamps"},
            description = "Show timestamps")
    private boolean timestamps;

    /** In Docker this shows attributes added by log drivers, which our log lines never have. */
    @Option(names = "--details", description = "Accepted for Docker compatibility; has no effect")
    @SuppressWarnings("UnusedVariable")
    private boolean details;

    @Option(names = "--no-resolve", description = "Do not map IDs to Names in output")
    private boolean noResolve;

    @Option(names = "--no-trunc", description = "Do not truncate output")
    private boolean noTruncation;

    @Option(names = "--no-task-ids", description = "Do not include task IDs in output")
    private boolean noTaskIds;

    @Option(names = "--raw", description = "Do not neatly format logs")
    private boolean raw;

    @Option(names = "--strict", description = "Exit with code 1 if the logs of any node are unavailable")
    private boolean strict;

    private boolean incomplete;

    private boolean fromProject;

    public LogsCommand(CommandContext context) {
        this.context = context;
    }

    @Override
    public boolean defaultToProjectStack() throws CommandException {
        var project = LocalProject.stack(context);
        project.ifPresent(name -> names = List.of(name));
        fromProject = true;
        return project.isPresent();
    }

    @Override
    public Integer call() throws Exception {
        Instant now = context.clock().instant();
        var sinceTime = parseTime(since, now);
        var untilTime = parseTime(until, now);
        var lines = parseTail();
        try (var client = context.connect()) {
            if (fromProject) {
                LocalProject.requireDeployed(client, names.getFirst());
            }
            var targets = fromProject
                    ? new LogTargets(names.getFirst(), List.of())
                    : LogTargets.find(client, LocalProject.stacksOrServices(context, client, names));
            var request =
                    new Requests.Logs(targets.stack(), targets.servicesOrTasks(), follow, sinceTime, untilTime, lines);
            var prefixes =
                    new LogPrefixes(client, new LogPrefixes.Options(!noResolve, !noTruncation, !noTaskIds, timestamps));
            Set<String> omitted = lines.isPresent() && !all && sinceTime.isEmpty() && untilTime.isEmpty()
                    ? targets.earlierTasks(client)
                    : Set.of();
            try (var feed = client.logs(request, this::warn)) {
                for (var line = feed.next(); line.isPresent(); line = feed.next()) {
                    if (!omitted.contains(line.get().taskId())) {
                        print(line.get(), prefixes);
                    }
                    if (context.terminal().out().checkError()) {
                        return ExitCode.SUCCESS.number();
                    }
                }
            }
        }
        return (strict && incomplete ? ExitCode.ERROR : ExitCode.SUCCESS).number();
    }

    /** Warns and continues, so that the available logs are still shown. */
    private void warn(String reason) {
        incomplete = true;
        context.terminal().err().println("warning: incomplete log stream: " + reason);
    }

    private void print(LoggedLine line, LogPrefixes prefixes) throws ClusterException, InterruptedException {
        var stream =
                line.stderr() ? context.terminal().err() : context.terminal().out();
        if (!raw) {
            stream.print(prefixes.prefixFor(line));
        } else if (timestamps) {
            stream.print(line.at() + " ");
        }
        byte[] text = raw
                ? escaped(line.text().toArray())
                : withColorsReset(escaped(line.text().toArray()));
        stream.write(text, 0, text.length);
        if (text.length == 0 || text[text.length - 1] != '\n') {
            stream.print('\n');
        }
        if (follow) {
            stream.flush();
        }
    }

    /** ISO 8859-1 preserves the bytes of any encoding. */
    private static byte[] withColorsReset(byte[] bytes) {
        return TerminalText.resetColors(new String(bytes, StandardCharsets.ISO_8859_1))
                .getBytes(StandardCharsets.ISO_8859_1);
    }

    /** A line that needs no escaping keeps its bytes, whatever their encoding. */
    private byte[] escaped(byte[] bytes) {
        if (raw && !WorkflowCommands.isGitHubActions(context.environment())) {
            return bytes;
        }
        var text = new String(bytes, StandardCharsets.UTF_8);
        // A container with a terminal ends its lines with CR LF. Restore the LF, so that the CR is not escaped.
        var line = text.endsWith("\n") ? text : text + "\n";
        var safe = raw ? TerminalText.escapeCommands(line) : TerminalText.escapeKeepingColours(line);
        return safe.equals(line) ? bytes : safe.getBytes(StandardCharsets.UTF_8);
    }

    private Optional<Long> parseTail() throws CommandException {
        if (tail.equals("all")) {
            return Optional.empty();
        }
        if (!tail.matches("\\d{1,9}")) {
            String remedy = tail.matches("\\d+") ? "must be at most 999999999" : "expected a number or \"all\"";
            throw CommandException.error("invalid number of lines: " + tail + ": " + remedy);
        }
        return Optional.of(Long.valueOf(tail));
    }

    public static Optional<Instant> parseTime(String text, Instant now) throws CommandException {
        if (text.isEmpty()) {
            return Optional.empty();
        }
        var duration = GoDurations.parse(text);
        if (duration.isPresent()) {
            return Optional.of(now.minus(duration.get()));
        }
        if (text.matches("\\d{1,11}(\\.\\d{1,9})?")) {
            return Optional.of(Instant.ofEpochMilli((long) (Double.parseDouble(text) * 1000)));
        }
        try {
            return Optional.of(OffsetDateTime.parse(text).toInstant());
        } catch (DateTimeParseException notTime) {
            throw CommandException.error("invalid time: " + text
                    + ": expected a timestamp such as 2013-01-02T13:23:37Z or a duration such as 42m");
        }
    }
}
