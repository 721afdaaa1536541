package io.stackctl.spec.backup;

import io.stackctl.spec.AnonymousVolumes;
import io.stackctl.spec.MountSpec;
import io.stackctl.spec.ServiceSpec;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The parsed backup labels of a service.
 *
 * @param volumes by the volume's name as written in the mount
 * @param mounts by the normalized path in the container
 */
public record BackupSettings(
        Optional<PolicyLabel> dump, SortedMap<String, PolicyLabel> volumes, SortedMap<String, PolicyLabel> mounts) {
    public static BackupSettings of(ServiceSpec spec) {
        SortedMap<String, PolicyLabel> volumes = new TreeMap<>();
        SortedMap<String, PolicyLabel> mounts = new TreeMap<>();
        spec.labels().forEach((key, text) -> {
            if (key.startsWith(BackupPolicy.VOLUME_LABEL)) {
                volumes.put(key.substring(BackupPolicy.VOLUME_LABEL.length()), PolicyLabel.parseForVolume(text));
            } else if (key.startsWith(BackupPolicy.MOUNT_LABEL)) {
                String target = AnonymousVolumes.normalizePath(key.substring(BackupPolicy.MOUNT_LABEL.length()));
                mounts.put(target, PolicyLabel.parseForVolume(text));
            }
        });
        Optional<String> dump = Optional.ofNullable(spec.labels().get(BackupPolicy.DUMP_LABEL));
        return new BackupSettings(
                dump.map(PolicyLabel::parseForDump),
                Collections.unmodifiableSortedMap(volumes),
                Collections.unmodifiableSortedMap(mounts));
    }

    public Optional<PolicyLabel> labelOf(MountSpec mount) {
        Optional<String> name = mount instanceof MountSpec.Volume volume ? volume.name() : Optional.empty();
        return name.map(key -> volumes.get(key)).or(() -> labelAt(mount.target()));
    }

    public Optional<PolicyLabel> labelAt(String target) {
        return Optional.ofNullable(mounts.get(AnonymousVolumes.normalizePath(target)));
    }

    public boolean hasLabels() {
        return dump.isPresent() || !volumes.isEmpty() || !mounts.isEmpty();
    }

    public List<BackupPolicy> policies() {
        List<PolicyLabel> labels = new ArrayList<>(dump.stream().toList());
        labels.addAll(volumes.values());
        labels.addAll(mounts.values());
        return PolicyLabel.policies(labels);
    }
}
