package io.stackctl.cli.commands.context;

import io.stackctl.cli.client.connection.HostAddress;
import io.stackctl.cli.framework.CommandContext;
import io.stackctl.cli.framework.CommandException;
import io.stackctl.cli.framework.ExitCode;
import io.stackctl.cli.framework.GlobalOptions;
import io.stackctl.cli.framework.NamedContexts;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code stackctl context create}. The context's host comes from {@code --host}. */
@Command(
        description = "Create a context: a named connection to the cluster given by --host",
        footerHeading = "%nExamples:%n",
        footer = {
            "  stackctl context create production --host ssh://root@manager1",
            "  stackctl context create production --host tcp://manager1:2377 --certificate-from ssh://root@manager1 --role admin",
            "  stackctl context create production --host tcp://manager1:2377 --certificate ci.pem",
            "  stackctl context use production",
            "",
            "The context is stored as a file in $STACKCTL_CONFIG (default: $XDG_CONFIG_HOME/stackctl, or "
                    + "~/.config/stackctl).",
            "Its client certificate and key are stored next to it, readable only by the owner."
        })
public final class CreateContextCommand implements Callable<Integer> {
    private final CommandContext context;

    @Parameters(paramLabel = "NAME", description = "Name of the context")
    private String name = "";

    @Option(names = "--description", paramLabel = "TEXT", description = "Description of the context")
    private String description = "";

    @Mixin
    private final ContextCertificate certificate = new ContextCertificate();

    public CreateContextCommand(CommandContext context) {
        this.context = context;
    }

    @Override
    public Integer call() throws Exception {
        NamedContexts.check(name);
        if (context.globals().host.isEmpty()) {
            throw CommandException.error(
                    "specify the context's host: --host ssh://[USER@]HOST, tcp://HOST or unix:///PATH");
        }
        var hosts = GlobalOptions.parseHosts(context.globals().host);
        var host = hosts.getFirst();
        context.contexts().checkAvailable(name);
        certificate.check(context, Optional.of(host));
        var pem = certificate.obtainPem(context, name, Optional.empty());
        if (host instanceof HostAddress.Tcp && pem.isEmpty()) {
            throw CommandException.error(
                    "a tcp:// host needs a client certificate: request one from a manager with --certificate-from "
                            + "ssh://[USER@]HOST, or use an existing one with --certificate FILE");
        }
        context.contexts().create(new NamedContexts.NamedContext(name, description, hosts), pem);
        context.printLine(name);
        context.printNotice("Successfully created context \"" + name + "\"");
        return ExitCode.SUCCESS.number();
    }
}
