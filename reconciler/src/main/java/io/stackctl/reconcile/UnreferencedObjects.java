package io.stackctl.reconcile;

import io.stackctl.cluster.Change;
import io.stackctl.cluster.Limits;
import io.stackctl.cluster.Network;
import io.stackctl.cluster.NetworkId;
import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.Service;
import io.stackctl.cluster.ServiceId;
import io.stackctl.cluster.SpecKey;
import io.stackctl.cluster.SpecVersion;
import io.stackctl.cluster.Stack;
import io.stackctl.cluster.StackId;
import io.stackctl.cluster.Task;
import io.stackctl.port.TargetPorts;
import io.stackctl.spec.Ipv4Address;
import io.stackctl.spec.RunOnce;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/** Removes objects that are no longer referenced. */
final class UnreferencedObjects {
    private UnreferencedObjects() {}

    /** Removes specs and former virtual IPs that no service, task or retained stack revision needs. */
    static void removeSpecs(TickDraft draft) {
        var unused = new ArrayList<SpecKey>();
        var kept = new TreeMap<ServiceId, SortedSet<SpecKey>>();
        draft.state().specs().forEach((key, _) -> {
            if (draft.examines(key.service())
                    && !isCurrentOrPrevious(draft, key)
                    && !kept.computeIfAbsent(key.service(), id -> inUse(draft, id))
                            .contains(key)) {
                unused.add(key);
            }
        });
        List<ServiceId> deleted = draft.state().formerVirtualIps().isEmpty()
                ? List.of()
                : draft.state()
                        .formerVirtualIps()
                        .keys()
                        .filter(draft::examines)
                        .toList();
        if (unused.isEmpty() && deleted.isEmpty()) {
            return;
        }
        var revisions = inRevisions(draft);
        for (var key : unused) {
            if (!revisions.contains(key)) {
                draft.put(new Change.RemoveSpec(key));
            }
        }
        for (var id : deleted) {
            SortedSet<SpecKey> from = revisions.tailSet(new SpecKey(id, SpecVersion.FIRST));
            if (from.isEmpty() || !from.first().service().equals(id)) {
                draft.put(new Change.RemoveFormerVirtualIps(id));
            }
        }
    }

    private static boolean isCurrentOrPrevious(TickDraft draft, SpecKey key) {
        Service service = draft.state().services().get(key.service()).orElse(null);
        return service != null
                && (key.version().equals(service.version())
                        || key.version().equals(service.previous().orElse(null)));
    }

    /** The specs that the service's tasks need. */
    private static SortedSet<SpecKey> inUse(TickDraft draft, ServiceId id) {
        var keys = new TreeSet<SpecKey>();
        draft.state().services().get(id).ifPresent(service -> {
            if (!service.ports().isEmpty()) {
                var targets = new TargetPorts(draft.state(), service);
                draft.state()
                        .tasks()
                        .of(id)
                        .values()
                        .filter(Task::alive)
                        .forEach(task -> keys.add(new SpecKey(id, targets.lastVersionOf(task))));
            }
        });
        for (var task : draft.state().tasks().of(id)) {
            keys.add(task.spec());
        }
        return keys;
    }

    private static SortedSet<SpecKey> inRevisions(TickDraft draft) {
        var keys = new TreeSet<SpecKey>();
        for (var stack : draft.state().stacks()) {
            if (!stack.removing()) {
                stack.revisions()
                        .forEach(revision -> keys.addAll(revision.services().values()));
            }
        }
        return keys;
    }

    /** Deletes networks that are being removed once their last task has ended, and the gateways of removed nodes. */
    static void removeNetworks(TickDraft draft) {
        boolean removalPending = false;
        // Use a hash set: it is queried for every gateway, and there are about as many gateways as tasks.
        var nodes = new LinkedHashSet<NodeId>();
        draft.state().nodes().forEach(node -> nodes.add(node.id()));
        for (var network : draft.state().networks()) {
            if (!draft.reconciles(network.stack())) {
                continue;
            }
            var stack = network.stack().flatMap(draft.state().stacks()::get);
            boolean ownerRemoved =
                    network.stack().isPresent() && stack.map(Stack::removing).orElse(true);
            if (network.removing() || ownerRemoved) {
                removalPending = true;
                boolean inUse = draft.state().tasks().addressesByNetwork().contains(network.id());
                boolean ownerHasServices =
                        stack.isPresent() && hasServices(draft, stack.get().id());
                if (!inUse && !(ownerRemoved && ownerHasServices)) {
                    remove(draft, network.id());
                }
            } else if (draft.checksGateways()
                    && !nodes.containsAll(network.gateways().keySet())) {
                dropGateways(draft, network);
            }
        }
        if (removalPending) {
            draft.requestAnotherSweep();
        }
    }

    /** Removes the network and the virtual IPs on it. Changes that do not fit in this tick are left for the next. */
    private static void remove(TickDraft draft, NetworkId network) {
        for (var service : draft.state().services()) {
            if (service.addresses().containsKey(network)
                    && !draft.put(new Change.PutService(service.withoutAddress(network)))) {
                return;
            }
        }
        draft.put(new Change.RemoveNetwork(network));
    }

    private static void dropGateways(TickDraft draft, Network network) {
        SortedMap<NodeId, Ipv4Address> gateways = new TreeMap<>(network.gateways());
        gateways.keySet().removeIf(node -> !draft.state().nodes().contains(node));
        var ranges = new TreeMap<>(network.ranges());
        ranges.keySet().removeIf(node -> !draft.state().nodes().contains(node));
        draft.put(new Change.PutNetwork(
                network.with(gateways, network.lastGiven()).withRanges(ranges)));
    }

    /** Deletes stacks that are being removed, with everything they own, once their last service is gone. */
    static void removeStacks(TickDraft draft) {
        for (var stack : draft.state().stacks()) {
            if (!stack.removing() || !draft.reconciles(stack.id())) {
                continue;
            }
            draft.requestAnotherSweep();
            var owner = Optional.of(stack.id());
            boolean hasNetworks = draft.state()
                    .networks()
                    .values()
                    .anyMatch(network -> network.stack().equals(owner));
            if (hasNetworks || hasServices(draft, stack.id())) {
                continue;
            }
            var changes = new ArrayList<Change>();
            changes.add(new Change.RemoveStack(stack.id()));
            for (var secret : draft.state().secrets()) {
                if (secret.stack().equals(owner)) {
                    changes.add(new Change.RemoveSecret(secret.id()));
                }
            }
            for (var config : draft.state().configs()) {
                if (config.stack().equals(owner)) {
                    changes.add(new Change.RemoveConfig(config.id()));
                }
            }
            draft.put(changes);
        }
    }

    private static boolean hasServices(TickDraft draft, StackId stack) {
        for (var service : draft.state().services()) {
            if (service.stack().equals(Optional.of(stack))) {
                return true;
            }
        }
        return false;
    }

    /**
     * Removes temporary and stack-owned secrets and configs that no retained revision or spec references. Waits for a
     * grace period, because a deploy or a run may be about to use them.
     */
    static void removeSecretsAndConfigs(TickDraft draft) {
        var references = new References(draft);
        for (var secret : draft.state().secrets()) {
            if ((secret.stack().isPresent() || secret.labels().containsKey(RunOnce.TEMPORARY_LABEL))
                    && draft.reconciles(secret.stack())
                    && isOldEnough(draft, secret.createdAt())
                    && !references.contains(secret)) {
                draft.put(new Change.RemoveSecret(secret.id()));
            }
        }
        for (var config : draft.state().configs()) {
            if ((config.stack().isPresent() || config.labels().containsKey(RunOnce.TEMPORARY_LABEL))
                    && draft.reconciles(config.stack())
                    && isOldEnough(draft, config.createdAt())
                    && !references.contains(config)) {
                draft.put(new Change.RemoveConfig(config.id()));
            }
        }
    }

    private static boolean isOldEnough(TickDraft draft, Instant createdAt) {
        var when = createdAt.plus(Limits.UNUSED_CONTENT_AGE);
        if (draft.now().isBefore(when)) {
            draft.wakeAt(when);
            return false;
        }
        return true;
    }

    /** Removes request results that no client will retry. */
    static void expireRequestResults(TickDraft draft) {
        var results = draft.state().requests();
        RequestExpiry.expiredThrough(results, draft.now())
                .ifPresent(through -> draft.put(new Change.RemoveRequestResults(through)));
        RequestExpiry.nextExpiry(draft.state().requests()).ifPresent(draft::wakeAt);
    }
}
