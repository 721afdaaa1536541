package io.stackctl.cli.commands.network;

import io.stackctl.cli.framework.CommandException;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Option;

/**
 * The flags of Docker's {@code network create} that cluster networks do not support. Each is rejected with a reason.
 */
final class UnsupportedNetworkOptions {
    @Option(names = "--ipv4", description = "Enable IPv4 address assignment (always enabled)")
    private boolean ipv4 = true;

    @Option(
            names = "--ingress",
            description = "Create the routing mesh network (not supported: the cluster creates it automatically)")
    private boolean ingress;

    @Option(names = "--config-only", description = "Create a configuration-only network (not supported)")
    private boolean configOnly;

    @Option(
            names = "--config-from",
            paramLabel = "NETWORK",
            description = "Network to copy the configuration from (not supported)")
    private String configFrom = "";

    @Option(
            names = "--aux-address",
            paramLabel = "KEY=ADDRESS",
            description = "Auxiliary addresses to reserve (not supported: use --ip-range)")
    private List<String> auxAddresses = new ArrayList<>();

    @Option(
            names = "--ipam-driver",
            paramLabel = "DRIVER",
            description = "IP address management (IPAM) driver; only default is supported")
    private String ipamDriver = "default";

    @Option(names = "--ipam-opt", paramLabel = "KEY=VALUE", description = "Set IPAM driver options (not supported)")
    private List<String> ipamOptions = new ArrayList<>();

    void check() throws CommandException {
        refuse(!ipv4, "cluster networks always have IPv4 addresses: omit --ipv4");
        refuse(
                ingress,
                "--ingress is not supported: the cluster creates its ingress network automatically when a "
                        + "service first needs it");
        refuse(
                configOnly || !configFrom.isEmpty(),
                "--config-only and --config-from apply to host-local networks; create those with 'docker "
                        + "network create'");
        refuse(
                !auxAddresses.isEmpty(),
                "--aux-address is not supported: use --ip-range to restrict containers to part of the subnet");
        refuse(
                !ipamDriver.equals("default") || !ipamOptions.isEmpty(),
                "the cluster assigns addresses itself: omit --ipam-driver and --ipam-opt");
    }

    private static void refuse(boolean requested, String reason) throws CommandException {
        if (requested) {
            throw CommandException.error(reason);
        }
    }
}
