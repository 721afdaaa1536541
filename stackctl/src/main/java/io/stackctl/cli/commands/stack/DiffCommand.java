package io.stackctl.cli.commands.stack;

import io.stackctl.cli.build.ProjectImages;
import io.stackctl.cli.client.ClusterClient;
import io.stackctl.cli.client.Requests;
import io.stackctl.cli.client.connection.ClassPreloading;
import io.stackctl.cli.client.connection.ClusterException;
import io.stackctl.cli.compose.PreparedDeploy;
import io.stackctl.cli.compose.ProjectHint;
import io.stackctl.cli.compose.SharedConnection;
import io.stackctl.cli.compose.StackInput;
import io.stackctl.cli.framework.AcceptOption;
import io.stackctl.cli.framework.CommandContext;
import io.stackctl.cli.framework.CommandException;
import io.stackctl.cli.framework.ExitCode;
import io.stackctl.cli.framework.GroupedOptions;
import io.stackctl.cli.framework.ProjectCommand;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code stackctl diff}. */
@Command(
        description = "Show what a deploy would change and how it would affect tasks, without applying it",
        footerHeading = "%nExamples:%n",
        footer = {
            "  stackctl diff -c docker-compose.yml demo",
            "  stackctl diff -c docker-compose.yml --exit-code -o markdown demo",
            "",
            "Exit codes: 0 success; 2 there are changes (with --exit-code); 6 tasks cannot be placed. Hazards are listed, and do not change the code.",
            "The manager computes the plan with the same code that applies it. To apply exactly this "
                    + "plan, run stackctl deploy --plan ID with the same options."
        })
public final class DiffCommand implements Callable<Integer>, ProjectCommand, GroupedOptions {
    /** The output format of a plan. */
    public enum PlanFormat {
        TEXT,
        JSON,
        MARKDOWN
    }

    private final CommandContext context;

    @Parameters(paramLabel = "STACK", description = "Name of the stack")
    private String stack = "";

    @Mixin
    private final StackInput input = new StackInput();

    @Mixin
    private final AcceptOption accept = new AcceptOption();

    @Option(names = "--allow-pending", description = "Show the plan even if no known node can run some tasks")
    private boolean allowPending;

    @Option(names = "--exit-code", description = "Exit with code 2 if there are changes")
    private boolean exitCode;

    @Option(
            names = {"-o", "--output"},
            paramLabel = "text|json|markdown",
            description = "Output format: text, json or markdown (default: text)")
    private PlanFormat planFormat = PlanFormat.TEXT;

    @Mixin
    private final ValuesOption values = new ValuesOption();

    @Option(
            names = "--show-contents",
            description =
                    "Show the changed lines of configs and uploaded files even in a pipeline. They may hold passwords")
    private boolean showContents;

    public DiffCommand(CommandContext context) {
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
    public String argumentDefaultHelp() {
        return "for a project, its name";
    }

    @Override
    public Optional<String> missingArgumentHint() {
        return input.selectsNothing()
                ? Optional.of(ProjectHint.inThisDirectory(context.typedCommand()))
                : Optional.empty();
    }

    @Override
    public boolean defaultToProjectStack() throws CommandException {
        var project = input.projectName(context);
        project.ifPresent(name -> stack = name);
        return project.isPresent();
    }

    @Override
    public Integer call() throws Exception {
        ClassPreloading.loadForFiles();
        var settings = new Requests.DeploySettings("", Optional.empty(), 0).accepting(accept.given());
        try (var connection = new SharedConnection(context)) {
            var prepared = input.prepare(context, connection, stack, allowPending, "", settings);
            return printPlan(connection.client(), prepared);
        }
    }

    private int printPlan(ClusterClient client, PreparedDeploy prepared) throws Exception {
        try {
            prepared.checkSkippedServices(client);
            var built = prepared.buildAndUpload(context, client, ProjectImages.Delivery.NONE, false);
            var preview = client.plan(built.withInputs(client).request());
            var plan = preview.plan();
            var notes = Stream.of(
                            planFormat == PlanFormat.JSON ? built.jsonNotes() : built.textNotes(plan.steps()),
                            SocketNotes.of(prepared.request().stack().services()))
                    .flatMap(List::stream)
                    .toList();
            var contents = showsContents() ? ContentDiffs.of(client, built, plan) : ContentDiffs.withheld(plan);
            var hazards = new PlanHazards(plan.hazards(), built.request().consent());
            context.print(
                    switch (planFormat) {
                        case TEXT -> PlanPrinter.text(preview, notes, values.showsValues(context), contents, hazards);
                        case MARKDOWN -> PlanPrinter.markdown(preview, notes, values.isGiven(), contents, hazards);
                        case JSON -> PlanJson.of(preview, notes, values.showsValues(context), hazards);
                    });
            return (exitCode && plan.to() != plan.from() ? ExitCode.CHANGES : ExitCode.SUCCESS).number();
        } catch (ClusterException refused) {
            throw prepared.withLocations(context, refused);
        }
    }

    /** Files can hold passwords that no masking recognizes, and Markdown is meant to be published. */
    private boolean showsContents() {
        return switch (planFormat) {
            case TEXT -> showContents || context.isPersonPresent();
            case MARKDOWN -> showContents || (values.isGiven() && context.isPersonPresent());
            case JSON -> false;
        };
    }
}
