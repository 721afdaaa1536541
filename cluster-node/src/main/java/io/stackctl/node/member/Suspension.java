package io.stackctl.node.member;

import io.stackctl.node.store.DurableFiles;
import io.stackctl.node.store.StoreException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/**
 * Records that another host has this node's identity. The daemon then stays out of the cluster, also after a restart:
 * otherwise it would take over whenever the other host is briefly down, and run its tasks on stale copies of the volumes.
 *
 * @param reason the leader's message
 */
record Suspension(String reason) {
    static Optional<Suspension> read(Path dataDirectory) throws StoreException {
        var file = DataFiles.suspension(dataDirectory);
        try {
            return Files.exists(file) ? Optional.of(new Suspension(Files.readString(file))) : Optional.empty();
        } catch (IOException e) {
            throw new StoreException("cannot read " + file + ": " + e.getMessage(), e);
        }
    }

    void write(Path dataDirectory) throws StoreException {
        var file = DataFiles.suspension(dataDirectory);
        try {
            Files.createDirectories(file.resolveSibling("."));
            DurableFiles.replace(file, reason.getBytes(StandardCharsets.UTF_8));
        } catch (IOException e) {
            throw new StoreException("cannot write " + file + ": " + e.getMessage(), e);
        }
    }

    /** Returns the message for the user: why the node is suspended and how to fix it. */
    String text() {
        return "This node is suspended: " + reason + ". If this host is a clone, run \"stackctl swarm leave --force\" "
                + "and join it as a new node. If it is the original, stop the other host's daemon, then run "
                + "\"stackctl swarm update --advertise-addr ADDRESS\" here.";
    }
}
