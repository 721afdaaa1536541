package io.stackctl.e2e;

import io.stackctl.cluster.Bytes;
import io.stackctl.cluster.Node;
import io.stackctl.fixtures.node.FakeContainerOperations;
import io.stackctl.node.docker.ContainerCommand;
import io.stackctl.node.docker.ContainerDefinition;
import io.stackctl.node.docker.ContainerOperations;
import io.stackctl.node.docker.ContainerRuntime;
import io.stackctl.node.docker.ContainerState;
import io.stackctl.node.docker.ContainerState.Condition;
import io.stackctl.node.docker.ContainerState.Health;
import io.stackctl.node.docker.EngineDescription;
import io.stackctl.node.docker.EngineEvent;
import io.stackctl.node.docker.EngineImages;
import io.stackctl.node.docker.EngineVolumes;
import io.stackctl.node.docker.LocalImage;
import io.stackctl.node.docker.RegistryImage;
import io.stackctl.node.docker.RegistryLogin;
import io.stackctl.node.docker.RuntimeFailure;
import io.stackctl.spec.Immutable;
import io.stackctl.spec.Platform;
import io.stackctl.spec.StoredReference;
import io.stackctl.view.NetworkAssignment;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;

/**
 * A no-op engine that responds immediately: every registry image exists, and containers run until they are stopped. Measurements
 * with it include only stackctl's own cost.
 */
public final class IdleRuntime implements ContainerRuntime {
    private record Container(
            String id,
            String name,
            String task,
            SortedMap<String, String> labels,
            Condition condition,
            Optional<Instant> startedAt) {}

    /** By ID, which is the name that a container was created with. */
    private final Map<String, Container> containers = new ConcurrentHashMap<>();

    private final Map<String, NetworkAssignment> networks = new ConcurrentHashMap<>();
    private final Map<String, ContainerDefinition> definitions = new ConcurrentHashMap<>();
    private final Map<String, String> idsByLaterName = new ConcurrentHashMap<>();
    private final MemoryImages stored = new MemoryImages();
    private final Set<String> rateLimited = ConcurrentHashMap.newKeySet();
    private final Set<String> absent = ConcurrentHashMap.newKeySet();
    private volatile Registry registry = _ -> {};
    private volatile Runnable onLookUp = () -> {};
    private volatile boolean silent;
    private volatile boolean refusesStops;
    private volatile Optional<Function<ContainerCommand.ExecConfig, ContainerCommand>> commands = Optional.empty();
    private volatile Optional<EngineVolumes> volumes = Optional.empty();

    private volatile String hostname = "idle";
    private volatile Program program = _ -> Optional.empty();

    /** The output of the containers that crash, by name. */
    private final Map<String, String> crashes = new ConcurrentHashMap<>();

    /** Decides what a container will do, when it is created. */
    interface Program {
        /** Returns the container's output if it crashes. */
        Optional<String> prepare(ContainerDefinition container) throws RuntimeFailure;
    }

    /** Serves a pull by returning. */
    interface Registry {
        void serve(Optional<RegistryLogin> login) throws RuntimeFailure;
    }

    void useRegistry(Registry next) {
        registry = next;
    }

    void failPulls() {
        useRegistry(_ -> {
            throw new RuntimeFailure(RuntimeFailure.Kind.NOT_FOUND, "the registry is down");
        });
    }

    /** Removes a registry image from this engine until it is pulled. */
    void removeImage(String image) {
        absent.add(image);
    }

    /** Makes the registry refuse to resolve the image. */
    void rateLimit(String image) {
        rateLimited.add(image);
    }

    /** Makes every command in a container print the text and succeed. */
    void useCommandOutput(String text) {
        commands = Optional.of(_ -> new ContainerCommand() {
            private final AtomicReference<Optional<Output>> unread = new AtomicReference<>(
                    Optional.of(new Output(false, Bytes.of(text.getBytes(StandardCharsets.UTF_8)))));

            @Override
            public Optional<Output> next() {
                return unread.getAndSet(Optional.empty());
            }

            @Override
            public int exitCode() {
                return 0;
            }

            @Override
            public void close() {}
        });
    }

    /** Runs the action before the registry responds to a lookup. */
    void onLookUp(Runnable action) {
        onLookUp = action;
    }

    void useHostname(String name) {
        hostname = name;
    }

    void useProgram(Program next) {
        program = next;
    }

    void useVolumes(EngineVolumes supported) {
        volumes = Optional.of(supported);
    }

    @Override
    public Optional<EngineVolumes> volumes() {
        return volumes;
    }

    MemoryImages stored() {
        return stored;
    }

    @Override
    public Optional<EngineImages> images() {
        return Optional.of(stored);
    }

    /** The definitions of the running containers. */
    public List<ContainerDefinition> running() {
        return definitions.values().stream()
                .filter(definition -> inspect(definition.name())
                        .filter(state -> state.condition() == Condition.RUNNING)
                        .isPresent())
                .toList();
    }

    /** Simulates an engine that has stopped or hangs. Its containers remain. */
    void silent(boolean now) {
        silent = now;
    }

    /** Keeps containers running, so that a command that stops them has to wait. */
    void refuseStops(boolean now) {
        refusesStops = now;
    }

    private void respond() throws RuntimeFailure {
        if (silent) {
            throw RuntimeFailure.unreachable("idle", new IOException("connection refused"));
        }
    }

    @Override
    public EngineDescription describe() throws RuntimeFailure {
        respond();
        return new EngineDescription(
                new Node.Engine("28.0.0", "1.48", Immutable.emptyMap(), List.of("Network/bridge"), List.of()),
                hostname,
                new Platform("linux", "x86_64"),
                64_000_000_000L,
                256L << 30,
                Immutable.emptyMap(),
                false,
                Optional.empty(),
                Optional.empty(),
                List.of());
    }

    @Override
    public Optional<LocalImage> image(String reference) {
        boolean present = StoredReference.parse(reference)
                .map(image -> stored.names().contains(image.engineName()))
                .orElseGet(() -> !absent.contains(reference));
        return present ? Optional.of(new LocalImage(reference, List.of(), List.of())) : Optional.empty();
    }

    @Override
    public Optional<RegistryImage> lookUp(String reference, Optional<RegistryLogin> login, Duration timeout)
            throws RuntimeFailure {
        onLookUp.run();
        if (rateLimited.contains(reference)) {
            throw new RuntimeFailure(RuntimeFailure.Kind.BROKEN, "toomanyrequests");
        }
        return Optional.empty();
    }

    @Override
    public void pull(String reference, Optional<RegistryLogin> login) throws RuntimeFailure {
        registry.serve(login);
        absent.remove(reference);
    }

    @Override
    public void ensureNetwork(NetworkAssignment network) {
        networks.put(network.id().value(), network);
    }

    @Override
    public void removeNetwork(String name) {
        networks.remove(name);
    }

    @Override
    public List<String> networks() {
        return List.copyOf(networks.keySet());
    }

    @Override
    public Created create(ContainerDefinition order) throws RuntimeFailure {
        program.prepare(order).ifPresent(output -> crashes.put(order.name(), output));
        definitions.put(order.name(), order);
        containers.putIfAbsent(
                order.name(),
                new Container(
                        order.name(), order.name(), order.task(), order.labels(), Condition.CREATED, Optional.empty()));
        return new Created(order.name(), List.of());
    }

    @Override
    public void reassign(ContainerState container, ContainerDefinition order) {
        idsByLaterName.values().remove(container.container());
        idsByLaterName.put(order.name(), container.container());
        containers.computeIfPresent(
                container.container(),
                (id, now) ->
                        new Container(id, order.name(), now.task(), now.labels(), now.condition(), now.startedAt()));
    }

    private String idOf(String container) {
        return idsByLaterName.getOrDefault(container, container);
    }

    @Override
    public void start(String container) {
        become(
                container,
                crashes.containsKey(container) ? Condition.EXITED : Condition.RUNNING,
                Optional.of(Instant.now()));
    }

    @Override
    public void stop(String container, Duration grace) throws RuntimeFailure {
        if (refusesStops) {
            throw RuntimeFailure.unreachable("idle", new IOException("timed out"));
        }
        respond();
        become(container, Condition.EXITED, Optional.empty());
    }

    /** These containers write nothing, so there is nothing to pause. */
    @Override
    public Pause pause(List<String> paused, Duration limit) {
        return () -> {};
    }

    @Override
    public void unpause(String container) {
        throw new AssertionError("this engine never pauses containers");
    }

    @Override
    public void rename(String container, String name) {
        throw new AssertionError("this engine never renames containers");
    }

    private void become(String container, Condition condition, Optional<Instant> start) {
        containers.computeIfPresent(
                container,
                (id, now) ->
                        new Container(id, now.name(), now.task(), now.labels(), condition, start.or(now::startedAt)));
    }

    @Override
    public void remove(String container) throws RuntimeFailure {
        respond();
        containers.remove(container);
    }

    @Override
    public Optional<ContainerState> inspect(String container) {
        return Optional.ofNullable(containers.get(idOf(container))).map(this::state);
    }

    private ContainerState state(Container found) {
        return new ContainerState(
                found.id(),
                found.name(),
                found.labels(),
                found.condition(),
                0,
                crashes.containsKey(found.id()) ? 1 : 0,
                false,
                Optional.empty(),
                Health.NONE,
                Optional.empty(),
                false,
                List.of(),
                List.of(),
                "",
                false,
                Optional.empty(),
                Immutable.emptyMap(),
                Optional.empty(),
                "",
                Optional.empty(),
                Optional.empty(),
                found.startedAt(),
                List.of());
    }

    @Override
    public List<ContainerSummary> containers() {
        return containers.values().stream()
                .map(found -> new ContainerSummary(
                        found.id(), found.name(), found.task(), found.condition() == Condition.RUNNING, Set.of()))
                .toList();
    }

    /** Emits no events. */
    @Override
    public EventStream events() {
        var closed = new CountDownLatch(1);
        return new EventStream() {
            @Override
            public Optional<EngineEvent> next() throws RuntimeFailure {
                try {
                    closed.await();
                    return Optional.empty();
                } catch (InterruptedException e) {
                    Thread.currentThread().interrupt();
                    throw new RuntimeFailure(RuntimeFailure.Kind.BROKEN, "interrupted");
                }
            }

            @Override
            public void close() {
                closed.countDown();
            }
        };
    }

    @Override
    public LogStream logs(String container, LogQuery query) {
        var unread = new AtomicReference<>(Optional.ofNullable(crashes.get(idOf(container))));
        return new LogStream() {
            @Override
            public Optional<LogFrame> next() {
                return unread.getAndSet(Optional.empty())
                        .map(line ->
                                new LogFrame(1, false, Bytes.of(line.getBytes(StandardCharsets.UTF_8)), "", false));
            }

            @Override
            public void close() {}
        };
    }

    @Override
    public ContainerOperations operations(String container) {
        return new FakeContainerOperations(container, () -> containers.containsKey(idOf(container)), commands);
    }

    @Override
    public void close() {}
}
