package io.stackctl.rollout;

import io.stackctl.cluster.Task;
import io.stackctl.spec.AnonymousVolumes;
import io.stackctl.spec.MountSpec;
import io.stackctl.spec.NodeAccess;
import io.stackctl.spec.PortSpec;
import io.stackctl.spec.ServiceSpec;
import io.stackctl.spec.archive.ArchiveConfigs;
import io.stackctl.spec.project.SharedNamespaces;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds what a task holds that a second task of its slot could not safely hold at the same time. */
public final class ExclusiveResources {
    private static final String HOST = "host";

    /** A read-only mount protects neither a socket nor a device, and a parent directory includes them. */
    private static final Pattern SOCKET_PATHS = Pattern.compile("/|/var|(/var)?/run|.*/(docker|podman)\\.sock");

    private static final Pattern DEVICE_PATHS = Pattern.compile("/dev(/.*)?");

    /** Commonly mounted without {@code :ro}, and never written. */
    private static final List<String> TIME_ZONE_FILES = List.of("/etc/localtime", "/etc/timezone");

    private ExclusiveResources() {}

    /** The first such resource that the spec declares. */
    public static Optional<OrderReason> of(ServiceSpec spec) {
        return AnonymousVolumes.mounts(spec).stream()
                .flatMap(mount -> ofMount(mount).stream())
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

    /**
     * Also counts the volumes of the task's image. Even an empty one does, because a program such as Redis may write its
     * first file as it stops.
     */
    static Optional<OrderReason> of(ServiceSpec spec, Task task) {
        boolean keepsAll = AnonymousVolumes.generation(spec) > 0;
        return of(spec).or(() -> OrderReason.WRITABLE_DATA.when(task.status().anonymousVolumes().keySet().stream()
                .anyMatch(path -> keepsAll || !AnonymousVolumes.isTemporary(path))));
    }

    private static Optional<OrderReason> ofMount(MountSpec mount) {
        return switch (mount) {
            case MountSpec.Bind bind -> {
                String source = AnonymousVolumes.normalizePath(bind.source());
                yield OrderReason.DOCKER_SOCKET
                        .when(SOCKET_PATHS.matcher(source).matches())
                        .or(() -> OrderReason.DEVICE.when(
                                DEVICE_PATHS.matcher(source).matches()))
                        .or(() ->
                                OrderReason.WRITABLE_DATA.when(!bind.readOnly() && !TIME_ZONE_FILES.contains(source)));
            }
            case MountSpec.Volume volume ->
                OrderReason.WRITABLE_DATA.when(!volume.readOnly()
                        && !ArchiveConfigs.isFilePerNode(volume)
                        && (volume.name().isPresent() || !AnonymousVolumes.isTemporary(volume.target())));
            case MountSpec.NamedPipe _ -> Optional.of(OrderReason.DEVICE);
            case MountSpec.Tmpfs _ -> Optional.empty();
        };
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
