package io.stackctl.node.member;

import io.stackctl.backup.AbsentVolumes;
import io.stackctl.backup.VolumeCopy;
import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.LocalVolume;
import io.stackctl.cluster.reason.Advice;
import io.stackctl.node.agent.volume.UsedVolumes;
import io.stackctl.node.agent.volume.VolumeDirectory;
import io.stackctl.node.control.request.RestoredState;
import io.stackctl.node.docker.RuntimeFailure;
import io.stackctl.node.member.ClusterRestore.RestoreResult;
import io.stackctl.node.volume.manager.VolumeListing;
import io.stackctl.plan.LostDirectories;
import io.stackctl.storage.VolumeRemedies;
import io.stackctl.volume.VolumeReasons;
import io.stackctl.volume.VolumeUsers;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Compares the volumes in a backup file with those on this host. The host takes over a manager's node ID, so the
 * cluster would otherwise assume that it has that manager's data, and start tasks on empty volumes.
 */
final class HostVolumes {
    private final ClusterState saved;
    private final UsedVolumes used;
    private final VolumeUsers users;
    private final List<String> warnings = new ArrayList<>();
    private final List<String> missing = new ArrayList<>();
    private RestoredState cluster;

    private HostVolumes(ClusterState saved, RestoredState cluster, UsedVolumes used) {
        this.saved = saved;
        this.cluster = cluster;
        this.used = used;
        this.users = VolumeUsers.of(saved);
    }

    /** Makes tasks wait for the data that is not here, and adds that data to the result. */
    static RestoreResult guard(ClusterState saved, RestoreResult restored, UsedVolumes used)
            throws IOException, RuntimeFailure {
        var host = new HostVolumes(saved, restored.cluster(), used);
        host.warnings.addAll(restored.warnings());
        for (VolumeCopy copy : AbsentVolumes.mountedCopies(saved)) {
            host.check(copy);
        }
        host.checkUnsavedDirectories();
        // The volumes of a removed stack are needed again when it is deployed.
        for (LocalVolume volume : saved.volumes()) {
            if (volume.isOn(restored.identity().node())
                    && host.users.of(volume.name()).isEmpty()) {
                var _ = used.expect(volume.name());
            }
        }
        return new RestoreResult(
                restored.identity(), restored.label(), host.cluster, host.warnings, List.of(), host.missing);
    }

    private void checkUnsavedDirectories() {
        var lost = LostDirectories.of(
                saved,
                (node, path) -> node.equals(cluster.self().id())
                        ? !hasFiles(path)
                        : !cluster.state().nodes().contains(node),
                Instant.now());
        cluster = cluster.with(lost.changes());
        missing.addAll(lost.paths());
        warnings.addAll(lost.warnings());
    }

    private void check(VolumeCopy copy) throws IOException, RuntimeFailure {
        String name = copy.name();
        LocalVolume recorded = saved.volumes().get(name).orElseGet(() -> LocalVolume.named(name));
        if (recorded.awaitsRestore(copy.node())) {
            warnings.add(
                    VolumeReasons.restoreInProgress(name, recorded.restores().getFirst())
                            .text());
        } else if (copy.node().equals(cluster.self().id())) {
            checkOwn(copy);
        } else {
            checkOther(copy, recorded);
        }
    }

    private void checkOwn(VolumeCopy copy) throws IOException, RuntimeFailure {
        String name = copy.name();
        Optional<String> directory = VolumeListing.hostDirectory(users, name);
        if (directory.isEmpty()) {
            // The node's host name changes when its agent connects, so the commands name it by ID.
            Optional<String> reason =
                    used.expect(name).blockingReason(name, copy.node().value()).map(Advice::text);
            if (reason.isPresent()) {
                missing.add(name);
                warnings.add(reason.get());
            }
        } else if (!hasFiles(directory.get())) {
            cluster = cluster.with(AbsentVolumes.hold(saved, cluster.state(), copy));
            missing.add(name);
            warnings.add("directory " + directory.get()
                    + " is missing or empty on this host; restore it with `stackctl backup restore " + name
                    + "`, or use it as it is with `stackctl backup restore --cancel " + name + "`");
        }
    }

    private void checkOther(VolumeCopy copy, LocalVolume recorded) throws IOException, RuntimeFailure {
        String name = copy.name();
        String location = "volume " + name + " is on node " + VolumeReasons.name(saved, copy.node());
        if (recorded.nodes().isEmpty() && !users.isGlobal(name)) {
            // Nothing ties the tasks to that node, so they may be scheduled here.
            var _ = used.expect(name);
        }
        boolean remains = cluster.state().nodes().contains(copy.node());
        if (remains && users.isGlobal(name)) {
            cluster = cluster.with(AbsentVolumes.holdUntilConnected(saved, cluster.state(), copy));
            warnings.add(location
                    + ", which has to reconnect; tasks on new nodes wait until it does, until you restore that copy,"
                    + " or until you accept the data on those nodes with `stackctl backup restore --cancel " + name
                    + "`");
        } else if (remains) {
            warnings.add(location + ", which has to reconnect");
        } else if (users.isGlobal(name) && saved.nodes().contains(copy.node())) {
            // The node returns with a new ID, and perhaps with a new disk.
            cluster = cluster.with(AbsentVolumes.hold(saved, cluster.state(), copy));
            warnings.add(location + ", which has to join again; tasks on new nodes wait until you restore that copy,"
                    + " or accept the data on those nodes with `stackctl backup restore --cancel " + name + "`");
        } else {
            warnings.add(location + ", which has to join again"
                    + (recorded.isOn(copy.node())
                            ? "; "
                                    + VolumeRemedies.ofRemovedNode(saved, name, copy.node())
                                            .reclaimOrForget()
                            : ""));
        }
    }

    private static boolean hasFiles(String directory) {
        try {
            return new VolumeDirectory(VolumeDirectory.locate(directory)).hasFiles();
        } catch (IOException _) {
            return false;
        }
    }
}
