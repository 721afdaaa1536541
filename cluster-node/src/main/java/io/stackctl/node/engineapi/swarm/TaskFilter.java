package io.stackctl.node.engineapi.swarm;

import io.stackctl.node.docker.Labels;
import java.util.List;
import java.util.Optional;
import tools.jackson.databind.JsonNode;

/** The {@code is-task} filter of a container list. The engine cannot apply it, because it sees our tasks as plain containers. */
record TaskFilter(boolean wantsTasks) {
    static final String KEY = "is-task";

    static Optional<TaskFilter> of(List<String> values) throws ApiException {
        if (values.isEmpty()) {
            return Optional.empty();
        }
        boolean tasks = values.contains("true") || values.contains("1");
        boolean others = values.contains("false") || values.contains("0");
        if (tasks == others) {
            throw ApiException.invalid("invalid filter '" + KEY + "=" + values + "': use either true or false");
        }
        return Optional.of(new TaskFilter(tasks));
    }

    /** A task's hooks count as tasks, and so do the tasks of a swarm that the engine is still in. */
    boolean matches(JsonNode listEntry) {
        var labels = listEntry.path("Labels");
        return wantsTasks == (labels.has(Labels.TASK) || labels.has("com.docker.swarm.task.id"));
    }
}
