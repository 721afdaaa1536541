package io.stackctl.cli.commands.swarm;

import io.stackctl.cli.client.SwarmClient;
import picocli.CommandLine.Option;

/** The options of {@code swarm update} that apply only to the local node. */
final class LocalNodeOptions {
    @Option(
            names = "--advertise-addr",
            paramLabel = "IP|INTERFACE[:PORT]",
            description = "Change the address advertised to other nodes (this node only)")
    private String advertise = "";

    @Option(
            names = "--listen-addr",
            paramLabel = "IP|INTERFACE[:PORT]",
            description = "Change the listen address (this node only)")
    private String listen = "";

    @Option(
            names = "--manager-addr",
            paramLabel = "HOST:PORT",
            description =
                    "Current address of a manager, if the node cannot reach any manager it knows (this node only)")
    private String manager = "";

    @Option(
            names = "--published-ports",
            paramLabel = "nftables|proxy",
            description = "How to route published ports: nftables or proxy (this node only). With nftables, tasks see "
                    + "the client's IP address, and the host's input firewall rules do not apply")
    private String publishedPortMode = "";

    @Option(
            names = "--data-path-addr",
            paramLabel = "IP|INTERFACE",
            description = "Change the address or interface for overlay network traffic (this node only)")
    private String dataPath = "";

    /** The new routing mode for published ports; empty if unchanged. */
    String publishedPortMode() {
        return publishedPortMode;
    }

    /** Whether any address changes. */
    boolean changesAddress() {
        return !(advertise + listen + manager + dataPath).isEmpty();
    }

    boolean isSpecified() {
        return !(advertise + listen + manager + publishedPortMode + dataPath).isEmpty();
    }

    SwarmClient.LocalNodeUpdate toRequest() {
        return new SwarmClient.LocalNodeUpdate(advertise, listen, manager, publishedPortMode, dataPath);
    }
}
