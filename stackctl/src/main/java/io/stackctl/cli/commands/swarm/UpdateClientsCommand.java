package io.stackctl.cli.commands.swarm;

import io.stackctl.cli.framework.CommandContext;
import io.stackctl.cli.framework.CommandException;
import io.stackctl.cli.framework.ExitCode;
import io.stackctl.cli.framework.GrantOptions;
import io.stackctl.cli.framework.RemovalOutput;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code stackctl swarm client update}. */
@Command(
        description = "Change the role and stacks of client certificates",
        footerHeading = "%nExamples:%n",
        footer = {
            "  stackctl swarm client update ci --role deploy --stack 'shop*' --stack blog",
            "  stackctl swarm client update laptop --role view",
            "",
            "The options replace the client's role, stacks and allowances. The change applies immediately, and "
                    + "managers close the client's open connections. A name selects all certificates with that name."
        })
public final class UpdateClientsCommand implements Callable<Integer> {
    private final CommandContext context;

    @Parameters(arity = "1..*", paramLabel = "CLIENT", description = "Certificate names, IDs or ID prefixes")
    private List<String> names = new ArrayList<>();

    @Mixin
    private final GrantOptions access = new GrantOptions();

    public UpdateClientsCommand(CommandContext context) {
        this.context = context;
    }

    @Override
    public Integer call() throws Exception {
        if (!access.hasRole()) {
            throw CommandException.error("specify --role, with every --stack and --allow that the client keeps");
        }
        var grant = access.grant();
        try (var client = context.connect()) {
            RemovalOutput.printResult(context, client.certificates().update(names, grant));
        }
        return ExitCode.SUCCESS.number();
    }
}
