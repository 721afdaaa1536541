package io.stackctl.cli.commands.swarm;

import io.stackctl.cli.framework.CommandException;
import java.util.List;
import picocli.CommandLine.Option;

/** The listen address, advertised address and availability of a new node. */
final class AddressOptions {
    @Option(
            names = "--advertise-addr",
            paramLabel = "IP|INTERFACE[:PORT]",
            description = "Address advertised to other nodes")
    String advertise = "";

    @Option(
            names = "--listen-addr",
            paramLabel = "IP|INTERFACE[:PORT]",
            description = "Listen address (default: 0.0.0.0:2377)")
    String listen = "";

    @Option(
            names = "--availability",
            paramLabel = "AVAILABILITY",
            description = "Availability of the node: active, pause or drain (default: active)")
    String availability = "active";

    void check() throws CommandException {
        if (!List.of("active", "pause", "drain").contains(availability)) {
            throw CommandException.error(
                    "invalid availability \"" + availability + "\", only active, pause and drain are supported");
        }
    }
}
