package io.stackctl.backup;

import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.LocalVolume;
import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.Service;
import io.stackctl.cluster.Task;
import io.stackctl.spec.AnonymousVolumes;
import io.stackctl.spec.MountSpec;
import io.stackctl.storage.SharedStorage;
import io.stackctl.volume.VolumeNames;
import java.util.List;
import java.util.SortedSet;

/** Finds the writable mounts that no backup can include, because they are not named local volumes. */
public final class UnsupportedMounts {
    private final ClusterState state;
    private final SharedStorage sharedStorage;

    public UnsupportedMounts(ClusterState state) {
        this.state = state;
        this.sharedStorage = new SharedStorage(state);
    }

    public List<MountSpec> of(Service service) {
        return AnonymousVolumes.mounts(state.spec(service)).stream()
                .filter(mount -> !mount.readOnly() && isUnsupported(service, mount))
                .toList();
    }

    private boolean isUnsupported(Service service, MountSpec mount) {
        return switch (mount) {
            case MountSpec.Bind bind -> !bind.source().endsWith(".sock");
            case MountSpec.Volume volume -> !volume.onNodeDisk() || usesSharedStorage(service, volume);
            case MountSpec.Tmpfs _, MountSpec.NamedPipe _ -> false;
        };
    }

    private boolean usesSharedStorage(Service service, MountSpec.Volume mount) {
        for (String name : VolumeNames.of(state.spec(service), mount)) {
            LocalVolume volume = VolumeCopy.volume(state, name);
            SortedSet<NodeId> nodes = volume.nodes();
            nodes.addAll(nodesOfTasks(service));
            if (nodes.isEmpty() && sharedStorage.isShared(volume)) {
                return true;
            }
            if (nodes.stream().anyMatch(node -> !sharedStorage.isLocalOn(volume, node))) {
                return true;
            }
        }
        return false;
    }

    private List<NodeId> nodesOfTasks(Service service) {
        return state.tasks()
                .of(service.id())
                .values()
                .filter(Task::occupiesSlot)
                .flatMap(task -> task.node().stream())
                .toList();
    }
}
