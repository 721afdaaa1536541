package io.stackctl.cli.commands.stack;

import io.stackctl.spec.DockerSocket;
import io.stackctl.spec.MountSpec;
import io.stackctl.spec.ServiceSpec;
import java.util.ArrayList;
import java.util.List;

/**
 * Builds a plan's notes on services that mount the Docker socket. Each note states whether the service gets the
 * cluster's Docker API or the node's own Docker Engine.
 */
public final class SocketNotes {
    private SocketNotes() {}

    public static List<String> of(List<ServiceSpec> services) {
        var notes = new ArrayList<String>();
        for (var service : services) {
            for (var mount : service.container().mounts()) {
                if (mount instanceof MountSpec.Bind bind && DockerSocket.isEnginePath(bind.source())) {
                    notes.add("Socket: " + service.name() + " gets " + describe(DockerSocket.of(service.container()))
                            + " at " + bind.target());
                }
            }
        }
        return notes;
    }

    private static String describe(DockerSocket socket) {
        return switch (socket) {
            case CLUSTER -> "the cluster's Docker API";
            case ENGINE -> "the node's plain Docker Engine (x-docker-socket: engine)";
        };
    }
}
