package io.stackctl.event;

import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.OwningStack;
import io.stackctl.cluster.Progress;
import io.stackctl.cluster.Service;
import io.stackctl.cluster.ServiceId;
import io.stackctl.event.ClusterEvent.Kind;
import io.stackctl.event.ClusterEvents.Place;
import io.stackctl.spec.Mode;
import io.stackctl.spec.ServiceSpec;
import java.util.ArrayList;

/** Derives the events of a service and its rollouts. */
final class ServiceEvents {
    private ServiceEvents() {}

    static void detect(ClusterEvents events, ServiceId id) {
        var was = events.before().services().get(id);
        var is = events.after().services().get(id);
        if (is.isEmpty()) {
            was.ifPresent(gone -> emit(events, events.before(), gone, "remove", ""));
            return;
        }
        var service = is.get();
        var spec = events.after().spec(service);
        if (was.isEmpty()) {
            emit(events, events.after(), service, "create", spec.container().image());
            return;
        }
        var old = was.get();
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
            case Progress.RolledBack back -> emit(events, events.after(), service, "rolled-back", back.why());
            case Progress.Rolling rolling ->
                rolling.why().ifPresent(why -> emit(events, events.after(), service, "rollback", why));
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
        var place = new Place(OwningStack.of(state, service), service.name(), "");
        events.add(Kind.SERVICE, action, service.id().value(), service.name(), place, message);
    }
}
