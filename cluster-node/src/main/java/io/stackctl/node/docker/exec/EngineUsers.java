package io.stackctl.node.docker.exec;

import io.stackctl.node.docker.EngineLimits;
import io.stackctl.node.docker.RuntimeFailure;
import io.stackctl.node.docker.RuntimeFailure.Kind;
import io.stackctl.node.docker.UserIds;
import io.stackctl.node.docker.http.EngineCall;
import io.stackctl.node.docker.http.EngineHttp;
import io.stackctl.spec.StoredReference;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Resolves users in images. The engine shows an image's files only through a container, so this creates one that never starts. */
public final class EngineUsers {
    private final EngineHttp http;
    private final Map<Query, Optional<UserIds>> resolved = new ConcurrentHashMap<>();

    private record Query(String imageId, String user) {}

    public EngineUsers(EngineHttp http) {
        this.http = http;
    }

    /** See {@link io.stackctl.node.docker.ContainerRuntime#userIds}. */
    public Optional<UserIds> resolve(String image, Optional<String> user, String name, Map<String, String> labels)
            throws RuntimeFailure {
        Optional<JsonNode> found = http.find(EngineCall.get("images", StoredReference.inEngine(image), "json"));
        if (found.isEmpty()) {
            return Optional.empty();
        }
        var query = new Query(
                found.get().path("Id").asString(""),
                user.filter(text -> !text.isEmpty())
                        .orElse(found.get().path("Config").path("User").asString("")));
        Optional<UserIds> known = resolved.get(query);
        if (known != null) {
            return known;
        }
        Optional<UserIds> ids = UserIds.resolve(query.user(), path -> read(query.imageId(), path, name, labels));
        if (resolved.size() >= EngineLimits.MAX_RESOLVED_USERS) {
            resolved.clear();
        }
        resolved.put(query, ids);
        return ids;
    }

    private List<String> read(String imageId, String path, String name, Map<String, String> labels)
            throws RuntimeFailure {
        create(imageId, name, labels);
        try {
            return new EngineFiles(http, name).lines(path);
        } finally {
            var _ = http.find(EngineCall.delete("containers", name).with("v", true));
        }
    }

    private void create(String imageId, String name, Map<String, String> labels) throws RuntimeFailure {
        ObjectNode body = EngineHttp.JSON.createObjectNode().put("Image", imageId);
        body.putArray("Entrypoint").add("/never-started");
        body.putObject("HostConfig").put("NetworkMode", "none");
        labels.forEach(body.putObject("Labels")::put);
        try {
            http.call(EngineCall.post("containers", "create").with("name", name).withBody(body));
        } catch (RuntimeFailure failure) {
            if (failure.objectRemoved()) {
                // A prune removed the image just now. The next attempt restores it.
                throw new RuntimeFailure(Kind.BROKEN, failure.text());
            }
            // After a conflict, the container of an interrupted attempt is used.
            if (failure.kind() != Kind.CONFLICT) {
                throw failure;
            }
        }
    }
}
