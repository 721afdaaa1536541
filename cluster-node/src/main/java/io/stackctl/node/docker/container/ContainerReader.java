package io.stackctl.node.docker.container;

import io.stackctl.cluster.Status;
import io.stackctl.node.docker.ContainerState;
import io.stackctl.node.docker.ContainerState.Condition;
import io.stackctl.node.docker.ContainerState.Health;
import io.stackctl.node.docker.HealthProbe;
import io.stackctl.node.docker.Labels;
import io.stackctl.spec.AnonymousVolumeName;
import io.stackctl.spec.AnonymousVolumes;
import io.stackctl.spec.Ipv4Address;
import io.stackctl.spec.PortSpec;
import io.stackctl.spec.SlotVolumeNames;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** Parses the engine's container inspect response. */
public final class ContainerReader {
    private static final int DEFAULT_RETRIES = 3;
    private static final Pattern TCP_PORT = Pattern.compile("(\\d{1,5})(?:/tcp)?");
    private static final List<String> DEFAULT_SHELL = List.of("/bin/sh", "-c");

    private ContainerReader() {}

    public static ContainerState read(JsonNode json) {
        return read(json, false);
    }

    /** Reads an entry of the container list. Empty if the container may have a process. */
    public static Optional<ContainerState> readAsDamaged(JsonNode listed) {
        if (!Set.of("created", "exited", "dead").contains(listed.path("State").asString(""))) {
            return Optional.empty();
        }
        var json = ContainerRequest.object()
                .put("Id", listed.path("Id").asString(""))
                .put("Name", listed.path("Names").path(0).asString(""));
        json.putObject("Config").set("Labels", listed.path("Labels"));
        json.putObject("State")
                .put("Status", "dead")
                .put("ExitCode", 255)
                .put("Error", "the engine cannot inspect the container");
        json.set("Mounts", listed.path("Mounts"));
        return Optional.of(read(json));
    }

    /** {@code frozen} is whether the container is paused without the engine's knowledge. */
    public static ContainerState read(JsonNode json, boolean frozen) {
        var state = json.path("State");
        var health = state.path("Health");
        var probes = health.path("Log");
        return new ContainerState(
                json.path("Id").asString(""),
                json.path("Name").asString("").replaceFirst("^/", ""),
                strings(json.path("Config").path("Labels")),
                condition(state.path("Status").asString("")),
                state.path("Pid").asLong(0),
                state.path("ExitCode").asInt(0),
                state.path("OOMKilled").asBoolean(false),
                text(state.path("Error")),
                health(
                        health,
                        json.path("Config").path("Healthcheck").path("Retries").asInt(0)),
                failedOutput(probes.path(probes.size() - 1)),
                json.path("Config").path("Tty").asBoolean(false),
                hostPorts(json.path("NetworkSettings").path("Ports")),
                names(json.path("NetworkSettings").path("Networks")),
                json.path("Image").asString(""),
                frozen || state.path("Paused").asBoolean(false),
                state.path("Pid").asLong(0) > 0
                        ? Optional.of(addresses(json.path("NetworkSettings").path("Networks")))
                        : Optional.empty(),
                anonymousVolumes(json),
                text(json.path("Config").path("StopSignal")),
                json.path("HostConfig").path("Runtime").asString(""),
                time(state.path("FinishedAt")),
                probe(json.path("Config")),
                time(state.path("StartedAt")),
                ContainerState.ownersIn(Stream.of("NetworkMode", "PidMode", "IpcMode")
                        .map(key -> json.path("HostConfig").path(key).asString(""))));
    }

    private static Optional<HealthProbe> probe(JsonNode config) {
        JsonNode check = config.path("Healthcheck");
        List<String> test = texts(check.path("Test"));
        if (test.size() < 2 || !Set.of("CMD", "CMD-SHELL").contains(test.getFirst())) {
            return Optional.empty();
        }
        var command = new ArrayList<String>();
        if (test.getFirst().equals("CMD-SHELL")) {
            List<String> shell = texts(config.path("Shell"));
            command.addAll(shell.isEmpty() ? DEFAULT_SHELL : shell);
        }
        command.addAll(test.subList(1, test.size()));
        return Optional.of(new HealthProbe(
                command,
                probeTime(check.path("Interval")),
                probeTime(check.path("Timeout")),
                check.path("StartInterval").asLong(0) > 0,
                exposedTcpPorts(config)));
    }

    private static List<Integer> exposedTcpPorts(JsonNode config) {
        return config.path("ExposedPorts").propertyNames().stream()
                .map(TCP_PORT::matcher)
                .filter(Matcher::matches)
                .map(port -> Integer.valueOf(port.group(1)))
                .toList();
    }

    private static Duration probeTime(JsonNode nanos) {
        return nanos.asLong(0) > 0 ? Duration.ofNanos(nanos.asLong(0)) : HealthProbe.DEFAULT_TIME;
    }

    private static List<String> texts(JsonNode array) {
        return array.valueStream().map(element -> element.asString("")).toList();
    }

    /** The engine reports the year 1 for what has not happened. */
    private static Optional<Instant> time(JsonNode text) {
        try {
            return Optional.of(Instant.parse(text.asString(""))).filter(Instant.EPOCH::isBefore);
        } catch (DateTimeParseException _) {
            return Optional.empty();
        }
    }

    /** A volume that the spec names is not anonymous, even if the engine once generated its name. */
    private static SortedMap<String, String> anonymousVolumes(JsonNode json) {
        var labels = json.path("Config").path("Labels");
        var service = labels.path("com.docker.swarm.service.name").asString("");
        boolean inherited = labels.path(Labels.ANONYMOUS_VOLUMES).asString("").equals(Labels.INHERITED_VOLUMES);
        var named = json.path("HostConfig")
                .path("Mounts")
                .valueStream()
                .map(mount -> mount.path("Source").asString(""))
                .toList();
        var volumes = new TreeMap<String, String>();
        for (var mount : json.path("Mounts")) {
            var name = mount.path("Name").asString("");
            if (AnonymousVolumes.isEngineName(name)
                    ? inherited || !named.contains(name)
                    : AnonymousVolumeName.parse(service, name).isPresent()
                            || (name.startsWith(service + ".") && SlotVolumeNames.isRenewed(name))) {
                volumes.put(
                        AnonymousVolumes.normalizePath(mount.path("Destination").asString("")), name);
            }
        }
        return volumes;
    }

    private static Set<Ipv4Address> addresses(JsonNode networks) {
        return networks.valueStream()
                .flatMap(network -> Ipv4Address.parse(network.path("IPAddress").asString("")).stream())
                .collect(Collectors.toUnmodifiableSet());
    }

    private static Optional<String> failedOutput(JsonNode probe) {
        return probe.path("ExitCode").asInt(0) == 0
                ? Optional.empty()
                : Optional.of(probe.path("Output").asString(""));
    }

    private static Condition condition(String status) {
        return switch (status) {
            case "created" -> Condition.CREATED;
            case "running", "paused", "restarting" -> Condition.RUNNING;
            case "exited" -> Condition.EXITED;
            default -> Condition.DEAD;
        };
    }

    /**
     * Pausing a container marks it unhealthy until the next successful check, although the check has not failed often
     * enough. That case is reported as {@code SUSPENDED}.
     */
    private static Health health(JsonNode health, int retries) {
        int needed = retries > 0 ? retries : DEFAULT_RETRIES;
        return switch (health.path("Status").asString("")) {
            case "starting" -> Health.STARTING;
            case "healthy" -> Health.HEALTHY;
            case "unhealthy" ->
                health.path("FailingStreak").asInt(needed) < needed ? Health.SUSPENDED : Health.UNHEALTHY;
            default -> Health.NONE;
        };
    }

    /**
     * Parses {@code {"80/tcp": [{"HostPort": "8080"}, ...]}}. Removes duplicates, because the engine lists a port once
     * for IPv4 and once for IPv6.
     */
    private static List<Status.HostPort> hostPorts(JsonNode ports) {
        var found = new LinkedHashSet<Status.HostPort>();
        for (var port : ports.properties()) {
            var name = port.getKey().split("/", 2);
            var protocol = protocol(name.length == 2 ? name[1] : "");
            for (var binding : port.getValue()) {
                int published = binding.path("HostPort").asInt(0);
                if (published > 0 && protocol.isPresent()) {
                    found.add(new Status.HostPort(Integer.parseInt(name[0]), published, protocol.get()));
                }
            }
        }
        return List.copyOf(found);
    }

    private static Optional<PortSpec.Protocol> protocol(String text) {
        for (var protocol : PortSpec.Protocol.values()) {
            if (protocol.text().equals(text)) {
                return Optional.of(protocol);
            }
        }
        return Optional.empty();
    }

    static SortedMap<String, String> strings(JsonNode json) {
        var strings = new TreeMap<String, String>();
        json.properties()
                .forEach(entry -> strings.put(entry.getKey(), entry.getValue().asString("")));
        return strings;
    }

    private static List<String> names(JsonNode json) {
        return List.copyOf(json.propertyNames());
    }

    private static Optional<String> text(JsonNode json) {
        return Optional.of(json.asString("")).filter(text -> !text.isEmpty());
    }
}
