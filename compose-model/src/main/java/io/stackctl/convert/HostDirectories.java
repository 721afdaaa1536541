package io.stackctl.convert;

import io.stackctl.spec.AnonymousVolumes;
import io.stackctl.spec.DataDirectory;
import io.stackctl.spec.MountSpec;
import io.stackctl.spec.ServiceSpec;
import io.stackctl.spec.backup.BackupSettings;
import io.stackctl.spec.backup.PolicyLabel;
import java.util.TreeMap;

/** Marks the host directories that are backed up as data, so that tasks stay with them and stop for a restore. */
public final class HostDirectories {
    private HostDirectories() {}

    /** Returns the spec with a {@link DataDirectory} for each bind mount that has a backup policy. */
    public static ServiceSpec declare(ServiceSpec spec) {
        BackupSettings settings = BackupSettings.of(spec);
        var labels = new TreeMap<>(spec.container().labels());
        for (MountSpec mount : spec.container().mounts()) {
            if (mount instanceof MountSpec.Bind bind
                    && settings.labelOf(bind).orElse(null) instanceof PolicyLabel.Valid) {
                String path = AnonymousVolumes.normalizePath(bind.source());
                labels.put(DataDirectory.LABEL + PathEncoding.ofDirectory(path), path);
            }
        }
        return spec.withContainer(spec.container().withLabels(labels));
    }
}
