package io.stackctl.node.control.request;

import io.stackctl.cluster.Answered;
import io.stackctl.cluster.Change;
import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.RequestId;
import io.stackctl.cluster.Revision;
import io.stackctl.cluster.TaskKey;
import io.stackctl.node.control.loop.Request;
import java.util.List;

/**
 * Records that a user accessed a task's container, such as with {@code exec}, so that it appears in the events of all
 * managers.
 */
public record RecordTaskAccess(RequestId id, TaskKey task, String operation, String user) implements Request<Revision> {
    /** The first log format that can store this change. */
    private static final int FORMAT = 3;

    @Override
    public String reason() {
        return operation + " in task " + task.task();
    }

    @Override
    public Planned<Revision> plan(ClusterState state, Context context) {
        List<Change> changes =
                state.settings().format() < FORMAT ? List.of() : List.of(new Change.NoteUse(task, operation, user));
        return new Planned.Accepted<>(changes, revision -> revision);
    }

    @Override
    public Revision replyToRetry(Answered result) {
        return result.revision();
    }
}
