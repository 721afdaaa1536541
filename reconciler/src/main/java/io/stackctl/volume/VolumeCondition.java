package io.stackctl.volume;

import io.stackctl.cluster.reason.Advice;
import java.util.Optional;

/** The state of a volume on a node, compared with when a task last used it there. */
public enum VolumeCondition {
    /** It is the same volume, or no task has used it there yet. */
    INTACT,
    /** The engine no longer has it, and would create an empty one. */
    MISSING,
    /** It was deleted, and another volume was created under its name. */
    REPLACED;

    /** Why no task may start with the volume, and the commands that fix it; empty if the volume is intact. */
    public Optional<Advice> blockingReason(String volume, String node) {
        var prefix = "volume " + volume;
        return switch (this) {
            case INTACT -> Optional.empty();
            case MISSING -> Optional.of(Advice.of(prefix + " has disappeared from node " + node, remedy(volume, node)));
            case REPLACED ->
                Optional.of(Advice.of(prefix + " was deleted and created again on node " + node, remedy(volume, node)));
        };
    }

    private static String remedy(String volume, String node) {
        return "if it has a backup, restore it with `stackctl backup restore --from " + node + " " + volume
                + "`, or else import an archive with `stackctl volume import --replace --node "
                + node + " " + volume
                + " FILE`, use a node's copy as it is with `stackctl volume move --use-existing " + volume
                + " NODE`, or abandon the data with `stackctl volume forget --node " + node + " " + volume + "`";
    }
}
