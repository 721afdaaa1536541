package io.stackctl.node.member;

import io.stackctl.cluster.NodeId;
import io.stackctl.node.dataplane.rules.Firewall;
import io.stackctl.node.dataplane.tunnel.Tunnels;
import io.stackctl.node.docker.Labels;
import io.stackctl.node.member.identity.NodeConfig;
import io.stackctl.node.store.DurableFiles;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.UUID;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/*
 * Nothing in the kernel tells a former node's tables from those of another daemon, which must keep working even while that
 * daemon is stopped. The record is in the private run directory, which outlasts an emptied data directory and, like the tables,
 * ends with a reboot. It is named after the data directory, which no two daemons share.
 */
/** Records which node this daemon last configured the kernel for, so that its successor can remove what it left. */
final class KernelOwner {
    private static final Logger LOG = LoggerFactory.getLogger(KernelOwner.class);

    private final Path file;

    KernelOwner(NodeConfig config) {
        String dataDirectory =
                config.dataDirectory().toAbsolutePath().normalize().toString();
        file = config.privateRunDirectory()
                .resolve("node-" + UUID.nameUUIDFromBytes(dataDirectory.getBytes(StandardCharsets.UTF_8)));
    }

    /**
     * Removes the nftables tables and the links of the previous node, if that was another one. Its containers stay,
     * because they may hold data. After a failure, the next start tries again.
     */
    void takeOver(NodeId node) {
        try {
            String recorded = Files.exists(file) ? Files.readString(file) : "";
            if (recorded.equals(node.value())) {
                return;
            }
            if (!recorded.isEmpty()) {
                remove(new NodeId(recorded));
            }
            DurableFiles.replace(file, node.value().getBytes(StandardCharsets.UTF_8));
        } catch (IOException failure) {
            LOG.warn("cannot check for the nftables tables of a former node, or remove them: {}", failure.toString());
        }
    }

    private static void remove(NodeId former) throws IOException {
        new Tunnels(former, "").removeAll();
        new Firewall(former).remove();
        LOG.warn(
                "this host used to be node {}, whose nftables tables and links are now removed. If that node has left"
                        + " containers, remove them: docker rm -f $(docker ps -aq --filter label={}={})",
                former,
                Labels.NODE,
                former);
    }

    /** Records that the node's tables and links are gone. */
    void clear() throws IOException {
        Files.deleteIfExists(file);
    }
}
