package io.stackctl.plan;

import java.util.List;

/** What a plan does with one object. */
public sealed interface PlanStep {
    Subject subject();

    /** The object is created. For a service, {@code tasks} is the number of tasks that start. */
    record Create(Subject subject, int tasks) implements PlanStep {}

    /** Fields of the object change. */
    record Change(Subject subject, List<FieldChange> fields, Effect effect) implements PlanStep {
        public Change {
            fields = List.copyOf(fields);
        }
    }

    /**
     * A secret or config gets new content.
     *
     * @param usedBy the names of the services that use it
     * @param files the files that change, if the config is an archive of project files
     */
    record NewVersion(Subject subject, String before, String after, List<String> usedBy, List<FieldChange> files)
            implements PlanStep {
        public NewVersion {
            usedBy = List.copyOf(usedBy);
            files = List.copyOf(files);
        }
    }

    /** The object is unchanged. */
    record Keep(Subject subject, Keep.Reason reason) implements PlanStep {
        /** Why an object is kept. */
        public enum Reason {
            UNCHANGED,
            /** The object is no longer in the compose files, but pruning was not requested. */
            NOT_IN_FILES
        }
    }

    /** The object is removed. For a service, {@code tasks} is the number of tasks that stop. */
    record Remove(Subject subject, int tasks, Remove.Reason reason) implements PlanStep {
        /** Why an object is removed. */
        public enum Reason {
            /** The object is no longer in the compose files. It is removed once the new revision has settled. */
            PRUNED,
            STACK_REMOVED
        }
    }

    /** Whether the step changes no spec, and only starts the ended tasks of a service again. */
    default boolean onlyRestarts() {
        return this instanceof Change change
                && change.fields().size() == 1
                && change.fields().getFirst().id().equals(FieldId.ENDED_TASKS);
    }
}
