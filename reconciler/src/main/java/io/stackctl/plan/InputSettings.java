package io.stackctl.plan;

import io.stackctl.spec.FileReference;
import io.stackctl.spec.ServiceSpec;
import io.stackctl.spec.archive.ArchiveConfigs;
import java.util.Collection;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Gives a key of a compose file and the fields of a spec that it determines one name, so that a change can be traced to
 * a file or a variable. An entry of a map has its own name, such as {@code environment PASSWORD}.
 */
public final class InputSettings {
    /** Stands for all keys that have no name of their own. */
    public static final String OTHER = "other settings";

    /** Stands for the existence of the service, which the first file that defines it determines. */
    public static final String SERVICE = "service";

    static final String BUILD = "build";
    /** The fields that change with the image, and that no file determines by itself. */
    private static final List<String> FOLLOW_IMAGE =
            List.of("platforms of the image", "deploy.labels com.docker.stack.image");

    private static final List<String> MAPS = List.of("environment", "labels", "deploy.labels");
    private static final List<String> NAMED = List.of(
            "image",
            BUILD,
            "command",
            "entrypoint",
            "user",
            "hostname",
            "working_dir",
            "ports",
            "volumes",
            "secrets",
            "configs",
            "networks",
            "healthcheck",
            "logging",
            "extra_hosts",
            "deploy.replicas",
            "deploy.resources",
            "deploy.placement",
            "deploy.update_config",
            "deploy.rollback_config",
            "deploy.restart_policy");

    private InputSettings() {}

    /** Returns the setting of a service's key, such as {@code ports} or {@code deploy.replicas}. */
    public static String ofKey(String key) {
        return switch (key) {
            case "scale" -> "deploy.replicas";
            case "restart" -> "deploy.restart_policy";
            case "cpus", "mem_limit", "mem_reservation", "pids_limit" -> "deploy.resources";
            case "tmpfs", "volumes_from" -> "volumes";
            case "env_file" -> "environment";
            case "label_file" -> "labels";
            default -> isMap(key) || NAMED.contains(key) ? key : OTHER;
        };
    }

    /** Whether each entry of this key is a setting. The key alone then stands for all entries. */
    public static boolean isMap(String key) {
        return MAPS.contains(key);
    }

    public static String ofEntry(String key, String name) {
        return name.startsWith("io.stackctl.") ? OTHER : key + " " + name;
    }

    /** Returns the settings in which the specs differ. A new digest of the same tag counts as {@code build}. */
    static SortedSet<String> changed(ServiceSpec before, ServiceSpec after) {
        var archives = new TreeSet<String>();
        Stream.of(before, after)
                .flatMap(spec -> spec.container().configs().stream())
                .filter(InputSettings::isArchive)
                .forEach(file -> archives.add(file.name()));
        var settings = new TreeSet<String>();
        for (FieldChange field : SpecDiff.between(before, after).fields()) {
            if (field.id().equals(FieldId.IMAGE)) {
                settings.add(tag(before).equals(tag(after)) ? BUILD : "image");
            } else if (field.id().kind() == FieldId.Kind.CONFIG
                    && archives.contains(field.id().name())) {
                settings.add("volumes");
            } else if (!FOLLOW_IMAGE.contains(field.path())) {
                settings.add(ofField(field.path()));
            }
        }
        return settings;
    }

    /** Returns those of the {@code changed} settings that an input with these {@code settings} determines. */
    static SortedSet<String> among(Collection<String> changed, Collection<String> settings) {
        var determined = new TreeSet<>(settings);
        var found = new TreeSet<String>();
        for (String setting : changed) {
            String key = setting.split(" ", 2)[0];
            if (determined.contains(setting)
                    || (isMap(key) && determined.contains(key))
                    || (setting.equals("image") && determined.contains(BUILD))) {
                found.add(setting);
            }
        }
        return found;
    }

    private static String ofField(String path) {
        String[] parts = path.split(" ", 2);
        if (parts.length == 2 && isMap(parts[0])) {
            return ofEntry(parts[0], parts[1]);
        }
        return NAMED.stream()
                .filter(key -> parts[0].equals(key) || parts[0].startsWith(key + "."))
                .findFirst()
                .orElse(OTHER);
    }

    private static boolean isArchive(FileReference file) {
        return file.version()
                .filter(version -> version.value().startsWith(ArchiveConfigs.DRIVER + ":"))
                .isPresent();
    }

    private static String tag(ServiceSpec spec) {
        return spec.container().image().split("@", 2)[0];
    }
}
