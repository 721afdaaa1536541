package io.stackctl.reconcile;

import io.stackctl.cluster.Change;
import io.stackctl.cluster.Network;
import io.stackctl.cluster.NetworkId;
import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.Task;
import io.stackctl.cluster.TaskAddress;
import io.stackctl.spec.Ipv4Address;
import io.stackctl.spec.NetworkAttachment;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;

/** Allocates the addresses of tasks and of node gateways on cluster networks. */
final class Addresses {
    /** The result of an allocation: the changes to apply together, or the reason that it is not possible now. */
    sealed interface Allocation {
        record Allocated(List<Change> changes) implements Allocation {}

        /** {@code network} is the network that has no available address, if that is the reason. */
        record Unavailable(String reason, Optional<NetworkId> network) implements Allocation {}
    }

    private Addresses() {}

    /** Whether the task has an address on each network of its spec. */
    static boolean isAllocated(TickDraft draft, Task task) {
        for (var attachment : draft.spec(task).networks()) {
            if (!draft.networks().needsNoAddress(attachment)
                    && addressOn(draft, task, attachment).isEmpty()) {
                return false;
            }
        }
        return true;
    }

    /** Whether the new task can get its addresses only after the old task releases its own. */
    static boolean mustWaitFor(TickDraft draft, Task next, Task old) {
        for (var attachment : draft.spec(next).networks()) {
            var network = draft.networks().find(attachment.network());
            if (network.isPresent()
                    && addressOn(draft, next, attachment).isEmpty()
                    && old.addresses().stream()
                            .anyMatch(taskAddress ->
                                    taskAddress.network().equals(network.get().id()))) {
                return true;
            }
        }
        return false;
    }

    private static Optional<TaskAddress> addressOn(TickDraft draft, Task task, NetworkAttachment attachment) {
        var network = draft.networks().find(attachment.network());
        for (var taskAddress : task.addresses()) {
            if (network.isPresent() && network.get().id().equals(taskAddress.network())) {
                return Optional.of(taskAddress);
            }
        }
        return Optional.empty();
    }

    /** Allocates the task's missing addresses, on all networks or on none. */
    static Allocation allocate(TickDraft draft, Task task) {
        var addresses = new ArrayList<TaskAddress>();
        var touched = new TreeMap<NetworkId, Network>();
        for (var attachment : draft.spec(task).networks()) {
            if (draft.networks().needsNoAddress(attachment)) {
                continue;
            }
            var found = draft.networks().find(attachment.network());
            if (found.isEmpty()) {
                return new Allocation.Unavailable(
                        "network " + attachment.network() + " does not exist", Optional.empty());
            }
            var network = touched.getOrDefault(found.get().id(), found.get());
            var existing = addressOn(draft, task, attachment);
            if (existing.isPresent()) {
                addresses.add(existing.get());
                continue;
            }
            var address = pick(draft, network, attachment.address());
            if (address.isEmpty()) {
                return unavailable(draft, network, attachment.address());
            }
            addresses.add(new TaskAddress(network.id(), address.get()));
            if (attachment.address().isEmpty()) {
                touched.put(network.id(), network.with(network.gateways(), address));
            }
        }
        var changes = new ArrayList<Change>();
        changes.add(new Change.PutTask(task.addressed(addresses)));
        touched.values().forEach(network -> changes.add(new Change.PutNetwork(network)));
        return new Allocation.Allocated(changes);
    }

    /** Allocates a gateway for the node on each of the task's networks where it has none. */
    static Allocation allocateGateways(TickDraft draft, Task task, NodeId node) {
        var changes = new ArrayList<Change>();
        for (var taskAddress : task.addresses()) {
            var network = draft.state().networks().get(taskAddress.network()).orElseThrow();
            if (network.gateways().containsKey(node)) {
                continue;
            }
            draft.addresses().load(draft.state(), List.of(network.id()));
            var reserved = AddressUsage.reservedGateway(network);
            var address = ReservedAddresses.reclaimFor(
                    draft, network, () -> draft.addresses().gateway(network));
            if (address.isEmpty()) {
                return new Allocation.Unavailable(exhaustedMessage(draft, network), Optional.of(network.id()));
            }
            var gateways = new TreeMap<>(network.gateways());
            gateways.put(node, address.get());
            var last = address.get().equals(reserved) ? network.lastGiven() : address;
            changes.add(new Change.PutNetwork(network.with(gateways, last)));
        }
        return new Allocation.Allocated(changes);
    }

    private static Optional<Ipv4Address> pick(TickDraft draft, Network network, Optional<Ipv4Address> fixed) {
        if (network.subnet().isEmpty()) {
            return Optional.empty();
        }
        draft.addresses().load(draft.state(), List.of(network.id()));
        return ReservedAddresses.reclaimFor(
                draft,
                network,
                reserved -> fixed.map(reserved::equals).orElse(true),
                () -> fixed.isPresent()
                        ? fixed.filter(address -> draft.addresses().isFree(network, address))
                        : draft.addresses().next(network));
    }

    private static Allocation unavailable(TickDraft draft, Network network, Optional<Ipv4Address> fixed) {
        if (network.subnet().isEmpty()) {
            return new Allocation.Unavailable(
                    "network " + network.name() + " has no subnet yet: " + Subnets.waitReason(draft.state(), network),
                    Optional.empty());
        }
        var subnet = network.subnet().get();
        if (fixed.isPresent() && !subnet.contains(fixed.get())) {
            return new Allocation.Unavailable(
                    "address " + fixed.get() + " is not in network " + network.name() + " (" + subnet + ")",
                    Optional.empty());
        }
        var reason = fixed.map(address -> "address " + address + " of network " + network.name() + " is in use")
                .orElseGet(() -> exhaustedMessage(draft, network));
        return new Allocation.Unavailable(reason, Optional.of(network.id()));
    }

    private static String exhaustedMessage(TickDraft draft, Network network) {
        return "no free address in network " + network.name() + " ("
                + network.subnet().orElseThrow() + ": " + draft.addresses().count(network) + " in use)";
    }

    /** Records the addresses from {@link #allocate} in the tick's {@link AddressUsage}. */
    static void markUsed(TickDraft draft, List<Change> changes) {
        for (var change : changes) {
            if (change instanceof Change.PutTask(var task)) {
                for (var taskAddress : task.addresses()) {
                    var network =
                            draft.state().networks().get(taskAddress.network()).orElseThrow();
                    draft.addresses().markUsed(network, taskAddress.address());
                }
            }
        }
    }

    /** Records the addresses from {@link #allocateGateways} in the tick's {@link AddressUsage}. */
    static void markGatewaysUsed(TickDraft draft, List<Change> changes, NodeId node) {
        for (var change : changes) {
            if (change instanceof Change.PutNetwork(var network)) {
                draft.addresses()
                        .markUsed(
                                network,
                                Objects.requireNonNull(network.gateways().get(node)));
            }
        }
    }
}
