package io.stackctl.cli.usage;

import io.stackctl.cli.client.ClusterClient;
import io.stackctl.cli.client.connection.ClusterException;
import io.stackctl.cli.framework.CommandContext;
import io.stackctl.cli.framework.CommandException;
import io.stackctl.cli.framework.ExitCode;
import io.stackctl.cli.framework.FormatOptions;
import io.stackctl.cli.output.Listing;
import io.stackctl.cli.output.Output;
import io.stackctl.cluster.NodeId;
import io.stackctl.report.ServiceState;
import io.stackctl.wire.retry.Deadline;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code stackctl top}. */
@Command(
        description = "Display the CPU and memory usage of tasks",
        footerHeading = "%nExamples:%n",
        footer = {
            "  stackctl top",
            "  stackctl top --by service shop",
            "  stackctl top --no-stream -o json",
            "",
            "100%% is one CPU. On a terminal, the display refreshes until you press Ctrl-C."
        })
public final class TopCommand implements Callable<Integer> {
    private static final Duration REFRESH_INTERVAL = Duration.ofSeconds(2);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(100);

    /** The longest wait for a slow node's first samples. */
    private static final Duration FIRST_SAMPLE_TIMEOUT = Duration.ofSeconds(15);

    private static final String CLEAR_SCREEN = "\u001b[H\u001b[J";

    /** The grouping of rows. */
    public enum Grouping {
        TASK,
        SERVICE,
        NODE
    }

    private final CommandContext context;

    @Parameters(
            arity = "0..*",
            paramLabel = "STACK|SERVICE",
            description = "Show only these stacks or services (default: all)")
    private List<String> names = List.of();

    @Option(
            names = "--by",
            paramLabel = "task|service|node",
            description = "Show one row per task, service or node (default: ${DEFAULT-VALUE})",
            defaultValue = "task")
    private Grouping grouping = Grouping.TASK;

    @Option(names = "--no-stream", description = "Print one result and exit")
    private boolean noStream;

    @Mixin
    private final FormatOptions format = new FormatOptions();

    public TopCommand(CommandContext context) {
        this.context = context;
    }

    @Override
    public Integer call() throws Exception {
        var output = format.output();
        var listing = new Listing(UsageRows.LAYOUT, output, false);
        boolean live = !noStream
                && output instanceof Output.Table
                && context.terminal().outIsTerminal();
        try (var client = context.connect();
                var samples = new UsageSamples(client)) {
            var services = services(client);
            samples.subscribe(UsageSamples.nodesOf(services));
            var deadline = Deadline.after(FIRST_SAMPLE_TIMEOUT);
            while (!samples.hasInitialSamples() && !deadline.hasExpired()) {
                TimeUnit.NANOSECONDS.sleep(POLL_INTERVAL.toNanos());
            }
            if (!live) {
                samples.failIncompleteNodes();
            }
            while (true) {
                var hostnames = hostnames(client);
                var text = listing.print(UsageRows.of(services, grouping, samples, hostnames));
                if (live) {
                    context.terminal().out().writeBytes(CLEAR_SCREEN.getBytes(StandardCharsets.UTF_8));
                }
                context.print(text);
                context.terminal().flush();
                samples.failures()
                        .forEach((node, reason) ->
                                context.printNotice(hostnames.getOrDefault(node, node.value()) + ": " + reason));
                if (!live) {
                    return ExitCode.SUCCESS.number();
                }
                // Retrying before the pause gives a node time to fail again, so that its error stays on the screen.
                samples.retryFailed();
                samples.subscribe(UsageSamples.nodesOf(services));
                TimeUnit.NANOSECONDS.sleep(REFRESH_INTERVAL.toNanos());
                services = services(client);
                samples.subscribe(UsageSamples.nodesOf(services));
            }
        }
    }

    private List<ServiceState> services(ClusterClient client)
            throws ClusterException, CommandException, InterruptedException {
        var all = client.tasks(Optional.empty(), List.of()).services();
        for (var name : names) {
            if (all.stream().noneMatch(service -> isNamed(service, name))) {
                throw CommandException.error("no such stack or service: " + name);
            }
        }
        return names.isEmpty()
                ? all
                : all.stream()
                        .filter(service -> names.stream().anyMatch(name -> isNamed(service, name)))
                        .toList();
    }

    private static boolean isNamed(ServiceState service, String name) {
        return service.name().equals(name)
                || service.stackName().filter(name::equals).isPresent();
    }

    private static Map<NodeId, String> hostnames(ClusterClient client) throws ClusterException, InterruptedException {
        var names = new TreeMap<NodeId, String>();
        client.nodes()
                .nodes()
                .forEach(node -> names.put(node.id(), node.description().hostname()));
        return names;
    }
}
