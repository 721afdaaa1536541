package io.stackctl.cli.commands.swarm;

import io.stackctl.cli.framework.CommandException;
import java.util.Optional;
import picocli.CommandLine.Option;

/** The cluster-wide settings for overlay network traffic. */
final class DataPathSettings {
    /** The same limits as in Docker. */
    private static final int MIN_PORT = 1024;

    private static final int MAX_PORT = 49_151;

    @Option(
            names = "--data-path-port",
            paramLabel = "PORT",
            description = "UDP port for overlay network traffic on all nodes (default: 4789)")
    Optional<Integer> port = Optional.empty();

    @Option(
            names = "--data-path-range",
            paramLabel = "SUBNET",
            description = "Address range that the routing mesh uses to forward published-port traffic between nodes "
                    + "(default: 198.19.0.0/16)")
    String range = "";

    @Option(
            names = "--wireguard-port",
            paramLabel = "PORT",
            description = "UDP port for encrypted overlay network traffic on all nodes (default: 4788)")
    Optional<Integer> wireguardPort = Optional.empty();

    boolean isSpecified() {
        return port.isPresent() || wireguardPort.isPresent() || !range.isEmpty();
    }

    void check() throws CommandException {
        check("data path port", port);
        check("WireGuard port", wireguardPort);
    }

    private static void check(String name, Optional<Integer> value) throws CommandException {
        if (value.filter(number -> number < MIN_PORT || number > MAX_PORT).isPresent()) {
            throw CommandException.error(
                    "invalid " + name + " " + value.get() + ": must be from " + MIN_PORT + " to " + MAX_PORT);
        }
    }
}
