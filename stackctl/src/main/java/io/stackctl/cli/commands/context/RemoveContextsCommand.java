package io.stackctl.cli.commands.context;

import io.stackctl.cli.client.connection.ClientCertificate;
import io.stackctl.cli.client.connection.HostAddress;
import io.stackctl.cli.framework.CommandContext;
import io.stackctl.cli.framework.CommandException;
import io.stackctl.cli.framework.ExitCode;
import io.stackctl.cli.framework.NamedContexts;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code stackctl context rm}. */
@Command(
        description = "Remove one or more contexts",
        footerHeading = "%nExamples:%n",
        footer = {"  stackctl context rm staging", "  stackctl context rm --force production"})
public final class RemoveContextsCommand implements Callable<Integer> {
    private final CommandContext context;

    @Parameters(arity = "1..*", paramLabel = "CONTEXT", description = "Context names")
    private List<String> names = new ArrayList<>();

    @Option(
            names = {"-f", "--force"},
            description = "Force the removal of a context in use")
    private boolean force;

    public RemoveContextsCommand(CommandContext context) {
        this.context = context;
    }

    @Override
    public Integer call() throws Exception {
        var contexts = context.contexts();
        for (var name : names) {
            boolean inUse = name.equals(contexts.current()) && !name.equals(NamedContexts.DEFAULT);
            if (inUse && !force) {
                throw CommandException.error("context \"" + name + "\" is in use, set -f flag to force remove");
            }
            var certificate = certificate(contexts, name);
            contexts.remove(name);
            certificate.ifPresent(clientCertificate ->
                    context.printNotice("The local copy of client certificate " + clientCertificate.id()
                            + " was deleted, but the certificate is valid until " + clientCertificate.expires()
                            + "; revoke it with stackctl swarm client rm " + clientCertificate.id()));
            if (inUse) {
                contexts.use(NamedContexts.DEFAULT);
            }
            context.printLine(name);
        }
        return ExitCode.SUCCESS.number();
    }

    /** Returns empty if the context has no readable, valid certificate. */
    private Optional<ClientCertificate> certificate(NamedContexts contexts, String name) {
        try {
            return contexts.exists(name) && contexts.host(name) instanceof HostAddress.Tcp tcp
                    ? Certificates.of(tcp)
                            .filter(clientCertificate ->
                                    context.clock().instant().isBefore(clientCertificate.expires()))
                    : Optional.empty();
        } catch (CommandException damaged) {
            return Optional.empty();
        }
    }
}
