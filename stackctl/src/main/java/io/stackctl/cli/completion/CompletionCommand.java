package io.stackctl.cli.completion;

import io.stackctl.cli.framework.CommandContext;
import io.stackctl.cli.framework.ExitCode;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.Objects;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code stackctl completion}. */
@Command(
        description = "Generate a shell completion script",
        footerHeading = "%nExamples:%n",
        footer = {
            "  stackctl completion fish | source",
            "  eval \"$(stackctl completion bash)\"",
            "",
            "Add the example for your shell to ~/.config/fish/config.fish or ~/.bashrc. "
                    + "For zsh, source the script after compinit. The packages install completion for all three "
                    + "shells. Stack, service and node names are completed from the cluster."
        })
public final class CompletionCommand implements Callable<Integer> {
    private final CommandContext context;

    @Parameters(paramLabel = "bash|zsh|fish", description = "Shell to generate the script for")
    private Shell shell = Shell.BASH;

    public enum Shell {
        BASH("stackctl.bash"),
        ZSH("_stackctl"),
        FISH("stackctl.fish");

        private final String script;

        Shell(String script) {
            this.script = script;
        }
    }

    public CompletionCommand(CommandContext context) {
        this.context = context;
    }

    @Override
    public Integer call() throws IOException {
        try (InputStream script = CompletionCommand.class.getResourceAsStream(shell.script)) {
            context.print(new String(Objects.requireNonNull(script).readAllBytes(), StandardCharsets.UTF_8));
        }
        return ExitCode.SUCCESS.number();
    }
}
