package io.stackctl.cli.compose;

import io.stackctl.cli.framework.CommandContext;
import io.stackctl.cli.framework.CommandException;
import io.stackctl.cli.framework.ExitCode;
import io.stackctl.diagnostic.Code;
import io.stackctl.diagnostic.Explanations;
import io.stackctl.diagnostic.Suggestion;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code stackctl explain}: describes a diagnostic code. */
@Command(
        description = "Explain a compose file error or warning code, or list all codes",
        footerHeading = "%nExamples:%n",
        footer = {"  stackctl explain unknown-key", "  stackctl explain"})
public final class ExplainCommand implements Callable<Integer> {
    private final CommandContext context;

    @Parameters(
            paramLabel = "CODE",
            arity = "0..1",
            description = "Diagnostic code, such as unknown-key in error[unknown-key]; omit it to list all codes")
    private String code = "";

    public ExplainCommand(CommandContext context) {
        this.context = context;
    }

    @Override
    public Integer call() throws CommandException {
        if (code.isEmpty()) {
            Explanations.codes().forEach(context::printLine);
            return ExitCode.SUCCESS.number();
        }
        Optional<Code> parsed = Code.of(code);
        if (parsed.isEmpty()) {
            String hint = Suggestion.didYouMean(code, Explanations.codes())
                    .map(text -> "; " + text.replace("`", "\""))
                    .orElse("; run 'stackctl explain' to list all codes");
            throw CommandException.error("unknown code \"" + code + "\"" + hint);
        }
        context.print(Explanations.of(parsed.get()));
        return ExitCode.SUCCESS.number();
    }
}
