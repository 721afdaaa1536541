package io.stackctl.plan;

import io.stackctl.cluster.Change;
import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Network;
import io.stackctl.cluster.Service;
import io.stackctl.cluster.TaskAddress;
import io.stackctl.rollout.VirtualIps;
import io.stackctl.spec.Ipv4Address;
import io.stackctl.spec.NetworkSpec;
import java.util.Optional;

/** Refuses an {@code ipv4_address} that the service's task could never get. */
final class FixedAddressCheck {
    private final PlanDraft draft;
    private final ClusterState after;
    private final Service service;
    private final Network network;
    private final Ipv4Address address;

    private FixedAddressCheck(
            PlanDraft draft, ClusterState after, Service service, Network network, Ipv4Address address) {
        this.draft = draft;
        this.after = after;
        this.service = service;
        this.network = network;
        this.address = address;
    }

    /**
     * Checks only services that the plan changes, so that a service accepted by an earlier stackctl version does not
     * block the rest of its stack.
     */
    static void run(PlanDraft draft) {
        var fixed = draft.planned.stream()
                .filter(PlannedService::changesVersion)
                .filter(planned -> planned.spec().networks().stream()
                        .anyMatch(attachment -> attachment.address().isPresent()))
                .toList();
        if (fixed.isEmpty() || !draft.refusals.isEmpty()) {
            return;
        }
        var after = draft.state().with(draft.changes);
        for (var planned : fixed) {
            for (var attachment : planned.spec().networks()) {
                var network = Owners.networks(after)
                        .filter(found -> found.name().equals(attachment.network()))
                        .findFirst();
                if (network.isPresent() && attachment.address().isPresent()) {
                    new FixedAddressCheck(
                                    draft,
                                    after,
                                    planned.after(),
                                    network.get(),
                                    attachment.address().get())
                            .check();
                }
            }
        }
    }

    private void check() {
        outsideSubnet()
                .or(this::severalTasks)
                .or(this::heldByNode)
                .or(this::heldByService)
                .ifPresent(reason -> draft.refusals.add(new Refusal.UnfitAddresses(
                        network.name(),
                        "ipv4_address %s of service %s %s".formatted(address, service.name(), reason))));
    }

    private Optional<String> outsideSubnet() {
        var pool = network.spec().pools().stream().findFirst();
        var known = network.subnet().or(() -> pool.map(NetworkSpec.Pool::subnet));
        if (known.isEmpty()) {
            return Optional.of("needs a known subnet; set one in the network's ipam.config");
        }
        var subnet = known.get();
        if (!subnet.contains(address) || address.equals(subnet.base()) || address.equals(subnet.broadcast())) {
            return Optional.of("is not a host address of subnet %s; choose one from %s to %s"
                    .formatted(subnet, subnet.first(), subnet.broadcast().plus(-1)));
        }
        return pool.flatMap(NetworkSpec.Pool::gateway)
                .filter(address::equals)
                .map(_ -> "is the network's gateway; choose another address");
    }

    private Optional<String> severalTasks() {
        int tasks = TaskCounts.wanted(after, after.spec(service));
        return tasks > 1
                ? Optional.of(
                        "cannot be shared by %d tasks; run one replica, or remove the address and use the service name"
                                .formatted(tasks))
                : Optional.empty();
    }

    private Optional<String> heldByNode() {
        for (var node : after.nodes()) {
            var hostname = node.description().hostname();
            if (address.equals(network.gateways().get(node.id()))) {
                return Optional.of(inUse("the gateway of node " + hostname));
            }
            var range = network.ranges().get(node.id());
            if (range != null && range.contains(address)) {
                return Optional.of(
                        "is in %s, which node %s uses for standalone containers; choose an address in the lower half of the subnet"
                                .formatted(range, hostname));
            }
        }
        return Optional.empty();
    }

    private Optional<String> heldByService() {
        for (var other : Owners.services(after).toList()) {
            var reason = conflictWithService(other);
            if (reason.isPresent() && isPruned(other)) {
                // Remove the pruned service now to avoid a deadlock: pruning normally waits for the rollout, and the
                // rollout would wait for this address.
                draft.changes.add(new Change.PutService(
                        other.markedForRemoval(draft.context().now())));
            } else if (reason.isPresent()) {
                return reason;
            }
        }
        return Optional.empty();
    }

    private Optional<String> conflictWithService(Service other) {
        if (address.equals(other.addresses().get(network.id())) && !VirtualIps.isReserved(after, other, network.id())) {
            return Optional.of(inUse("the virtual IP of service " + other.name()));
        }
        if (other.id().equals(service.id()) || !runsTasks(service) || !runsTasks(other)) {
            return Optional.empty();
        }
        var spec = after.spec(other);
        if (spec.networks().stream()
                .anyMatch(attachment -> attachment.network().equals(network.name())
                        && attachment.address().equals(Optional.of(address)))) {
            return Optional.of(
                    "is also the ipv4_address of service %s; choose another address".formatted(other.name()));
        }
        // Ignore tasks that are being replaced: they release the address, and it is not allocated to their successors.
        boolean held = after.tasks()
                .of(other.id())
                .values()
                .filter(task -> task.alive() && task.occupiesSlot() && spec.keepsTasksOf(after.spec(task.spec())))
                .anyMatch(task -> task.addresses().contains(new TaskAddress(network.id(), address)));
        return held ? Optional.of(inUse("a task of service " + other.name())) : Optional.empty();
    }

    private boolean runsTasks(Service candidate) {
        return TaskCounts.wanted(after, after.spec(candidate)) > 0;
    }

    private boolean isPruned(Service other) {
        return draft.options().prune()
                && draft.owns(other.stack())
                && draft.planned.stream()
                        .noneMatch(planned -> planned.after().id().equals(other.id()));
    }

    private static String inUse(String holder) {
        return "is in use by " + holder
                + "; choose a free address (stackctl network inspect --verbose lists those in use), or remove the stack and deploy it again";
    }
}
