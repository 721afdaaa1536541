package io.stackctl.cli.commands.service;

import io.stackctl.cli.client.RemoteCommand;
import io.stackctl.cli.client.RemoteCommand.Size;
import io.stackctl.cli.compose.LocalProject;
import io.stackctl.cli.framework.CommandContext;
import io.stackctl.cli.framework.CommandException;
import io.stackctl.cli.framework.RawTerminal;
import io.stackctl.cli.framework.SpecCustomizer;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code stackctl exec}: runs a command in a task's container on any node. */
@Command(
        description = "Run a command in a task's container on any node",
        footerHeading = "%nExamples:%n",
        footer = {
            "  stackctl exec -it demo_web sh",
            "  stackctl exec demo_web.2 -- cat /etc/hostname",
            "  stackctl exec -i demo_db psql -U app < dump.sql",
            "",
            "For a service, the first running task is used or, if there is none, a task that is not healthy yet.",
            "Specify a task by its name in stackctl ps, its container name in docker ps, or its ID.",
            "stackctl exits with the command's exit code. If stackctl is interrupted or loses its "
                    + "connection, the command receives SIGHUP."
        })
public final class ExecCommand implements Callable<Integer>, SpecCustomizer {
    private final CommandContext context;

    @Parameters(index = "0", paramLabel = "SERVICE|TASK", description = "Service or task to run the command in")
    private String target = "";

    @Parameters(index = "1..*", arity = "1..*", paramLabel = "COMMAND", description = "Command and arguments")
    private List<String> command = List.of();

    @Option(
            names = {"-i", "--interactive"},
            description = "Forward stdin to the command")
    private boolean interactive;

    @Option(
            names = {"-t", "--tty"},
            description = "Allocate a pseudo-TTY")
    private boolean tty;

    @Option(
            names = {"-T", "--no-tty"},
            description = "Do not allocate a pseudo-TTY (overrides -t)")
    private boolean noTty;

    @Mixin
    private final ProcessOptions process = new ProcessOptions();

    @Option(names = "--privileged", description = "Give the command extended privileges")
    private boolean privileged;

    public ExecCommand(CommandContext context) {
        this.context = context;
    }

    /** Stops option parsing at the task, because the remaining arguments belong to the command. */
    @Override
    public void customize(CommandSpec spec) {
        spec.parser().stopAtPositional(true);
    }

    @Override
    public Integer call() throws Exception {
        var program = ContainerArguments.program(target, command);
        boolean rawMode = tty && !noTty && interactive;
        if (rawMode && !context.terminal().inIsTerminal()) {
            throw CommandException.error("the input device is not a TTY: omit -t, or pass -T");
        }
        try (var client = context.connect()) {
            var request = execRequest(
                    RunningTask.find(client, LocalProject.service(context, client, target))
                            .id()
                            .value(),
                    program);
            var raw = rawMode ? RawTerminal.enter() : Optional.<RawTerminal>empty();
            try (var remote = client.containers().exec(request)) {
                var session = new TerminalSession(context.terminal(), remote);
                if (interactive) {
                    session.forwardInput(context.terminal().in());
                }
                if (raw.isPresent()) {
                    session.trackWindowSize();
                }
                return session.streamOutput();
            } finally {
                raw.ifPresent(RawTerminal::close);
            }
        }
    }

    private RemoteCommand.Request execRequest(String task, List<String> program) {
        var variables = LocalVariables.resolve(process.environment, context.environment());
        var size = tty && !noTty ? Optional.of(TerminalSession.size()) : Optional.<Size>empty();
        return new RemoteCommand.Request(
                task, program, variables, process.user, process.directory, size, interactive, privileged);
    }
}
