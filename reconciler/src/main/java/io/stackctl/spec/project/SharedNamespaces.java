package io.stackctl.spec.project;

import io.stackctl.spec.Immutable;
import io.stackctl.spec.Namespace;
import io.stackctl.spec.NetworkAttachment;
import io.stackctl.spec.ServiceSpec;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The Linux namespaces (network, PID, IPC) that a service's containers join instead of having their own. They belong to
 * the container of another service in the same stack, called the owner. Container labels declare them, so a change
 * replaces the tasks, and a one-off task inherits them.
 */
public final class SharedNamespaces {

    private static final String PREFIX = "io.stackctl.join.";

    /** A namespace that can be joined. */
    public enum Kind {
        NETWORK,
        PID,
        IPC;

        /** The container label whose value is the owner's name within the stack. */
        public String label() {
            return PREFIX + name().toLowerCase(Locale.ROOT);
        }

        /** The compose key. */
        public String key() {
            return this == NETWORK ? "network_mode" : name().toLowerCase(Locale.ROOT);
        }
    }

    private SharedNamespaces() {}

    /**
     * Maps each joined namespace to the full name of the service that owns it. The network namespace is joined only if
     * the service is attached to no network but {@code none}.
     */
    public static SortedMap<Kind, String> of(ServiceSpec spec) {
        var labels = spec.container().labels();
        if (labels.subMap(PREFIX, PREFIX + Character.MAX_VALUE).isEmpty()) {
            return Immutable.emptyMap();
        }
        var owners = new TreeMap<Kind, String>();
        for (var kind : Kind.values()) {
            Optional.ofNullable(labels.get(kind.label()))
                    .filter(_ -> kind != Kind.NETWORK || hasNoNetwork(spec))
                    .flatMap(owner -> Namespace.of(spec).map(stack -> stack + "_" + owner))
                    .ifPresent(owner -> owners.put(kind, owner));
        }
        return Immutable.sorted((Map<Kind, String>) owners);
    }

    /** The full names of the services whose namespaces this service joins. */
    public static SortedSet<String> owners(ServiceSpec spec) {
        return new TreeSet<>(of(spec).values());
    }

    /**
     * Whether {@code spec} joins a namespace of {@code owner}. The stacks are compared too, because a service of
     * another stack could have the same full name.
     */
    public static boolean joins(ServiceSpec spec, ServiceSpec owner) {
        return of(spec).containsValue(owner.name()) && Namespace.of(spec).equals(Namespace.of(owner));
    }

    private static boolean hasNoNetwork(ServiceSpec spec) {
        return spec.networks().stream().map(NetworkAttachment::network).toList().equals(List.of("none"));
    }
}
