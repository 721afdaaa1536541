package io.stackctl.node.docker.container;

import io.stackctl.node.docker.ApiVersion;
import io.stackctl.node.docker.ContainerDefinition;
import io.stackctl.node.docker.ContainerDefinition.Endpoint;
import io.stackctl.node.docker.ContainerDefinition.Networking;
import io.stackctl.option.ContainerOption;
import io.stackctl.spec.Command;
import io.stackctl.spec.Healthcheck;
import io.stackctl.spec.Ipv4Address;
import io.stackctl.spec.MountSpec;
import io.stackctl.spec.NodeAccess;
import io.stackctl.spec.PortSpec;
import io.stackctl.spec.Privileges;
import io.stackctl.spec.StoredReference;
import io.stackctl.spec.project.ExposedPorts;
import io.stackctl.spec.project.RunAttachment;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * Builds the body of a container create request from the spec. Fields that the spec omits are omitted here too, so that
 * the image's or engine's defaults apply.
 */
public final class ContainerRequest {
    private ContainerRequest() {}

    public static ObjectNode of(ContainerDefinition definition, EngineTraits engine) {
        var spec = definition.spec().container();
        var body = object();
        body.put("Image", StoredReference.inEngine(spec.image()));
        command(body, spec.command());
        if (RunAttachment.of(definition.spec()) == RunAttachment.INPUT_AND_OUTPUT) {
            // StdinOnce passes the end of the client's input on to the process.
            body.put("OpenStdin", true).put("StdinOnce", true);
        }
        putStrings(body, "Env", definition.environment());
        definition.hostname().ifPresent(name -> body.put("Hostname", name));
        spec.dns().domain().ifPresent(domain -> body.put("Domainname", domain));
        spec.stopSignal().ifPresent(signal -> body.put("StopSignal", signal));
        body.put("StopTimeout", seconds(spec.stopGrace()));
        body.set("Labels", map(definition.labels()));
        spec.healthcheck().ifPresent(check -> body.set("Healthcheck", healthcheck(check)));
        ports(body, definition);
        body.set("HostConfig", hostConfig(definition, engine));
        if (definition.networking() instanceof Networking.ClusterNetworks networks) {
            var config = body.putObject("NetworkingConfig").putObject("EndpointsConfig");
            initialEndpoints(networks, engine).forEach(endpoint -> config.set(endpoint.network(), endpoint(endpoint)));
        }
        return body;
    }

    /**
     * Returns the endpoints to include in the create request. Older engines accept only one. Newer engines get all of
     * them, because before API 1.54 they give an endpoint that is connected later an arbitrary MAC address, which other
     * nodes do not know.
     */
    public static List<Endpoint> initialEndpoints(Networking.ClusterNetworks networks, EngineTraits engine) {
        return engine.api().compareTo(ApiVersion.ALL_NETWORKS) >= 0
                ? networks.endpoints()
                : networks.endpoints().subList(0, 1);
    }

    /** Lowers a CPU limit that the engine would reject to the node's CPUs, which has the same effect. Returns a warning if it did. */
    public static Optional<String> capCpuLimit(ObjectNode body, int cpus) {
        ObjectNode host = body.withObjectProperty("HostConfig");
        long available = cpus * 1_000_000_000L;
        if (cpus == 0 || host.path("NanoCpus").asLong(0) <= available) {
            return Optional.empty();
        }
        host.put("NanoCpus", available);
        return Optional.of("the CPU limit has no effect, because it exceeds the node's " + cpus + " CPUs");
    }

    /** Returns the lowest API version that can express the definition. */
    public static ApiVersion minApiVersion(ContainerDefinition definition) {
        return definition.mounts().stream()
                        .anyMatch(mount -> mount instanceof MountSpec.Volume volume
                                && volume.subpath().isPresent())
                ? ApiVersion.VOLUME_SUBPATH
                : ApiVersion.OLDEST;
    }

    /** Returns warnings for what an engine with this API version, or with SELinux, would silently ignore. */
    public static List<String> ignoredSettings(ContainerDefinition definition, ApiVersion engine, boolean selinux) {
        var ignored = new ArrayList<String>();
        boolean startInterval = definition
                .spec()
                .container()
                .healthcheck()
                .flatMap(Healthcheck::startInterval)
                .isPresent();
        if (startInterval && engine.compareTo(ApiVersion.START_INTERVAL) < 0) {
            ignored.add("the health check's start_interval is ignored because it requires Docker Engine 25 or later");
        }
        definition.files().stream()
                .filter(file -> selinux && !MountRequest.canRelabel(file))
                .forEach(file -> ignored.add("the container may be unable to read " + file.target()
                        + ": the engine cannot set an SELinux label on a file whose path contains a colon"));
        return ignored;
    }

    /** Builds the endpoint settings for both create and connect requests. */
    public static ObjectNode endpoint(Endpoint endpoint) {
        var body = object();
        var addresses = body.putObject("IPAMConfig")
                .put("IPv4Address", endpoint.address().toString());
        endpoint.ipv6().ifPresent(address -> addresses.put("IPv6Address", address.toString()));
        body.put("MacAddress", endpoint.mac());
        if (!endpoint.options().isEmpty()) {
            body.set("DriverOpts", map(endpoint.options()));
        }
        return body;
    }

    private static void command(ObjectNode body, Command command) {
        putStrings(body, "Entrypoint", command.entrypoint());
        putStrings(body, "Cmd", command.arguments());
        command.workingDirectory().ifPresent(directory -> body.put("WorkingDir", directory));
        command.user().ifPresent(user -> body.put("User", user));
        body.put("Tty", command.tty());
        body.put("OpenStdin", command.openStdin());
    }

    private static ObjectNode healthcheck(Healthcheck check) {
        var body = object();
        putStrings(body, "Test", check.test());
        check.interval().ifPresent(time -> body.put("Interval", time.toNanos()));
        check.timeout().ifPresent(time -> body.put("Timeout", time.toNanos()));
        check.startPeriod().ifPresent(time -> body.put("StartPeriod", time.toNanos()));
        check.startInterval().ifPresent(time -> body.put("StartInterval", time.toNanos()));
        check.retries().ifPresent(retries -> body.put("Retries", retries));
        return body;
    }

    /** Exposes the service's ports. Only host-mode ports are also bound; routing mesh ports need no binding. */
    private static void ports(ObjectNode body, ContainerDefinition definition) {
        var exposed = object();
        definition.spec().ports().forEach(port -> exposed.putObject(name(port)));
        ExposedPorts.of(definition.spec()).forEach(exposed::putObject);
        if (!exposed.isEmpty()) {
            body.set("ExposedPorts", exposed);
        }
    }

    private static ObjectNode bindings(ContainerDefinition definition) {
        var bindings = object();
        for (var port : definition.spec().ports()) {
            if (port.mode() == PortSpec.PublishMode.HOST) {
                bindings.withArrayProperty(name(port))
                        .addObject()
                        .put("HostIp", port.hostAddress().orElse(""))
                        .put("HostPort", port.published().map(String::valueOf).orElse(""));
            }
        }
        return bindings;
    }

    private static String name(PortSpec port) {
        return port.target() + "/" + port.protocol().text();
    }

    private static ObjectNode hostConfig(ContainerDefinition definition, EngineTraits engine) {
        var spec = definition.spec().container();
        var host = object();
        // The managers decide on restarts. A restart by the engine would hide the exit.
        host.putObject("RestartPolicy").put("Name", "no");
        networking(host, definition);
        host.set("PortBindings", bindings(definition));
        MountRequest.add(host, definition, engine.selinux());
        putStrings(host, "VolumesFrom", definition.volumesFrom().stream().toList());
        privileges(host, spec.privileges());
        addAccess(host, spec.access());
        for (var option : ContainerOption.all()) {
            option.value(spec).ifPresent(value -> {
                if (value instanceof Long number) {
                    host.put(option.engineField(), Math.toIntExact(number));
                } else {
                    host.put(option.engineField(), value.toString());
                }
            });
        }
        putStrings(host, "GroupAdd", spec.command().groups());
        spec.command().init().ifPresent(init -> host.put("Init", init));
        putStrings(
                host,
                "ExtraHosts",
                spec.dns().hosts().stream()
                        .map(entry -> entry.name() + ":" + entry.address())
                        .toList());
        spec.logDriver()
                .ifPresent(driver ->
                        host.putObject("LogConfig").put("Type", driver.name()).set("Config", map(driver.options())));
        var limit = definition.spec().resources().limit();
        putIfPositive(host, "NanoCpus", limit.nanoCpus());
        putIfPositive(host, "Memory", limit.memoryBytes());
        putIfPositive(host, "PidsLimit", limit.pids());
        return host;
    }

    /** On cluster networks the daemon supplies resolv.conf. Elsewhere the engine writes it. */
    private static void networking(ObjectNode host, ContainerDefinition definition) {
        switch (definition.networking()) {
            case Networking.ClusterNetworks(var endpoints) -> {
                host.put("NetworkMode", endpoints.getFirst().network());
                endpoints.getFirst().nameServer().ifPresent(server -> embeddedResolver(host, server));
            }
            case Networking.Predefined(var mode) -> {
                host.put("NetworkMode", mode);
                var dns = definition.spec().container().dns();
                putStrings(host, "Dns", dns.servers());
                putStrings(host, "DnsSearch", dns.search());
                putStrings(host, "DnsOptions", dns.options());
            }
        }
    }

    /**
     * Makes the engine's resolver at 127.0.0.11, which nginx and HAProxy configurations refer to, forward queries to
     * the node's DNS server.
     */
    private static void embeddedResolver(ObjectNode host, Ipv4Address server) {
        putStrings(host, "Dns", List.of(server.toString()));
        // Set a harmless option, because any option keeps the host's options from being inherited. With the host's
        // ndots, the engine would not forward single-label names.
        putStrings(host, "DnsOptions", List.of("attempts:5"));
    }

    private static void privileges(ObjectNode host, Privileges privileges) {
        putStrings(host, "CapAdd", privileges.capabilitiesAdded());
        putStrings(host, "CapDrop", privileges.capabilitiesDropped());
        putStrings(host, "SecurityOpt", privileges.securityOptions());
        if (!privileges.sysctls().isEmpty()) {
            host.set("Sysctls", map(privileges.sysctls()));
        }
        for (var ulimit : privileges.ulimits()) {
            host.withArrayProperty("Ulimits")
                    .addObject()
                    .put("Name", ulimit.name())
                    .put("Soft", ulimit.soft())
                    .put("Hard", ulimit.hard());
        }
        host.put("ReadonlyRootfs", privileges.readOnlyRoot());
        host.put("Privileged", privileges.privileged());

        privileges.isolation().ifPresent(isolation -> host.put("Isolation", isolation));
    }

    private static void putIfPositive(ObjectNode body, String name, long value) {
        if (value > 0) {
            body.put(name, value);
        }
    }

    public static void putStrings(ObjectNode body, String name, List<String> values) {
        if (!values.isEmpty()) {
            ArrayNode array = body.putArray(name);
            values.forEach(array::add);
        }
    }

    public static ObjectNode map(Map<String, String> values) {
        var body = object();
        values.forEach(body::put);
        return body;
    }

    public static ObjectNode object() {
        return JsonNodeFactory.instance.objectNode();
    }

    /** Rounds up to whole seconds, the engine's unit. */
    public static long seconds(Duration time) {
        return time.plusMillis(999).toSeconds();
    }

    /** Adds a container's access to host devices to the {@code HostConfig} of a create request. */
    private static void addAccess(ObjectNode host, NodeAccess access) {
        for (var device : access.devices()) {
            host.withArrayProperty("Devices")
                    .addObject()
                    .put("PathOnHost", device.source())
                    .put("PathInContainer", device.target())
                    .put("CgroupPermissions", device.permissions());
        }
        putStrings(host, "DeviceCgroupRules", access.deviceRules());
        for (var request : access.deviceRequests()) {
            var body = host.withArrayProperty("DeviceRequests")
                    .addObject()
                    .put("Driver", request.driver())
                    .put("Count", request.count());
            putStrings(body, "DeviceIDs", request.ids());
            // The outer list holds alternatives; a driver must have all capabilities of the inner list.
            if (!request.capabilities().isEmpty()) {
                request.capabilities().forEach(body.putArray("Capabilities").addArray()::add);
            }
            body.set("Options", map(request.options()));
        }
        if (access.sharedMemoryBytes() > 0) {
            host.put("ShmSize", access.sharedMemoryBytes());
        }
    }
}
