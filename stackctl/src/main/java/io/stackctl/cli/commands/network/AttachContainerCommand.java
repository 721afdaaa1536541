package io.stackctl.cli.commands.network;

import io.stackctl.cli.framework.CommandContext;
import io.stackctl.cli.framework.CommandException;
import io.stackctl.cli.framework.CommandHint;
import io.stackctl.cli.framework.SpecCustomizer;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Parameters;

/**
 * {@code stackctl network connect} and {@code disconnect}. They exist only to point Docker users to {@code service
 * update}.
 */
@Command(
        description = "Not supported for cluster networks; use service update --network-add or --network-rm",
        footerHeading = "%nExamples:%n",
        footer = {
            "  stackctl service update --network-add traefik-public shop_web",
            "  stackctl service update --network-rm traefik-public shop_web"
        })
public final class AttachContainerCommand implements Callable<Integer>, SpecCustomizer {
    private static final String[] VALUE_FLAGS = {
        "--alias", "--driver-opt", "--gw-priority", "--ip", "--ip6", "--link", "--link-local-ip"
    };

    /** Connect or disconnect. */
    public enum ConnectAction {
        IN("connect", "--network-add"),
        OUT("disconnect", "--network-rm");

        private final String verb;
        private final String flag;

        ConnectAction(String verb, String flag) {
            this.verb = verb;
            this.flag = flag;
        }
    }

    private final CommandContext context;
    private final ConnectAction action;

    @Parameters(index = "0", paramLabel = "NETWORK", description = "Name of the network")
    private String network = "";

    @Parameters(index = "1", paramLabel = "CONTAINER", description = "Name or ID of the container")
    private String container = "";

    public AttachContainerCommand(CommandContext context, ConnectAction action) {
        this.context = context;
        this.action = action;
    }

    /** Accepts and ignores Docker's flags, so that their values are not mistaken for arguments. */
    @Override
    public void customize(CommandSpec spec) {
        spec.addOption(
                OptionSpec.builder(VALUE_FLAGS).type(List.class).hidden(true).build());
        spec.addOption(
                OptionSpec.builder("-f", "--force").arity("0").hidden(true).build());
    }

    @Override
    public Integer call() throws CommandException {
        throw CommandException.error("network " + action.verb + " applies to individual containers such as " + container
                + ", but cluster networks are attached to services; use: "
                + context.onSameCluster(
                        "stackctl service update " + action.flag + " " + CommandHint.quote(network) + " SERVICE"));
    }
}
