package io.stackctl.reconcile;

import io.stackctl.cluster.Change;
import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Service;
import io.stackctl.cluster.TransitPort;
import io.stackctl.spec.PortSpec;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * Allocates the port numbers that nodes use to forward routing mesh traffic to each other. An instance lasts for one
 * tick.
 */
final class TransitPorts {
    private static final int COUNT = TransitPort.LAST - TransitPort.FIRST + 1;

    private final TickDraft draft;
    private Optional<SortedSet<Integer>> taken = Optional.empty();

    /** Where the search for a free number continues: all numbers before it are taken. */
    private int searchOffset;

    TransitPorts(TickDraft draft) {
        this.draft = draft;
    }

    /**
     * Allocates a forwarding port number for each of the service's ingress ports. The number does not change for as
     * long as the service publishes the port.
     */
    void allocate(Service service) {
        if (draft.reachedChangeLimit()
                || (service.ports().isEmpty() && service.transit().isEmpty())) {
            return;
        }
        var kept = new ArrayList<TransitPort>();
        var missing = new ArrayList<PortSpec>();
        var existing = TransitPort.lookup(service.transit());
        var seen = new TreeSet<String>();
        for (var port : service.ports()) {
            if (port.mode() != PortSpec.PublishMode.INGRESS || port.published().isEmpty()) {
                continue;
            }
            if (seen.add(port.published() + "/" + port.protocol() + "/" + port.hostAddress())) {
                existing.apply(port).ifPresentOrElse(kept::add, () -> missing.add(port));
            }
        }
        Set<TransitPort> released = new LinkedHashSet<>(missing.isEmpty() ? List.of() : service.transit());
        kept.forEach(released::remove);
        for (var port : missing) {
            takeOver(released, port)
                    .or(this::reserveNumber)
                    .ifPresentOrElse(
                            number -> kept.add(new TransitPort(
                                    number, port.published().orElseThrow(), port.protocol(), port.hostAddress())),
                            () -> draft.keepAwake(service));
        }
        if (!kept.equals(service.transit())) {
            draft.put(new Change.PutService(service.withTransit(kept)));
        }
    }

    /**
     * A port keeps its number when only its host address changes. Nodes apply the change at different times, and would
     * refuse each other's connections while their numbers differ.
     */
    private static Optional<Integer> takeOver(Set<TransitPort> released, PortSpec port) {
        Optional<TransitPort> previous = released.stream()
                .filter(old -> old.published() == port.published().orElseThrow() && old.protocol() == port.protocol())
                .findFirst();
        previous.ifPresent(released::remove);
        return previous.map(TransitPort::number);
    }

    private static SortedSet<Integer> taken(ClusterState state) {
        var taken = new TreeSet<Integer>();
        for (var service : state.services()) {
            service.transit().forEach(port -> taken.add(port.number()));
        }
        return taken;
    }

    /**
     * Reserves and returns a free number. The search starts at an offset given by the cluster revision, which only
     * increases, so a number is reused only long after every node has stopped using it.
     */
    private Optional<Integer> reserveNumber() {
        var used = taken.orElseGet(() -> taken(draft.state()));
        taken = Optional.of(used);
        for (; searchOffset < COUNT; searchOffset++) {
            int number = TransitPort.FIRST + (int) ((draft.state().revision().value() + searchOffset) % COUNT);
            if (used.add(number)) {
                return Optional.of(number);
            }
        }
        return Optional.empty();
    }
}
