package io.stackctl.node.dataplane;

import io.stackctl.cluster.NetworkId;
import io.stackctl.cluster.TaskAddress;
import io.stackctl.spec.EndpointMode;
import io.stackctl.spec.Ipv4Address;
import io.stackctl.spec.Mode;
import io.stackctl.spec.ServiceSpec;
import io.stackctl.spec.project.ProjectLifecycle;
import io.stackctl.view.DnsHost;
import io.stackctl.view.TaskAssignment;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/** Decides which tasks of one network a client gets from DNS: healthy ones, and also unhealthy ones of its own service or stack. */
final class HealthGate {
    private static final String TASKS_PREFIX = "tasks.";

    private final Optional<String> network;
    private final HostIndex.ZoneIndex hosts;
    private final Optional<TaskAssignment> client;

    /** {@code network} is the network's name. {@code client} is empty for a container that is not a task. */
    HealthGate(Optional<String> network, HostIndex.ZoneIndex hosts, Optional<TaskAssignment> client) {
        this.network = network;
        this.hosts = hosts;
        this.client = client;
    }

    /** Returns the addresses for a service name, given the addresses {@code listed} for it in the zone. */
    List<Ipv4Address> resolveService(String name, List<Ipv4Address> listed) {
        var addresses = new TreeSet<>(listed);
        // Keep addresses without a host entry: virtual IPs have none, and older managers send no host entries.
        addresses.removeIf(address -> hosts.all()
                .get(address)
                .filter(host -> !isVisibleToClient(host))
                .isPresent());
        client.filter(task -> isTasksNameOfOwnService(task, name))
                .ifPresent(task -> addStartingTasksOfOwnService(task, addresses));
        return List.copyOf(addresses);
    }

    /** As in Compose, a project's task finds itself under its service's names, so that it can listen on them. */
    Optional<List<Ipv4Address>> ownAddress(NetworkId id, String name) {
        return client.filter(task -> ProjectLifecycle.applies(task.spec())
                        && hasOneAddress(task.spec())
                        && isNameOfOwnService(task, name))
                .map(task -> task.addresses().stream()
                        .filter(assigned -> assigned.network().equals(id))
                        .map(TaskAddress::address)
                        .toList());
    }

    /** With {@code dnsrr}, replicas find each other by the service's name. */
    private static boolean hasOneAddress(ServiceSpec spec) {
        return spec.endpointMode() == EndpointMode.VIP || spec.mode().equals(new Mode.Replicated(1));
    }

    private boolean isTasksNameOfOwnService(TaskAssignment task, String name) {
        return name.startsWith(TASKS_PREFIX) && isNameOfOwnService(task, name.substring(TASKS_PREFIX.length()));
    }

    private boolean isNameOfOwnService(TaskAssignment task, String name) {
        return task.spec().networks().stream()
                .filter(attachment -> network.equals(Optional.of(attachment.network())))
                .anyMatch(attachment -> attachment.names(task.spec().name()).contains(name));
    }

    private void addStartingTasksOfOwnService(TaskAssignment task, SortedSet<Ipv4Address> addresses) {
        hosts.starting().forEach((address, host) -> {
            if (host.service().equals(Optional.of(task.key().service()))) {
                addresses.add(address);
            }
        });
        // A task can send its first query before the managers have published that it started.
        for (var assigned : task.addresses()) {
            if (hosts.all()
                    .get(assigned.address())
                    .filter(host -> host.state() == DnsHost.State.ASSIGNED)
                    .isPresent()) {
                addresses.add(assigned.address());
            }
        }
    }

    /**
     * Returns the addresses for a container name, short ID or hostname; empty if no container has that name.
     *
     * @param stack if present, only containers of this stack count
     */
    Optional<List<Ipv4Address>> resolveContainer(String name, Optional<String> stack) {
        var byState = new TreeMap<DnsHost.State, List<Ipv4Address>>();
        hosts.named(name).forEach((address, host) -> {
            if (stack.isEmpty() || host.stack().equals(stack)) {
                var addresses = byState.computeIfAbsent(host.state(), _ -> new ArrayList<>());
                if (isVisibleToClient(host)) {
                    addresses.add(address);
                }
            }
        });
        return byState.values().stream().findFirst();
    }

    private boolean isVisibleToClient(DnsHost host) {
        return host.state() == DnsHost.State.SERVING
                || client.filter(task -> host.isPeerOf(task.key().service(), NodeClients.stack(task)))
                        .isPresent();
    }
}
