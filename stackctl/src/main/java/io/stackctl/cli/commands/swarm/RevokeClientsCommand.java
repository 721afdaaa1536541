package io.stackctl.cli.commands.swarm;

import io.stackctl.cli.framework.CommandContext;
import io.stackctl.cli.framework.ExitCode;
import io.stackctl.cli.framework.RemovalOutput;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code stackctl swarm client rm}. */
@Command(
        description = "Revoke client certificates",
        footerHeading = "%nExamples:%n",
        footer = {
            "  stackctl swarm client rm ci",
            "  stackctl swarm client rm 2xk3",
            "",
            "A name revokes all certificates with that name. Managers reject revoked certificates "
                    + "immediately and close their connections."
        })
public final class RevokeClientsCommand implements Callable<Integer> {
    private final CommandContext context;

    @Parameters(arity = "1..*", paramLabel = "CLIENT", description = "Certificate names, IDs or ID prefixes")
    private List<String> names = new ArrayList<>();

    public RevokeClientsCommand(CommandContext context) {
        this.context = context;
    }

    @Override
    public Integer call() throws Exception {
        try (var client = context.connect()) {
            RemovalOutput.printResult(context, client.certificates().revoke(names));
        }
        return ExitCode.SUCCESS.number();
    }
}
