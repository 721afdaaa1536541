package io.stackctl.node.engineapi.swarm;

import io.stackctl.spec.AnonymousVolumes;
import io.stackctl.spec.ConcurrentMounts;
import io.stackctl.spec.MountSpec;
import io.stackctl.spec.ServiceSpec;
import io.stackctl.spec.StandbyPolicy;
import io.stackctl.spec.backup.BackupPolicy;
import java.util.HashSet;
import java.util.Set;
import java.util.TreeMap;

/** Keeps a service's backups, standbys and concurrent volumes in {@code docker stack deploy}, which ignores the keys that set their labels. */
final class ProtectionLabels {
    private ProtectionLabels() {}

    /** Adds those of the running service's labels that the file does not set, and whose mounts it still has. */
    static ServiceSpec keep(ServiceSpec running, ServiceSpec fromFile) {
        Set<String> applicable = applicableKeys(running, fromFile);
        var labels = new TreeMap<>(fromFile.labels());
        running.labels().forEach((key, value) -> {
            // Files have this exclusion under deploy.labels, so its absence is an edit.
            boolean excludesMount = key.startsWith(BackupPolicy.MOUNT_LABEL) && value.equals(BackupPolicy.OFF);
            if (applicable.contains(key) && !excludesMount) {
                labels.putIfAbsent(key, value);
            }
        });
        return labels.equals(fromFile.labels()) ? fromFile : fromFile.withLabels(labels);
    }

    private static Set<String> applicableKeys(ServiceSpec running, ServiceSpec spec) {
        var keys = new HashSet<>(Set.of(BackupPolicy.DUMP_LABEL, StandbyPolicy.WRITER_LABEL));
        for (MountSpec mount : spec.container().mounts()) {
            keys.add(BackupPolicy.MOUNT_LABEL + mount.target());
            keys.add(BackupPolicy.MOUNT_LABEL + AnonymousVolumes.normalizePath(mount.target()));
            if (mount instanceof MountSpec.Volume volume && volume.name().isPresent()) {
                keys.add(BackupPolicy.VOLUME_LABEL + volume.name().get());
                keys.add(StandbyPolicy.LABEL + mount.target());
                // Another volume at the same path may hold a database.
                if (running.container().mounts().contains(mount)) {
                    keys.add(ConcurrentMounts.key(mount.target()));
                }
            }
        }
        return keys;
    }
}
