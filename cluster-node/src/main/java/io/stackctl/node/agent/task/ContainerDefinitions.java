package io.stackctl.node.agent.task;

import io.stackctl.identity.ComposeIdentity;
import io.stackctl.node.docker.ContainerDefinition;
import io.stackctl.node.docker.ContainerDefinition.Endpoint;
import io.stackctl.node.docker.ContainerDefinition.FileBind;
import io.stackctl.node.docker.ContainerDefinition.Networking;
import io.stackctl.node.docker.Labels;
import io.stackctl.node.docker.Owner;
import io.stackctl.node.docker.ResolverDefaults;
import io.stackctl.node.docker.RuntimeFailure;
import io.stackctl.spec.AnonymousVolumes;
import io.stackctl.spec.Immutable;
import io.stackctl.spec.MountSpec;
import io.stackctl.spec.NetworkAttachment;
import io.stackctl.spec.RunOnce;
import io.stackctl.view.NetworkAssignment;
import io.stackctl.view.TaskAssignment;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/** Translates a task assignment into the definition of its container on this node. */
public final class ContainerDefinitions {
    /** The engine's predefined networks, which a service may use instead of a cluster network. */
    private static final Predicate<String> IS_PREDEFINED_NETWORK = List.of("host", "none", "bridge")::contains;

    /**
     * Resolver options that only a service can set. Inherited from the host, they would make the resolver try search
     * domains before or instead of the service name, or give up while the daemon restarts.
     */
    private static final Predicate<String> IS_SERVICE_ONLY_OPTION =
            Pattern.compile("(ndots|attempts):.*|no[-_]tld[-_]query").asMatchPredicate();

    private ContainerDefinitions() {}

    /** {@code networks} lists the networks of the task's addresses, in the same order. */
    public static ContainerDefinition of(
            TaskAssignment task,
            Owner owner,
            List<NetworkAssignment> networks,
            List<FileBind> files,
            TaskTemplate template)
            throws RuntimeFailure {
        var spec = AttachedStart.attachment(task).applyTo(task.spec());
        var hostname = spec.container().dns().hostname();
        return new ContainerDefinition(
                Labels.containerName(task),
                task.containerTask(),
                spec,
                Labels.of(task, owner),
                environment(task, template),
                hostname.isPresent()
                        ? Optional.of(template.expand(hostname.get()))
                        : ComposeIdentity.defaultHostname(spec, task.slot()),
                mounts(task, template),
                files,
                networking(task, networks));
    }

    /** Returns the spec's variables plus the generic resources that the scheduler reserved. */
    private static List<String> environment(TaskAssignment task, TaskTemplate template) throws RuntimeFailure {
        var environment = new ArrayList<String>();
        for (var variable : task.spec().container().command().environment()) {
            if (RunOnce.source(task.spec()).isPresent() && variable.startsWith("VIRTUAL_HOST=")) {
                // nginx-proxy would send the service's requests to the one-off task.
                continue;
            }
            int valueStart = variable.indexOf('=') + 1;
            environment.add(variable.substring(0, valueStart) + template.expand(variable.substring(valueStart)));
        }
        task.spec()
                .resources()
                .reservation()
                .generic()
                .forEach((kind, count) ->
                        environment.add("DOCKER_RESOURCE_" + kind.toUpperCase(Locale.ROOT) + "=" + count));
        return environment;
    }

    private static List<MountSpec> mounts(TaskAssignment task, TaskTemplate template) throws RuntimeFailure {
        var mounts = new ArrayList<MountSpec>();
        for (var mount : AnonymousVolumes.mounts(task.spec())) {
            mounts.add(expand(mount, template));
        }
        return mounts;
    }

    private static MountSpec expand(MountSpec mount, TaskTemplate template) throws RuntimeFailure {
        var target = template.expand(mount.target());
        return switch (mount) {
            case MountSpec.Bind bind ->
                new MountSpec.Bind(
                        template.expand(bind.source()),
                        target,
                        bind.readOnly(),
                        bind.propagation(),
                        bind.createSource());
            case MountSpec.Volume volume ->
                new MountSpec.Volume(
                        volume.name().isPresent()
                                ? Optional.of(template.expand(volume.name().get()))
                                : volume.name(),
                        target,
                        volume.readOnly(),
                        volume.noCopy(),
                        volume.subpath(),
                        expand(volume.labels(), template),
                        volume.driver().isPresent()
                                ? Optional.of(new MountSpec.Driver(
                                        volume.driver().get().name(),
                                        expand(volume.driver().get().options(), template)))
                                : volume.driver());
            case MountSpec.Tmpfs tmpfs ->
                new MountSpec.Tmpfs(target, tmpfs.readOnly(), tmpfs.sizeBytes(), tmpfs.mode(), tmpfs.options());
            case MountSpec.NamedPipe pipe ->
                new MountSpec.NamedPipe(template.expand(pipe.source()), target, pipe.readOnly());
        };
    }

    private static SortedMap<String, String> expand(SortedMap<String, String> values, TaskTemplate template)
            throws RuntimeFailure {
        var expanded = new TreeMap<String, String>();
        for (var entry : values.entrySet()) {
            expanded.put(entry.getKey(), template.expand(entry.getValue()));
        }
        return expanded;
    }

    private static Networking networking(TaskAssignment task, List<NetworkAssignment> networks) {
        if (networks.isEmpty()) {
            var mode = task.spec().networks().stream()
                    .map(NetworkAttachment::network)
                    .filter(IS_PREDEFINED_NETWORK)
                    .findFirst();
            return new Networking.Predefined(mode.orElse("bridge"));
        }
        var endpoints = new ArrayList<Endpoint>();
        for (int i = 0; i < networks.size(); i++) {
            var network = networks.get(i);
            var address = task.addresses().get(i).address();
            endpoints.add(new Endpoint(
                    network.id().value(),
                    address,
                    options(task, network),
                    network.ipv6().map(subnet -> subnet.deriveFrom(address)),
                    Optional.of(network.gateway())));
        }
        return new Networking.ClusterNetworks(endpoints);
    }

    private static SortedMap<String, String> options(TaskAssignment task, NetworkAssignment network) {
        return task.spec().networks().stream()
                .filter(attachment -> attachment.network().equals(network.spec().name()))
                .map(NetworkAttachment::driverOptions)
                .findFirst()
                .orElse(Immutable.emptyMap());
    }

    /**
     * Returns the container's resolv.conf, which points to the node's DNS server on the bridge of its first network.
     * Empty for a container on no cluster network, which keeps the engine's file.
     */
    public static Optional<String> resolvConf(
            TaskAssignment task, List<NetworkAssignment> networks, ResolverDefaults defaults) {
        if (networks.isEmpty()) {
            return Optional.empty();
        }
        var dns = task.spec().container().dns();
        var text = new StringBuilder("nameserver ")
                .append(networks.getFirst().gateway())
                .append('\n');
        // Inherit no search domains on internal networks, where queries for external domains would get no response.
        boolean internalOnly = dns.servers().isEmpty()
                && networks.stream().allMatch(network -> network.spec().internal());
        var inherited = new ResolverDefaults(
                internalOnly ? List.of() : defaults.search(),
                defaults.options().stream()
                        .filter(IS_SERVICE_ONLY_OPTION.negate())
                        .toList());
        var effective = new ResolverDefaults(dns.search(), dns.options()).or(inherited);
        // A single dot means no search domains.
        var search = effective.search().stream()
                .filter(domain -> !domain.equals("."))
                .toList();
        if (!search.isEmpty()) {
            text.append("search ").append(String.join(" ", search)).append('\n');
        }
        var options = new ArrayList<>(effective.options());
        // Use the resolver's maximum number of attempts, so that queries survive a daemon restart.
        for (var defaultOption : List.of("attempts:5", "ndots:0")) {
            var name = defaultOption.substring(0, defaultOption.indexOf(':') + 1);
            if (options.stream().noneMatch(option -> option.startsWith(name))) {
                options.addFirst(defaultOption);
            }
        }
        return Optional.of(text.append("options ")
                .append(String.join(" ", options))
                .append('\n')
                .toString());
    }
}
