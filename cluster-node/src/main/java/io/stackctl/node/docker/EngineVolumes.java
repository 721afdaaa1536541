package io.stackctl.node.docker;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;

/** The engine's named volumes, and the containers that mount them. */
public final class EngineVolumes {
    private static final Pattern ANONYMOUS = Pattern.compile("[0-9a-f]{64}");
    private static final List<String> ENDED = List.of("exited", "dead");

    /** The engine responds only after it has deleted every file. */
    private static final Duration REMOVAL = Duration.ofMinutes(10);

    private final EngineHttp http;

    /** A volume. {@code mountpoint} is a path on the engine's host. */
    public record Volume(
            String name,
            String driver,
            String mountpoint,
            String createdAt,
            SortedMap<String, String> labels,
            SortedMap<String, String> options) {
        public boolean local() {
            return driver.equals("local");
        }

        /** Whether the data is in the mount point even while no container uses the volume. */
        public boolean onNodeDisk() {
            return local() && !options.containsKey("device");
        }
    }

    /** A container that mounts a volume. {@code running} includes paused and restarting containers. */
    public record User(String id, String name, boolean task, boolean running, boolean ended, boolean writes) {}

    EngineVolumes(EngineHttp http) {
        this.http = http;
    }

    /** All volumes but the anonymous ones. */
    public List<Volume> list() throws RuntimeFailure {
        return http.call(EngineCall.get("volumes"))
                .path("Volumes")
                .valueStream()
                .map(EngineVolumes::read)
                .filter(volume -> !ANONYMOUS.matcher(volume.name()).matches())
                .toList();
    }

    public Optional<Volume> find(String name) throws RuntimeFailure {
        return http.find(EngineCall.get("volumes", name)).map(EngineVolumes::read);
    }

    /** Creates a local volume. An existing volume is returned unchanged. */
    public Volume ensure(String name, Map<String, String> labels, Map<String, String> options) throws RuntimeFailure {
        var existing = find(name);
        if (existing.isPresent()) {
            return existing.get();
        }
        var body = ContainerRequest.object().put("Name", name).put("Driver", "local");
        body.set("Labels", ContainerRequest.map(labels));
        body.set("DriverOpts", ContainerRequest.map(options));
        return read(http.call(EngineCall.post("volumes", "create").sending(body)));
    }

    public List<User> users(String name) throws RuntimeFailure {
        var filters = ContainerRequest.object();
        filters.putArray("volume").add(name);
        var users = new ArrayList<User>();
        for (var container :
                http.call(EngineCall.get("containers", "json").with("all", true).with("filters", filters.toString()))) {
            var state = container.path("State").asString("");
            users.add(new User(
                    container.path("Id").asString(""),
                    container.path("Names").path(0).asString("").replaceFirst("^/", ""),
                    container.path("Labels").has(Labels.TASK),
                    !ENDED.contains(state) && !state.equals("created") && !state.equals("removing"),
                    ENDED.contains(state),
                    container
                            .path("Mounts")
                            .valueStream()
                            .anyMatch(mount -> mount.path("Name").asString("").equals(name)
                                    && mount.path("RW").asBoolean(true))));
        }
        return users;
    }

    /** Deletes the volume, and the containers of ended tasks, for which the engine would keep it. */
    public void remove(String name) throws RuntimeFailure {
        var users = users(name);
        for (var user : users) {
            if (!user.task() || user.running()) {
                throw new RuntimeFailure(
                        RuntimeFailure.Kind.CONFLICT,
                        "volume " + name + " is mounted by container " + user.name() + "; remove the container first");
            }
        }
        for (var user : users) {
            if (user.ended()) {
                removeContainer(user.id());
            }
        }
        var _ = http.find(EngineCall.delete("volumes", name).within(REMOVAL));
    }

    private void removeContainer(String id) throws RuntimeFailure {
        try {
            var _ = http.find(EngineCall.delete("containers", id).with("v", true));
        } catch (RuntimeFailure failure) {
            // A conflict means that the agent is removing the container at the same time.
            if (failure.kind() != RuntimeFailure.Kind.CONFLICT) {
                throw failure;
            }
        }
    }

    private static Volume read(JsonNode volume) {
        return new Volume(
                volume.path("Name").asString(""),
                volume.path("Driver").asString(""),
                volume.path("Mountpoint").asString(""),
                volume.path("CreatedAt").asString(""),
                texts(volume.path("Labels")),
                texts(volume.path("Options")));
    }

    private static SortedMap<String, String> texts(JsonNode object) {
        var texts = new TreeMap<String, String>();
        object.properties()
                .forEach(entry -> texts.put(entry.getKey(), entry.getValue().asString("")));
        return texts;
    }
}
