package io.stackctl.rollout;

import io.stackctl.cluster.Task;
import io.stackctl.mount.Mount;
import io.stackctl.mount.Mounts;
import io.stackctl.spec.ConcurrentMounts;
import io.stackctl.spec.NodeAccess;
import io.stackctl.spec.PortSpec;
import io.stackctl.spec.ServiceSpec;
import io.stackctl.spec.project.SharedNamespaces;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds what a task holds that a second task of its slot could not safely hold at the same time. */
public final class ExclusiveResources {
    private static final String HOST = "host";

    private ExclusiveResources() {}

    /** The first such resource that the spec declares. A project's files do not count, because they may stay unwritten. */
    public static Optional<OrderReason> of(ServiceSpec spec) {
        return OrderReason.WRITABLE_DATA
                .when(Mounts.of(spec).stream()
                        .anyMatch(mount -> mount.place() != Mount.Place.PROJECT && needsOneWriter(spec, mount)))
                .or(() -> besidesFiles(spec));
    }

    /** The first such resource that keeps a task of {@code next} from running beside {@code old}, a task of {@code outgoing}. */
    static Optional<OrderReason> between(ServiceSpec next, ServiceSpec outgoing, Task old) {
        return OrderReason.WRITABLE_DATA
                .when(!mounts(next, outgoing, old).isEmpty())
                .or(() -> besidesFiles(next))
                .or(() -> besidesFiles(outgoing));
    }

    /**
     * The mounts of either version that only one task may have at a time. Even an empty one counts, because a program such as
     * Redis may write its first file as it stops.
     */
    public static List<Mount> mounts(ServiceSpec next, ServiceSpec outgoing, Task old) {
        List<Mount> current = Mounts.of(outgoing, old);
        return Stream.concat(current.stream(), Mounts.of(next).stream())
                .filter(mount -> needsOneWriter(next, mount))
                .filter(mount -> mount.place() != Mount.Place.PROJECT
                        || current.stream().noneMatch(own -> own.hasSameFilesAs(mount) && own.isOriginalFor(old)))
                .distinct()
                .toList();
    }

    /** The new version decides, so that the release that adds {@code x-concurrent} gains from it. */
    private static boolean needsOneWriter(ServiceSpec next, Mount mount) {
        return !mount.readOnly()
                && (mount.isStorage() || mount.place() == Mount.Place.RUNTIME)
                && !ConcurrentMounts.includes(next, mount.target());
    }

    /** A read-only mount protects neither a socket nor a device. */
    private static Optional<OrderReason> besidesFiles(ServiceSpec spec) {
        return Mounts.of(spec).stream()
                .flatMap(mount -> OrderReason.DOCKER_SOCKET
                        .when(mount.place() == Mount.Place.ENGINE_SOCKET)
                        .or(() -> OrderReason.DEVICE.when(mount.place() == Mount.Place.DEVICE))
                        .stream())
                .findFirst()
                .or(() -> OrderReason.LEASE.when(spec.timings().lease().isPresent()))
                .or(() -> OrderReason.HOST_PORT.when(
                        spec.ports().stream().anyMatch(port -> port.mode() == PortSpec.PublishMode.HOST)))
                .or(() -> OrderReason.HOST_NETWORK.when(spec.networks().stream()
                        .anyMatch(network -> network.network().equals(HOST))))
                .or(() -> OrderReason.FIXED_ADDRESS.when(spec.networks().stream()
                        .anyMatch(network -> network.address().isPresent())))
                .or(() -> OrderReason.DEVICE.when(hasDevice(spec)))
                .or(() -> OrderReason.SHARED_NAMESPACE.when(joinsNamespace(spec)));
    }

    private static boolean hasDevice(ServiceSpec spec) {
        NodeAccess access = spec.container().access();
        return !access.devices().isEmpty()
                || !access.deviceRules().isEmpty()
                || !access.deviceRequests().isEmpty()
                || !spec.resources().reservation().generic().isEmpty()
                || spec.container().privileges().privileged();
    }

    private static boolean joinsNamespace(ServiceSpec spec) {
        NodeAccess.Namespaces modes = spec.container().access().namespaces();
        return !SharedNamespaces.of(spec).isEmpty()
                || Stream.of(modes.process(), modes.ipc(), modes.uts())
                        .flatMap(Optional::stream)
                        .anyMatch(mode -> mode.equals(HOST) || mode.startsWith("container:"));
    }
}
