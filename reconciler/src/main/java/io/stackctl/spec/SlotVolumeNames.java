package io.stackctl.spec;

import java.util.regex.Pattern;

/**
 * The names of the volumes that store the anonymous volumes of one replica of a plain service. Do not change the naming
 * scheme: existing volumes are found by these names.
 */
public final class SlotVolumeNames {
    /** The number of hexadecimal digits that identify a release. */
    public static final int RELEASE_DIGITS = 12;

    private static final int TASK_ID_LENGTH = 12;
    private static final Pattern RENEWED = Pattern.compile(".+\\.(?:[0-9]+|global)-r[0-9a-f]{12}\\..+");

    private static final Pattern ANY_SUFFIX =
            Pattern.compile("(?:[0-9]+|global)(?:-v[0-9]+|-r[0-9a-f]{12}|-previous|-left-[^.]+)?\\..+");

    private static final Pattern LEFT_BEHIND = Pattern.compile(".+\\.(?:[0-9]+|global)-left-[^.]+\\..+");

    private final String service;

    /** The replica's number, or {@code global}. */
    private final String replica;

    private SlotVolumeNames(String service, String replica) {
        this.service = service;
        this.replica = replica;
    }

    public static SlotVolumeNames ofReplica(String service, int number) {
        return new SlotVolumeNames(service, Integer.toString(number));
    }

    public static SlotVolumeNames ofGlobal(String service) {
        return new SlotVolumeNames(service, "global");
    }

    /** Whether a volume of this name is not its replica's for good: the engine named it, or 2.0.0 did for one release. */
    public static boolean isFormer(String volume) {
        return AnonymousVolumes.isEngineName(volume) || isRenewed(volume);
    }

    /** Whether this is a {@linkplain #leftBehind volume of files that a task has left behind}. */
    public static boolean isLeftBehind(String volume) {
        return LEFT_BEHIND.matcher(volume).matches();
    }

    /** Whether version 2.0.0 created the volume for one release. */
    public static boolean isRenewed(String volume) {
        return RENEWED.matcher(volume).matches();
    }

    /** Whether the volume has any of these names, for any replica of the service. */
    public static boolean belongsTo(String service, String volume) {
        return volume.startsWith(service + ".")
                && ANY_SUFFIX.matcher(volume.substring(service.length() + 1)).matches();
    }

    /** The volume for data. A project uses the same {@link AnonymousVolumeName}. */
    public String data(int generation, String path) {
        return name(generation == AnonymousVolumes.FIRST_GENERATION ? "" : "-v" + generation, path);
    }

    /** The volume for what a task wrote while another task of the replica had the volume for data. */
    public String leftBehind(String task, String path) {
        return name("-left-" + task.substring(0, Math.min(task.length(), TASK_ID_LENGTH)), path);
    }

    /** The volume that version 2.0.0 created for one release. */
    public String renewed(String release, String path) {
        return name("-r" + release, path);
    }

    /** Whether this is a volume of any of the replica's releases. */
    public boolean hasRenewed(String volume) {
        return volume.startsWith(service + "." + replica + "-r") && isRenewed(volume);
    }

    private String name(String suffix, String path) {
        return service + "." + replica + suffix + "." + AnonymousVolumeName.encode(path);
    }
}
