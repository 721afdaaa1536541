package io.stackctl.node.member.identity;

import io.stackctl.cluster.ClusterId;
import io.stackctl.cluster.NodeId;
import io.stackctl.node.store.DurableFiles;
import io.stackctl.node.store.StoreException;
import io.stackctl.node.trust.PeerAddress;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Properties;

/**
 * The cluster and node that a data directory belongs to.
 *
 * @param incarnation the node's Raft voter generation, which increases when its log is wiped
 * @param listen the address on which it listens for other nodes
 * @param address the advertise address; without a host, the managers use the connection's source address
 * @param dataPath the address for overlay network traffic; empty to use {@code address}
 */
public record NodeIdentity(
        ClusterId cluster, NodeId node, int incarnation, PeerAddress listen, PeerAddress address, String dataPath) {
    private static final String FILE = "node.properties";
    private static final String FORMAT = "1";

    /** Creates an identity without a separate data path address. */
    public NodeIdentity(ClusterId cluster, NodeId node, int incarnation, PeerAddress listen, PeerAddress address) {
        this(cluster, node, incarnation, listen, address, "");
    }

    /** Returns empty if the directory belongs to no cluster yet. */
    public static Optional<NodeIdentity> read(Path dataDirectory) throws StoreException {
        var file = dataDirectory.resolve(FILE);
        var properties = new Properties();
        try {
            if (!Files.exists(file)) {
                return Optional.empty();
            }
            try (var reader = Files.newBufferedReader(file)) {
                properties.load(reader);
            }
        } catch (IOException | IllegalArgumentException e) {
            throw new StoreException("cannot read " + file + ": " + e.getMessage(), e);
        }
        if (!FORMAT.equals(properties.getProperty("format"))) {
            throw new StoreException(
                    file + " was written by another version of stackctl (format " + properties.getProperty("format")
                            + "; this version reads format " + FORMAT + "): upgrade this node");
        }
        try {
            return Optional.of(new NodeIdentity(
                    new ClusterId(properties.getProperty("cluster", "")),
                    new NodeId(properties.getProperty("node", "")),
                    Integer.parseInt(properties.getProperty("incarnation", "")),
                    address(properties, "listen"),
                    address(properties, "address"),
                    properties.getProperty("data-path", "")));
        } catch (IllegalArgumentException e) {
            throw new StoreException(file + " is damaged: " + e.getMessage(), e);
        }
    }

    private static PeerAddress address(Properties properties, String name) {
        var text = properties.getProperty(name, "");
        return PeerAddress.parse(text)
                .orElseThrow(() -> new IllegalArgumentException(name + " is not a valid address: " + text));
    }

    /** Returns a copy with another incarnation. */
    public NodeIdentity withIncarnation(int next) {
        return new NodeIdentity(cluster, node, next, listen, address, dataPath);
    }

    /** Returns a copy with other listen and advertise addresses. */
    public NodeIdentity withAddresses(PeerAddress newListen, PeerAddress newAddress) {
        return new NodeIdentity(cluster, node, incarnation, newListen, newAddress, dataPath);
    }

    /** Returns a copy with another data path address or interface. */
    public NodeIdentity withDataPath(String next) {
        return new NodeIdentity(cluster, node, incarnation, listen, address, next);
    }

    /** Writes the file atomically and syncs it to disk. */
    public void write(Path dataDirectory) throws StoreException {
        var file = dataDirectory.resolve(FILE);
        var text = "format=%s%ncluster=%s%nnode=%s%nincarnation=%d%nlisten=%s%naddress=%s%n%s"
                .formatted(
                        FORMAT,
                        cluster,
                        node,
                        incarnation,
                        listen,
                        address,
                        dataPath.isEmpty() ? "" : "data-path=" + dataPath + System.lineSeparator());
        try {
            Files.createDirectories(dataDirectory);
            DurableFiles.replace(file, text.getBytes(StandardCharsets.UTF_8));
        } catch (IOException e) {
            throw new StoreException("cannot write " + file + ": " + e.getMessage(), e);
        }
    }

    /** Deletes the identity, so that the directory belongs to no cluster. */
    public static void delete(Path dataDirectory) throws IOException {
        Files.deleteIfExists(dataDirectory.resolve(FILE));
    }
}
