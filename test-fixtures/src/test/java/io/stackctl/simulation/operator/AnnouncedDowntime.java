package io.stackctl.simulation.operator;

import io.stackctl.outage.Downtime;
import io.stackctl.outage.Outage;
import io.stackctl.outage.Outages;
import io.stackctl.outage.ServingHistory;
import io.stackctl.rehearsal.Rehearsal;
import io.stackctl.rehearsal.RehearsedPlan;
import io.stackctl.simulation.engine.Images;
import io.stackctl.simulation.engine.Route;
import io.stackctl.simulation.invariant.Violation;
import io.stackctl.spec.Mode;
import io.stackctl.spec.Rollout;
import io.stackctl.spec.ServiceSpec;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** The downtime that a plan announces happens to the simulated clients, and no other does. */
record AnnouncedDowntime(ObservedRollout rollout, Downtime downtime) {
    static AnnouncedDowntime of(ObservedRollout rollout) {
        var history = new ServingHistory(EditScenario.STACK);
        RehearsedPlan rehearsed = RehearsedPlan.of(rollout.before(), rollout.plan(), Rehearsal.WORK_LIMIT, history);
        if (rollout.isRollback()) {
            return new AnnouncedDowntime(
                    rollout,
                    Outages.withoutAdvice(
                            rollout.before(), history, rehearsed.forecast().extent()));
        }
        return new AnnouncedDowntime(
                rollout,
                Outages.of(
                        rollout.before(),
                        rollout.plan(),
                        history,
                        rehearsed.forecast().extent(),
                        _ -> {}));
    }

    /** A plan assumes that the programs work, and says nothing about a service that is stopped on purpose. */
    static boolean isComparable(ObservedRollout rollout) {
        return rollout.converged()
                && !rollout.to().mode().equals(new Mode.Replicated(0))
                && !new UnavoidableOutages(rollout).admitsFaultyVersion()
                && !rollout.served().isEmpty()
                && (!rollout.isRollback() || Images.keepsRunning(Images.behavior(rollout.from())));
    }

    void check() {
        Violation.unless(downtime.checked(), "%s converges, but its rehearsal does not", rollout);
        rollout.interrupted()
                .forEach((route, failure) -> Violation.unless(
                        outages().stream().anyMatch(outage -> affects(outage, route)) || movesProgramSilently(route),
                        "%s costs %s, but announces %s",
                        rollout,
                        failure,
                        outages()));
        for (Outage outage : outages()) {
            List<Route> unharmed = rollout.served().stream()
                    .filter(route -> affects(outage, route) && isCertain(outage, route))
                    .filter(route -> !rollout.interrupted().containsKey(route))
                    .toList();
            Violation.unless(
                    unharmed.isEmpty(),
                    "%s announces that %s, but %s lose nothing",
                    rollout,
                    outage.message(),
                    unharmed);
        }
    }

    List<Outage> outages() {
        return downtime.outages().stream()
                .filter(outage -> EditScenario.SERVICE.equals(EditScenario.STACK + "_" + outage.service()))
                .toList();
    }

    /** The edited spec with the rollout setting that the plan advises. */
    Optional<ServiceSpec> advised() {
        Rollout update = rollout.to().update();
        Set<Outage.Remedy> settings = Set.of(Outage.Remedy.START_FIRST, Outage.Remedy.LOWER_PARALLELISM);
        return outages().stream()
                .flatMap(outage -> outage.remedy().stream())
                .filter(settings::contains)
                .findFirst()
                .map(remedy -> new Rollout(
                        remedy == Outage.Remedy.LOWER_PARALLELISM ? 1 : update.parallelism(),
                        update.delay(),
                        update.monitor(),
                        update.maxFailureRatio(),
                        update.onFailure(),
                        remedy == Outage.Remedy.START_FIRST ? Rollout.Order.START_FIRST : update.order()))
                .map(rollout.to()::withUpdate);
    }

    private static boolean affects(Outage outage, Route route) {
        return switch (outage.kind()) {
            case DOWN, STAYS_DOWN -> true;
            case ADDRESS_REMOVED, HOST_PORT, HANDOVER -> lists(outage, route);
            case TARGET_MOVED ->
                route instanceof Route.ServiceName name && outage.addresses().contains(name.port() + "/tcp");
            // The simulation has no Traefik, and its programs ignore the PROXY protocol.
            case TRAEFIK, PROXY_PROTOCOL -> false;
        };
    }

    private static boolean lists(Outage outage, Route route) {
        return switch (route) {
            case Route.PublishedPort port ->
                outage.addresses()
                        .contains(port.declared()
                                        .hostAddress()
                                        .map(host -> host + ":")
                                        .orElse("") + port.number() + "/"
                                + port.declared().protocol().text());
            case Route.ServiceName name ->
                outage.network().equals(Optional.of(name.network()))
                        && outage.addresses().contains(name.name());
        };
    }

    /** A moved target is announced on the condition that the new program does not listen on the old one too. */
    private boolean isCertain(Outage outage, Route route) {
        return outage.kind() != Outage.Kind.TARGET_MOVED || leavesPort(route);
    }

    /** No plan can know that a program leaves a port if the file does not change a target accordingly. */
    private boolean movesProgramSilently(Route route) {
        return route instanceof Route.ServiceName name && leavesPort(route) && !changesTarget(name.port());
    }

    private boolean changesTarget(int target) {
        return rollout.to().ports().stream().noneMatch(port -> port.target() == target)
                && rollout.from().ports().stream()
                        .anyMatch(port -> port.target() == target
                                && rollout.to().ports().stream().anyMatch(port::overlaps));
    }

    private boolean leavesPort(Route route) {
        return route instanceof Route.ServiceName name
                && !Images.ports(Images.behavior(rollout.to())).contains(name.port());
    }
}
