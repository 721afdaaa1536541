package io.stackctl.policy;

import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Network;
import io.stackctl.cluster.OwningStack;
import io.stackctl.cluster.Service;
import io.stackctl.cluster.Stack;
import io.stackctl.cluster.StoredConfig;
import io.stackctl.cluster.StoredSecret;
import io.stackctl.spec.AnonymousVolumes;
import io.stackctl.spec.MountSpec;
import io.stackctl.spec.Namespace;
import io.stackctl.spec.ServiceSpec;
import java.util.Comparator;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Decides whether an object or a name belongs to one of a caller's stacks. The longest stack name decides: {@code shop_admin_data}
 * belongs to {@code shop_admin} if that stack exists, and else to {@code shop}.
 */
record Ownership(ClusterState state, Predicate<String> isCallerStack) {
    boolean owns(Service service) {
        return isCallerStack.test(OwningStack.of(state, service));
    }

    boolean owns(Network network) {
        return isCallerStack.test(OwningStack.of(state, network));
    }

    boolean owns(StoredSecret secret) {
        return isCallerStack.test(OwningStack.of(state, secret));
    }

    boolean owns(StoredConfig config) {
        return isCallerStack.test(OwningStack.of(state, config));
    }

    /** The length of the longest permitted stack name that the name starts with, followed by an underscore; 0 for none. */
    static int prefixLength(String name, Predicate<String> isCallerStack) {
        int end = name.lastIndexOf('_');
        while (end > 0 && !isCallerStack.test(name.substring(0, end))) {
            end = name.lastIndexOf('_', end - 1);
        }
        return Math.max(end, 0);
    }

    boolean hasOwnPrefix(String name) {
        return prefixLength(name, isCallerStack) > 0;
    }

    /**
     * Returns the existing stack, other than the caller's, that a name belongs to. The comparison ignores case, as DNS
     * does.
     */
    Optional<String> outsideStackOf(String name) {
        return outsideStacksLongerThan(prefixLength(name, isCallerStack))
                .filter(stack -> name.regionMatches(true, 0, stack + "_", 0, stack.length() + 1))
                .max(Comparator.comparingInt(String::length));
    }

    Stream<String> outsideStacksLongerThan(int length) {
        return state.stacks()
                .values()
                .map(Stack::name)
                .filter(stack -> stack.length() > length && !isCallerStack.test(stack));
    }

    Stream<Service> outsideServices() {
        return state.services().values().filter(service -> !owns(service));
    }

    /**
     * Whether every expansion of the name is a volume of the caller. A stack keeps the volumes that it declared before a stack with a
     * longer name appeared.
     */
    boolean ownsVolume(NamePattern name, Ownership before) {
        int ownLength = prefixLength(name.fixedPrefix(), isCallerStack);
        return ownLength > 0
                && (outsideStacksLongerThan(ownLength)
                                .noneMatch(stack -> name.overlaps(NamePattern.startingWith(stack + "_")))
                        || (!name.opaque()
                                && before.declaredVolumeNames(
                                                before.state.services().values().filter(before::owns))
                                        .anyMatch(name::equals)))
                && declaredVolumeNames(outsideServices()).noneMatch(other -> conflictsWith(name, other))
                && !recordedAsOutside(name);
    }

    /**
     * Whether a matching volume is recorded as owned by a stack that is not the caller's. That record, like the data,
     * remains after the stack is removed.
     */
    private boolean recordedAsOutside(NamePattern name) {
        return state.volumes()
                .values()
                .filter(volume -> volume.name().startsWith(name.fixedPrefix()))
                .filter(volume -> volume.owner()
                        .filter(stack -> !stack.isEmpty() && !isCallerStack.test(stack))
                        .isPresent())
                .anyMatch(volume -> name.overlaps(NamePattern.literal(volume.name())));
    }

    /**
     * Whether another spec's volume name can expand to the same text. A template that is not limited to the caller's
     * prefixes does not count, because it would conflict with every name; the node checks the owner of such a volume by
     * its stack label instead.
     */
    boolean conflictsWith(NamePattern own, NamePattern other) {
        return own.overlaps(other) && hasOwnPrefix(other.fixedPrefix());
    }

    /**
     * Returns the names of the volumes that the services' stacks declare as their own. These are recognized by the
     * stack label, which external volumes lack, because {@code name:} can give a volume any name.
     */
    private Stream<NamePattern> declaredVolumeNames(Stream<Service> services) {
        return services.map(state::spec)
                .flatMap(spec -> namedVolumes(spec)
                        .filter(volume -> volume.labels().containsKey(Namespace.LABEL))
                        .map(volume -> NamePattern.of(volume.name().orElseThrow(), spec)));
    }

    static Stream<MountSpec.Volume> namedVolumes(ServiceSpec spec) {
        return AnonymousVolumes.mounts(spec).stream()
                .flatMap(mount -> mount instanceof MountSpec.Volume volume
                                && volume.name().isPresent()
                        ? Stream.of(volume)
                        : Stream.empty());
    }
}
