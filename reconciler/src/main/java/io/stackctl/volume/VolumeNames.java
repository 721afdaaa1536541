package io.stackctl.volume;

import io.stackctl.cluster.Slot;
import io.stackctl.mount.Mounts;
import io.stackctl.spec.AnonymousVolumes;
import io.stackctl.spec.MountSpec;
import io.stackctl.spec.ServiceSpec;
import java.util.List;
import java.util.Set;
import java.util.function.Function;

/** The engine's names for the node-local volumes of a spec. Data directories are left out, as engines do not list them. */
public final class VolumeNames {
    private VolumeNames() {}

    /** The volumes that one mount of the spec refers to in any slot. */
    public static List<String> of(ServiceSpec spec, MountSpec.Volume mount) {
        var plain = mount.name().filter(name -> mount.onNodeDisk() && !name.contains("{{"));
        return plain.isPresent() ? List.of(plain.get()) : names(spec, List.of(mount), VolumeMount::of);
    }

    /** The slot's volumes, except the disposable ones. These must not be silently replaced by a new volume. */
    public static List<String> nonDisposable(ServiceSpec spec, Slot slot) {
        Set<String> disposable = Mounts.disposableTargets(spec);
        var kept = AnonymousVolumes.mounts(spec).stream()
                .filter(mount -> mount instanceof MountSpec.Volume
                        && !disposable.contains(AnonymousVolumes.normalizePath(mount.target())))
                .toList();
        return names(spec, kept, filtered -> VolumeMount.of(filtered, slot));
    }

    private static List<String> names(
            ServiceSpec spec, List<MountSpec> mounts, Function<ServiceSpec, List<VolumeMount>> expand) {
        // Convert anonymous volumes to named ones first, so that the volumes of the image are not added again.
        var filtered = AnonymousVolumes.withNamedVolumes(spec)
                .withContainer(spec.container().withMounts(mounts));
        return expand.apply(filtered).stream().map(VolumeMount::name).toList();
    }
}
