package io.stackctl.cli.commands.context;

import io.stackctl.cli.client.connection.HostAddress;
import io.stackctl.cli.framework.CommandContext;
import io.stackctl.cli.framework.CommandException;
import io.stackctl.cli.framework.ExitCode;
import io.stackctl.cli.framework.GlobalOptions;
import io.stackctl.cli.framework.NamedContexts;
import io.stackctl.cli.framework.NamedContexts.NamedContext;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code stackctl context update}. */
@Command(
        description = "Update a context's host, description or client certificate",
        footerHeading = "%nExamples:%n",
        footer = {
            "  stackctl context update production --renew",
            "  stackctl context update production --certificate-from ssh://root@manager1",
            "  stackctl context update production --host tcp://manager2:2377",
            "",
            "--renew authenticates with the current certificate, which must still be valid, obtains a new "
                    + "one, and revokes the old one."
        })
public final class UpdateContextCommand implements Callable<Integer> {
    private final CommandContext context;

    @Parameters(paramLabel = "CONTEXT", description = "Name of the context")
    private String name = "";

    @Option(names = "--description", paramLabel = "TEXT", description = "Description of the context")
    private Optional<String> description = Optional.empty();

    @Option(names = "--renew", description = "Request a new client certificate from the context's manager")
    private boolean renew;

    @Mixin
    private final ContextCertificate certificate = new ContextCertificate();

    public UpdateContextCommand(CommandContext context) {
        this.context = context;
    }

    @Override
    public Integer call() throws Exception {
        NamedContexts.check(name);
        var contexts = context.contexts();
        var before = contexts.find(name);
        context.globals().refuseEmptySelection(Map.of());
        var hostOption = context.globals().host;
        var hosts = hostOption.isEmpty() ? before.hosts() : GlobalOptions.parseHosts(hostOption);
        var host = hosts.getFirst();
        certificate.check(context, Optional.of(host));
        if (renew
                && (certificate.hasIssuerAddress()
                        || !context.globals().certificate.isEmpty())) {
            throw CommandException.error("--renew cannot be combined with --certificate or --certificate-from");
        }
        var after = new NamedContext(name, description.orElse(before.description()), hosts);
        if (renew) {
            new ContextRenewal(context).run(before, after, certificate.lifetime());
        } else {
            var pem = certificate.obtainPem(context, name, certificateFile(before));
            if (host instanceof HostAddress.Tcp
                    && pem.isEmpty()
                    && certificateFile(before).isEmpty()) {
                throw CommandException.error(
                        "a tcp:// host needs a client certificate: request one from a manager with --certificate-from "
                                + "ssh://[USER@]HOST, or use an existing one with --certificate FILE");
            }
            contexts.replace(after, pem);
        }
        if (!hostOption.isEmpty()) {
            contexts.forgetManagers(name);
        }
        context.printLine(name);
        context.printNotice("Successfully updated context \"" + name + "\"");
        return ExitCode.SUCCESS.number();
    }

    private static Optional<Path> certificateFile(NamedContext namedContext) {
        return namedContext.host() instanceof HostAddress.Tcp tcp ? tcp.certificate() : Optional.empty();
    }
}
