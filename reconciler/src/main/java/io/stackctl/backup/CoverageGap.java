package io.stackctl.backup;

import io.stackctl.cluster.NodeId;
import java.util.List;
import java.util.Locale;

/**
 * Data that no scheduled backup saves.
 *
 * @param name a volume's name, a host path, {@code SERVICE:TARGET}, or the name of a service without a spec
 * @param target where the first of the services mounts the data
 * @param nodes empty if no node is known to have the data
 */
public record CoverageGap(
        String name, Reason reason, String stack, List<String> services, String target, List<NodeId> nodes) {
    public enum Reason {
        EXCLUDED("it has x-backup: false"),
        DISPOSABLE("it is disposable"),
        NOT_CREATED("no task has used it yet"),
        NO_REPOSITORY("the cluster has no writable repository"),
        NO_SCHEDULE("it has no schedule"),
        HOST_PATH("it is a host path without x-backup"),
        SHARED_STORAGE("it has a volume plugin or a device"),
        VARIABLE_NAME("its name depends on the node or the task"),

        TASK_STORAGE("it is deleted with its task"),
        OLD_COPY("a task writes to a copy that the cluster has given up"),
        MISSING_SPEC("its spec is missing");

        private final String explanation;

        Reason(String explanation) {
            this.explanation = explanation;
        }

        public String explanation() {
            return explanation;
        }

        /** The value in JSON output, which must not change. */
        public String code() {
            return name().toLowerCase(Locale.ROOT).replace('_', '-');
        }

        public boolean needsAttention() {
            return this != EXCLUDED && this != DISPOSABLE && this != NOT_CREATED;
        }
    }

    public String key() {
        return stack + "/" + name + "/" + reason.code();
    }

    /** A backup on request needs no schedule. A host directory can have data before any task has used it. */
    public boolean mayMissManualBackup() {
        return reason == Reason.NOT_CREATED
                ? name.startsWith("/")
                : reason.needsAttention() && reason != Reason.NO_SCHEDULE;
    }

    public String message() {
        String owner = reason == Reason.TASK_STORAGE || reason == Reason.MISSING_SPEC
                ? ""
                : " of service " + services.getFirst();
        return name + owner + " is not backed up, because " + reason.explanation();
    }
}
