package io.stackctl.plan;

import java.util.List;
import java.util.TreeSet;

/** Something that services have now, and that a change takes away without any edit that asks for it. */
public sealed interface SettingLoss {
    /** The warning. It never contains a value. */
    String message();

    /** Environment variables that have a value now, and would be empty or unset. */
    record Variables(String service, List<String> names) implements SettingLoss {
        public Variables {
            names = List.copyOf(names);
        }

        @Override
        public String message() {
            return "service " + service + " loses the current value of " + list(names)
                    + " in its environment; if that is not intended, set the missing variable and deploy again";
        }
    }

    /** A secret or config that a project no longer mounts, because its content is empty. */
    record MountedFile(String service, Subject object) implements SettingLoss {
        @Override
        public String message() {
            return "service " + service + " loses " + object + ", because its new value is empty;"
                    + " if that is not intended, set the missing variable and deploy again";
        }
    }

    private static String list(List<String> names) {
        return VolumeWarnings.formatNames(new TreeSet<>(names));
    }
}
