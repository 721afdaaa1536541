package io.stackctl.node.docker;

import io.stackctl.cluster.Node;
import io.stackctl.spec.Platform;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import tools.jackson.databind.JsonNode;

/** Parses the engine's {@code /info} response. */
public final class EngineReader {
    private EngineReader() {}

    public static EngineDescription read(
            JsonNode info, ApiVersion version, List<String> sharedVolumes, List<String> localVolumes) {
        var engine = new Node.Engine(
                info.path("ServerVersion").asString(""),
                version.toString(),
                labels(info.path("Labels")),
                plugins(info),
                sharedVolumes);
        var rootDirectory = Optional.of(info.path("DockerRootDir").asString(""))
                .filter(root -> root.startsWith("/"))
                .map(Path::of);
        return new EngineDescription(
                engine,
                info.path("Name").asString(""),
                new Platform(
                        info.path("OSType").asString(""),
                        info.path("Architecture").asString("")),
                info.path("NCPU").asLong(0) * 1_000_000_000L,
                info.path("MemTotal").asLong(0),
                generic(info.path("GenericResources")),
                List.of("active", "locked", "pending")
                        .contains(info.path("Swarm").path("LocalNodeState").asString("")),
                rootDirectory,
                rootDirectory.map(root -> ImageDirectory.find(info, root, Path.of("/"))),
                localVolumes);
    }

    /**
     * Returns whether the engine lists this security option, as in {@code ["name=seccomp,profile=default",
     * "name=selinux"]}.
     */
    public static boolean hasSecurityOption(JsonNode info, String name) {
        for (var option : info.path("SecurityOptions")) {
            if (List.of(option.asString("").split(",", -1)).contains("name=" + name)) {
                return true;
            }
        }
        return false;
    }

    /** Parses labels of the form {@code ["key=value", ...]}. */
    private static SortedMap<String, String> labels(JsonNode json) {
        var labels = new TreeMap<String, String>();
        for (var label : json) {
            var parts = label.asString("").split("=", 2);
            labels.put(parts[0], parts.length == 2 ? parts[1] : "");
        }
        return labels;
    }

    private static List<String> plugins(JsonNode info) {
        var plugins = new ArrayList<String>();
        for (Map.Entry<String, JsonNode> kind : info.path("Plugins").properties()) {
            kind.getValue().forEach(name -> plugins.add(kind.getKey() + "/" + name.asString("")));
        }
        plugins.sort(null);
        return plugins;
    }

    /** Counts resources by kind. Discrete resources add their value; named resources count as one each. */
    private static SortedMap<String, Long> generic(JsonNode json) {
        var generic = new TreeMap<String, Long>();
        for (var resource : json) {
            var discrete = resource.path("DiscreteResourceSpec");
            if (!discrete.isMissingNode() && !discrete.isNull()) {
                generic.merge(
                        discrete.path("Kind").asString(""),
                        discrete.path("Value").asLong(0),
                        Long::sum);
            }
            var named = resource.path("NamedResourceSpec");
            if (!named.isMissingNode() && !named.isNull()) {
                generic.merge(named.path("Kind").asString(""), 1L, Long::sum);
            }
        }
        return generic;
    }
}
