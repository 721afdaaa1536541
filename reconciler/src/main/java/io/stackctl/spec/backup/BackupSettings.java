package io.stackctl.spec.backup;

import io.stackctl.spec.MountSpec;
import io.stackctl.spec.ServiceSpec;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The parsed backup labels of a service.
 *
 * @param volumes by the volume's name as written in the mount
 */
public record BackupSettings(Optional<PolicyLabel> dump, SortedMap<String, PolicyLabel> volumes) {
    public static BackupSettings of(ServiceSpec spec) {
        SortedMap<String, PolicyLabel> volumes = new TreeMap<>();
        spec.labels().forEach((key, text) -> {
            if (key.startsWith(BackupPolicy.VOLUME_LABEL)) {
                volumes.put(key.substring(BackupPolicy.VOLUME_LABEL.length()), PolicyLabel.parseForVolume(text));
            }
        });
        Optional<String> dump = Optional.ofNullable(spec.labels().get(BackupPolicy.DUMP_LABEL));
        return new BackupSettings(dump.map(PolicyLabel::parseForDump), Collections.unmodifiableSortedMap(volumes));
    }

    public Optional<PolicyLabel> labelOf(MountSpec.Volume mount) {
        return mount.name().map(name -> volumes.get(name));
    }

    public boolean hasLabels() {
        return dump.isPresent() || !volumes.isEmpty();
    }

    public List<BackupPolicy> policies() {
        return PolicyLabel.policies(
                Stream.concat(dump.stream(), volumes.values().stream()).toList());
    }
}
