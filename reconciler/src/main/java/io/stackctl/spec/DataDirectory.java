package io.stackctl.spec;

import java.util.ArrayList;
import java.util.List;

/**
 * A bind-mounted host directory that holds a service's data. The cluster records its node under a volume name and keeps
 * the tasks there, as it does for a local volume. A container label declares it, so the mounts stay ordinary binds for
 * agents and Docker clients.
 *
 * @param volume the volume name under which the cluster records the directory's node
 * @param readOnly whether the service only reads it
 */
public record DataDirectory(String volume, String path, boolean readOnly) {
    /** The prefix of the label. The rest of the key is the volume name after {@code STACK_path.}, and the value is the path. */
    public static final String LABEL = "io.stackctl.data-directory.";

    /** The declared directories that the service bind-mounts, in whole or in part. */
    public static List<DataDirectory> of(ServiceSpec spec) {
        var labels = spec.container().labels();
        if (spec.container().mounts().isEmpty() || !labels.containsKey(Namespace.LABEL)) {
            return List.of();
        }
        var directories = new ArrayList<DataDirectory>();
        labels.forEach((key, path) -> {
            if (key.startsWith(LABEL)) {
                var binds = spec.container().mounts().stream()
                        .filter(mount ->
                                mount instanceof MountSpec.Bind bind && (bind.source() + "/").startsWith(path + "/"))
                        .toList();
                if (!binds.isEmpty()) {
                    var volume = labels.get(Namespace.LABEL) + "_path." + key.substring(LABEL.length());
                    directories.add(
                            new DataDirectory(volume, path, binds.stream().allMatch(MountSpec::readOnly)));
                }
            }
        });
        return List.copyOf(directories);
    }
}
