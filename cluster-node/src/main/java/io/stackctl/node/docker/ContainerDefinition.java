package io.stackctl.node.docker;

import io.stackctl.spec.Immutable;
import io.stackctl.spec.Ipv4Address;
import io.stackctl.spec.Ipv6Address;
import io.stackctl.spec.MountSpec;
import io.stackctl.spec.NodeAccess;
import io.stackctl.spec.ServiceSpec;
import io.stackctl.spec.project.SharedNamespaces;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The definition of a task's container: the spec plus the values that the node adds or expands. {@code environment},
 * {@code mounts} and {@code hostname} override those of the spec.
 *
 * @param task the ID of the task under which the container and its files are known
 * @param files host files that are bind-mounted into the container
 * @param volumesFrom the ID of another container whose mounts this container also gets
 */
public record ContainerDefinition(
        String name,
        String task,
        ServiceSpec spec,
        SortedMap<String, String> labels,
        List<String> environment,
        Optional<String> hostname,
        List<MountSpec> mounts,
        List<FileBind> files,
        Networking networking,
        Optional<String> volumesFrom) {
    public ContainerDefinition {
        labels = Immutable.sorted((Map<String, String>) labels);
        environment = List.copyOf(environment);
        mounts = List.copyOf(mounts);
        files = List.copyOf(files);
    }

    /** Creates a definition with only its own mounts. */
    public ContainerDefinition(
            String name,
            String task,
            ServiceSpec spec,
            SortedMap<String, String> labels,
            List<String> environment,
            Optional<String> hostname,
            List<MountSpec> mounts,
            List<FileBind> files,
            Networking networking) {
        this(name, task, spec, labels, environment, hostname, mounts, files, networking, Optional.empty());
    }

    public ContainerDefinition withMounts(List<MountSpec> newMounts) {
        return new ContainerDefinition(
                name, task, spec, labels, environment, hostname, newMounts, files, networking, volumesFrom);
    }

    public ContainerDefinition withLabel(String key, String value) {
        var newLabels = new TreeMap<>(labels);
        newLabels.put(key, value);
        return new ContainerDefinition(
                name, task, spec, newLabels, environment, hostname, mounts, files, networking, volumesFrom);
    }

    public ContainerDefinition with(Networking other) {
        return new ContainerDefinition(
                name, task, spec, labels, environment, hostname, mounts, files, other, volumesFrom);
    }

    /** Returns a copy that joins other containers' namespaces, given as the engine's modes. */
    public ContainerDefinition withSharedNamespaces(Map<SharedNamespaces.Kind, String> modes) {
        if (modes.isEmpty()) {
            return this;
        }
        var access = spec.container().access();
        var current = access.namespaces();
        var namespaces = new NodeAccess.Namespaces(
                Optional.ofNullable(modes.get(SharedNamespaces.Kind.PID)).or(current::process),
                Optional.ofNullable(modes.get(SharedNamespaces.Kind.IPC)).or(current::ipc),
                current.user(),
                current.cgroup(),
                current.uts());
        var specWithNamespaces = spec.withContainer(spec.container().withAccess(access.with(namespaces)));
        var network = Optional.ofNullable(modes.get(SharedNamespaces.Kind.NETWORK))
                .<Networking>map(Networking.Predefined::new);
        return new ContainerDefinition(
                name,
                task,
                specWithNamespaces,
                labels,
                environment,
                hostname,
                mounts,
                files,
                network.orElse(networking),
                volumesFrom);
    }

    /** A host file that is mounted at {@code target} in the container. */
    public record FileBind(Path source, String target, boolean readOnly) {
        public static final String RESOLV_CONF = "/etc/resolv.conf";

        public FileBind(Path source, String target) {
            this(source, target, true);
        }
    }

    /** The container's network configuration. */
    public sealed interface Networking {
        /** One or more cluster networks, by their engine names. */
        record ClusterNetworks(List<Endpoint> endpoints) implements Networking {
            public ClusterNetworks {
                endpoints = List.copyOf(endpoints);
                if (endpoints.isEmpty()) {
                    throw new IllegalArgumentException("a container on cluster networks needs at least one endpoint");
                }
            }
        }

        /** A predefined engine network: {@code host}, {@code none} or {@code bridge}; or {@code container:ID} for that container's network. */
        record Predefined(String mode) implements Networking {}
    }

    /**
     * The container's attachment to a network.
     *
     * @param ipv6 empty on an IPv4-only network
     * @param nameServer the address of the node's DNS server on this network
     */
    public record Endpoint(
            String network,
            Ipv4Address address,
            SortedMap<String, String> options,
            Optional<Ipv6Address> ipv6,
            Optional<Ipv4Address> nameServer) {
        public Endpoint {
            options = Immutable.sorted((Map<String, String>) options);
        }

        public Endpoint(String network, Ipv4Address address, SortedMap<String, String> options) {
            this(network, address, options, Optional.empty(), Optional.empty());
        }

        /** Derived from the IP address, so that other nodes know it before the container exists. */
        public String mac() {
            int bits = address.bits();
            return "02:42:%02x:%02x:%02x:%02x".formatted(bits >>> 24, bits >>> 16 & 255, bits >>> 8 & 255, bits & 255);
        }
    }

    /** Omits the environment and labels, which may be sensitive. */
    @Override
    public String toString() {
        return "ContainerDefinition[" + name + "]";
    }
}
