package io.stackctl.cli.commands.stack;

import io.stackctl.cli.client.ClusterClient;
import io.stackctl.cli.client.OperationClient.Move;
import io.stackctl.cli.client.connection.ClusterException;
import io.stackctl.cli.client.state.ServiceState;
import io.stackctl.cli.framework.CommandContext;
import io.stackctl.cli.framework.ExitCode;
import io.stackctl.cluster.Phase;
import io.stackctl.cluster.Task;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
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
        var pending = new ArrayList<>(moves);
        long deadline = System.nanoTime() + timeout.toNanos();
        while (true) {
            var services = client.tasks(Optional.empty(), List.of()).services();
            pending.removeIf(move -> hasMoved(services, move));
            if (pending.isEmpty()) {
                return ExitCode.SUCCESS;
            }
            if (System.nanoTime() - deadline > 0) {
                context.printNotice(
                        "timeout: " + pending.size() + " of " + moves.size() + " tasks have not moved yet, including "
                                + pending.getFirst().name() + "; the rebalance continues in the cluster");
                return ExitCode.TIMEOUT;
            }
            TimeUnit.NANOSECONDS.sleep(POLL_INTERVAL.toNanos());
        }
    }

    /** True once a different task is running in the slot, or the slot is no longer needed. */
    private static boolean hasMoved(List<ServiceState> services, Move move) {
        var slotTasks = services.stream()
                .flatMap(service -> service.tasks().stream()
                        .filter(task -> (service.name() + "." + task.slot().suffix()).equals(move.name())))
                .filter(Task::occupiesSlot)
                .toList();
        return slotTasks.stream().noneMatch(task -> task.id().value().equals(move.task()))
                && slotTasks.stream().allMatch(task -> task.phase() == Phase.RUNNING);
    }
}
