package io.stackctl.node.docker.volume;

import io.stackctl.node.docker.RuntimeFailure;
import io.stackctl.node.docker.http.EngineCall;
import io.stackctl.node.docker.http.EngineHttp;
import io.stackctl.spec.MountSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import tools.jackson.databind.JsonNode;

/**
 * Warns about existing named volumes whose options differ from the spec. The engine silently uses such volumes as they
 * are.
 */
public final class ExistingVolumes {
    /** The tag that the engine appends to a plugin name without a tag. */
    private static final String LATEST = ":latest";

    private ExistingVolumes() {}

    /** Returns a warning for each volume that was created with different options than the spec's. */
    public static List<String> warnings(EngineHttp http, List<MountSpec> mounts) {
        var warnings = new ArrayList<String>();
        for (var mount : mounts) {
            if (mount instanceof MountSpec.Volume volume && volume.name().isPresent() && volume.described()) {
                inspect(http, volume.name().get())
                        .flatMap(existing -> difference(volume, existing))
                        .ifPresent(warnings::add);
            }
        }
        return warnings;
    }

    /** Ignores errors: an unresponsive driver is reported when the container starts. */
    private static Optional<JsonNode> inspect(EngineHttp http, String name) {
        try {
            return Optional.of(http.call(EngineCall.get("volumes", name)));
        } catch (RuntimeFailure failure) {
            return Optional.empty();
        }
    }

    private static Optional<String> difference(MountSpec.Volume requested, JsonNode existing) {
        var options = new TreeMap<String, String>();
        existing.path("Options")
                .properties()
                .forEach(
                        option -> options.put(option.getKey(), option.getValue().asString("")));
        var actual =
                new MountSpec.Driver(withoutLatestTag(existing.path("Driver").asString("")), options);
        var declared = requested.effectiveDriver();
        var differences =
                new MountSpec.Driver(withoutLatestTag(declared.name()), declared.options()).differences(actual);
        return differences.isEmpty()
                ? Optional.empty()
                : Optional.of("volume " + requested.name().orElseThrow()
                        + " already exists with different options than the service specifies ("
                        + String.join(", ", differences) + "); Docker uses the existing volume unchanged");
    }

    private static String withoutLatestTag(String driver) {
        return driver.endsWith(LATEST) ? driver.substring(0, driver.length() - LATEST.length()) : driver;
    }
}
