package io.stackctl.node.docker.engine;

import io.stackctl.cluster.NetworkId;
import io.stackctl.node.docker.ContainerDefinition;
import io.stackctl.node.docker.ContainerDefinition.Endpoint;
import io.stackctl.node.docker.ContainerDefinition.Networking;
import io.stackctl.node.docker.ContainerOperations;
import io.stackctl.node.docker.ContainerRuntime;
import io.stackctl.node.docker.ContainerState;
import io.stackctl.node.docker.EngineDescription;
import io.stackctl.node.docker.EngineImages;
import io.stackctl.node.docker.EngineLimits;
import io.stackctl.node.docker.EngineReader;
import io.stackctl.node.docker.EngineVolumes;
import io.stackctl.node.docker.FileOwners;
import io.stackctl.node.docker.GatewayRank;
import io.stackctl.node.docker.Labels;
import io.stackctl.node.docker.LastRun;
import io.stackctl.node.docker.LocalImage;
import io.stackctl.node.docker.Owner;
import io.stackctl.node.docker.PullEvent;
import io.stackctl.node.docker.RegistryImage;
import io.stackctl.node.docker.RegistryLogin;
import io.stackctl.node.docker.ResolverDefaults;
import io.stackctl.node.docker.RuntimeFailure;
import io.stackctl.node.docker.RuntimeFailure.Kind;
import io.stackctl.node.docker.StandaloneAttachment;
import io.stackctl.node.docker.TaskInterface;
import io.stackctl.node.docker.UserIds;
import io.stackctl.node.docker.container.ContainerReader;
import io.stackctl.node.docker.container.ContainerRequest;
import io.stackctl.node.docker.container.EngineTraits;
import io.stackctl.node.docker.exec.EngineContainerOperations;
import io.stackctl.node.docker.exec.EngineUsers;
import io.stackctl.node.docker.http.EngineCall;
import io.stackctl.node.docker.http.EngineHttp;
import io.stackctl.node.docker.image.DockerImages;
import io.stackctl.node.docker.image.KnownManifests;
import io.stackctl.node.docker.image.RegistryAccess;
import io.stackctl.node.docker.logs.ContainerLogs;
import io.stackctl.node.docker.logs.LogRotation;
import io.stackctl.node.docker.network.EngineNetworks;
import io.stackctl.node.docker.network.EngineResolver;
import io.stackctl.node.docker.network.HiddenNetworks;
import io.stackctl.node.docker.network.LegacyMacInterfaces;
import io.stackctl.node.docker.volume.DockerVolumes;
import io.stackctl.node.docker.volume.ExistingVolumes;
import io.stackctl.node.docker.volume.VolumeInventory;
import io.stackctl.spec.StoredReference;
import io.stackctl.spec.Subnet;
import io.stackctl.text.ImageName;
import io.stackctl.view.NetworkAssignment;
import java.io.IOException;
import java.net.InetAddress;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** A {@link ContainerRuntime} backed by the socket of a Docker Engine 20.10 or later. */
public final class DockerRuntime implements ContainerRuntime {
    private static final String AUTH_HEADER = "X-Registry-Auth";

    private final EngineHttp http;

    /**
     * A separate pool for clients' calls, because a log stream holds its connection for as long as the client follows
     * it.
     */
    private final EngineHttp clientHttp;

    private final EngineUsers users;

    /** A separate pool, because a container stop holds its connection for the whole grace period. */
    private final EngineHttp stopHttp;

    /** A separate pool, so that a silent registry cannot take the connections that tasks need. */
    private final EngineHttp lookupHttp;

    private final KnownManifests manifests;
    private final VolumeInventory inventory;
    private final Owner owner;
    private final ContainerPauses pauses;
    private final LogRotation rotation = new LogRotation(Path.of("/proc"));
    private final EngineNetworks networks;
    private final LegacyMacInterfaces interfaces;
    private final EngineResolver resolver = new EngineResolver(Path.of("/"));

    /** {@code address} is a URI such as {@code unix:///var/run/docker.sock}. Does not contact the engine. */
    public DockerRuntime(URI address, Owner owner) {
        this(address, owner, new BackupPauses());
    }

    public DockerRuntime(URI address, Owner owner, BackupPauses paused) {
        this.http = new EngineHttp(address);
        this.users = new EngineUsers(http);
        this.clientHttp = http.separatePool(EngineLimits.MAX_LONG_CALLS);
        this.stopHttp = http.separatePool(EngineLimits.MAX_LONG_CALLS);
        this.lookupHttp = http.separatePool(EngineLimits.MAX_LONG_CALLS);
        this.manifests = new KnownManifests(lookupHttp);
        this.pauses = new ContainerPauses(stopHttp, paused);
        this.inventory = new VolumeInventory(http);
        this.owner = owner;
        this.networks = new EngineNetworks(http, owner);
        this.interfaces = new LegacyMacInterfaces(http, owner);
    }

    @Override
    public EngineDescription describe() throws RuntimeFailure {
        var info = http.call(EngineCall.get("info").withTimeout(EngineLimits.DESCRIBE_TIMEOUT));
        resolver.refresh(info);
        VolumeInventory.Names volumes = inventory.names();
        return EngineReader.read(info, http.apiVersion(), volumes.shared(), volumes.local());
    }

    @Override
    public ResolverDefaults resolverDefaults() throws RuntimeFailure {
        resolver.refresh(http.info());
        return resolver.defaults();
    }

    @Override
    public List<InetAddress> nameServers() {
        return resolver.servers();
    }

    @Override
    public boolean managesFirewall() {
        return resolver.managesFirewall();
    }

    @Override
    public boolean wasInterrupted(String container, Optional<Duration> sinceAlive) throws RuntimeFailure {
        return new ExitCauses(http, resolver).wasInterrupted(container, sinceAlive);
    }

    @Override
    public boolean wasTerminated(String container) throws RuntimeFailure {
        return new ExitCauses(http, resolver).wasTerminated(container);
    }

    @Override
    public Optional<LastRun> lastRun(String container) throws RuntimeFailure {
        return new RunHistory(http).lastRun(container);
    }

    @Override
    public FileOwners fileOwners() throws RuntimeFailure {
        return FileOwners.read(http.info(), lines("/etc/subuid"), lines("/etc/subgid"));
    }

    private static List<String> lines(String file) {
        try {
            return Files.readAllLines(Path.of(file));
        } catch (IOException _) {
            return List.of();
        }
    }

    @Override
    public Optional<LocalImage> image(String reference) throws RuntimeFailure {
        return find(EngineCall.get("images", StoredReference.inEngine(reference), "json"))
                .map(LocalImage::read);
    }

    @Override
    public Optional<UserIds> userIds(String image, Optional<String> user, String name, Map<String, String> labels)
            throws RuntimeFailure {
        return users.resolve(image, user, name, labels);
    }

    @Override
    public Optional<EngineImages> images() {
        return Optional.of(new DockerImages(http));
    }

    @Override
    public void pull(String reference, Optional<RegistryLogin> credentials) throws RuntimeFailure {
        pull(reference, credentials, _ -> {});
    }

    @Override
    public void pull(String reference, Optional<RegistryLogin> credentials, Consumer<PullEvent> progress)
            throws RuntimeFailure {
        var image = ImageName.parse(reference);
        var call = EngineCall.post("images", "create")
                .with("fromImage", image.repository())
                .with("tag", image.version());
        if (credentials.isPresent()) {
            call = call.header(AUTH_HEADER, credentials.get().encoded());
        }
        try {
            pull(call, progress);
        } catch (RuntimeFailure failure) {
            throw RegistryAccess.classify(failure);
        }
    }

    private void pull(EngineCall call, Consumer<PullEvent> events) throws RuntimeFailure {
        try (var response = http.open(call);
                var progress = EngineHttp.JSON.readerFor(JsonNode.class).<JsonNode>readValues(response.getBody())) {
            while (progress.hasNextValue()) {
                var line = progress.nextValue();
                var error = line.path("error").asString("");
                if (!error.isEmpty()) {
                    throw new RuntimeFailure(Kind.BROKEN, error);
                }
                events.accept(new PullEvent(
                        line.path("id").asString(""),
                        line.path("status").asString(""),
                        line.path("progressDetail").path("current").asLong(0),
                        line.path("progressDetail").path("total").asLong(0)));
            }
        } catch (JacksonException failure) {
            throw http.connectionLost(failure);
        }
    }

    /** Unless the image is known to be unchanged, the engine queries the registry as it would for a pull. */
    @Override
    public Optional<RegistryImage> lookUp(String reference, Optional<RegistryLogin> credentials, Duration timeout)
            throws RuntimeFailure {
        if (ImageName.isId(reference)) {
            return Optional.empty();
        }
        var unchanged = manifests.confirm(reference, credentials, timeout);
        if (unchanged.isPresent()) {
            return unchanged;
        }
        var call = EngineCall.get("distribution", reference, "json").withTimeout(timeout);
        JsonNode found;
        try {
            found = lookupHttp.call(credentials
                    .map(auth -> call.header(AUTH_HEADER, auth.encoded()))
                    .orElse(call));
        } catch (RuntimeFailure failure) {
            throw failure.isTimeout()
                    ? new RuntimeFailure(Kind.BROKEN, "no response within " + timeout.toSeconds() + " s")
                    : RegistryAccess.classify(failure);
        }
        var digest = found.path("Descriptor").path("digest").asString("");
        if (digest.isEmpty()) {
            throw new RuntimeFailure(Kind.BROKEN, "the response contains no digest");
        }
        var image = RegistryImage.read(digest, found.path("Platforms"));
        manifests.remember(reference, image);
        return Optional.of(image);
    }

    @Override
    public void ensureNetwork(NetworkAssignment network) throws RuntimeFailure {
        networks.ensure(network);
        // Read the engine's DNS settings now: DNS is served on this network next, and even the first query must go to
        // the right upstream servers.
        resolver.refresh(http.info());
    }

    @Override
    public Optional<GatewayRank> gatewayRank(NetworkId network) {
        return networks.rank(network);
    }

    @Override
    public List<TaskInterface> legacyMacInterfaces(boolean reassigned) throws RuntimeFailure {
        return interfaces.find(reassigned);
    }

    @Override
    public void removeNetwork(String id) throws RuntimeFailure {
        networks.remove(id);
    }

    @Override
    public Optional<String> ipv6Problem() {
        return networks.ipv6Problem();
    }

    @Override
    public List<String> networks() throws RuntimeFailure {
        return networks.list();
    }

    @Override
    public List<Subnet> hiddenSubnets() throws RuntimeFailure {
        return Stream.concat(HiddenNetworks.of(http).subnets().stream(), networks.stuckSubnets().stream())
                .toList();
    }

    @Override
    public List<StandaloneAttachment> standaloneAttachments() throws RuntimeFailure {
        return networks.standaloneAttachments();
    }

    @Override
    public Created create(ContainerDefinition requested) throws RuntimeFailure {
        var definition = requested.with(networks.withEngineNames(requested.networking()));
        var call = EngineCall.post("containers", "create")
                .with("name", definition.name())
                .withMinVersion(ContainerRequest.minApiVersion(definition));
        var engine = new EngineTraits(http.apiVersionFor(call), EngineReader.hasSecurityOption(http.info(), "selinux"));
        try {
            ObjectNode body = ContainerRequest.of(definition, engine);
            Optional<String> capped =
                    ContainerRequest.capCpuLimit(body, http.info().path("NCPU").asInt(0));
            var created = http.call(call.withBody(rotation.apply(body, http.info())));
            var id = created.path("Id").asString("");
            connect(id, definition, initialNetworks(definition, engine));
            var warnings = new ArrayList<String>();
            capped.ifPresent(warnings::add);
            created.path("Warnings").forEach(warning -> warnings.add(warning.asString("")));
            warnings.addAll(ContainerRequest.ignoredSettings(definition, http.apiVersion(), engine.selinux()));
            warnings.addAll(ExistingVolumes.warnings(http, definition.mounts()));
            return new Created(id, warnings);
        } catch (RuntimeFailure failure) {
            if (failure.kind() != Kind.CONFLICT) {
                throw failure;
            }
            var existing = inspect(definition.name())
                    .filter(container -> container.label(Labels.TASK).equals(Optional.of(definition.task())))
                    .orElseThrow(() -> failure);
            connect(existing.container(), definition, existing.networks());
            return new Created(existing.container(), List.of());
        }
    }

    /** Connects every network again, because a container refers to a network by an ID that changes if it is created again. */
    @Override
    public void reassign(ContainerState container, ContainerDefinition requested) throws RuntimeFailure {
        var definition = requested.with(networks.withEngineNames(requested.networking()));
        if (definition.networking() instanceof Networking.ClusterNetworks) {
            for (String network : container.networks()) {
                disconnect(container.container(), network);
            }
            connect(container.container(), definition, List.of());
        }
        if (!container.name().equals(definition.name())) {
            rename(container.container(), definition.name());
        }
    }

    private static List<String> initialNetworks(ContainerDefinition definition, EngineTraits engine) {
        return switch (definition.networking()) {
            case Networking.ClusterNetworks clusterNetworks ->
                ContainerRequest.initialEndpoints(clusterNetworks, engine).stream()
                        .map(Endpoint::network)
                        .toList();
            case Networking.Predefined(var mode) -> List.of(mode);
        };
    }

    /** Connects the networks that were not included in the create request. */
    private void connect(String container, ContainerDefinition definition, List<String> connected)
            throws RuntimeFailure {
        if (definition.networking() instanceof Networking.ClusterNetworks(var endpoints)) {
            for (Endpoint endpoint : endpoints) {
                if (!connected.contains(endpoint.network())) {
                    var body = ContainerRequest.object().put("Container", container);
                    body.set("EndpointConfig", ContainerRequest.endpoint(endpoint));
                    http.call(EngineCall.post("networks", endpoint.network(), "connect")
                            .withBody(body));
                }
            }
        }
    }

    @Override
    public void rotateLogs(boolean rotate) {
        rotation.enable(rotate);
    }

    @Override
    public void start(String container) throws RuntimeFailure {
        http.call(EngineCall.post("containers", container, "start"));
    }

    @Override
    public void stop(String container, Duration grace) throws RuntimeFailure {
        try {
            // The engine ends only its own pauses to deliver the stop signal.
            var _ = pauses.thaw(container);
        } catch (RuntimeFailure _) {
            // The stop must still be requested, and a freeze ends by itself.
        }
        stopHttp.call(EngineCall.post("containers", container, "stop")
                .with("t", Long.toString(ContainerRequest.seconds(grace)))
                .withTimeout(grace.plus(EngineLimits.KILL_TIMEOUT)));
    }

    @Override
    public void disconnect(String container, String network) throws RuntimeFailure {
        var body = ContainerRequest.object().put("Container", container).put("Force", true);
        http.call(EngineCall.post("networks", network, "disconnect")
                .withBody(body)
                .withTimeout(EngineLimits.KILL_TIMEOUT));
    }

    @Override
    public Pause pause(List<String> containers, Duration limit) throws RuntimeFailure {
        return pauses.pause(containers, limit);
    }

    @Override
    public Optional<Pause> tryPause(List<String> containers, Duration expected, Duration limit) throws RuntimeFailure {
        return pauses.tryPause(containers, expected, limit);
    }

    @Override
    public boolean isPausedByDaemon(String container) {
        return pauses.isPausedByDaemon(container);
    }

    @Override
    public void unpause(String container) throws RuntimeFailure {
        if (!pauses.thaw(container)) {
            http.call(EngineCall.post("containers", container, "unpause"));
        }
    }

    @Override
    public void rename(String container, String name) throws RuntimeFailure {
        http.call(EngineCall.post("containers", container, "rename").with("name", name));
    }

    @Override
    public void remove(String container) throws RuntimeFailure {
        try {
            http.call(EngineCall.delete("containers", container)
                    .with("force", true)
                    .with("v", true));
        } catch (RuntimeFailure failure) {
            if (failure.kind() != Kind.NOT_FOUND) {
                throw failure;
            }
        }
    }

    @Override
    public Optional<ContainerState> inspect(String container) throws RuntimeFailure {
        try {
            return readState(container);
        } catch (RuntimeFailure failure) {
            if (failure.kind() != Kind.BROKEN) {
                throw failure;
            }
            return inspectDamaged(container);
        }
    }

    /** After a power cut, the engine can list a stopped container that it fails to inspect. Such a container can only be removed. */
    private Optional<ContainerState> inspectDamaged(String container) throws RuntimeFailure {
        Optional<ContainerState> listed = http.call(EngineCall.get("containers", "json")
                        .with("all", true)
                        .with("filters", withOwnerFilter(filters())))
                .valueStream()
                .flatMap(json -> ContainerReader.readAsDamaged(json).stream())
                .filter(state ->
                        state.container().equals(container) || state.name().equals(container))
                .findFirst();
        try {
            return readState(container);
        } catch (RuntimeFailure repeated) {
            if (repeated.kind() != Kind.BROKEN || listed.isEmpty()) {
                throw repeated;
            }
            return listed;
        }
    }

    private Optional<ContainerState> readState(String container) throws RuntimeFailure {
        return find(EngineCall.get("containers", container, "json"))
                .map(json -> ContainerReader.read(
                        json, ContainerPauses.activeFreezer(json).isPresent()));
    }

    @Override
    public List<ContainerSummary> containers() throws RuntimeFailure {
        var call = EngineCall.get("containers", "json").with("all", true).with("filters", withOwnerFilter(filters()));
        var found = new ArrayList<ContainerSummary>();
        for (var container : http.call(call)) {
            found.add(new ContainerSummary(
                    container.path("Id").asString(""),
                    container.path("Names").path(0).asString("").replaceFirst("^/", ""),
                    container.path("Labels").path(Labels.TASK).asString(""),
                    container.path("State").asString("").equals("running"),
                    container
                            .path("Mounts")
                            .valueStream()
                            .filter(mount -> mount.path("RW").asBoolean(true))
                            .map(mount -> mount.path(
                                            mount.path("Type").asString("").equals("volume") ? "Name" : "Source")
                                    .asString(""))
                            .collect(Collectors.toSet())));
        }
        return found;
    }

    /**
     * Requests events from slightly in the past, because the engine responds before it subscribes and would lose events
     * in between.
     */
    @Override
    public EventStream events() throws RuntimeFailure {
        var filters = filters();
        filters.putArray("type").add("container").add("image").add("network");
        var kinds = filters.putArray("event");
        List.of(
                        "start",
                        "die",
                        "stop",
                        "health_status",
                        "destroy",
                        "kill",
                        "pause",
                        "unpause",
                        "rename",
                        "disconnect",
                        "tag",
                        "pull",
                        "load",
                        "import")
                .forEach(kinds::add);
        var since = Instant.now().minusSeconds(1).getEpochSecond();
        return new EngineEvents(
                http,
                http.open(EngineCall.get("events")
                        .with("since", Long.toString(since))
                        // No label filter, because images do not carry the owner's labels.
                        .with("filters", filters.toString())));
    }

    @Override
    public LogStream logs(String container, LogQuery query) throws RuntimeFailure {
        var state = inspect(container)
                .orElseThrow(() -> new RuntimeFailure(Kind.NOT_FOUND, "No such container: " + container));
        return new ContainerLogs(clientHttp, state).open(query);
    }

    @Override
    public ContainerOperations operations(String container) {
        return new EngineContainerOperations(clientHttp, container);
    }

    @Override
    public Optional<EngineVolumes> volumes() {
        return Optional.of(new DockerVolumes(http));
    }

    private static ObjectNode filters() {
        return ContainerRequest.object();
    }

    private String withOwnerFilter(ObjectNode filters) {
        return Labels.filter(filters, owner);
    }

    private Optional<JsonNode> find(EngineCall call) throws RuntimeFailure {
        return http.find(call);
    }

    @Override
    public void close() {
        clientHttp.close();
        stopHttp.close();
        lookupHttp.close();
        http.close();
    }
}
