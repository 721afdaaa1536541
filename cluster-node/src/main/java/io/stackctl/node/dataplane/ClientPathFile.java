package io.stackctl.node.dataplane;

import io.stackctl.node.dataplane.rules.ClientPath;
import io.stackctl.node.dataplane.rules.IncomingFilter;
import io.stackctl.node.store.DurableFiles;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Persists how this node routes clients to published ports: with nftables or through the proxy. The mode is chosen
 * once, based on whether the host filters incoming traffic, and only the operator changes it afterwards. Otherwise an
 * upgrade could open ports that a firewall blocks, and enabling a firewall could close all of them.
 */
public final class ClientPathFile {
    private static final Logger LOG = LoggerFactory.getLogger(ClientPathFile.class);

    private final Path file;
    private Optional<ClientPath> cached = Optional.empty();

    public ClientPathFile(Path file) {
        this.file = file;
    }

    /** Returns the stored mode, choosing and storing one if there is none yet. */
    public synchronized ClientPath get() throws IOException {
        if (cached.isEmpty()) {
            cached =
                    Files.exists(file) ? ClientPath.parse(Files.readString(file).strip()) : Optional.empty();
        }
        if (cached.isEmpty()) {
            var filter = IncomingFilter.find().ipv4();
            var path = filter.isPresent() ? ClientPath.PROXY : ClientPath.NFTABLES;
            LOG.info(
                    "routing published ports with {} ({}); change this with swarm update --published-ports",
                    path.text(),
                    filter.map(where -> "this host filters incoming traffic: " + where)
                            .orElse("this host does not filter incoming traffic"));
            set(path);
        }
        return cached.orElseThrow();
    }

    /** Stores the operator's choice. Choosing nftables while the host has a firewall says that the bypass is intended. */
    public void choose(ClientPath path) throws IOException {
        choose(path, IncomingFilter.find().ipv4().isPresent());
    }

    synchronized void choose(ClientPath path, boolean hasFirewall) throws IOException {
        set(path);
        if (path == ClientPath.NFTABLES && hasFirewall) {
            DurableFiles.replace(bypassMarker(), new byte[0]);
        } else {
            Files.deleteIfExists(bypassMarker());
        }
    }

    boolean isBypassChosen() {
        return Files.exists(bypassMarker());
    }

    /** A file of its own, because older daemons must still read the mode. */
    private Path bypassMarker() {
        return file.resolveSibling(file.getFileName() + "-bypass");
    }

    public synchronized void set(ClientPath path) throws IOException {
        Files.createDirectories(file.toAbsolutePath().getParent());
        DurableFiles.replace(file, (path.text() + System.lineSeparator()).getBytes(StandardCharsets.UTF_8));
        cached = Optional.of(path);
    }
}
