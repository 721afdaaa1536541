package io.stackctl.option;

import io.stackctl.spec.MountSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** The rules for {@link MountSpec.Tmpfs#options}. */
public final class TmpfsOptions {
    /**
     * The engine's options that affect only the new file system. It also accepts {@code bind}, {@code remount} and the
     * propagation modes, which concern other mounts.
     */
    private static final Pattern SUPPORTED = Pattern.compile("(no)?(exec|suid|dev|mand|(dir|rel|strict)?atime)"
            + "|a?sync|dirsync|[ug]id=[0-9]{1,10}|size=[0-9]{1,3}%|nr_(inodes|blocks)=[0-9]{1,18}[kmgKMG]?"
            + "|mpol=[a-z]+(=[a-z]+)?(:[0-9-]+)?");

    private static final List<String> ENGINE_DEFAULTS = List.of("noexec", "nosuid", "nodev", "async");

    private TmpfsOptions() {}

    public static boolean isSupported(String option) {
        return SUPPORTED.matcher(option).matches();
    }

    public static List<String> split(String options) {
        return List.of(options.split(",", -1));
    }

    /**
     * Returns one list for all lists with the same effect, so that reordering them replaces no task. Of two options that
     * contradict each other, the last wins. Defaults and unsupported options are omitted.
     */
    public static List<String> normalize(List<String> options) {
        var bySubject = new TreeMap<String, String>();
        options.stream().filter(TmpfsOptions::isSupported).forEach(option -> bySubject.put(subject(option), option));
        bySubject.values().removeIf(ENGINE_DEFAULTS::contains);
        return List.copyOf(bySubject.values());
    }

    private static String subject(String option) {
        return option.equals("async") ? "sync" : option.replaceAll("^no|=.*", "");
    }

    /** Whether any of the mount's options has an effect. */
    public static boolean anyApplies(MountSpec.Tmpfs mount) {
        return !normalize(mount.options()).isEmpty();
    }

    /** All options of the mount, as both Compose and the engine write them. */
    public static String text(MountSpec.Tmpfs mount) {
        var options = new ArrayList<String>();
        if (mount.sizeBytes() > 0) {
            options.add("size=" + mount.sizeBytes());
        }
        mount.mode().ifPresent(mode -> options.add("mode=" + Integer.toOctalString(mode)));
        if (mount.readOnly()) {
            options.add("ro");
        }
        options.addAll(normalize(mount.options()));
        return String.join(",", options);
    }
}
