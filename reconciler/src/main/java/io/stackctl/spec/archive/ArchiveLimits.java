package io.stackctl.spec.archive;

/** Limits of a project's uploaded files. */
public final class ArchiveLimits {
    /**
     * The maximum total size of a stack's compressed archives. A deploy is one transaction of at most 8 MiB, which also
     * holds the specs.
     */
    public static final int STACK_BYTES = 7 << 20;

    /** The maximum uncompressed size of an archive that embeds its file contents. */
    public static final int UNPACKED_BYTES = 64 << 20;

    /**
     * The maximum uncompressed size of an archive whose file contents are in the image store. Each running task keeps a
     * copy in memory.
     */
    public static final int STORED_BYTES = 256 << 20;

    /** Files, directories and links in one archive. */
    public static final int ENTRIES = 10_000;

    /** Characters in a path or link target. */
    public static final int PATH_LENGTH = 1024;

    private ArchiveLimits() {}
}
