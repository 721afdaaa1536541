package io.stackctl.node.engineapi.swarm;

import io.stackctl.node.engineapi.http.AmbiguousName;
import java.util.List;
import java.util.Optional;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** Translates the names of the containers whose volumes or namespaces a new container asks for. */
final class ContainerReferences {
    private static final String VOLUMES_FROM = "VolumesFrom";
    private static final String JOINS = "container:";
    private static final List<String> MODES = List.of("NetworkMode", "PidMode", "IpcMode");

    interface Resolver {
        /** Returns the engine's name for a container, or empty if the name needs no translation. */
        Optional<String> resolve(String name) throws AmbiguousName, InterruptedException;
    }

    private ContainerReferences() {}

    /** Edits a {@code HostConfig} in place, and returns whether it changed. */
    static boolean translate(JsonNode hostConfig, Resolver names) throws ApiException, InterruptedException {
        if (!(hostConfig instanceof ObjectNode host)) {
            return false;
        }
        Bodies.normalizeNames(host, VOLUMES_FROM);
        MODES.forEach(mode -> Bodies.normalizeNames(host, mode));
        var before = host.deepCopy();
        for (var mode : MODES) {
            var value = host.path(mode);
            if (value.isString() && value.asString().startsWith(JOINS)) {
                host.put(mode, JOINS + translate(value.asString().substring(JOINS.length()), names));
            }
        }
        if (host.path(VOLUMES_FROM) instanceof ArrayNode sources) {
            for (int i = 0; i < sources.size(); i++) {
                if (sources.path(i).isString()) {
                    sources.set(i, translate(sources.path(i).asString(), names));
                }
            }
        }
        return !host.equals(before);
    }

    /** Keeps a suffix such as {@code :ro}. */
    private static String translate(String reference, Resolver names) throws ApiException, InterruptedException {
        var name = reference.split(":", 2)[0];
        try {
            return names.resolve(name).orElse(name) + reference.substring(name.length());
        } catch (AmbiguousName ambiguous) {
            throw new ApiException(409, String.valueOf(ambiguous.getMessage()));
        }
    }
}
