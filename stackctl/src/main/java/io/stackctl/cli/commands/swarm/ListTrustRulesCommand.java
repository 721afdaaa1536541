package io.stackctl.cli.commands.swarm;

import io.stackctl.cli.framework.CommandContext;
import io.stackctl.cli.framework.ExitCode;
import io.stackctl.cli.framework.ListOptions;
import io.stackctl.cli.listing.TrustRuleRows;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code stackctl swarm trust ls}. */
@Command(
        description = "List the rules that accept OIDC tokens",
        footerHeading = "%nExamples:%n",
        footer = {"  stackctl swarm trust ls", "  stackctl swarm trust ls --format '{{.Name}} {{.Issuer}} {{.Allowed}}'"
        })
public final class ListTrustRulesCommand implements Callable<Integer> {
    private final CommandContext context;

    @Mixin
    private final ListOptions list = new ListOptions();

    public ListTrustRulesCommand(CommandContext context) {
        this.context = context;
    }

    @Override
    public Integer call() throws Exception {
        var listing = list.listing(TrustRuleRows.LAYOUT);
        try (var client = context.connect()) {
            context.print(listing.print(TrustRuleRows.of(client.trustRules().list())));
        }
        return ExitCode.SUCCESS.number();
    }
}
