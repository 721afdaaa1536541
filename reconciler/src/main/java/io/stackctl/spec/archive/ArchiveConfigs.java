package io.stackctl.spec.archive;

import io.stackctl.spec.ContentVersion;
import io.stackctl.spec.FileReference;
import java.util.Optional;

/**
 * How a config is marked as an archive. The marks are fields of Docker's API, so they survive {@code docker service update}, and a node
 * of an earlier version rejects the task instead of mounting the archive as a file.
 */
public final class ArchiveConfigs {
    /** The templating driver of an archive. */
    public static final String DRIVER = "stackctl-archive";

    /** The log format of the first version that unpacks archives. */
    public static final int FORMAT = 7;

    /** The config label with the bound path, relative to the project directory. */
    public static final String SOURCE_LABEL = "io.stackctl.source";

    /** The mode of a reference that is mounted read-only. The files' own modes are in the archive. */
    public static final int READ_ONLY = 0444;

    /** The mode of a reference whose tasks may write to their copy. */
    public static final int WRITABLE = 0644;

    private ArchiveConfigs() {}

    public static boolean isArchive(ContentVersion version) {
        return version.templating().equals(Optional.of(DRIVER));
    }

    public static boolean isArchive(FileReference config) {
        return config.version().filter(ArchiveConfigs::isArchive).isPresent();
    }

    public static boolean isWritable(FileReference config) {
        return config.mode() == WRITABLE;
    }
}
