package io.stackctl.release;

import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Service;
import io.stackctl.cluster.ServiceId;
import io.stackctl.cluster.SpecVersion;
import io.stackctl.cluster.Stack;
import io.stackctl.cluster.StackId;
import io.stackctl.cluster.StackRevision;

/**
 * A stack or a service as a person saw it when they chose an action. It has the object's ID, because one that is removed and
 * created again starts with the same numbers. The name is only for messages.
 */
public sealed interface SeenVersion {
    /** Whether the object still exists and is as it was seen. The progress of its tasks does not count. */
    boolean isCurrentIn(ClusterState state);

    /** Says that the object has changed. It reveals nothing that the client did not send. */
    String describeChange();

    static OfStack of(Stack stack) {
        return new OfStack(
                stack.name(),
                stack.id(),
                stack.current().map(StackRevision::number).orElse(0L));
    }

    static OfService of(Service service) {
        return new OfService(service.name(), service.id(), service.version(), service.stopped());
    }

    /** {@code revision} is 0 for a stack that has none. */
    record OfStack(String name, StackId id, long revision) implements SeenVersion {
        @Override
        public boolean isCurrentIn(ClusterState state) {
            return state.stacks()
                    .get(id)
                    .filter(stack -> !stack.removing() && equals(of(stack)))
                    .isPresent();
        }

        @Override
        public String describeChange() {
            return "stack " + name + " has changed since you saw its revision " + revision;
        }
    }

    /** Scaling, updating or stopping a service creates no revision of its stack, so the service has a version of its own. */
    record OfService(String name, ServiceId id, SpecVersion version, boolean stopped) implements SeenVersion {
        @Override
        public boolean isCurrentIn(ClusterState state) {
            return state.services()
                    .get(id)
                    .filter(service -> !service.removing() && equals(of(service)))
                    .isPresent();
        }

        @Override
        public String describeChange() {
            return "service " + name + " has changed since you saw it";
        }
    }
}
