package io.stackctl.cli.commands.service;

import io.stackctl.cli.client.RemoteCommand.Size;
import io.stackctl.cli.client.connection.ClusterException;
import io.stackctl.cli.compose.LocalProject;
import io.stackctl.cli.framework.CommandContext;
import io.stackctl.cli.framework.ExitCode;
import io.stackctl.cli.framework.RawTerminal;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicBoolean;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code stackctl attach}. */
@Command(
        description = "Attach to the main process of a task's container on any node",
        footerHeading = "%nExamples:%n",
        footer = {
            "  stackctl attach demo_console",
            "  stackctl attach --no-stdin demo_web.2",
            "",
            "Input is forwarded only if the service sets stdin_open: true. If it also sets tty: true, "
                    + "every key is forwarded, and Ctrl-P Ctrl-Q detaches.",
            "If the container has no TTY, Ctrl-C detaches and the process keeps running."
        })
public final class AttachCommand implements Callable<Integer> {
    private final CommandContext context;

    @Parameters(paramLabel = "SERVICE|TASK", description = "Service or task to attach to")
    private String target = "";

    @Option(names = "--no-stdin", description = "Do not attach stdin")
    private boolean noInput;

    @Option(
            names = "--detach-keys",
            paramLabel = "KEYS",
            description = "Key sequence for detaching from the container (default: ${DEFAULT-VALUE})",
            defaultValue = "ctrl-p,ctrl-q")
    private String detachKeys = "";

    public AttachCommand(CommandContext context) {
        this.context = context;
    }

    @Override
    public Integer call() throws Exception {
        var keys = DetachKeys.parse(detachKeys);
        try (var client = context.connect()) {
            var services = client.tasks(Optional.empty(), List.of()).services();
            var task = RunningTask.find(services, LocalProject.service(context, client, target));
            var process = services.stream()
                    .filter(service -> service.service().id().equals(task.service()))
                    .findFirst()
                    .map(service -> service.spec().container().command())
                    .orElseThrow();
            boolean forwardStdin =
                    process.openStdin() && !noInput && InputSource.of(context.terminal()) != InputSource.NONE;
            boolean rawMode =
                    forwardStdin && process.tty() && context.terminal().inIsTerminal();
            var size = process.tty() ? Optional.of(TerminalSession.size()) : Optional.<Size>empty();
            var detached = new AtomicBoolean();
            var raw = rawMode ? RawTerminal.enter() : Optional.<RawTerminal>empty();
            try (var remote = client.containers().attach(task.id().value(), forwardStdin, size)) {
                var session = new TerminalSession(context.terminal(), remote);
                var in = context.terminal().in();
                if (rawMode) {
                    session.trackWindowSize();
                    session.forwardInput(keys.filter(in, () -> {
                        detached.set(true);
                        remote.cancel();
                    }));
                } else if (forwardStdin) {
                    session.forwardInput(in);
                }
                return session.streamOutput(0).orElse(ExitCode.SUCCESS.number());
            } catch (ClusterException failure) {
                if (detached.get()) {
                    return ExitCode.SUCCESS.number();
                }
                throw failure;
            } finally {
                raw.ifPresent(RawTerminal::close);
            }
        }
    }
}
