package io.stackctl.node.docker.volume;

import io.stackctl.node.docker.EngineVolumes;
import io.stackctl.node.docker.Labels;
import io.stackctl.node.docker.RuntimeFailure;
import io.stackctl.node.docker.container.ContainerRequest;
import io.stackctl.node.docker.http.EngineCall;
import io.stackctl.node.docker.http.EngineHttp;
import io.stackctl.spec.AnonymousVolumes;
import io.stackctl.wire.retry.Deadline;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;

/** Manages named volumes through the Docker Engine API. */
public final class DockerVolumes implements EngineVolumes {
    private static final Pattern ANONYMOUS = Pattern.compile("[0-9a-f]{64}");
    private static final List<String> EXITED_STATES = List.of("exited", "dead");

    /** This timeout is long, because the engine responds only after it has deleted every file. */
    private static final Duration REMOVE_TIMEOUT = Duration.ofMinutes(10);

    private static final Duration RELEASE_TIMEOUT = Duration.ofSeconds(30);
    private static final Duration RELEASE_POLL_INTERVAL = Duration.ofMillis(100);

    /** The name is fixed, so that the next test removes a container that a killed daemon has left. */
    private static final String IMAGE_TEST_CONTAINER = "stackctl-image-content";

    private final EngineHttp http;
    private final Duration releaseTimeout;

    public DockerVolumes(EngineHttp http) {
        this(http, RELEASE_TIMEOUT);
    }

    DockerVolumes(EngineHttp http, Duration releaseTimeout) {
        this.http = http;
        this.releaseTimeout = releaseTimeout;
    }

    @Override
    public List<Volume> list() throws RuntimeFailure {
        return named(http.call(EngineCall.get("volumes")));
    }

    /** Returns the listed volumes, except the anonymous ones and the daemon's own directories. */
    static List<Volume> named(JsonNode listing) {
        return listing.path("Volumes")
                .valueStream()
                .map(DockerVolumes::read)
                .filter(volume -> !ANONYMOUS.matcher(volume.name()).matches())
                .filter(volume -> !PrivateDirectories.includes(volume))
                .toList();
    }

    @Override
    public Optional<Volume> find(String name) throws RuntimeFailure {
        return http.find(EngineCall.get("volumes", name))
                .map(DockerVolumes::read)
                .filter(volume -> !PrivateDirectories.includes(volume));
    }

    @Override
    public Volume ensure(String name, Map<String, String> labels, Map<String, String> options) throws RuntimeFailure {
        var existing = find(name);
        if (existing.isPresent()) {
            return existing.get();
        }
        if (PrivateDirectories.isReserved(name)) {
            throw new RuntimeFailure(
                    RuntimeFailure.Kind.REFUSED, "the volume name " + name + " is reserved; choose another name");
        }
        var body = ContainerRequest.object().put("Name", name).put("Driver", "local");
        body.set("Labels", ContainerRequest.map(labels));
        body.set("DriverOpts", ContainerRequest.map(options));
        return read(http.call(EngineCall.post("volumes", "create").withBody(body)));
    }

    @Override
    public List<MountingContainer> mountingContainers(String name) throws RuntimeFailure {
        var filters = ContainerRequest.object();
        filters.putArray("volume").add(name);
        return http.call(EngineCall.get("containers", "json").with("all", true).with("filters", filters.toString()))
                .valueStream()
                .map(container -> readContainer(
                        container, mount -> mount.path("Name").asString("").equals(name)))
                .toList();
    }

    @Override
    public List<MountingContainer> bindingContainers(String path) throws RuntimeFailure {
        Predicate<JsonNode> binds = mount -> mount.path("Type").asString("").equals("bind")
                && (mount.path("Source").asString("") + "/").startsWith(path + "/");
        return http.call(EngineCall.get("containers", "json").with("all", true))
                .valueStream()
                .filter(container -> container.path("Mounts").valueStream().anyMatch(binds))
                .map(container -> readContainer(container, binds))
                .toList();
    }

    @Override
    public List<ComposeBind> composeBinds(String project) throws RuntimeFailure {
        var filters = ContainerRequest.object();
        filters.putArray("label").add("com.docker.compose.project=" + project);
        return http.call(EngineCall.get("containers", "json").with("all", true).with("filters", filters.toString()))
                .valueStream()
                .filter(container -> !container.path("Labels").has(Labels.TASK))
                .flatMap(container -> container
                        .path("Mounts")
                        .valueStream()
                        .filter(mount -> mount.path("Type").asString("").equals("bind")
                                && mount.path("RW").asBoolean(true))
                        .map(mount -> new ComposeBind(
                                container
                                        .path("Labels")
                                        .path("com.docker.compose.service")
                                        .asString(""),
                                mount.path("Source").asString(""),
                                mount.path("Destination").asString(""))))
                .toList();
    }

    private static MountingContainer readContainer(JsonNode container, Predicate<JsonNode> mounts) {
        var state = container.path("State").asString("");
        return new MountingContainer(
                container.path("Id").asString(""),
                container.path("Names").path(0).asString("").replaceFirst("^/", ""),
                container.path("Labels").has(Labels.TASK),
                !EXITED_STATES.contains(state) && !state.equals("created") && !state.equals("removing"),
                EXITED_STATES.contains(state),
                container
                        .path("Mounts")
                        .valueStream()
                        .anyMatch(mounts.and(mount -> mount.path("RW").asBoolean(true))));
    }

    /**
     * The agent removes a task's container only after it has reported the task as stopped, and the engine releases the
     * container's volumes only after it has stopped listing the container. So a conflict is retried.
     */
    @Override
    public void remove(String name) throws RuntimeFailure {
        for (var mounting : requireOnlyStoppedTasks(name)) {
            removeContainer(mounting.id());
        }
        var deadline = Deadline.after(releaseTimeout);
        while (true) {
            try {
                var _ = http.find(EngineCall.delete("volumes", name).withTimeout(REMOVE_TIMEOUT));
                return;
            } catch (RuntimeFailure failure) {
                if (failure.kind() != RuntimeFailure.Kind.CONFLICT || deadline.hasExpired()) {
                    throw failure;
                }
            }
            sleepBeforeRetry(name);
            var _ = requireOnlyStoppedTasks(name);
        }
    }

    /** Returns the containers that mount the volume. */
    private List<MountingContainer> requireOnlyStoppedTasks(String name) throws RuntimeFailure {
        var containers = mountingContainers(name);
        for (var mounting : containers) {
            if (!mounting.isTask() || mounting.running()) {
                throw new RuntimeFailure(
                        RuntimeFailure.Kind.CONFLICT,
                        "volume " + name + " is mounted by container " + mounting.name()
                                + "; remove the container first");
            }
        }
        return containers;
    }

    private static void sleepBeforeRetry(String name) throws RuntimeFailure {
        try {
            Thread.sleep(RELEASE_POLL_INTERVAL);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw new RuntimeFailure(RuntimeFailure.Kind.REFUSED, "interrupted while removing volume " + name);
        }
    }

    @Override
    public <T> Optional<T> examineImage(String image, String path, Function<Volume, Optional<T>> examination)
            throws RuntimeFailure {
        // All instances use the same container name.
        synchronized (DockerVolumes.class) {
            return examineInContainer(image, path, examination);
        }
    }

    private <T> Optional<T> examineInContainer(String image, String path, Function<Volume, Optional<T>> examination)
            throws RuntimeFailure {
        removeContainer(IMAGE_TEST_CONTAINER);
        var body = ContainerRequest.object().put("Image", image).put("NetworkDisabled", true);
        body.putArray("Entrypoint").add("never-started");
        body.putObject("Volumes").putObject(path);
        body.putObject("HostConfig").put("NetworkMode", "none");
        try {
            var _ = http.call(EngineCall.post("containers", "create")
                    .with("name", IMAGE_TEST_CONTAINER)
                    .withBody(body)
                    .withTimeout(REMOVE_TIMEOUT));
            for (JsonNode mount : http.call(EngineCall.get("containers", IMAGE_TEST_CONTAINER, "json"))
                    .path("Mounts")) {
                if (AnonymousVolumes.normalizePath(mount.path("Destination").asString(""))
                        .equals(path)) {
                    return find(mount.path("Name").asString("")).flatMap(examination);
                }
            }
            return Optional.empty();
        } finally {
            removeContainer(IMAGE_TEST_CONTAINER);
        }
    }

    @Override
    public String directory() throws RuntimeFailure {
        return http.info().path("DockerRootDir").asString("") + "/volumes";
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
                toStringMap(volume.path("Labels")),
                toStringMap(volume.path("Options")));
    }

    private static SortedMap<String, String> toStringMap(JsonNode object) {
        var texts = new TreeMap<String, String>();
        object.properties()
                .forEach(entry -> texts.put(entry.getKey(), entry.getValue().asString("")));
        return texts;
    }
}
