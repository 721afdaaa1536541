package io.stackctl.cluster;

import java.time.Instant;
import java.util.List;

/**
 * Where the tasks of one replica have written files that no current {@link LocalVolume} copy accounts for. The record
 * outlives the tasks and the service, as the files do, so it refers to the service by name.
 *
 * @param at when the record last changed
 */
public record ReplicaFiles(String service, int slot, List<Location> locations, Instant at) {
    /**
     * One directory, file or volume on one node.
     *
     * @param storage an absolute path on the node, or the name of a volume
     * @param target the path at which the replica mounted it
     * @param leftBehind whether the replica has since run on another node, without these files
     */
    public record Location(NodeId node, String storage, String target, boolean leftBehind) {
        public Location withLeftBehind(boolean other) {
            return new Location(node, storage, target, other);
        }

        public boolean isHostPath() {
            return storage.startsWith("/");
        }
    }

    public ReplicaFiles {
        locations = List.copyOf(locations);
    }

    public static String key(String service, int slot) {
        return service + "." + slot;
    }

    public String key() {
        return key(service, slot);
    }
}
