package io.stackctl.cli.commands.context;

import io.stackctl.cli.client.connection.HostAddress;
import io.stackctl.cli.framework.CommandContext;
import io.stackctl.cli.framework.ExitCode;
import io.stackctl.cli.framework.InspectOptions;
import io.stackctl.cli.framework.NamedContexts;
import io.stackctl.cli.listing.ContextRows;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code stackctl context inspect}. */
@Command(
        description = "Display detailed information on one or more contexts",
        footerHeading = "%nExamples:%n",
        footer = {"  stackctl context inspect", "  stackctl context inspect --format '{{.Endpoint}}' production"})
public final class InspectContextsCommand implements Callable<Integer> {
    private final CommandContext context;

    @Parameters(arity = "0..*", paramLabel = "CONTEXT", description = "Context names (default: the current context)")
    private List<String> names = new ArrayList<>();

    @Mixin
    private final InspectOptions options = new InspectOptions();

    public InspectContextsCommand(CommandContext context) {
        this.context = context;
    }

    @Override
    public Integer call() throws Exception {
        options.check();
        var current = ShowContextCommand.currentName(context);
        var requested = names.isEmpty() ? List.of(current) : names;
        var found = new ArrayList<NamedContexts.NamedContext>();
        for (var name : requested) {
            found.add(context.contexts().find(name));
        }
        context.print(options.print(
                found,
                namedContext -> ContextRows.details(
                        Certificates.describe(namedContext, current),
                        context.clock().instant()),
                namedContext -> pretty(namedContext, current)));
        return ExitCode.SUCCESS.number();
    }

    private String pretty(NamedContexts.NamedContext namedContext, String current) {
        var certificate = Certificates.describe(namedContext, current).certificate();
        var fallbacks = context.contexts().managers(namedContext).stream()
                .skip(1)
                .map(HostAddress::toString)
                .toList();
        return "Name: " + namedContext.name() + "\nDescription: " + namedContext.description() + "\nEndpoint: "
                + namedContext.host() + "\n"
                + certificate
                        .map(clientCertificate -> "Client certificate: " + clientCertificate.id() + "\n Swarm: "
                                + clientCertificate.cluster() + "\n Expires: " + clientCertificate.expires() + "\n")
                        .orElse("")
                + (fallbacks.isEmpty() ? "" : "Fails over to: " + String.join(", ", fallbacks) + "\n");
    }
}
