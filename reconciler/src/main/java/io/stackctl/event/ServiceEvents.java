package io.stackctl.event;

import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.OwningStack;
import io.stackctl.cluster.Progress;
import io.stackctl.cluster.Service;
import io.stackctl.cluster.ServiceId;
import io.stackctl.event.ClusterEvent.Kind;
import io.stackctl.event.ClusterEvents.Scope;
import io.stackctl.spec.Mode;
import io.stackctl.spec.ServiceSpec;
import java.util.ArrayList;

/** Derives the events of a service and its rollouts. */
final class ServiceEvents {
    private ServiceEvents() {}

    static void detect(ClusterEvents events, ServiceId id) {
        var previous = events.before().services().get(id);
        var current = events.after().services().get(id);
        if (current.isEmpty()) {
            previous.ifPresent(removed -> emit(events, events.before(), removed, "remove", ""));
            return;
        }
        var service = current.get();
        var spec = events.after().spec(service);
        if (previous.isEmpty()) {
            emit(events, events.after(), service, "create", spec.container().image());
            return;
        }
        var old = previous.get();
        if (service.removing() && !old.removing()) {
            emit(events, events.after(), service, "removing", "");
        }
        if (!old.version().equals(service.version())) {
            emit(
                    events,
                    events.after(),
                    service,
                    "update",
                    changes(events.before().spec(old), spec));
        }
        if (old.stopped() != service.stopped()) {
            emit(events, events.after(), service, service.stopped() ? "stop" : "start", "");
        }
        if (!old.progress().equals(service.progress())) {
            rollout(events, service);
        }
    }

    private static void rollout(ClusterEvents events, Service service) {
        switch (service.progress()) {
            case Progress.Paused paused -> emit(events, events.after(), service, "paused", paused.why());
            case Progress.RolledBack rolledBack ->
                emit(events, events.after(), service, "rolled-back", rolledBack.why());
            case Progress.Rolling rolling ->
                rolling.why().ifPresent(reason -> emit(events, events.after(), service, "rollback", reason));
            case Progress.Settled _ -> emit(events, events.after(), service, "settled", "");
        }
    }

    /** Summarizes image and replica changes. The diff of the stack's revisions shows the rest. */
    private static String changes(ServiceSpec before, ServiceSpec after) {
        var changes = new ArrayList<String>();
        var image = before.container().image();
        if (!image.equals(after.container().image())) {
            changes.add("image " + image + " -> " + after.container().image());
        }
        if (before.mode() instanceof Mode.Replicated(int from)
                && after.mode() instanceof Mode.Replicated(int to)
                && from != to) {
            changes.add("replicas " + from + " -> " + to);
        }
        return String.join(", ", changes);
    }

    private static void emit(ClusterEvents events, ClusterState state, Service service, String action, String message) {
        var scope = new Scope(OwningStack.of(state, service), service.name(), "");
        events.add(Kind.SERVICE, action, service.id().value(), service.name(), scope, message);
    }
}
