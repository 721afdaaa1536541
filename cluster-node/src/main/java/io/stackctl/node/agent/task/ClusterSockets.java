package io.stackctl.node.agent.task;

import io.stackctl.node.docker.ContainerDefinition;
import io.stackctl.node.docker.Labels;
import io.stackctl.node.docker.RuntimeFailure;
import io.stackctl.node.docker.mount.SocketMount;
import io.stackctl.spec.ContainerSpec;
import io.stackctl.spec.DockerSocket;
import io.stackctl.spec.MountSpec;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Optional;

/**
 * Mounts the cluster's Docker API socket into tasks that bind-mount the engine's socket, or that bind-mount the
 * daemon's socket file (rather than its directory).
 */
public final class ClusterSockets implements TaskSockets {
    private final String engine;
    private final String daemon;
    private final SocketMount mount;

    /**
     * @param engine the engine's address, such as {@code unix:///var/run/docker.sock}
     * @param daemon the socket on which the daemon serves the Docker API
     */
    public ClusterSockets(String engine, Path daemon) {
        this.engine = engine;
        this.daemon = daemon.toString();
        this.mount = new SocketMount(daemon);
    }

    @Override
    public boolean redirects(ContainerSpec container, MountSpec mount) {
        if (!(mount instanceof MountSpec.Bind bind)) {
            return false;
        }
        var source = bind.source();
        boolean isEngineSocket = DockerSocket.isEnginePath(source) || engine.equals("unix://" + source);
        boolean isDaemonSocket = source.equals(daemon) || source.equals("/var" + daemon);
        return isEngineSocket ? DockerSocket.of(container) == DockerSocket.CLUSTER : isDaemonSocket;
    }

    @Override
    public ContainerDefinition redirect(ContainerDefinition container) throws RuntimeFailure {
        var spec = container.spec().container();
        if (!redirectsAny(spec)) {
            return container;
        }
        try {
            mount.publish();
        } catch (IOException failure) {
            throw unavailable(failure);
        }
        // The definition's mounts are those of the spec, in order and expanded, followed by the image's volumes.
        var mounts = new ArrayList<>(container.mounts());
        for (int i = 0; i < spec.mounts().size(); i++) {
            if (redirects(spec, spec.mounts().get(i))) {
                var requested = mounts.get(i);
                mounts.set(
                        i,
                        new MountSpec.Bind(
                                mount.path().toString(),
                                requested.target(),
                                requested.readOnly(),
                                Optional.of("rslave"),
                                false));
            }
        }
        return container
                .withMounts(mounts)
                .withLabel(Labels.SOCKET_MOUNT, mount.path().toString());
    }

    @Override
    public void beforeStart(ContainerSpec container) throws RuntimeFailure {
        if (redirectsAny(container)) {
            try {
                mount.retain();
            } catch (IOException failure) {
                throw unavailable(failure);
            }
        }
    }

    private static RuntimeFailure unavailable(IOException failure) {
        return new RuntimeFailure(
                RuntimeFailure.Kind.BROKEN,
                "cannot mount the cluster's Docker API socket (" + failure
                        + "); check the daemon's log on the node, or set x-docker-socket: engine");
    }
}
