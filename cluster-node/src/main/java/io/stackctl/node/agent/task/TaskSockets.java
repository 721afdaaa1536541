package io.stackctl.node.agent.task;

import io.stackctl.node.docker.ContainerDefinition;
import io.stackctl.node.docker.RuntimeFailure;
import io.stackctl.spec.ContainerSpec;
import io.stackctl.spec.MountSpec;

/** Decides which Docker API socket a task's container gets. */
public interface TaskSockets {
    /** Leaves all mounts unchanged, for a worker that runs without the daemon's Docker API. */
    TaskSockets UNCHANGED = new TaskSockets() {
        @Override
        public ContainerDefinition redirect(ContainerDefinition container) {
            return container;
        }

        @Override
        public boolean redirects(ContainerSpec container, MountSpec mount) {
            return false;
        }

        @Override
        public void beforeStart(ContainerSpec container) {}
    };

    /** Replaces the source of each mount that {@link #redirects} selects, and makes sure that the new source exists. */
    ContainerDefinition redirect(ContainerDefinition container) throws RuntimeFailure;

    /** Whether this mount of the container gets the cluster's socket. */
    boolean redirects(ContainerSpec container, MountSpec mount);

    /** Must be called before the container is started. */
    void beforeStart(ContainerSpec container) throws RuntimeFailure;

    default boolean redirectsAny(ContainerSpec container) {
        return container.mounts().stream().anyMatch(mount -> redirects(container, mount));
    }
}
