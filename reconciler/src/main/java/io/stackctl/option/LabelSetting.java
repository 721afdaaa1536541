package io.stackctl.option;

import io.stackctl.cluster.format.Feature;
import io.stackctl.spec.ContainerSpec;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The container settings that the released records cannot hold. Each is stored in container labels of the form {@code
 * io.stackctl.setting.KEY:SUBJECT}, where the subject names what it applies to, such as the target of a mount. Plans,
 * the scheduler, the policy and the CLI's check for older managers all read this table (ADR 53).
 */
public enum LabelSetting {
    TMPFS_OPTIONS("tmpfs", Feature.TMPFS_OPTIONS);

    private static final String PREFIX = "io.stackctl.setting.";

    private final String key;
    private final Feature feature;

    LabelSetting(String key, Feature feature) {
        this.key = key;
        this.feature = feature;
    }

    /** Whether the label is reserved for a setting, including one that a later version adds. */
    public static boolean isReserved(String label) {
        return label.startsWith(PREFIX);
    }

    public static Optional<LabelSetting> ofLabel(String label) {
        return isReserved(label)
                ? Arrays.stream(values())
                        .filter(setting -> label.startsWith(setting.label("")))
                        .findFirst()
                : Optional.empty();
    }

    /** The log format that a node must read to apply the container's settings; 0 if it has none. */
    public static int requiredFormat(ContainerSpec container) {
        return container.labels().keySet().stream()
                .flatMap(label -> ofLabel(label).stream())
                .mapToInt(setting -> setting.feature.format())
                .max()
                .orElse(0);
    }

    /** Removes the settings that a daemon with this log format does not know. */
    public static ContainerSpec limitedTo(int format, ContainerSpec container) {
        var labels = new TreeMap<>(container.labels());
        labels.keySet()
                .removeIf(label -> ofLabel(label)
                        .filter(setting -> !setting.feature.existsIn(format))
                        .isPresent());
        return container.withLabels(labels);
    }

    /** What a plan calls a container label, such as {@code tmpfs /cache}. Empty if the label holds no setting. */
    public static Optional<String> fieldName(String label) {
        return ofLabel(label)
                .map(setting ->
                        setting.key + " " + label.substring(setting.label("").length()));
    }

    public String label(String subject) {
        return PREFIX + key + ":" + subject;
    }

    public Optional<String> value(Map<String, String> labels, String subject) {
        return Optional.ofNullable(labels.get(label(subject)));
    }
}
