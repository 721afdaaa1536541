package io.stackctl.cli.commands.stack;

import io.stackctl.cli.client.ClusterClient;
import io.stackctl.cli.client.ListedProblems;
import io.stackctl.cli.client.Responses;
import io.stackctl.cli.client.connection.ClusterException;
import io.stackctl.cli.client.state.BackupOverview;
import io.stackctl.cli.compose.LocalProject;
import io.stackctl.cli.framework.CommandContext;
import io.stackctl.cli.framework.CommandException;
import io.stackctl.cli.framework.ExitCode;
import io.stackctl.cli.framework.FormatOptions;
import io.stackctl.cli.framework.ProgressChoice;
import io.stackctl.cli.framework.StackNames;
import io.stackctl.cli.framework.TerminalWidth;
import io.stackctl.cli.output.Listing;
import io.stackctl.cli.output.NaturalOrder;
import io.stackctl.cli.output.Output;
import io.stackctl.cli.wait.AwaitedStack;
import io.stackctl.cli.wait.DeployWait;
import io.stackctl.cli.wait.WaitOptions;
import io.stackctl.cluster.Revision;
import io.stackctl.cluster.Stack;
import io.stackctl.problem.Problem;
import io.stackctl.report.Expectation;
import io.stackctl.wire.LockHolder;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code stackctl status}. */
@Command(
        description = "Show the rollout, services and problems of a stack, or wait for it to converge",
        footerHeading = "%nExamples:%n",
        footer = {
            "  stackctl status",
            "  stackctl status demo",
            "  stackctl status --wait --timeout 15m demo",
            "  stackctl status -o json demo",
            "",
            "Exit codes: 0 converged, stopped, or the canary is serving; 3 rolled back; 4 failed, degraded or "
                    + "quarantined; 5 converging or paused. With --wait, they are the same as for stackctl deploy."
        })
public final class StatusCommand implements Callable<Integer> {
    private final CommandContext context;

    @Parameters(
            arity = "0..1",
            paramLabel = "STACK",
            description =
                    "Name of the stack (default: the deployed project in this directory, or else one row for each stack)")
    private @Nullable String stack;

    @Option(names = "--wait", description = "Follow the stack's latest deploy until it has converged or failed")
    private boolean wait;

    @Option(
            names = "--timeout",
            paramLabel = "DURATION",
            description = "With --wait, the maximum time to wait; 0 waits indefinitely (default: 20m)")
    private @Nullable Duration timeout;

    @Option(
            names = "--progress",
            paramLabel = "TYPE",
            description = "With --wait, the type of progress output: auto, tty, plain, json or quiet (default: auto)")
    private ProgressChoice progress = ProgressChoice.AUTO;

    @Option(
            names = {"-q", "--quiet"},
            description = "Only display stack names; with --wait, suppress progress output")
    private boolean quiet;

    @Mixin
    private final FormatOptions format = new FormatOptions();

    public StatusCommand(CommandContext context) {
        this.context = context;
    }

    @Override
    public Integer call() throws Exception {
        checkArguments();
        Output output = format.output();
        try (var client = context.connect()) {
            if (stack == null) {
                stack = deployedProject(client).orElse(null);
            }
            List<StackReport> reports = read(client);
            if (stack != null && reports.isEmpty()) {
                throw CommandException.error("nothing found in stack: " + stack + StackNames.didYouMean(client, stack));
            }
            if (wait) {
                return await(client, reports.getFirst(), output).number();
            }
            print(client, reports, output);
            return reports.stream()
                    .map(StackReport::state)
                    .min(Comparator.naturalOrder())
                    .map(StackReport.State::code)
                    .orElse(ExitCode.SUCCESS)
                    .number();
        }
    }

    private void checkArguments() throws CommandException {
        if (stack != null) {
            StackNames.check(stack);
        }
        if (wait && stack == null && project().isEmpty()) {
            throw CommandException.error("--wait requires the name of a stack");
        }
        if (wait && context.globals().stale) {
            throw CommandException.error("--wait cannot be used with --stale, because a rollout needs a quorum");
        }
        if (!wait && timeout != null) {
            throw CommandException.error("--timeout requires --wait");
        }
    }

    private Optional<String> deployedProject(ClusterClient client) throws ClusterException, InterruptedException {
        Optional<String> name = project();
        return name.isPresent() && (wait || client.stack(name.get()).isPresent()) ? name : Optional.empty();
    }

    /** A broken compose file must not hide the cluster's state during an incident. */
    private Optional<String> project() {
        try {
            return LocalProject.stack(context);
        } catch (CommandException _) {
            return Optional.empty();
        }
    }

    private List<StackReport> read(ClusterClient client) throws ClusterException, InterruptedException {
        // Stacks are read first, so that a revision is never judged by older tasks.
        List<Stack> stacks = client.stacks().stream()
                .map(Responses.StackSummary::stack)
                .filter(candidate -> stack == null || candidate.name().equals(stack))
                .sorted(NaturalOrder.by(Stack::name))
                .toList();
        Responses.Tasks tasks = client.tasks(Optional.ofNullable(stack), List.of());
        Instant now = context.clock().instant();
        List<Problem> problems =
                leaderProblems(client).orElseGet(() -> ListedProblems.of(stacks, tasks, BackupOverview.NONE, now));
        return stacks.stream()
                .map(each -> StackReport.of(each, tasks, problems, now))
                .toList();
    }

    private Optional<List<Problem>> leaderProblems(ClusterClient client) throws ClusterException, InterruptedException {
        if (context.globals().stale) {
            context.printNotice("volumes and backups are not checked with --stale");
            return Optional.empty();
        }
        return client.webhooks().problems();
    }

    private void print(ClusterClient client, List<StackReport> reports, Output output)
            throws ClusterException, InterruptedException {
        if (stack != null && reports.size() == 1 && !quiet && !format.isSpecified()) {
            List<LockHolder> locks = context.globals().stale ? List.of() : client.lockQueue(stack);
            boolean terminal = context.terminal().outIsTerminal();
            context.printColored(new StatusScreen(
                            reports.getFirst(),
                            locks,
                            terminal ? OptionalInt.of(TerminalWidth.ofOutput(context)) : OptionalInt.empty(),
                            terminal && context.color(),
                            context::onSameCluster)
                    .text());
            return;
        }
        var listing = new Listing(StatusOutput.STACKS, output, quiet && !wait);
        context.print(listing.print(reports.stream().map(StatusOutput::row).toList()));
    }

    private ExitCode await(ClusterClient client, StackReport report, Output output)
            throws ClusterException, InterruptedException {
        String name = report.status().name();
        var options = new WaitOptions();
        options.timeout = timeout;
        options.progress = quiet ? ProgressChoice.QUIET : progress;
        if (report.state() == StackReport.State.STOPPED) {
            context.printNotice("warning: " + name + " is stopped. Start it with: "
                    + context.onSameCluster("stackctl start " + name));
        }
        Expectation expected = report.deploy().expectation(client.revisions().await(Revision.ZERO));
        ExitCode code = new DeployWait(
                        context,
                        client,
                        new AwaitedStack(name),
                        expected,
                        options.printer(context, name),
                        options.rolloutTimeout())
                .ignoring(report.deploy().skippedServices())
                .run();
        if (format.isSpecified()) {
            print(client, read(client), output);
        }
        return code;
    }
}
