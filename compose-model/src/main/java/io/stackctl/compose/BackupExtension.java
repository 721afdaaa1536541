package io.stackctl.compose;

import io.stackctl.compose.model.ComposeFile;
import io.stackctl.compose.model.Service;
import io.stackctl.compose.model.Volume;
import io.stackctl.diagnostic.Code;
import io.stackctl.diagnostic.Diagnostic;
import io.stackctl.diagnostic.Diagnostics;
import io.stackctl.spec.AnonymousVolumes;
import io.stackctl.spec.MountSpec;
import io.stackctl.spec.backup.BackupPolicy;
import io.stackctl.yaml.Span;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Validates {@code x-backup}, which is shorthand for the service labels of {@link BackupPolicy}. The schema checks its structure. */
public final class BackupExtension {
    public static final String KEY = "x-backup";

    private final Diagnostics.Collector diagnostics;

    private BackupExtension(Diagnostics.Collector diagnostics) {
        this.diagnostics = diagnostics;
    }

    /**
     * Returns the backup label value for a service or volume of a validated file. {@code section} is {@code services}
     * or {@code volumes}.
     */
    public static Optional<String> label(ComposeFile file, String section, String name) {
        return label(definitionOf(file, section, name));
    }

    /**
     * Returns the backup labels of each service's mounts. A bind mount without {@code x-backup} gets that of another bind
     * mount of the same path, as all mounts of a volume share its policy.
     */
    public static Map<String, Map<String, String>> mountLabels(ComposeFile file) {
        Map<String, String> byHostPath = new TreeMap<>();
        for (String service : file.services().keySet()) {
            for (ValueReader mount : mountsOf(file, service)) {
                if (hasType(mount, "bind")) {
                    label(mount)
                            .ifPresent(label ->
                                    byHostPath.putIfAbsent(mount.text("source").orElse(""), label));
                }
            }
        }
        Map<String, Map<String, String>> byService = new TreeMap<>();
        for (String service : file.services().keySet()) {
            Map<String, String> labels = new TreeMap<>();
            for (ValueReader mount : mountsOf(file, service)) {
                String key = BackupPolicy.MOUNT_LABEL + mount.text("target").orElse("");
                label(mount)
                        .or(() -> mount.text("source").map(byHostPath::get))
                        .ifPresent(label -> labels.put(key, label));
            }
            byService.put(service, labels);
        }
        return byService;
    }

    private static List<ValueReader> mountsOf(ComposeFile file, String service) {
        return definitionOf(file, "services", service).mappings("volumes");
    }

    private static boolean hasType(ValueReader mount, String type) {
        return mount.text("type").equals(Optional.of(type));
    }

    private static Optional<String> label(ValueReader owner) {
        if (!owner.has(KEY)) {
            return Optional.empty();
        }
        return Optional.of(owner.mappingAt(KEY)
                .map(backup -> policy(backup, _ -> true).text())
                .orElse(BackupPolicy.OFF));
    }

    private static ValueReader definitionOf(ComposeFile file, String section, String name) {
        return ValueReader.of(file.tree()).section(section).section(name);
    }

    /** Reads only the selected keys, so that an error of {@link BackupPolicy} can be attributed to one of them. */
    private static BackupPolicy policy(ValueReader backup, Predicate<String> selected) {
        Function<String, Optional<String>> text = key -> backup.text(key).filter(_ -> selected.test(key));
        var keep = new TreeMap<BackupPolicy.Period, Integer>();
        for (var period : BackupPolicy.Period.values()) {
            backup.section("keep")
                    .text(period.text())
                    .filter(_ -> selected.test(period.text()))
                    .ifPresent(count -> keep.put(period, count.matches("[0-9]{1,9}") ? Integer.parseInt(count) : 0));
        }
        return new BackupPolicy(
                text.apply("schedule").orElse("@daily"),
                text.apply("timezone").orElse(io.stackctl.spec.Schedule.DEFAULT_ZONE),
                text.apply("repository"),
                keep,
                text.apply("max_pause").flatMap(GoDurations::parse).orElse(BackupPolicy.DEFAULT_MAX_PAUSE),
                text.apply("fallback").equals(Optional.of("live")),
                command(backup));
    }

    private static String command(ValueReader backup) {
        return backup.text("command").orElseGet(() -> ShellWords.join(backup.texts("command")));
    }

    static void check(ComposeFile file, Diagnostics.Collector diagnostics) {
        var extension = new BackupExtension(diagnostics);
        var mounted = new HashSet<String>();
        for (var service : file.services().values()) {
            service.mounts().forEach(mount -> mount.source().ifPresent(source -> mounted.add(source.value())));
            extension.checkDump(service, definitionOf(file, "services", service.name()));
            mountsOf(file, service.name()).stream()
                    .filter(mount -> mount.has(KEY))
                    .forEach(extension::checkMount);
        }
        file.volumes()
                .forEach((key, volume) ->
                        extension.checkVolume(volume, definitionOf(file, "volumes", key), mounted.contains(key)));
    }

    private void checkDump(Service service, ValueReader owner) {
        if (!owner.has(KEY)) {
            return;
        }
        checkValues(owner);
        if (command(owner.section(KEY)).isBlank()) {
            report(
                    owner.keySpan(KEY),
                    Code.INVALID_COMMAND,
                    "`x-backup` of a service requires a `command`",
                    "give one that writes a dump to stdout; to back up files, put `x-backup` on the volume");
        }
        if (service.deploy()
                .mode()
                .filter(mode -> mode.value().endsWith("-job"))
                .isPresent()) {
            report(
                    owner.keySpan(KEY),
                    Code.CONFLICTING_KEYS,
                    "a job cannot have `x-backup`",
                    "the command needs a running task; move it to the service that has the data");
        }
    }

    private void checkMount(ValueReader mount) {
        rejectTrue(mount);
        Span span = mount.keySpan(KEY);
        String source = mount.text("source").orElse("");
        if (mount.mappingAt(KEY).isEmpty()) {
            return;
        }
        checkValues(mount);
        if (!hasType(mount, "bind")) {
            report(
                    span,
                    Code.CONFLICTING_KEYS,
                    "only a bind mount can have a backup schedule",
                    "put `x-backup` on a volume under the top-level `volumes`");
        } else if (source.contains("{{")
                || AnonymousVolumes.normalizePath(source).equals("/")) {
            report(
                    span,
                    Code.CONFLICTING_KEYS,
                    "`" + source + "` cannot be backed up",
                    "bind the directory that has the data, without placeholders");
        } else if (mount.flag("read_only")) {
            report(
                    span,
                    Code.IGNORED_KEY,
                    "`x-backup` has no effect on a host directory that services only read",
                    "put it on a writable mount");
        }
    }

    private void rejectTrue(ValueReader owner) {
        if (owner.flag(KEY)) {
            report(
                    owner.valueSpan(KEY),
                    Code.INVALID_VALUE,
                    "`x-backup` must be a mapping or `false`",
                    "for example, `{schedule: \"@daily\"}`");
        }
    }

    private void checkVolume(Volume volume, ValueReader owner, boolean mounted) {
        rejectTrue(owner);
        if (owner.mappingAt(KEY).isEmpty()) {
            return;
        }
        checkValues(owner);
        var span = owner.keySpan(KEY);
        var name = "volume `" + volume.key() + "`";
        if (volume.disposable() || "true".equals(volume.labels().get(MountSpec.Volume.DISPOSABLE_LABEL))) {
            report(
                    span,
                    Code.CONFLICTING_KEYS,
                    name + " is disposable, so it cannot be backed up",
                    "remove `x-backup` or `x-disposable`");
        } else if (!volume.driver().orElse("local").equals("local")
                || volume.driverOptions().containsKey("device")) {
            report(
                    span,
                    Code.CONFLICTING_KEYS,
                    name + " uses a volume plugin or the `device` driver option, so it cannot be backed up",
                    "back it up where it is stored, or put `x-backup` with a `command` on the service");
        } else if (!mounted) {
            report(span, Code.IGNORED_KEY, "`x-backup` has no effect", "no service mounts " + name);
        }
    }

    private void checkValues(ValueReader owner) {
        var backup = owner.section(KEY);
        if (!backup.has("schedule")) {
            report(
                    owner.keySpan(KEY),
                    Code.INVALID_VALUE,
                    "`x-backup` requires a `schedule`",
                    "for example, `schedule: \"@daily\"`");
        }
        Stream.concat(backup.entries().stream(), backup.section("keep").entries().stream())
                .forEach(entry -> {
                    try {
                        var _ = policy(backup, entry.key().name()::equals);
                    } catch (IllegalArgumentException invalid) {
                        report(
                                entry.value().span(),
                                Code.INVALID_VALUE,
                                "invalid `" + entry.key().name() + "` in `x-backup`",
                                String.valueOf(invalid.getMessage()));
                    }
                });
    }

    private void report(Span span, Code code, String message, String label) {
        diagnostics.add(Diagnostic.at(span, code, message).withLabel(label));
    }
}
