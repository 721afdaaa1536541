package io.stackctl.outage;

import io.stackctl.outage.Outage.Kind;
import io.stackctl.outage.Outage.Remedy;
import io.stackctl.spec.PortSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** Finds the published ports that a service keeps, but that lose requests although other tasks are serving. */
final class PortOutages {
    private PortOutages() {}

    /** {@code stopsTasks} says whether the rehearsal stopped a task that is serving now. */
    static List<Outage> of(ServiceVersion old, ServiceVersion next, boolean stopsTasks) {
        if (!stopsTasks && old.ports().equals(next.ports())) {
            return List.of();
        }
        Set<Integer> leftTargets = stopsTasks ? leftTargets(old, next) : new TreeSet<>();
        var released = new ArrayList<String>();
        var switched = new ArrayList<String>();
        var moved = new ArrayList<String>();
        for (Address.Port address : old.publishedPorts()) {
            Optional<PortSpec> kept = next.counterpart(address);
            if (kept.isEmpty()) {
                continue;
            }
            PortSpec port = address.port();
            if (port.mode() != kept.get().mode() || (stopsTasks && port.mode() == PortSpec.PublishMode.HOST)) {
                released.add(address.text());
            }
            if (port.proxyProtocol() != kept.get().proxyProtocol()) {
                switched.add(address.text());
            }
            if (leftTargets.contains(port.target())) {
                moved.add(port.target() + "/" + port.protocol().text());
            }
        }
        String name = old.shortName();
        return List.of(
                        Outage.of(name, Kind.HOST_PORT, released),
                        Outage.of(name, Kind.PROXY_PROTOCOL, switched).avoidedBy(Remedy.SECOND_PORT),
                        Outage.of(
                                        name,
                                        Kind.TARGET_MOVED,
                                        moved.stream().distinct().toList())
                                .avoidedBy(Remedy.LISTEN_ON_BOTH))
                .stream()
                .filter(outage -> !outage.addresses().isEmpty())
                .toList();
    }

    /** The targets are all that a file says about where its program listens. */
    private static Set<Integer> leftTargets(ServiceVersion old, ServiceVersion next) {
        var targets = new TreeSet<Integer>();
        if (!old.spec().networks().isEmpty() && !next.spec().keepsTasksOf(old.spec())) {
            old.ports().forEach(port -> targets.add(port.target()));
            next.ports().forEach(port -> targets.remove(port.target()));
        }
        return targets;
    }
}
