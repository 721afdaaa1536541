package io.stackctl.cli.commands.migration;

import io.stackctl.spec.MountSpec;
import io.stackctl.spec.ServiceSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * Finds the ports and storage that a stack in the old Docker swarm and its imported copy cannot use at the same time,
 * since both run on the same hosts. For example, two databases writing to one volume would corrupt it.
 */
final class Conflicts {
    /** The engine's socket can be shared. */
    private static final Set<String> SOCKETS = Set.of("/var/run/docker.sock", "/run/docker.sock");

    private Conflicts() {}

    static List<String> of(List<ServiceSpec> services) {
        var conflicts = new ArrayList<String>();
        for (var service : services) {
            service.ports()
                    .forEach(port -> port.published().ifPresent(published -> conflicts.add("port " + published)));
            for (var mount : service.container().mounts()) {
                if (mount instanceof MountSpec.Volume volume && volume.name().isPresent() && !volume.readOnly()) {
                    conflicts.add("volume " + volume.name().get());
                } else if (mount instanceof MountSpec.Bind bind
                        && !bind.readOnly()
                        && !SOCKETS.contains(bind.source())) {
                    conflicts.add("directory " + bind.source());
                }
            }
        }
        return conflicts.stream().distinct().toList();
    }
}
