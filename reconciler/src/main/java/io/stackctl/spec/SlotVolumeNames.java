package io.stackctl.spec;

import java.util.regex.Pattern;

/**
 * The names of the volumes that store the anonymous volumes of one replica of a plain service. Do not change the naming
 * scheme: existing volumes are found by these names.
 */
public final class SlotVolumeNames {
    /** The number of hexadecimal digits that identify a release. */
    public static final int RELEASE_DIGITS = 12;

    private static final Pattern RENEWED = Pattern.compile(".+\\.(?:[0-9]+|global)-r[0-9a-f]{12}\\..+");

    private static final Pattern ANY_SUFFIX =
            Pattern.compile("(?:[0-9]+|global)(?:-v[0-9]+|-r[0-9a-f]{12}|-previous)?\\..+");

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

    /** Whether a volume of this name lasts for one release. */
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

    /** The volume for data that other data has displaced. */
    public String displaced(String path) {
        return name("-previous", path);
    }

    /** The volume that lasts for one release. */
    public String renewed(String release, String path) {
        return name("-r" + release, path);
    }

    /** Whether this is a volume of any of the replica's releases. */
    public boolean hasRenewed(String volume) {
        return volume.startsWith(service + "." + replica + "-r") && isRenewed(volume);
    }

    /** Whether this is the volume of any of the replica's releases at the path. */
    public boolean hasRenewed(String volume, String path) {
        int start = (service + "." + replica + "-r").length();
        return hasRenewed(volume)
                && volume.equals(
                        renewed(volume.substring(start, Math.min(volume.length(), start + RELEASE_DIGITS)), path));
    }

    private String name(String suffix, String path) {
        return service + "." + replica + suffix + "." + AnonymousVolumeName.encode(path);
    }
}
