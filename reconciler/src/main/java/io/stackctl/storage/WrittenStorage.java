package io.stackctl.storage;

import io.stackctl.cluster.Slot;
import io.stackctl.spec.AnonymousVolumes;
import io.stackctl.spec.MountSpec;
import io.stackctl.spec.ServiceSpec;
import io.stackctl.volume.VolumeMount;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * A volume or a host directory that a task mounts for writing.
 *
 * @param name the volume's name, or the directory's absolute path
 * @param local false if the spec shows that all nodes may reach the same data under this name
 */
public record WrittenStorage(String name, boolean local) {
    /** The host's sockets, devices and settings, which services commonly bind without {@code :ro}. */
    private static final Pattern SYSTEM = Pattern.compile("/|/(dev|proc|sys|run|etc|var/run)(/.*)?|/(tmp|var/log)/?");

    public static List<WrittenStorage> of(ServiceSpec spec, Slot slot) {
        return AnonymousVolumes.mounts(spec).stream()
                .flatMap(mount -> of(spec, mount, slot).stream())
                .toList();
    }

    public static Optional<WrittenStorage> of(ServiceSpec spec, MountSpec mount, Slot slot) {
        if (mount.readOnly()) {
            return Optional.empty();
        }
        if (mount instanceof MountSpec.Bind bind
                && !SYSTEM.matcher(bind.source()).matches()) {
            return Optional.of(new WrittenStorage(bind.source().replaceAll("/$", ""), true));
        }
        return mount instanceof MountSpec.Volume volume && volume.name().isPresent()
                ? Optional.of(new WrittenStorage(expandedName(spec, volume, slot), volume.onNodeDisk()))
                : Optional.empty();
    }

    /** A name that depends on the node or on an ID stays a template. */
    private static String expandedName(ServiceSpec spec, MountSpec.Volume volume, Slot slot) {
        var name = volume.name().orElseThrow();
        if (!name.contains("{{")) {
            return name;
        }
        var resolved = AnonymousVolumes.resolved(spec);
        return VolumeMount.of(resolved.withContainer(resolved.container().withMounts(List.of(volume))), slot).stream()
                .map(VolumeMount::name)
                .findFirst()
                .orElse(name);
    }

    public boolean isWrittenBy(ServiceSpec spec, Slot slot) {
        return of(spec, slot).stream().anyMatch(other -> other.name.equals(name));
    }

    public String description() {
        return (name.startsWith("/") ? "directory " : "volume ") + name;
    }
}
