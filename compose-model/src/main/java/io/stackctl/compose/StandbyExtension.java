package io.stackctl.compose;

import io.stackctl.compose.model.ComposeFile;
import io.stackctl.compose.model.Service;
import io.stackctl.diagnostic.Code;
import io.stackctl.diagnostic.Diagnostic;
import io.stackctl.diagnostic.Diagnostics;
import io.stackctl.spec.StandbyPolicy;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;

/** Validates {@code x-standby}, which is shorthand for the service labels of {@link StandbyPolicy}. The schema checks its structure. */
public final class StandbyExtension {
    static final String KEY = "x-standby";

    private StandbyExtension() {}

    /** The labels for a service of a validated file. */
    public static Map<String, String> labels(ComposeFile file, Service service) {
        var labels = new TreeMap<String, String>();
        for (var mount : service.mounts()) {
            if (mount.type().value().equals("volume") && mount.source().isPresent()) {
                definitionOf(file, mount.source().get().value())
                        .mappingAt(KEY)
                        .ifPresent(standby -> labels.put(
                                StandbyPolicy.LABEL + mount.target(),
                                policy(standby).text()));
            }
        }
        return labels;
    }

    private static ValueReader definitionOf(ComposeFile file, String volume) {
        return ValueReader.of(file.tree()).section("volumes").section(volume);
    }

    private static StandbyPolicy policy(ValueReader standby) {
        var options = new TreeMap<String, String>();
        for (String key : List.of("interval", "max_age", "wait")) {
            standby.text(key).ifPresent(text -> options.put(key, inSeconds(text)));
        }
        standby.text("failover").ifPresent(text -> options.put("failover", text));
        standby.optionalFlag("lease").ifPresent(lease -> options.put("lease", lease.toString()));
        return StandbyPolicy.of(options);
    }

    /** Any other text is left for the policy to reject. */
    private static String inSeconds(String text) {
        Optional<Duration> duration = GoDurations.parse(text);
        return duration.isPresent() && duration.get().toNanosPart() == 0
                ? duration.get().toSeconds() + "s"
                : text;
    }

    static void check(ComposeFile file, Diagnostics.Collector diagnostics) {
        var mounted = new TreeSet<String>();
        for (Service service : file.services().values()) {
            service.mounts().forEach(mount -> mount.source().ifPresent(source -> mounted.add(source.value())));
        }
        for (String name : file.volumes().keySet()) {
            checkVolume(name, definitionOf(file, name), mounted.contains(name)).ifPresent(diagnostics::add);
        }
    }

    private static Optional<Diagnostic> checkVolume(String name, ValueReader volume, boolean mounted) {
        if (volume.flag(KEY)) {
            return Optional.of(
                    Diagnostic.at(volume.valueSpan(KEY), Code.INVALID_VALUE, "`x-standby` must be a mapping or `false`")
                            .withLabel("for example, `{interval: 30s, failover: auto}`"));
        }
        if (volume.mappingAt(KEY).isEmpty()) {
            return Optional.empty();
        }
        try {
            var _ = policy(volume.section(KEY));
        } catch (IllegalArgumentException invalid) {
            return Optional.of(Diagnostic.at(
                            volume.keySpan(KEY), Code.INVALID_VALUE, "invalid `x-standby` of volume `" + name + "`")
                    .withLabel(String.valueOf(invalid.getMessage())));
        }
        return mounted
                ? Optional.empty()
                : Optional.of(Diagnostic.at(volume.keySpan(KEY), Code.IGNORED_KEY, "`x-standby` has no effect")
                        .withLabel("no service mounts volume `" + name + "`"));
    }
}
