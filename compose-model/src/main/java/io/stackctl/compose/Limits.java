package io.stackctl.compose;

/** Limits on what this package reads. */
public final class Limits {
    /** The largest compose, env, secret or config file that is read. */
    public static final int FILE_BYTES = 64 << 20;

    /** The exclusive size limit for a secret, as in Docker. */
    public static final int SECRET_BYTES = 500 << 10;

    /** The exclusive size limit for a config, as in Docker. */
    public static final int CONFIG_BYTES = 1000 << 10;

    /** The maximum number of files per command, counting included and extended files. */
    static final int MAX_FILES = 500;

    /** The maximum nesting depth of variables. */
    static final int MAX_VARIABLE_DEPTH = 20;

    /** The maximum number of interpolation warnings of one kind per value. */
    static final int MAX_WARNINGS_PER_VALUE = 20;

    /**
     * The maximum YAML nesting depth that schema validation examines. The schema describes fewer than a dozen levels;
     * deeper values are unconstrained.
     */
    static final int MAX_SCHEMA_DEPTH = 32;

    /** The maximum number of ports in one range. */
    static final int MAX_PORTS_PER_RANGE = 65_536;

    /** The maximum number of ports in all ranges of one file: every TCP and every UDP port. */
    static final int MAX_RANGE_PORTS_PER_FILE = 2 * MAX_PORTS_PER_RANGE;

    /** The longest chain of services that inherit mounts through {@code volumes_from}. */
    static final int MAX_VOLUMES_FROM_DEPTH = 20;

    /** The maximum number of mounts that one {@code volumes_from} entry copies. */
    static final int MAX_VOLUMES_FROM_MOUNTS = 100;

    private Limits() {}
}
