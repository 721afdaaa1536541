package io.stackctl.plan;

import io.stackctl.spec.Restart;
import java.util.List;
import java.util.Locale;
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

    /** Services that change from the rules of a plain stack to those of a project, or the reverse. */
    record Lifecycle(boolean becomesProject, List<String> services) implements SettingLoss {
        public Lifecycle {
            services = List.copyOf(services);
        }

        @Override
        public String message() {
            return becomesProject
                    ? "this changes " + list(services) + " from a plain stack to a project, which has other rules for"
                            + " restarts and mounts; if that is not intended, deploy without --project"
                    : "this changes " + list(services) + " from a project to a plain stack, which has other rules for"
                            + " restarts and mounts; if that is not intended, deploy with --project";
        }
    }

    /** Services whose restart condition changes together with their {@link Lifecycle}. */
    record RestartPolicy(Restart.Condition before, Restart.Condition after, List<String> services)
            implements SettingLoss {
        public RestartPolicy {
            services = List.copyOf(services);
        }

        @Override
        public String message() {
            String change =
                    "the restart policy of " + list(services) + " changes from " + text(before) + " to " + text(after);
            return switch (after) {
                case NONE -> change + ", so nothing restarts after a crash or a reboot";
                case ON_FAILURE -> change + ", so a task that exits with code 0 stays stopped";
                case ANY -> change + ", so even a task that exits with code 0 runs again";
            };
        }

        private static String text(Restart.Condition condition) {
            return condition.name().toLowerCase(Locale.ROOT).replace('_', '-');
        }
    }

    private static String list(List<String> names) {
        return VolumeWarnings.formatNames(new TreeSet<>(names));
    }
}
