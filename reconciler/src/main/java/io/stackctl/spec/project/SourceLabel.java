package io.stackctl.spec.project;

import java.util.Map;
import java.util.Optional;

/**
 * The source of the bind mount that an archive config or a volume replaces.
 *
 * @param path relative to the project directory
 */
public record SourceLabel(String path) {
    public static final String LABEL = "io.stackctl.source";

    /** Marks a volume that replaces a single file. The file is in the volume's root, under its own name. */
    public static final String FILE_LABEL = "io.stackctl.single-file";

    /** Reads the labels of a config or volume. Empty if it replaces no bind mount. */
    public static Optional<SourceLabel> of(Map<String, String> labels) {
        return Optional.ofNullable(labels.get(LABEL)).map(SourceLabel::new);
    }
}
