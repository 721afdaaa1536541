package io.stackctl.cli.commands.system;

import io.stackctl.cli.client.EventFeed;
import io.stackctl.cli.commands.service.LogsCommand;
import io.stackctl.cli.framework.CommandContext;
import io.stackctl.cli.framework.CommandException;
import io.stackctl.cli.framework.ExitCode;
import io.stackctl.event.ClusterEvent;
import io.stackctl.event.ClusterEvent.Kind;
import io.stackctl.inspect.Fields;
import io.stackctl.template.GoTemplate;
import io.stackctl.template.Json;
import io.stackctl.template.TerminalText;
import io.stackctl.template.Value;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.function.Function;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code stackctl events}. */
@Command(
        description = "Show stack, service, task and node events, including who or what caused them",
        footerHeading = "%nExamples:%n",
        footer = {
            "  stackctl events",
            "  stackctl events -f --filter stack=demo",
            "  stackctl events --since 10m --filter type=task --filter event=failed",
            "  stackctl events -f --format json",
            "",
            "Managers keep events for one hour. With -f and without --since, only new events are shown."
        })
public final class EventsCommand implements Callable<Integer> {
    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern(
                    "yyyy-MM-dd'T'HH:mm:ss.SSS'Z'", Locale.ROOT)
            .withZone(ZoneOffset.UTC);

    private static final Map<String, Function<ClusterEvent, List<String>>> FILTERS = new TreeMap<>(Map.of(
            "type",
            event -> List.of(displayName(event.type())),
            "event",
            event -> List.of(event.action()),
            "stack",
            event -> List.of(event.stack()),
            "service",
            event -> List.of(event.service()),
            "node",
            event -> List.of(event.node()),
            "caller",
            event -> List.of(event.caller()),
            "name",
            event -> List.of(event.name(), event.id())));

    private final CommandContext context;

    @Option(
            names = {"-f", "--follow"},
            description = "Stream new events as they occur")
    private boolean follow;

    @Option(
            names = "--since",
            paramLabel = "TIME",
            description = "Show events since a timestamp (e.g. 2013-01-02T13:23:37Z) or a relative time (e.g. 42m)")
    private String since = "";

    @Option(
            names = "--until",
            paramLabel = "TIME",
            description = "Show events before a timestamp (e.g. 2013-01-02T13:23:37Z) or a relative time (e.g. 42m)")
    private String until = "";

    @Option(
            names = "--filter",
            paramLabel = "KEY=VALUE",
            description =
                    "Filter by type, event, stack, service, node, name or caller; repeat a key to match any of its values")
    private List<String> filters = List.of();

    @Option(names = "--format", paramLabel = "FORMAT", description = "Format each event as json or with a Go template")
    private String format = "";

    public EventsCommand(CommandContext context) {
        this.context = context;
    }

    @Override
    public Integer call() throws Exception {
        var now = context.clock().instant();
        var query = new EventFeed.Query(LogsCommand.parseTime(since, now), LogsCommand.parseTime(until, now), follow);
        var criteria = parseFilters();
        var template = format.isEmpty() || format.equals("json")
                ? Optional.<GoTemplate>empty()
                : Optional.of(GoTemplate.parse(format));
        try (var client = context.connect();
                var feed = client.events(query, this::warn)) {
            for (var event = feed.next(); event.isPresent(); event = feed.next()) {
                if (!matches(event.get(), criteria)) {
                    continue;
                }
                context.terminal().out().println(line(event.get(), template));
                // checkError() flushes the line and detects a closed pipe.
                if (follow && context.terminal().out().checkError()) {
                    break;
                }
            }
        }
        return ExitCode.SUCCESS.number();
    }

    private void warn(long missed) {
        context.terminal()
                .err()
                .println(
                        "warning: " + missed + " events were missed: the manager discarded them before they were read");
    }

    private Map<String, List<String>> parseFilters() throws CommandException {
        var criteria = new TreeMap<String, List<String>>();
        for (var filter : filters) {
            var parts = filter.split("=", 2);
            if (parts.length < 2 || !FILTERS.containsKey(parts[0])) {
                throw CommandException.error("invalid filter '" + filter + "': expected KEY=VALUE, where KEY is one of "
                        + String.join(", ", FILTERS.keySet()));
            }
            criteria.computeIfAbsent(parts[0], _ -> new ArrayList<>()).add(parts[1]);
        }
        return criteria;
    }

    private static boolean matches(ClusterEvent event, Map<String, List<String>> criteria) {
        return criteria.entrySet().stream()
                .allMatch(
                        filter -> Optional.ofNullable(FILTERS.get(filter.getKey()))
                                .map(values -> values.apply(event))
                                .orElse(List.of())
                                .stream()
                                .anyMatch(filter.getValue()::contains));
    }

    private String line(ClusterEvent event, Optional<GoTemplate> template) throws CommandException {
        if (template.isPresent()) {
            return template.get().apply(value(event));
        }
        if (format.equals("json")) {
            return Json.compact(value(event));
        }
        var head = "%s  %-7s  %-11s  %s"
                .formatted(TIME.format(event.at()), displayName(event.type()), event.action(), event.name());
        var text = event.message().isEmpty()
                ? head
                : head + "  " + event.message().lines().findFirst().orElse("");
        return TerminalText.singleLine(event.caller().isEmpty() ? text : text + "  (" + event.caller() + ")");
    }

    private static Value value(ClusterEvent event) {
        return new Fields()
                .put("Time", Value.of(event.at().toString()))
                .put("Type", Value.of(displayName(event.type())))
                .put("Event", Value.of(event.action()))
                .put("ID", Value.of(event.id()))
                .put("Name", Value.of(event.name()))
                .put("Stack", Value.of(event.stack()))
                .put("Service", Value.of(event.service()))
                .put("Node", Value.of(event.node()))
                .put("Message", Value.of(event.message()))
                .put("Revision", Value.of(event.revision().value()))
                .put("Caller", Value.of(event.caller()))
                .value();
    }

    private static String displayName(Kind type) {
        return type.name().toLowerCase(Locale.ROOT);
    }
}
