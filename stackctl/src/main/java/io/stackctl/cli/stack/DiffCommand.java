package io.stackctl.cli.stack;

import io.stackctl.cli.client.LibrariesAhead;
import io.stackctl.cli.client.Requests;
import io.stackctl.cli.command.CommandContext;
import io.stackctl.cli.command.ExitCode;
import io.stackctl.cli.compose.StackInput;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code stackctl diff}. */
@Command(
        description = "Show what a deploy would change, and what that does to the tasks; changes nothing",
        footerHeading = "%nExamples:%n",
        footer = {
            "  stackctl diff -c docker-compose.yml demo",
            "  stackctl diff -c docker-compose.yml --exit-code -o markdown demo",
            "",
            "Exit codes: 0 shown; 2 with --exit-code when there are changes; 6 cannot be placed. The manager computes",
            "the plan with the code that applies it: deploy --plan ID, with the same options, does exactly this."
        })
public final class DiffCommand implements Callable<Integer> {
    /** How a plan is printed. */
    public enum Look {
        TEXT,
        JSON,
        MARKDOWN
    }

    private final CommandContext context;

    @Parameters(paramLabel = "STACK", description = "Name of the stack")
    private String stack = "";

    @Mixin
    private final StackInput input = new StackInput();

    @Option(names = "--allow-pending", description = "Show the plan also when no known node can take a task")
    private boolean allowPending;

    @Option(names = "--exit-code", description = "End with 2 when there are changes")
    private boolean exitCode;

    @Option(
            names = {"-o", "--output"},
            paramLabel = "text|json|markdown",
            description = "Look of the plan (default: text)")
    private Look look = Look.TEXT;

    @Option(
            names = "--show-values",
            description = "With -o markdown, also show environment values, commands, health checks and labels")
    private boolean showValues;

    public DiffCommand(CommandContext context) {
        this.context = context;
    }

    /** For {@code PlainLine}, which is quicker with methods than with fields. */
    StackInput input() {
        return input;
    }

    @Override
    public Integer call() throws Exception {
        LibrariesAhead.loadForFiles();
        var conduct = new Requests.Conduct("", Optional.empty(), 0);
        var question = input.question(context, stack, allowPending, "", conduct);
        try (var client = context.connect()) {
            var preview = client.plan(question);
            var plan = preview.plan();
            context.print(
                    switch (look) {
                        case TEXT -> PlanPrinter.text(preview, input.nowHonoured());
                        case MARKDOWN -> PlanPrinter.markdown(preview, input.nowHonoured(), showValues);
                        case JSON -> PlanJson.of(preview, input.nowHonoured());
                    });
            return (exitCode && plan.to() != plan.from() ? ExitCode.CHANGES : ExitCode.SUCCESS).number();
        }
    }
}
