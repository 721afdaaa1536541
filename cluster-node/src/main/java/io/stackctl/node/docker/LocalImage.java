package io.stackctl.node.docker;

import java.util.ArrayList;
import java.util.List;
import tools.jackson.databind.JsonNode;

/**
 * An image that is present on the node.
 *
 * @param id the content-addressed image ID
 * @param digests its registry digests, such as {@code sha256:9f...}; empty for a locally built image
 * @param volumes the paths of its {@code VOLUME} instructions
 */
public record LocalImage(String id, List<String> digests, List<String> volumes) {
    public LocalImage {
        digests = List.copyOf(digests);
        volumes = List.copyOf(volumes);
    }

    public static LocalImage read(JsonNode json) {
        var digests = new ArrayList<String>();
        for (var name : json.path("RepoDigests")) {
            digests.add(name.asString("").substring(name.asString("").indexOf('@') + 1));
        }
        return new LocalImage(
                json.path("Id").asString(""),
                digests,
                List.copyOf(json.path("Config").path("Volumes").propertyNames()));
    }
}
