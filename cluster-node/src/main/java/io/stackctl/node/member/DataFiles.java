package io.stackctl.node.member;

import io.stackctl.node.member.identity.NodeIdentity;
import io.stackctl.node.store.DurableFiles;
import io.stackctl.node.store.StoreException;
import java.io.IOException;
import java.nio.file.Path;

/** Locates and removes the files in the data directory. */
public final class DataFiles {
    private DataFiles() {}

    /** The file with the last desired node state. */
    public static Path desiredState(Path dataDirectory) {
        return dataDirectory.resolve(Membership.AGENT).resolve("assignment");
    }

    /** The file that records how the node routes published ports. */
    public static Path routingMode(Path dataDirectory) {
        return dataDirectory.resolve(Membership.AGENT).resolve("published-ports");
    }

    /** The file that records the advertised address once the daemon has found that address on this host. */
    public static Path seenAddress(Path dataDirectory) {
        return dataDirectory.resolve(Membership.AGENT).resolve("seen-address");
    }

    /** The file that exists while another host has this node's identity. */
    public static Path suspension(Path dataDirectory) {
        return dataDirectory.resolve(Membership.AGENT).resolve("suspended");
    }

    /** The file with the last lease renewal. */
    static Path lease(Path dataDirectory) {
        return dataDirectory.resolve(Membership.AGENT).resolve("lease");
    }

    /** The directory that says which tasks have run in the containers of projects. */
    static Path containerRuns(Path dataDirectory) {
        return dataDirectory.resolve(Membership.AGENT).resolve("containers");
    }

    /** The directory that lists the volumes in which tasks have data. */
    static Path volumes(Path dataDirectory) {
        return dataDirectory.resolve(Membership.AGENT).resolve("volumes");
    }

    /** Removes a former node's Raft log, snapshots, keys and desired state. Keeps its identity. */
    static void wipe(Path dataDirectory) throws StoreException {
        try {
            for (var name : new String[] {
                Membership.RAFT,
                Membership.AGENT,
                Membership.CERTIFICATES,
                Membership.MANAGERS,
                Membership.PEERS,
                Membership.IMAGES
            }) {
                DurableFiles.remove(dataDirectory.resolve(name));
            }
        } catch (IOException e) {
            throw new StoreException("cannot remove the state in " + dataDirectory + ": " + e.getMessage(), e);
        }
    }

    /** Removes the node's identity. The departure record is deleted last, so that an interrupted removal is resumed. */
    static void deleteIdentity(Path dataDirectory) throws StoreException {
        try {
            NodeIdentity.delete(dataDirectory);
            Departure.delete(dataDirectory);
        } catch (IOException e) {
            throw new StoreException("cannot remove the state in " + dataDirectory + ": " + e.getMessage(), e);
        }
    }
}
