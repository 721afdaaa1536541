package io.stackctl.cli.service;

import io.stackctl.cli.client.RemoteCommand;
import io.stackctl.cli.client.RemoteCommand.Size;
import io.stackctl.cli.command.CommandContext;
import io.stackctl.cli.command.CommandException;
import io.stackctl.cli.command.Completed;
import io.stackctl.cli.command.RawTerminal;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code stackctl exec}: a command in the container of a task, on whichever node it is. */
@Command(
        description = "Run a command in a container of a service, on whichever node it is",
        footerHeading = "%nExamples:%n",
        footer = {
            "  stackctl exec -it demo_web sh",
            "  stackctl exec demo_web.2 -- cat /etc/hostname",
            "  stackctl exec -i demo_db psql -U app < dump.sql",
            "",
            "For a service, the first running task is used, or else one that is not healthy yet.",
            "A task is named as in ps, as its container in docker ps, or by its ID.",
            "The command's own exit code is returned. It is hung up on when stackctl is interrupted or loses its connection."
        })
public final class ExecCommand implements Callable<Integer>, Completed {
    private final CommandContext context;

    @Parameters(index = "0", paramLabel = "SERVICE|TASK", description = "Whose container")
    private String target = "";

    @Parameters(index = "1..*", arity = "1..*", paramLabel = "COMMAND", description = "What to run, with its arguments")
    private List<String> command = List.of();

    @Option(
            names = {"-i", "--interactive"},
            description = "Let the command read stdin")
    private boolean interactive;

    @Option(
            names = {"-t", "--tty"},
            description = "Give the command a terminal")
    private boolean terminal;

    @Option(
            names = {"-T", "--no-tty"},
            description = "Give it none, whatever -t says")
    private boolean noTerminal;

    @Option(
            names = {"-e", "--env"},
            paramLabel = "NAME=VALUE",
            description = "Set an environment variable; without a value, that of stackctl's own")
    private List<String> environment = List.of();

    @Option(
            names = {"-u", "--user"},
            paramLabel = "USER",
            description = "Run as this user, or user:group")
    private String user = "";

    @Option(
            names = {"-w", "--workdir"},
            paramLabel = "DIRECTORY",
            description = "Run in this directory of the container")
    private String directory = "";

    @Option(names = "--privileged", description = "Give the command extended privileges")
    private boolean privileged;

    public ExecCommand(CommandContext context) {
        this.context = context;
    }

    /** What follows the task is the command's own, options too. */
    @Override
    public void complete(CommandSpec spec) {
        spec.parser().stopAtPositional(true);
    }

    @Override
    public Integer call() throws Exception {
        var program = ContainerArguments.program(target, command);
        boolean typed = terminal && !noTerminal && interactive;
        if (typed && !context.terminal().inIsTerminal()) {
            throw CommandException.error("the input device is not a TTY: leave out -t, or give -T");
        }
        try (var client = context.connect()) {
            var order = order(RunningTask.find(client, target).id().value(), program);
            var raw = typed ? RawTerminal.enter() : Optional.<RawTerminal>empty();
            try (var remote = client.containers().exec(order)) {
                var conversation = new Conversation(context.terminal(), remote);
                if (interactive) {
                    conversation.feed(context.terminal().in());
                }
                if (raw.isPresent()) {
                    conversation.followWindow();
                }
                return conversation.show();
            } finally {
                raw.ifPresent(RawTerminal::close);
            }
        }
    }

    private RemoteCommand.Order order(String task, List<String> program) {
        var variables = LocalVariables.of(environment, context.environment());
        var size = terminal && !noTerminal ? Optional.of(Conversation.size()) : Optional.<Size>empty();
        return new RemoteCommand.Order(task, program, variables, user, directory, size, interactive, privileged);
    }
}
