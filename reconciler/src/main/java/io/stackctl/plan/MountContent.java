package io.stackctl.plan;

import io.stackctl.mount.Mounts;
import io.stackctl.spec.AnonymousVolumes;
import io.stackctl.spec.DataDirectory;
import io.stackctl.spec.MountSpec;
import io.stackctl.spec.ServiceSpec;
import io.stackctl.volume.VolumeMount;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * What a mount contains: a directory of a volume that outlives the service's tasks.
 *
 * @param target the mount's path in the container
 * @param volume the volume's name, with the template placeholders expanded that stay the same across tasks; for a bind
 *     mount, the name under which the location of its {@link DataDirectory} is recorded
 * @param subpath the mounted directory of the volume; empty for its root
 * @param transferable whether {@code volume export} and {@code volume import} work on it
 */
record MountContent(String target, String volume, String subpath, boolean readOnly, boolean transferable) {
    /**
     * Returns the contents of the service's mounts. Omits disposable volumes, and host paths that are not known to hold
     * data.
     */
    static List<MountContent> of(ServiceSpec service) {
        var spec = AnonymousVolumes.withNamedVolumes(service);
        var found = new ArrayList<MountContent>();
        Set<String> disposable = Mounts.disposableTargets(service);
        for (var mount : spec.container().mounts()) {
            var singleMountSpec = spec.withContainer(spec.container().withMounts(List.of(mount)));
            var target = normalize(mount.target());
            if (mount instanceof MountSpec.Bind bind) {
                for (var directory : DataDirectory.of(singleMountSpec)) {
                    var subpath =
                            normalize(bind.source().substring(directory.path().length()));
                    found.add(new MountContent(target, directory.volume(), subpath, bind.readOnly(), false));
                }
            } else if (mount instanceof MountSpec.Volume volume
                    && !disposable.contains(AnonymousVolumes.normalizePath(mount.target()))) {
                var names = VolumeMount.of(singleMountSpec).stream()
                        .map(VolumeMount::name)
                        .toList();
                var subpath = normalize(volume.subpath().orElse(""));
                for (var name : names.isEmpty() ? volume.name().stream().toList() : names) {
                    found.add(new MountContent(target, name, subpath, volume.readOnly(), !names.isEmpty()));
                }
            }
        }
        return found;
    }

    /** Whether the container's path is this mount's target, or is below it. */
    boolean covers(String path) {
        return (path + "/").startsWith(target + "/");
    }

    /** Whether both mounts show the same directory of the same volume at a path that both cover. */
    boolean sameAt(String path, MountContent other) {
        return covers(path)
                && other.covers(path)
                && volume.equals(other.volume)
                && pathInVolume(path).equals(other.pathInVolume(path));
    }

    private String pathInVolume(String path) {
        return subpath + path.substring(target.length());
    }

    /** Normalizes the path to one slash before each segment and no trailing slash, so the root is the empty string. */
    static String normalize(String path) {
        var absolute = AnonymousVolumes.normalizePath(path);
        return absolute.equals("/") ? "" : absolute;
    }
}
