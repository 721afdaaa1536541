package io.stackctl.node.docker.engine;

import io.stackctl.node.docker.EngineVolumes.MountingContainer;
import io.stackctl.node.docker.Labels;
import io.stackctl.node.docker.RuntimeFailure;
import io.stackctl.node.docker.http.EngineHttp;
import java.io.IOException;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;

/**
 * Reads what the engine last saved about its containers, for facts that its API cannot give. A container that exited while
 * the engine was down still counts as running. The format is the engine's own, so an unexpected file is a failure.
 */
public record StoredContainers(Path directory) {
    private static final String FILE = "config.v2.json";

    public List<MountingContainer> mounting(String volume) throws RuntimeFailure {
        return withMount(mount -> mount.path("Name").asString("").equals(volume));
    }

    public List<MountingContainer> binding(String path) throws RuntimeFailure {
        return withMount(mount -> mount.path("Type").asString("").equals("bind")
                && (mount.path("Source").asString("") + "/").startsWith(path + "/"));
    }

    boolean wasStoppedManually(String id) throws IOException {
        return read(directory.resolve(id)).path("HasBeenManuallyStopped").asBoolean(false);
    }

    private List<MountingContainer> withMount(Predicate<JsonNode> matches) throws RuntimeFailure {
        var found = new ArrayList<MountingContainer>();
        try (var entries = Files.newDirectoryStream(directory)) {
            for (Path entry : entries) {
                // The engine saves a container before it first starts it.
                if (Files.notExists(entry.resolve(FILE))) {
                    continue;
                }
                JsonNode container = read(entry);
                List<JsonNode> mounts = container
                        .path("MountPoints")
                        .valueStream()
                        .filter(matches)
                        .toList();
                if (!mounts.isEmpty()) {
                    found.add(describe(container, mounts));
                }
            }
        } catch (IOException | DirectoryIteratorException failure) {
            throw unreadable(failure);
        }
        return found;
    }

    private static MountingContainer describe(JsonNode container, List<JsonNode> mounts) {
        boolean running = container.path("State").path("Running").asBoolean(true);
        return new MountingContainer(
                container.path("ID").asString(""),
                container.path("Name").asString("").replaceFirst("^/", ""),
                container.path("Config").path("Labels").has(Labels.TASK),
                running,
                !running,
                mounts.stream().anyMatch(mount -> mount.path("RW").asBoolean(true)));
    }

    /** The parser's message is omitted, because the file contains the container's environment. */
    private static JsonNode read(Path container) throws IOException {
        Path file = container.resolve(FILE);
        try {
            JsonNode saved = EngineHttp.JSON.readTree(Files.readAllBytes(file));
            if (!saved.path("State").path("Running").isBoolean() || !saved.has("MountPoints")) {
                throw new IOException(file + " has an unknown format");
            }
            return saved;
        } catch (JacksonException _) {
            throw new IOException(file + " is damaged");
        }
    }

    public static RuntimeFailure unreadable(Exception cause) {
        return new RuntimeFailure(RuntimeFailure.Kind.REFUSED, "cannot read the engine's saved containers: " + cause);
    }
}
