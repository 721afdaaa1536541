package io.stackctl.cli.commands.stack;

import io.stackctl.cli.build.ProjectImages;
import io.stackctl.cli.client.ClusterClient;
import io.stackctl.cli.client.Requests;
import io.stackctl.cli.client.Responses.DeployResult;
import io.stackctl.cli.client.StackLock;
import io.stackctl.cli.client.connection.ClassPreloading;
import io.stackctl.cli.client.connection.ClusterException;
import io.stackctl.cli.compose.PreparedDeploy;
import io.stackctl.cli.compose.ProjectHint;
import io.stackctl.cli.compose.SharedConnection;
import io.stackctl.cli.compose.StackInput;
import io.stackctl.cli.framework.AcceptOption;
import io.stackctl.cli.framework.AliasAware;
import io.stackctl.cli.framework.CommandContext;
import io.stackctl.cli.framework.CommandException;
import io.stackctl.cli.framework.ExitCode;
import io.stackctl.cli.framework.GroupedOptions;
import io.stackctl.cli.framework.Interruption;
import io.stackctl.cli.framework.ProjectCommand;
import io.stackctl.cli.framework.StackNames;
import io.stackctl.cli.output.NaturalOrder;
import io.stackctl.cli.progress.ProgressPrinter;
import io.stackctl.cli.progress.ProgressPrinters;
import io.stackctl.cli.transfer.TransferSteps;
import io.stackctl.cli.wait.AwaitedStack;
import io.stackctl.cli.wait.DeployWait;
import io.stackctl.cli.wait.StartWait;
import io.stackctl.cli.wait.WaitOptions;
import io.stackctl.cluster.CanarySize;
import io.stackctl.cluster.StackRevision;
import io.stackctl.plan.ObjectKind;
import io.stackctl.plan.PlanStep;
import io.stackctl.plan.Subject;
import io.stackctl.wire.LockHolder;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code stackctl deploy}. */
@Command(
        description = "Deploy a new stack or update an existing stack, and wait for it to converge",
        footerHeading = "%nExamples:%n",
        footer = {
            "  stackctl deploy -c docker-compose.yml demo",
            "  stackctl deploy -c base.yml -c production.yml --prune --timeout 5m demo",
            "  stackctl deploy --project demo",
            "  stackctl deploy demo",
            "  stackctl deploy --project --service web --no-deps",
            "  stackctl deploy -c docker-compose.yml --canary 1 demo",
            "  stackctl deploy -c docker-compose.yml --plan 7d1c0a52b1e94f30 -m 'release 1.4.2' demo",
            "",
            "Without -c, the command uses the compose files and env files of the stack's last deploy.",
            "With --project, --timeout also affects the rollout: a new task that is still unhealthy when it expires "
                    + "fails the deploy, and a timeout above 10m stretches the progress deadline in proportion.",
            "A deploy that would do harm, such as detaching a volume, is refused until you accept it: at the prompt, "
                    + "with --accept, or with x-accept in the file.",
            "Unlike deploy --detach, 'up -d --project' waits until the new containers have started, as Compose does. "
                    + "It fails if the release fails before then, for example in a migration.",
            "--lock-wait also limits the wait for the pre-deploy commands of an earlier deploy.",
            "Exit codes: 0 converged, or the canary is serving; 3 rolled back; 4 failed and not rolled "
                    + "back; 5 timed out; 6 tasks cannot be placed; 7 stack locked, plan stale or deploy "
                    + "superseded; 8 a hazard was not accepted; 130 interrupted.",
            "After exit code 5 or 130, the rollout continues in the cluster."
        })
public final class DeployCommand implements Callable<Integer>, ProjectCommand, GroupedOptions, AliasAware {

    private final CommandContext context;

    @Parameters(paramLabel = "STACK", description = "Name of the stack")
    private String stack = "";

    @Mixin
    private final WaitOptions wait = new WaitOptions();

    @Mixin
    private final StackInput input = new StackInput();

    @Mixin
    private final LockOption lockOption = new LockOption();

    @Mixin
    private final AcceptOption accept = new AcceptOption();

    @Option(
            names = "--plan",
            paramLabel = "ID",
            description =
                    "Apply exactly the plan with this ID, as shown by stackctl diff; if the plan is stale, change "
                            + "nothing and exit with code 7")
    private String plan = "";

    @Option(
            names = {"-m", "--message"},
            paramLabel = "TEXT",
            description = "Message to record in the stack's history (default: the subject of the Git commit)")
    private String message = "";

    @Option(
            names = "--on-failure",
            paramLabel = "ACTION",
            description =
                    "Action if the deploy fails: rollback, pause or keep (default: each service's failure_action, or else a rollback of all that is safe to roll back)")
    private StackRevision.@Nullable OnFailure onFailure;

    @Option(
            names = "--canary",
            paramLabel = "N",
            description = "Update only N tasks (a number or a percentage) of each changed service, then hold the "
                    + "rollout until stackctl promote or stackctl abort")
    private @Nullable CanarySize canary;

    @Option(
            names = "--keep",
            paramLabel = "N",
            description = "Number of revisions to keep for rollback; the stack remembers it (default: 10)")
    private int keep;

    @Option(
            names = "--allow-pending",
            description = "Deploy even if no known node can run some tasks; those tasks stay pending")
    private boolean allowPending;

    @Option(
            names = "--push",
            description =
                    "Push built images to the registries in their names, instead of sending them to the managers; implies --build")
    private boolean push;

    @Option(
            names = "--backup",
            description =
                    "Back up the stack first, and record the backup's ID in the history; if the backup fails, deploy nothing")
    private boolean backup;

    @Mixin
    private final ReportOption report = new ReportOption();

    private boolean invokedAsUp;

    /** Whether the manager has accepted the deploy, or may have. */
    private boolean submitted;

    public DeployCommand(CommandContext context) {
        this.context = context;
    }

    /**
     * Exists for {@code FastParser}, because a reflective method call costs less startup time than reflective field
     * access.
     */
    StackInput input() {
        return input;
    }

    @Override
    public void invokedAs(String name) {
        invokedAsUp = name.equals("up");
    }

    @Override
    public String argumentDefaultHelp() {
        return "for a project, its name";
    }

    @Override
    public Optional<String> extraArgumentHint() {
        if (isUpWithoutFiles()) {
            return Optional.of(projectHint());
        }
        return input.isProject() ? Optional.of(ProjectHint.forExtraOperands(context)) : Optional.empty();
    }

    @Override
    public Optional<String> missingArgumentHint() {
        return input.selectsNothing() ? Optional.of(projectHint()) : Optional.empty();
    }

    private boolean isUpWithoutFiles() {
        return invokedAsUp && input.selectsNothing();
    }

    private String projectHint() {
        return ProjectHint.inThisDirectory(context.typedCommand());
    }

    @Override
    public boolean defaultToProjectStack() throws CommandException {
        Optional<String> project = Optional.empty();
        try {
            project = input.projectName(context);
            return project.isPresent();
        } finally {
            project.ifPresentOrElse(name -> stack = name, new FailedDeploys(context)::rememberUnnamed);
        }
    }

    @Override
    public Integer call() throws Exception {
        StackNames.check(stack);
        try {
            return deploy();
        } catch (CommandException | ClusterException failure) {
            if (!submitted) {
                new FailedDeploys(context).remember(stack);
                if (!isUnreachable(failure)) {
                    RefusalNote.send(context, stack);
                }
            }
            throw failure;
        }
    }

    private static boolean isUnreachable(Exception failure) {
        return failure instanceof ClusterException cluster
                && (cluster.reason() == ClusterException.Reason.NO_DAEMON
                        || cluster.reason() == ClusterException.Reason.UNREACHABLE);
    }

    private int deploy() throws Exception {
        report.check();
        input.recordCommitSubject();
        if (push) {
            input.enableBuilds();
        }
        if (invokedAsUp) {
            input.startStoppedServices();
        }
        if (keep < 0) {
            throw CommandException.error("--keep must be a number of revisions, 1 or more");
        }
        var settings = new Requests.DeploySettings(
                        plan, Optional.ofNullable(onFailure), keep, Optional.ofNullable(canary))
                .accepting(accept.given())
                .withTimeout(wait.givenTimeLimit().filter(_ -> !wait.detach));
        ClassPreloading.loadForFiles();
        try (var connection = new SharedConnection(context)) {
            return run(connection, prepare(connection, settings));
        }
    }

    private int run(SharedConnection connection, PreparedDeploy prepared) throws Exception {
        prepared.notes().text().forEach(context::printNotice);
        var locations = prepared.locations();
        var inner = wait.printer(context, stack, locations);
        var printer = report.wrap(context, inner, stack, List.copyOf(locations.keySet()));
        try {
            var client = connection.client();
            // Builds come before the lock, so that other deploys do not wait for them. The start keeps their order.
            client.markStart(stack);
            var built = buildAndUpload(client, prepared, printer);
            return deploy(client, built, printer).number();
        } catch (ClusterException | CommandException refused) {
            printer.onFinished(Optional.ofNullable(refused.getMessage()));
            throw refused instanceof ClusterException clusterFailure
                    ? prepared.withLocations(context, clusterFailure)
                    : refused;
        }
    }

    private PreparedDeploy prepare(SharedConnection connection, Requests.DeploySettings settings)
            throws CommandException, ClusterException, InterruptedException {
        try {
            if (isUpWithoutFiles() && !input.isDeployedFromHere(context, connection, stack)) {
                throw CommandException.error(
                        "specify a Compose file (with --compose-file), or use --project\n" + projectHint());
            }
            return input.prepare(context, connection, stack, allowPending || wait.detach, message, settings);
        } catch (CommandException | ClusterException refused) {
            var quietPrinter = ProgressPrinters.quiet(context.terminal().err(), stack);
            report.wrap(context, quietPrinter, stack, List.of()).onFinished(Optional.ofNullable(refused.getMessage()));
            throw refused;
        }
    }

    private PreparedDeploy buildAndUpload(ClusterClient client, PreparedDeploy prepared, ProgressPrinter printer)
            throws Exception {
        var delivery = push ? ProjectImages.Delivery.REGISTRY : ProjectImages.Delivery.CLUSTER;
        try (var _ = onInterrupt(printer, "interrupted: nothing was changed")) {
            var gate = prepared.earlyGate(
                    client,
                    attempt -> accept.submit(context, input.withSafeCommand(context, stack, attempt)),
                    _ -> true);
            var built = prepared.buildAndUpload(
                    context, client, delivery, wait.suppressesTextProgress(), Optional.of(gate));
            if (!wait.suppressesTextProgress()) {
                built.unchanged().line().ifPresent(context::printNotice);
            }
            return built;
        }
    }

    private ExitCode deploy(ClusterClient client, PreparedDeploy prepared, ProgressPrinter printer) throws Exception {
        var awaited = AwaitedStack.ofDeploy(prepared.request());
        List<String> skipped = prepared.request().settings().skippedServices();
        DeployResult deployed;
        try (var lock = lock(client, printer)) {
            deployed = deployUnderLock(client, prepared, lock, printer);
            if (!wait.detach) {
                return new DeployWait(context, client, awaited, deployed.expectation(), printer, wait.rolloutTimeout())
                        .ignoring(skipped)
                        .run();
            }
        }
        // A detached deploy waits without the lock, so that it never makes the next one fail.
        if (invokedAsUp && input.isProject()) {
            return new StartWait(context, client, awaited, deployed.expectation(), printer, wait)
                    .ignoring(skipped)
                    .run();
        }
        if (deployed.changed() && context.terminal().errIsTerminal() && !wait.suppressesTextProgress()) {
            context.printNotice("Follow the rollout with: " + context.onSameCluster(awaited.followCommand()));
        }
        return ExitCode.SUCCESS;
    }

    private DeployResult deployUnderLock(
            ClusterClient client, PreparedDeploy prepared, StackLock lock, ProgressPrinter printer) throws Exception {
        var request = prepared.withInputs(client).request();
        prepared.checkSkippedServices(client);
        DeployBackups.warnOfMissingRepositories(context, client, request.stack());

        var deployed = accept.submit(
                context,
                input.withSafeCommand(
                        context,
                        stack,
                        tokens -> apply(
                                client, request.withSettings(request.settings().accepting(tokens)), lock, printer)));
        prepared.honoredKeyNotes(deployed.steps()).forEach(context::printNotice);
        printResult(deployed);
        DataLossText.print(deployed.dataLoss(), context, wait, printer);
        DowntimeText.ofDeploy(deployed.downtime())
                .forEach(line -> printer.showMessage(line, context.clock().instant()));
        return deployed;
    }

    private DeployResult apply(ClusterClient client, Requests.Deploy request, StackLock lock, ProgressPrinter printer)
            throws Exception {
        if (!backup) {
            return submit(client, request, lock, printer);
        }
        // A backup runs commands in the stack and can stop its services, so a refusal must come first.
        try (var _ = onInterrupt(printer, "interrupted: nothing was changed")) {
            HazardCheck.requireAccepted(client, request);
        }
        return submit(client, backUp(client, request, printer), lock, printer);
    }

    private Requests.Deploy backUp(ClusterClient client, Requests.Deploy request, ProgressPrinter printer)
            throws Exception {
        try (var _ = onInterrupt(printer, "interrupted: nothing was deployed")) {
            return DeployBackups.backUp(
                    client,
                    request,
                    new TransferSteps(
                            text -> printer.showMessage(text, context.clock().instant()), context::printNotice));
        }
    }

    private StackLock lock(ClusterClient client, ProgressPrinter printer) throws Exception {
        try (var _ = onInterrupt(printer, "interrupted: nothing was changed")) {
            return lockOption.acquire(
                    context,
                    client,
                    List.of(stack),
                    LockHolder.DEPLOY,
                    text -> printer.showMessage(text, context.clock().instant()));
        }
    }

    private DeployResult submit(ClusterClient client, Requests.Deploy request, StackLock lock, ProgressPrinter printer)
            throws Exception {
        var notice = "interrupted: the manager may or may not have accepted the deploy; check with 'stackctl history "
                + stack + "'";
        try (var _ = onInterrupt(printer, notice)) {
            submitted = true;
            DeployResult deployed = client.deploy(request, lock);
            new FailedDeploys(context).forget(stack);
            return deployed;
        } catch (ClusterException failure) {
            submitted = failure.reason() == ClusterException.Reason.TRY_AGAIN
                    || failure.reason() == ClusterException.Reason.TIMEOUT;
            throw failure;
        }
    }

    /** Returns an interrupt handler that prints {@code text} and writes the deploy report, if one was requested. */
    private Interruption onInterrupt(ProgressPrinter printer, String text) {
        return new Interruption(() -> {
            context.terminal().err().println("\n" + text);
            printer.onFinished(Optional.of(text));
        });
    }

    /** Prints warnings, then Docker's progress lines on stdout. Unchanged objects get no line. */
    private void printResult(DeployResult deployed) {
        deployed.warnings().forEach(warning -> context.printNotice("WARNING: " + warning));
        List<String> leftovers = deployed.steps().stream()
                .filter(step -> step instanceof PlanStep.Keep keep
                        && keep.reason() == PlanStep.Keep.Reason.NOT_IN_FILES
                        && step.subject().kind() == ObjectKind.SERVICE)
                .map(step -> step.subject().name())
                .toList();
        if (!leftovers.isEmpty() && !wait.printsJson()) {
            context.printNotice("WARNING: no longer in the compose file, but still deployed: "
                    + String.join(", ", leftovers) + "; remove with --prune");
        }
        deployed.steps().stream()
                .sorted(Comparator.comparing((PlanStep step) -> !(step instanceof PlanStep.Remove))
                        .thenComparing(step -> step.subject().kind())
                        .thenComparing(step -> step.subject().name(), NaturalOrder.COMPARATOR))
                .forEach(step -> line(step).ifPresent(context::printLine));
        context.terminal().flush();
    }

    private Optional<String> line(PlanStep step) {
        return switch (step) {
            case PlanStep.Create(var subject, var _) -> Optional.of("Creating " + subject);
            case PlanStep.Change(var subject, var _, var _) -> Optional.of("Updating " + withId(subject));
            case PlanStep.NewVersion(var subject, var _, var _, var _, var _) ->
                Optional.of("Updating " + withId(subject));
            case PlanStep.Remove(var subject, var _, var _) -> Optional.of("Removing " + subject);
            case PlanStep.Keep _ -> Optional.empty();
        };
    }

    /** Docker prints IDs only for services, and Compose prints none. */
    private String withId(Subject subject) {
        return subject.kind() == ObjectKind.SERVICE
                        && !subject.id().isEmpty()
                        && (!input.isProject() || context.globals().printsDetails())
                ? subject + " (id: " + subject.id() + ")"
                : subject.toString();
    }
}
