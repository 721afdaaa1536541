package io.stackctl.cli.commands.stack;

import io.stackctl.cli.client.ClusterClient;
import io.stackctl.cli.client.OperationClient.Move;
import io.stackctl.cli.client.connection.ClusterException;
import io.stackctl.cli.framework.CommandContext;
import io.stackctl.cli.framework.ExitCode;
import io.stackctl.cli.wait.MovedTasks;
import io.stackctl.cluster.Task;
import io.stackctl.report.ServiceState;
import io.stackctl.wire.retry.Deadline;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code stackctl rebalance}. */
@Command(
        description = "Spread tasks evenly across nodes, for example after a node returns",
        footerHeading = "%nExamples:%n",
        footer = {
            "  stackctl rebalance --dry-run",
            "  stackctl rebalance shop",
            "",
            "Tasks are replaced as in a rolling update, with the parallelism and order of their service.",
            "Tasks that use a named volume on their node are not moved."
        })
public final class RebalanceCommand implements Callable<Integer> {
    private static final Duration POLL_INTERVAL = Duration.ofMillis(500);

    private final CommandContext context;

    @Parameters(
            arity = "0..*",
            paramLabel = "STACK|SERVICE",
            description = "Stacks or services to rebalance (default: all)")
    private List<String> names = List.of();

    @Option(names = "--dry-run", description = "Show which tasks would move, without moving them")
    private boolean dryRun;

    @Option(
            names = {"-d", "--detach"},
            description = "Exit immediately instead of waiting for the tasks to move")
    private boolean detach;

    @Option(
            names = "--timeout",
            paramLabel = "DURATION",
            description = "How long to wait for the tasks to move; 0 checks once (default: ${DEFAULT-VALUE})",
            defaultValue = "10m")
    private Duration timeout = Duration.ofMinutes(10);

    public RebalanceCommand(CommandContext context) {
        this.context = context;
    }

    @Override
    public Integer call() throws Exception {
        try (var client = context.connect()) {
            var rebalanced = client.operations().rebalance(names, dryRun);
            rebalanced.skipped().forEach(reason -> context.printNotice("not moved: " + reason));
            for (var move : rebalanced.moves()) {
                context.printLine(move.name() + ": " + move.from() + " -> " + move.to());
            }
            if (rebalanced.moves().isEmpty()) {
                context.printNotice("nothing to move: no task would get a better placement");
            }
            context.terminal().flush();
            return (dryRun || detach ? ExitCode.SUCCESS : await(client, rebalanced.moves())).number();
        }
    }

    private ExitCode await(ClusterClient client, List<Move> moves) throws ClusterException, InterruptedException {
        Set<String> ids = moves.stream().map(Move::task).collect(Collectors.toSet());
        Set<String> slots = moves.stream().map(Move::name).collect(Collectors.toSet());
        Predicate<Task> mustLeave = task -> ids.contains(task.id().value());
        var deadline = Deadline.after(timeout);
        var current = client.tasks(Optional.empty(), List.of());
        var moved = new MovedTasks(context, current, mustLeave);
        for (var service : current.services()) {
            // A task may have been replaced already.
            moved.include(service, task -> slots.contains(slotName(service, task)));
        }
        while (!moved.reportHeldBack(current)) {
            List<String> pending = current.services().stream()
                    .flatMap(service -> service.tasks().stream()
                            .filter(mustLeave.and(Task::occupiesSlot))
                            .map(task -> slotName(service, task)))
                    .toList();
            Optional<ExitCode> result = pending.isEmpty() ? moved.checkStarted(current) : Optional.empty();
            if (result.isPresent()) {
                return result.get();
            }
            if (deadline.hasExpired()) {
                String status = pending.isEmpty()
                        ? "the moved tasks of " + moved.starting() + " have not started and stayed up yet"
                        : pending.size() + " of " + moves.size() + " tasks have not moved yet, including "
                                + pending.getFirst();
                context.printNotice("timeout: " + status + "; the rebalance continues in the cluster");
                return ExitCode.TIMEOUT;
            }
            TimeUnit.NANOSECONDS.sleep(POLL_INTERVAL.toNanos());
            current = client.tasks(Optional.empty(), List.of());
        }
        return ExitCode.FAILED;
    }

    private static String slotName(ServiceState service, Task task) {
        return service.name() + "." + task.slot().suffix();
    }
}
