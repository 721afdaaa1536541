package io.stackctl.event;

import io.stackctl.cluster.Change;
import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.LocalVolume;
import io.stackctl.cluster.Node;
import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.OwningStack;
import io.stackctl.cluster.Quarantine;
import io.stackctl.cluster.Service;
import io.stackctl.cluster.ServiceId;
import io.stackctl.cluster.StackId;
import io.stackctl.cluster.StandbyState;
import io.stackctl.cluster.SyncLag;
import io.stackctl.cluster.Transaction;
import io.stackctl.cluster.Workload;
import io.stackctl.event.ClusterEvent.Kind;
import io.stackctl.standby.StandbyText;
import io.stackctl.volume.VolumeUsers;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.TreeSet;

/** Derives human-readable events from a transaction by comparing each changed object with its previous state. */
public final class ClusterEvents {
    private final ClusterState before;
    private final ClusterState after;
    private final Instant at;
    private final TreeSet<String> visited = new TreeSet<>();
    private final List<ClusterEvent> events = new ArrayList<>();

    /** Who requested the change that is being examined. */
    private String caller = "";

    private ClusterEvents(ClusterState before, ClusterState after, Instant at) {
        this.before = before;
        this.after = after;
        this.at = at;
    }

    public static List<ClusterEvent> of(ClusterState before, ClusterState after, Instant at, List<Change> changes) {
        var events = new ClusterEvents(before, after, at);
        changes.forEach(events::detect);
        return List.copyOf(events.events);
    }

    /** Derives the events of a transaction, and attributes each event to the caller who requested its change. */
    public static List<ClusterEvent> of(ClusterState before, ClusterState after, Transaction transaction) {
        var events = new ClusterEvents(before, after, transaction.at());
        for (int i = 0; i < transaction.changes().size(); i++) {
            events.caller = transaction.caller(i);
            events.detect(transaction.changes().get(i));
        }
        return List.copyOf(events.events);
    }

    private void detect(Change change) {
        switch (change) {
            case Change.PutNode(var node) -> node(node.id());
            case Change.RemoveNode(var id) -> node(id);
            case Change.PutStack(var stack) -> stack(stack.id());
            case Change.RemoveStack(var id) -> stack(id);
            case Change.PutService(var service) -> service(service.id());
            case Change.RemoveService(var id) -> service(id);
            case Change.PutTask(var task) -> {
                if (isFirstVisit("task", task.id().value())) {
                    TaskEvents.detect(this, task.key());
                }
            }
            case Change.PutNetwork(var network) ->
                created(
                        Kind.NETWORK,
                        network.id().value(),
                        network.name(),
                        OwningStack.of(after, network),
                        before.networks().contains(network.id()));
            case Change.RemoveNetwork(var id) ->
                before.networks()
                        .get(id)
                        .ifPresent(removed ->
                                removed(Kind.NETWORK, id.value(), removed.name(), OwningStack.of(before, removed)));
            case Change.PutSecret(var secret) ->
                created(
                        Kind.SECRET,
                        secret.id().value(),
                        secret.name(),
                        OwningStack.of(after, secret),
                        before.secrets().contains(secret.id()));
            case Change.RemoveSecret(var id) ->
                before.secrets()
                        .get(id)
                        .ifPresent(removed ->
                                removed(Kind.SECRET, id.value(), removed.name(), OwningStack.of(before, removed)));
            case Change.PutConfig(var config) ->
                created(
                        Kind.CONFIG,
                        config.id().value(),
                        config.name(),
                        OwningStack.of(after, config),
                        before.configs().contains(config.id()));
            case Change.RemoveConfig(var id) ->
                before.configs()
                        .get(id)
                        .ifPresent(removed ->
                                removed(Kind.CONFIG, id.value(), removed.name(), OwningStack.of(before, removed)));
            case Change.PutQuarantine(var quarantine) -> quarantine(quarantine.workload());
            case Change.RemoveQuarantine(var workload) -> quarantine(workload);
            case Change.NoteUse(var task, var use, var user) -> TaskEvents.recordAccess(this, task, use, user);
            case Change.PutVolume(var volume) -> failover(volume);
            case Change.PutSettings _,
                    Change.PutTrust _,
                    Change.PutSpec _,
                    Change.RemoveSpec _,
                    Change.RemoveTask _,
                    Change.PutLogins _,
                    Change.RemoveLogins _,
                    Change.RemoveVolume _,
                    Change.PutImage _,
                    Change.RemoveImage _,
                    Change.PutWebhook _,
                    Change.RemoveWebhook _,
                    Change.PutBackupRepository _,
                    Change.RemoveBackupRepository _,
                    Change.PutBackupStatus _,
                    Change.RemoveBackupStatus _,
                    Change.PutReplicaFiles _,
                    Change.RemoveReplicaFiles _,
                    Change.PutDeployRecord _,
                    Change.RemoveDeployRecord _,
                    Change.PutAcceptedCommand _,
                    Change.RemoveAcceptedCommand _,
                    Change.PutFormerVirtualIps _,
                    Change.RemoveFormerVirtualIps _,
                    Change.PutRequestResult _,
                    Change.RemoveRequestResults _ -> {
                // These changes are covered by other events or are of no interest to users.
            }
        }
    }

    /** Whether the object has not been examined yet. A transaction may write the same object several times. */
    private boolean isFirstVisit(String type, String id) {
        return visited.add(type + " " + id);
    }

    ClusterState before() {
        return before;
    }

    ClusterState after() {
        return after;
    }

    void add(Kind type, String action, String id, String name, Scope scope, String message) {
        events.add(new ClusterEvent(
                after.revision(),
                events.size(),
                at,
                type,
                action,
                id,
                name,
                scope.stack(),
                scope.service(),
                scope.node(),
                message,
                caller));
    }

    /** The stack, service and node that an event relates to. Each is an empty string if it does not apply. */
    record Scope(String stack, String service, String node) {}

    private void created(Kind type, String id, String name, String stack, boolean existed) {
        if (!existed && isFirstVisit(type.name(), id)) {
            add(type, "create", id, name, new Scope(stack, "", ""), "");
        }
    }

    private void removed(Kind type, String id, String name, String stack) {
        add(type, "remove", id, name, new Scope(stack, "", ""), "");
    }

    private void quarantine(Workload workload) {
        var previous = before.quarantines().get(workload);
        var current = after.quarantines().get(workload);
        if (!previous.equals(current) && isFirstVisit("quarantine " + workload.kind(), workload.key())) {
            current.ifPresentOrElse(
                    started -> emit(started, "quarantine", started.reason()),
                    () -> previous.ifPresent(lifted -> emit(lifted, "unquarantine", "")));
        }
    }

    private void emit(Quarantine quarantine, String action, String message) {
        var name = quarantine.name();
        switch (quarantine.workload()) {
            case Workload.OfStack(var id) ->
                add(Kind.STACK, action, id.value(), name, new Scope(name, "", ""), message);
            case Workload.OfService(var id) ->
                add(Kind.SERVICE, action, id.value(), name, new Scope("", name, ""), message);
        }
    }

    /** An event of the volume's services, because released clients reject an unknown type of object. */
    private void failover(LocalVolume volume) {
        Optional<StandbyState.Failover> failover = lastFailover(volume);
        if (failover.isEmpty()
                || failover.equals(before.volumes().get(volume.name()).flatMap(ClusterEvents::lastFailover))
                || !isFirstVisit("volume", volume.name())) {
            return;
        }
        List<String> users = VolumeUsers.of(after).names(volume.name());
        String node = hostname(after, Optional.of(new NodeId(failover.get().to())));
        String message = StandbyText.failover(after, volume.name(), failover.get());
        for (Service service : after.services()) {
            if (!service.removing() && users.contains(service.name())) {
                var scope = new Scope(OwningStack.of(after, service), service.name(), node);
                add(Kind.SERVICE, "failover", service.id().value(), service.name(), scope, message);
            }
        }
    }

    private static Optional<StandbyState.Failover> lastFailover(LocalVolume volume) {
        return volume.standby().flatMap(StandbyState::lastFailover);
    }

    private void stack(StackId id) {
        if (isFirstVisit("stack", id.value())) {
            StackEvents.detect(this, id);
        }
    }

    private void service(ServiceId id) {
        if (isFirstVisit("service", id.value())) {
            ServiceEvents.detect(this, id);
        }
    }

    private void node(NodeId id) {
        if (!isFirstVisit("node", id.value())) {
            return;
        }
        var previous = before.nodes().get(id);
        var current = after.nodes().get(id);
        if (current.isEmpty()) {
            previous.ifPresent(removed -> emit(removed, "remove", ""));
            return;
        }
        var node = current.get();
        if (previous.isEmpty()) {
            emit(node, "join", "as " + lowerCase(node.role()));
            return;
        }
        var old = previous.get();
        if (old.status().state() != node.status().state()) {
            emit(node, lowerCase(node.status().state()), SyncLag.statusMessage(node));
        } else if (SyncLag.of(old) != SyncLag.of(node)) {
            var message = SyncLag.statusMessage(node);
            emit(node, "update", message.isEmpty() ? "back in sync" : message);
        }
        if (old.role() != node.role()) {
            emit(node, "update", "role " + lowerCase(old.role()) + " -> " + lowerCase(node.role()));
        }
        if (old.availability() != node.availability()) {
            emit(
                    node,
                    "update",
                    "availability " + lowerCase(old.availability()) + " -> " + lowerCase(node.availability()));
        }
        if (!old.labels().equals(node.labels())) {
            emit(node, "update", "labels");
        }
        old.conditions().stream()
                .filter(condition -> !node.has(condition.kind()))
                .forEach(ended -> emit(node, "condition-cleared", ended.kind().label()));
        node.conditions().stream()
                .filter(condition -> !old.has(condition.kind()))
                .forEach(started -> emit(node, "condition", started.text()));
    }

    private void emit(Node node, String action, String message) {
        var name = node.description().hostname();
        add(Kind.NODE, action, node.id().value(), name, new Scope("", "", name), message);
    }

    static String lowerCase(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT);
    }

    static String hostname(ClusterState state, Optional<NodeId> node) {
        return node.map(id -> state.nodes()
                        .get(id)
                        .map(known -> known.description().hostname())
                        .orElse(id.value()))
                .orElse("");
    }
}
