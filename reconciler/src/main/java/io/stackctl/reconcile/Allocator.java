package io.stackctl.reconcile;

import io.stackctl.cluster.NetworkId;
import io.stackctl.cluster.Service;
import io.stackctl.cluster.Task;
import io.stackctl.cluster.reason.WaitReason;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * Allocates subnets to networks, published ports and virtual IPs to services, and addresses to tasks before they are
 * scheduled.
 */
final class Allocator implements Stage {
    /** A task that still needs addresses, with its service. */
    private record TaskWithoutAddresses(Service service, Task task) {}

    @Override
    public void run(TickDraft draft) {
        Subnets.allocate(draft);
        VxlanIds.allocate(draft);
        AttachedRanges.allocate(draft);
        var transit = new TransitPorts(draft);
        var withoutAddress = new ArrayList<TaskWithoutAddresses>();
        for (var service : draft.services()) {
            if (!service.removing()) {
                Ports.allocate(draft, service);
                draft.state().services().get(service.id()).ifPresent(transit::allocate);
                collect(draft, service, withoutAddress);
            }
        }
        if (draft.reachedChangeLimit()) {
            // The next tick follows immediately. This tick could only compute changes that no longer fit in its
            // transaction.
            return;
        }
        if (!withoutAddress.isEmpty()) {
            draft.addresses().load(draft.state(), networks(draft, withoutAddress));
            withoutAddress.stream()
                    .takeWhile(_ -> !draft.reachedChangeLimit())
                    .forEach(pending -> allocateAddresses(draft, pending.service(), pending.task()));
        }
        VirtualIpAllocator.allocate(draft);
    }

    private static void collect(TickDraft draft, Service service, List<TaskWithoutAddresses> withoutAddress) {
        for (var slotTasks : draft.slotIndex(service).tasksBySlot()) {
            for (var task : slotTasks.tasks()) {
                if (isUnscheduled(task) && !Addresses.isAllocated(draft, task)) {
                    withoutAddress.add(new TaskWithoutAddresses(service, task));
                }
            }
        }
    }

    static boolean isUnscheduled(Task task) {
        return task.node().isEmpty() && task.occupiesSlot() && task.alive();
    }

    private static SortedSet<NetworkId> networks(TickDraft draft, List<TaskWithoutAddresses> withoutAddress) {
        var ids = new TreeSet<NetworkId>();
        for (var pending : withoutAddress) {
            for (var attachment : draft.spec(pending.task()).networks()) {
                draft.networks().find(attachment.network()).ifPresent(network -> ids.add(network.id()));
            }
        }
        return ids;
    }

    private static void allocateAddresses(TickDraft draft, Service service, Task task) {
        switch (Addresses.allocate(draft, task)) {
            case Addresses.Allocation.Allocated(var changes) -> {
                if (draft.put(changes)) {
                    Addresses.markUsed(draft, changes);
                }
            }
            case Addresses.Allocation.Unavailable(var reason, var network) -> {
                var waitingTask = network.flatMap(id -> holder(draft, service, task, id))
                        .filter(_ -> task.after().isEmpty())
                        .map(old -> task.following(old.id()))
                        .orElse(task)
                        .withWaitReason(new WaitReason.Network(reason));
                if (!waitingTask.equals(task)) {
                    draft.put(waitingTask);
                }
                draft.keepAwake(service);
            }
        }
    }

    /**
     * Returns the older task of the slot that holds an address on the exhausted network. That task must stop first
     * instead of running alongside the new task.
     */
    private static Optional<Task> holder(TickDraft draft, Service service, Task task, NetworkId network) {
        return draft.slotIndex(service).place(task.slot()).stream()
                .flatMap(slotTasks -> slotTasks.occupants().stream())
                .filter(old -> old.creationOrder().compareTo(task.creationOrder()) < 0)
                .filter(old -> old.addresses().stream()
                        .anyMatch(address -> address.network().equals(network)))
                .findFirst();
    }
}
