package io.stackctl.cli.compose;

import io.stackctl.mount.Mount;
import io.stackctl.mount.Mounts;
import io.stackctl.spec.DockerSocket;
import io.stackctl.spec.MountSpec;
import io.stackctl.spec.PortSpec;
import io.stackctl.spec.ServiceSpec;
import io.stackctl.spec.StackSpec;
import io.stackctl.spec.project.Colocation;
import io.stackctl.spec.project.SharedNamespaces;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Finds the services of a project that must run on the same host, and labels them to be placed together. */
final class HostSharing {
    /**
     * Prefixes of labels that stackctl sets or that only describe a container. They cause no colocation, because no
     * program uses them for service discovery.
     */
    private static final List<String> NON_DISCOVERY_LABEL_PREFIXES =
            List.of("com.docker.", "io.stackctl.", "org.opencontainers.", "org.label-schema.");

    /** {@code service} must run on the same node as {@code others}. */
    private record Link(ServiceSpec service, List<ServiceSpec> others, String reason) {}

    private final StackSpec stack;

    /**
     * The services to group automatically. Excludes global services, which run on every node, and services that already
     * list the services to run with in {@link Colocation#LABEL}.
     */
    private final List<ServiceSpec> candidates;

    private final List<Link> links = new ArrayList<>();

    /** Maps each service to the services that it is directly linked to. The names have no stack prefix. */
    private final SortedMap<String, SortedSet<String>> colocatedServices = new TreeMap<>();

    private HostSharing(StackSpec stack) {
        this.stack = stack;
        this.candidates = stack.services().stream()
                .filter(service -> !service.mode().onEachNode() && Colocation.isAutomatic(service))
                .toList();
    }

    /** The bind mounts of {@code stack} must already be resolved by {@code ProjectBinds}. */
    static HostSharing of(StackSpec stack) {
        var sharing = new HostSharing(stack);
        stack.services().forEach(sharing::linkDeclared);
        sharing.linkHostNetwork();
        sharing.linkDockerSocket();
        sharing.linkHostPaths();
        sharing.linkVolumes();
        return sharing;
    }

    /** Returns the stack with a label on each linked service that lists the services it must share a node with. */
    StackSpec withColocationLabels() {
        return stack.withServices(stack.services().stream()
                .map(service -> Optional.ofNullable(colocatedServices.get(shortName(service)))
                        .filter(_ -> !service.mode().onEachNode())
                        .map(others -> Colocation.withPeers(service, others))
                        .orElse(service))
                .toList());
    }

    /** The lines of a plan that state which services are placed together, and why. */
    List<String> notes() {
        return links.stream()
                .map(link -> "Same node: " + shortName(link.service()) + " with "
                        + String.join(
                                ", ",
                                link.others().stream().map(this::shortName).toList()) + " (" + link.reason()
                        + ")")
                .toList();
    }

    private void linkDeclared(ServiceSpec service) {
        SharedNamespaces.of(service)
                .forEach((kind, owner) -> link(
                        service,
                        stack.services().stream().filter(other -> other.name().equals(owner)),
                        "shared namespace: " + kind.key()));
        var listed = Colocation.peers(service);
        listed.removeAll(SharedNamespaces.owners(service));
        link(
                service,
                stack.services().stream().filter(other -> listed.contains(other.name())),
                "label " + Colocation.LABEL);
    }

    private void linkHostNetwork() {
        Predicate<ServiceSpec> onHost = service -> service.networks().stream()
                .anyMatch(network -> network.network().equals("host"));
        candidates.stream().filter(onHost).findFirst().ifPresent(first -> {
            link(first, candidates.stream().filter(onHost), "all use the host network");
            link(
                    first,
                    candidates.stream().filter(other -> other.ports().stream().anyMatch(HostSharing::isLoopback)),
                    "the host network reaches their loopback ports only there");
            link(
                    first,
                    candidates.stream()
                            .filter(other -> other.ports().stream()
                                    .anyMatch(port -> port.mode() == PortSpec.PublishMode.HOST && !isLoopback(port))),
                    "the host network reaches their host-mode ports only there");
            link(
                    first,
                    candidates.stream()
                            .filter(onHost.negate())
                            .filter(other -> other.container().dns().hosts().stream()
                                    .anyMatch(host -> host.address().equals("host-gateway"))),
                    "they reach the host network through host-gateway");
        });
    }

    private static boolean isLoopback(PortSpec port) {
        return port.hostAddress()
                .filter(address -> address.startsWith("127.") || address.equals("::1"))
                .isPresent();
    }

    private void linkDockerSocket() {
        for (var service : candidates) {
            if (service.container().mounts().stream()
                    .anyMatch(mount ->
                            mount instanceof MountSpec.Bind bind && DockerSocket.isEnginePath(bind.source()))) {
                link(
                        service,
                        candidates.stream().filter(HostSharing::isDiscoverable),
                        "the Docker socket lists only the labeled containers of its own node");
            }
        }
    }

    /**
     * Whether a program that watches the Docker socket could discover the service: by a label or, for nginx-proxy, by
     * the VIRTUAL_HOST variable.
     */
    private static boolean isDiscoverable(ServiceSpec service) {
        return service.container().labels().entrySet().stream().anyMatch(HostSharing::enablesDiscovery)
                || service.container().command().environment().stream()
                        .anyMatch(variable -> variable.startsWith("VIRTUAL_HOST="));
    }

    private static boolean enablesDiscovery(Map.Entry<String, String> label) {
        return NON_DISCOVERY_LABEL_PREFIXES.stream().noneMatch(label.getKey()::startsWith)
                && !(label.getKey().endsWith(".enable") && label.getValue().equals("false"));
    }

    /**
     * Links the services that mount the same host path if at least one can write to it. Readers alone cannot
     * communicate through it.
     */
    private void linkHostPaths() {
        var writers = new TreeMap<String, ServiceSpec>();
        for (var service : candidates) {
            service.container().mounts().stream()
                    .filter(mount -> !mount.readOnly())
                    .flatMap(mount -> Colocation.hostPath(mount).stream())
                    .forEach(path -> writers.putIfAbsent(path, service));
        }
        writers.forEach((path, writer) -> link(
                writer,
                candidates.stream()
                        .filter(other -> other.container().mounts().stream()
                                .flatMap(mount -> Colocation.hostPath(mount).stream())
                                .anyMatch(bound -> contains(bound, path) || contains(path, bound))),
                "host path " + path));
    }

    private static boolean contains(String outer, String inner) {
        return outer.equals("/") || (inner + "/").startsWith(outer + "/");
    }

    /**
     * Adds the services that share a volume with a group member to that group. The scheduler already colocates services
     * that share a volume, but one outside the group could be placed first and create the volume on another node.
     */
    private void linkVolumes() {
        var users = new TreeMap<String, List<ServiceSpec>>();
        for (var service : candidates) {
            for (Mount mount : Mounts.of(service)) {
                if (mount.isOnNodeDisk()) {
                    users.computeIfAbsent(mount.source(), _ -> new ArrayList<>())
                            .add(service);
                }
            }
        }
        int linkCount = -1;
        while (linkCount < links.size()) {
            linkCount = links.size();
            users.forEach((volume, services) -> services.stream()
                    .filter(service -> colocatedServices.containsKey(shortName(service)))
                    .findFirst()
                    .ifPresent(member -> link(member, services.stream(), "volume " + volume)));
        }
    }

    /**
     * Records that the services must share a node. Skips pairs that are already linked, so only their first reason is
     * reported.
     */
    private void link(ServiceSpec service, Stream<ServiceSpec> related, String reason) {
        var alreadyLinked = colocatedServices.getOrDefault(shortName(service), new TreeSet<>());
        var others = related.filter(
                        other -> !other.name().equals(service.name()) && !alreadyLinked.contains(shortName(other)))
                .distinct()
                .toList();
        for (var other : others) {
            colocatedServices
                    .computeIfAbsent(shortName(service), _ -> new TreeSet<>())
                    .add(shortName(other));
            colocatedServices
                    .computeIfAbsent(shortName(other), _ -> new TreeSet<>())
                    .add(shortName(service));
        }
        if (!others.isEmpty()) {
            links.add(new Link(service, others, reason));
        }
    }

    private String shortName(ServiceSpec service) {
        return service.name().substring(stack.name().length() + 1);
    }
}
