package io.stackctl.reconcile;

import io.stackctl.cluster.Change;
import io.stackctl.cluster.Limits;
import io.stackctl.cluster.Service;
import io.stackctl.release.ReservedSpecs;
import io.stackctl.spec.PortSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;

/** Allocates the published ports of services, assigning a port number where the spec has none. */
final class Ports {
    private record PortKey(PortSpec.Protocol protocol, int number) implements Comparable<PortKey> {
        @Override
        public int compareTo(PortKey other) {
            int byProtocol = protocol.compareTo(other.protocol);
            return byProtocol != 0 ? byProtocol : Integer.compare(number, other.number);
        }
    }

    private Ports() {}

    static void allocate(TickDraft draft, Service service) {
        var spec = draft.spec(service).ports();
        if (spec.equals(service.ports()) && !needNumbers(spec)) {
            return;
        }
        var kept = keepAssigned(spec, service.ports());
        if (needNumbers(kept)) {
            assignNumbers(kept, usedPorts(draft, service));
        }
        if (!kept.equals(service.ports())) {
            draft.put(new Change.PutService(service.withPorts(kept)));
        }
    }

    /** The reason that the service's tasks wait for a published port, or empty if they do not. */
    static Optional<String> waitReason(Service service) {
        return needNumbers(service.ports())
                ? Optional.of("no free published port (" + Limits.DYNAMIC_PORT_FIRST + "-" + Limits.DYNAMIC_PORT_LAST
                        + " are all in use)")
                : Optional.empty();
    }

    private static boolean needNumbers(List<PortSpec> ports) {
        for (PortSpec port : ports) {
            if (needsNumber(port)) {
                return true;
            }
        }
        return false;
    }

    /** Whether the cluster has yet to assign the port number. In host mode, the engine assigns it. */
    private static boolean needsNumber(PortSpec port) {
        return port.mode() == PortSpec.PublishMode.INGRESS && port.published().isEmpty();
    }

    /**
     * Returns the spec's ports, reusing any published port number that was already assigned to the same target port.
     */
    private static List<PortSpec> keepAssigned(List<PortSpec> spec, List<PortSpec> before) {
        if (!needNumbers(spec)) {
            return spec;
        }
        var assigned = new ArrayList<>(before);
        assigned.removeAll(spec);
        var ports = new ArrayList<PortSpec>();
        for (var port : spec) {
            var match = needsNumber(port)
                    ? assigned.stream()
                            .filter(old -> equalExceptNumber(old, port))
                            .findFirst()
                    : Optional.<PortSpec>empty();
            match.ifPresent(assigned::remove);
            ports.add(match.map(old -> port.withPublished(old.published())).orElse(port));
        }
        return ports;
    }

    private static boolean equalExceptNumber(PortSpec old, PortSpec port) {
        return old.published().isPresent()
                && old.target() == port.target()
                && old.protocol() == port.protocol()
                && old.mode() == port.mode()
                && old.hostAddress().equals(port.hostAddress());
    }

    private static SortedSet<PortKey> usedPorts(TickDraft draft, Service except) {
        var taken = new TreeSet<PortKey>();
        for (var service : draft.state().services()) {
            if (!service.id().equals(except.id())) {
                markUsed(service.ports(), taken);
                markUsed(draft.spec(service).ports(), taken);
            }
        }
        ReservedSpecs.reserved(draft.state())
                .forEach(claim -> markUsed(claim.spec().ports(), taken));
        return taken;
    }

    private static void markUsed(List<PortSpec> ports, SortedSet<PortKey> taken) {
        for (var port : ports) {
            port.published().ifPresent(number -> taken.add(new PortKey(port.protocol(), number)));
        }
    }

    private static void assignNumbers(List<PortSpec> ports, SortedSet<PortKey> taken) {
        markUsed(ports, taken);
        for (int i = 0; i < ports.size(); i++) {
            var port = ports.get(i);
            if (!needsNumber(port)) {
                continue;
            }
            for (int number = Limits.DYNAMIC_PORT_FIRST; number <= Limits.DYNAMIC_PORT_LAST; number++) {
                if (taken.add(new PortKey(port.protocol(), number))) {
                    ports.set(i, withNumber(port, number));
                    break;
                }
            }
        }
    }

    private static PortSpec withNumber(PortSpec port, int number) {
        return port.withPublished(Optional.of(number));
    }
}
