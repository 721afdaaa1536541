package io.stackctl.node.agent.task;

import io.stackctl.cluster.reason.TaskWarning;
import io.stackctl.node.docker.ContainerState;
import io.stackctl.node.docker.Labels;
import io.stackctl.spec.DockerSocket;
import io.stackctl.spec.ServiceSpec;
import io.stackctl.spec.project.ProjectLifecycle;

/**
 * Warns about a container that an earlier version created without redirecting its socket mount to the cluster's socket.
 * An upgrade does not restart the container.
 */
final class OutdatedSocketCheck {
    private OutdatedSocketCheck() {}

    static void check(TaskSockets sockets, ServiceSpec spec, ContainerState container, TaskStatusTracker tracker) {
        if (container.label(Labels.SOCKET_MOUNT).isEmpty() && sockets.redirectsAny(spec.container())) {
            String text = DockerSocket.OUTDATED + " does not reach the cluster; to replace the task, run "
                    + ProjectLifecycle.recreateCommand(spec);
            tracker.setWarning(new TaskWarning(TaskWarning.Kind.OUTDATED_SOCKET, text), true);
        }
    }
}
