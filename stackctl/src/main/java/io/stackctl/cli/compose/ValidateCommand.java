package io.stackctl.cli.compose;

import io.stackctl.cli.framework.CommandContext;
import io.stackctl.cli.framework.CommandException;
import io.stackctl.cli.framework.ExitCode;
import io.stackctl.cli.framework.StackNames;
import io.stackctl.diagnostic.Diagnostic;
import io.stackctl.diagnostic.DiagnosticJson;
import io.stackctl.diagnostic.DiagnosticPrinter;
import io.stackctl.diagnostic.Diagnostics;
import io.stackctl.diagnostic.Palette;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code stackctl validate}: reports all errors in compose files without a cluster. */
@Command(
        description = "Validate compose files without a cluster",
        footerHeading = "%nExamples:%n",
        footer = {
            "  stackctl validate -c docker-compose.yml",
            "  stackctl validate --strict -o json -c docker-compose.yml demo",
            "",
            "Exit codes: 0 no errors; 1 errors, or warnings with --strict. Run 'stackctl explain CODE' "
                    + "for details on a diagnostic."
        })
public final class ValidateCommand implements Callable<Integer> {
    private final CommandContext context;

    @Parameters(
            paramLabel = "STACK",
            arity = "0..1",
            description = "Name of the stack (default: the name in the compose file)")
    private String stack = "";

    @Mixin
    private final ComposeFileOption compose = new ComposeFileOption();

    @Mixin
    private final CompatOption compat = new CompatOption();

    @Mixin
    private final ProjectOption project = new ProjectOption();

    @Option(names = "--strict", description = "Treat warnings as errors")
    private boolean strict;

    @Option(
            names = {"-o", "--output"},
            paramLabel = "FORMAT",
            description = "Output format: text, json or lines (default: text)")
    private String output = "text";

    public ValidateCommand(CommandContext context) {
        this.context = context;
    }

    private Diagnostic hideSecrets(Diagnostic found) {
        return new Diagnostic(
                found.code(),
                found.severity(),
                context.hideSecrets(found.message()),
                found.span(),
                found.label(),
                found.related(),
                found.help());
    }

    @Override
    public Integer call() throws CommandException {
        if (!stack.isEmpty()) {
            StackNames.check(stack);
        }
        Optional<String> name = Optional.of(stack).filter(text -> !text.isEmpty());
        var input = new ComposeInput(context, compose, project.reading(compat), name);
        Diagnostics diagnostics = new Diagnostics(
                input.check(name).all().stream().map(this::hideSecrets).toList());
        DiagnosticAnnotations.report(context, diagnostics);
        switch (output) {
            case "text" -> {
                input.bindNotes().forEach(context::printNotice);
                if (!diagnostics.all().isEmpty()) {
                    var printer = new DiagnosticPrinter(context.color() ? Palette.ANSI : Palette.PLAIN);
                    context.printColoredNotice(printer.printGrouped(diagnostics).stripTrailing());
                }
            }
            case "lines" -> {
                var printer = new DiagnosticPrinter(Palette.PLAIN);
                diagnostics.all().forEach(diagnostic -> context.printLine(printer.printLine(diagnostic)));
            }
            case "json" -> context.print(DiagnosticJson.print(diagnostics));
            default -> throw CommandException.error("invalid option " + output + " for flag --output");
        }
        boolean failed =
                diagnostics.hasErrors() || (strict && !diagnostics.warnings().isEmpty());
        return (failed ? ExitCode.ERROR : ExitCode.SUCCESS).number();
    }
}
