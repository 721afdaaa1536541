package io.stackctl.cluster.reason;

import java.util.Optional;

/** A container outside the cluster that keeps a task's volume mounted for writing. */
public record ForeignWriter(String container, String volume) {
    public TaskWarning warning() {
        return new TaskWarning(
                TaskWarning.Kind.FOREIGN_WRITER,
                "container " + container + ", which is not part of the cluster, can write to volume " + volume,
                Optional.of(this));
    }
}
