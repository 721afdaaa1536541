package io.stackctl.cli.commands.swarm;

import io.stackctl.cli.framework.CommandContext;
import io.stackctl.cli.framework.ExitCode;
import io.stackctl.cli.framework.RemovalOutput;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code stackctl swarm trust rm}. */
@Command(
        description = "Remove trust rules and revoke the certificates that they issued",
        footerHeading = "%nExamples:%n",
        footer = {"  stackctl swarm trust rm shop"})
public final class RemoveTrustRulesCommand implements Callable<Integer> {
    private final CommandContext context;

    @Parameters(arity = "1..*", paramLabel = "RULE", description = "Names of the rules")
    private List<String> names = new ArrayList<>();

    public RemoveTrustRulesCommand(CommandContext context) {
        this.context = context;
    }

    @Override
    public Integer call() throws Exception {
        try (var client = context.connect()) {
            RemovalOutput.printResult(context, client.trustRules().remove(names));
        }
        return ExitCode.SUCCESS.number();
    }
}
