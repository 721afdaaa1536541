package io.stackctl.option;

import io.stackctl.spec.ContainerSpec;
import io.stackctl.spec.MountSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Outside the core, the options of a tmpfs are the container label {@code io.stackctl.setting.tmpfs:TARGET}: in the log, in
 * requests, in Docker's JSON and on containers (ADR 53). A label for a path without a tmpfs stays an ordinary label.
 */
public final class TmpfsLabels {
    private static final String RESERVED_PREFIX = "io.stackctl.setting.";
    private static final String PREFIX = RESERVED_PREFIX + "tmpfs:";

    private TmpfsLabels() {}

    public static String label(String target) {
        return PREFIX + target;
    }

    /** Whether the label is reserved for a setting or value that only a later version might apply. */
    public static boolean isUnknownSetting(String label, String value) {
        return label.startsWith(RESERVED_PREFIX)
                && !(label.startsWith(PREFIX)
                        && TmpfsOptions.split(value).stream().allMatch(TmpfsOptions::isSupported));
    }

    /** The container's labels, and one for each tmpfs with options. */
    public static SortedMap<String, String> allLabels(ContainerSpec container) {
        var labels = new TreeMap<>(container.labels());
        for (MountSpec mount : container.mounts()) {
            if (mount instanceof MountSpec.Tmpfs tmpfs && !tmpfs.options().isEmpty()) {
                labels.put(label(tmpfs.target()), String.join(",", tmpfs.options()));
            }
        }
        return labels;
    }

    /** Moves options from labels to their mounts, unchanged. A mount that has options already keeps them. */
    public static ContainerSpec decode(ContainerSpec container) {
        if (container.mounts().stream().noneMatch(MountSpec.Tmpfs.class::isInstance)) {
            return container;
        }
        SortedMap<String, String> labels = allLabels(container);
        var mounts = new ArrayList<MountSpec>();
        for (MountSpec mount : container.mounts()) {
            if (mount instanceof MountSpec.Tmpfs tmpfs) {
                String text = labels.remove(label(tmpfs.target()));
                mounts.add(text == null ? tmpfs : tmpfs.withOptions(TmpfsOptions.split(text)));
            } else {
                mounts.add(mount);
            }
        }
        return container.withLabels(labels).withMounts(mounts);
    }

    /** The inverse of {@link #decode}. */
    public static ContainerSpec encode(ContainerSpec container) {
        List<MountSpec> mounts = container.mounts().stream()
                .map(mount -> mount instanceof MountSpec.Tmpfs tmpfs ? tmpfs.withOptions(List.of()) : mount)
                .toList();
        return container.withLabels(allLabels(container)).withMounts(mounts);
    }
}
