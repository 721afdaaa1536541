package io.stackctl.node.control.request;

import io.stackctl.cluster.Change;
import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.RequestId;
import io.stackctl.cluster.RequestResult;
import io.stackctl.cluster.Revision;
import io.stackctl.cluster.TaskKey;
import io.stackctl.node.control.loop.Request;
import java.util.List;

/**
 * Records that a user accessed a task's container, such as with {@code exec}, so that it appears in the events of all
 * managers.
 */
public record RecordTaskAccess(RequestId id, TaskKey task, String operation, String user) implements Request<Revision> {

    @Override
    public String reason() {
        return operation + " in task " + task.task();
    }

    @Override
    public Planned<Revision> plan(ClusterState state, Context context) {
        return new Planned.Accepted<>(List.of(new Change.NoteUse(task, operation, user)), revision -> revision);
    }

    @Override
    public Revision replyToRetry(RequestResult result) {
        return result.revision();
    }
}
