package io.stackctl.compose;

import io.stackctl.compose.model.ComposeFile;
import io.stackctl.compose.model.Service;
import io.stackctl.diagnostic.Code;
import io.stackctl.diagnostic.Diagnostic;
import io.stackctl.diagnostic.Diagnostics;
import io.stackctl.spec.ConcurrentMounts;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Validates {@code x-concurrent}, which is shorthand for the service labels of {@link ConcurrentMounts}. The schema checks its type. */
public final class ConcurrentExtension {
    static final String KEY = "x-concurrent";

    private ConcurrentExtension() {}

    /** The labels for a service of a validated file. A mount's own value overrides that of its volume. */
    public static Map<String, String> labels(ComposeFile file, Service service) {
        var labels = new TreeMap<String, String>();
        for (ValueReader mount : mountsOf(file, service)) {
            boolean concurrent = mount.optionalFlag(KEY)
                    .or(() -> mount.text("source")
                            .filter(_ -> hasType(mount, "volume"))
                            .map(volume -> ValueReader.of(file.tree())
                                    .section("volumes")
                                    .section(volume)
                                    .flag(KEY)))
                    .orElse(false);
            if (concurrent) {
                labels.put(ConcurrentMounts.key(mount.text("target").orElse("")), "true");
            }
        }
        return labels;
    }

    static void check(ComposeFile file, Diagnostics.Collector diagnostics) {
        for (Service service : file.services().values()) {
            for (ValueReader mount : mountsOf(file, service)) {
                if (mount.flag(KEY) && !hasType(mount, "volume") && !hasType(mount, "bind")) {
                    diagnostics.add(Diagnostic.at(
                                    mount.keySpan(KEY),
                                    Code.CONFLICTING_KEYS,
                                    "only a volume or a bind mount can have `x-concurrent`")
                            .withLabel("tasks share no files at this mount; remove the key"));
                }
            }
        }
    }

    private static List<ValueReader> mountsOf(ComposeFile file, Service service) {
        return ValueReader.of(file.tree())
                .section("services")
                .section(service.name())
                .mappings("volumes");
    }

    private static boolean hasType(ValueReader mount, String type) {
        return mount.text("type").equals(Optional.of(type));
    }
}
