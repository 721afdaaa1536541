package io.stackctl.policy;

import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Network;
import io.stackctl.cluster.OwningStack;
import io.stackctl.cluster.Service;
import io.stackctl.cluster.Stack;
import io.stackctl.cluster.StoredConfig;
import io.stackctl.cluster.StoredSecret;
import io.stackctl.spec.MountSpec;
import io.stackctl.spec.Namespace;
import java.util.function.Predicate;

/** Decides whether an object belongs to one of a caller's stacks. */
record Ownership(ClusterState state, Predicate<String> permitted) {
    boolean owns(Service service) {
        return permitted.test(OwningStack.of(state, service));
    }

    boolean owns(Network network) {
        return permitted.test(OwningStack.of(state, network));
    }

    boolean owns(StoredSecret secret) {
        return permitted.test(OwningStack.of(state, secret));
    }

    boolean owns(StoredConfig config) {
        return permitted.test(OwningStack.of(state, config));
    }

    /** Volumes have no record of their owner, so the name decides: {@code shop_admin_data} belongs to {@code shop_admin} if it exists, and else to {@code shop}. */
    boolean ownsVolume(String name) {
        int placeholder = name.indexOf(HostAccess.PLACEHOLDER);
        var fixed = placeholder < 0 ? name : name.substring(0, placeholder);
        int end = fixed.lastIndexOf('_');
        while (end > 0 && !permitted.test(fixed.substring(0, end))) {
            end = fixed.lastIndexOf('_', end - 1);
        }
        int ownLength = end;
        return ownLength > 0
                && state.stacks()
                        .values()
                        .map(Stack::name)
                        .filter(stack -> stack.length() > ownLength && !permitted.test(stack))
                        .map(stack -> stack + "_")
                        .noneMatch(prefix -> fixed.startsWith(prefix) || (placeholder >= 0 && prefix.startsWith(fixed)))
                && !declaredByOthers(name);
    }

    /** Another stack may have chosen the name with {@code name:}. A stack that only mounts it as external puts no label on it. */
    private boolean declaredByOthers(String name) {
        return state.services()
                .values()
                .filter(service -> !owns(service))
                .flatMap(service -> state.spec(service).container().mounts().stream())
                .anyMatch(mount -> mount instanceof MountSpec.Volume volume
                        && volume.name().filter(name::equals).isPresent()
                        && volume.labels().containsKey(Namespace.LABEL));
    }
}
