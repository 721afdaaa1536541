package io.stackctl.cli.commands.service;

import io.stackctl.cli.client.RemoteCommand;
import io.stackctl.cli.compose.LocalProject;
import io.stackctl.cli.framework.CommandContext;
import io.stackctl.cli.framework.ExitCode;
import io.stackctl.cli.framework.TakesContainerCommand;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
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
            "Without -i or -T, stdin is left unread.",
            "For a service, the first running task is used or, if there is none, a task that is not healthy yet. "
                    + "During a project's rollout, a started task of the new version comes first.",
            "Specify a task by its name in stackctl ps, its container name in docker ps, or its ID.",
            "stackctl exits with the command's exit code. If stackctl is interrupted or loses its "
                    + "connection, the command receives SIGHUP."
        })
public final class ExecCommand implements Callable<Integer>, TakesContainerCommand {
    private final CommandContext context;

    @Parameters(index = "0", paramLabel = "SERVICE|TASK", description = "Service or task to run the command in")
    private String target = "";

    @Parameters(index = "1..*", arity = "1..*", paramLabel = "COMMAND", description = "Command and arguments")
    private List<String> command = List.of();

    @Mixin
    private final StreamOptions streamOptions = new StreamOptions();

    @Mixin
    private final ProcessOptions process = new ProcessOptions();

    @Option(names = "--privileged", description = "Give the command extended privileges")
    private boolean privileged;

    public ExecCommand(CommandContext context) {
        this.context = context;
    }

    @Override
    public Integer call() throws Exception {
        var program = ContainerArguments.program(context, command);
        var streams = streamOptions.resolve(context.terminal(), StreamOptions.Form.EXEC);
        try (var client = context.connect()) {
            String name = LocalProject.service(context, client, target);
            var variables = LocalVariables.resolve(
                    process.environment, name.equals(target) ? context.environment() : LocalProject.variables(context));
            var request = new RemoteCommand.Request(
                    RunningTask.find(client, name).id().value(),
                    program,
                    variables,
                    process.user,
                    process.directory,
                    streams.size(),
                    streams.input(),
                    privileged);
            try (var remote = client.containers().exec(request)) {
                return streams.relay(remote, 0).orElse(ExitCode.SUCCESS.number());
            }
        }
    }
}
