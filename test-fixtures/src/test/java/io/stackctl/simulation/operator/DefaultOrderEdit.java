package io.stackctl.simulation.operator;

import io.stackctl.simulation.engine.Coverage;
import io.stackctl.simulation.engine.Route;
import io.stackctl.simulation.invariant.Violation;
import io.stackctl.spec.ServiceSpec;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;

/** A release of one replica whose file sets no order, with one more setting in its old version, its new one or both. */
public record DefaultOrderEdit(FieldEdit setting, Versions versions) {
    static final ServiceSpec SERVER = EditCase.apply(
            EditScenario.service(EditScenario.SERVICE, 1),
            EditCase.parse("networks.aliases alias; ports PortSpec; update.orderUnset true; rollback.orderUnset true"));

    /** The versions that have the setting. */
    public enum Versions {
        OLD,
        NEW,
        BOTH
    }

    /** The order is mixed, so that any part of the list is a fair sample. */
    public static List<DefaultOrderEdit> all() {
        var cases = new ArrayList<DefaultOrderEdit>();
        for (FieldEdit edit : FieldEdit.all()) {
            boolean relevant = edit.path()
                    .matches(
                            "(ports|resources|networks\\.address|timings\\.lease|placement\\.max|container\\.(mounts|access|privileges\\.privileged)).*");
            if (relevant && !edit.applyTo(SERVER).equals(SERVER)) {
                List.of(Versions.values()).forEach(versions -> cases.add(new DefaultOrderEdit(edit, versions)));
            }
        }
        Collections.shuffle(cases, new Random(1));
        return cases;
    }

    /** Deploys the release and rolls it back. Throws a {@link Violation} if either has the wrong order. */
    public void check(long seed, Coverage coverage) {
        ServiceSpec old = versions == Versions.NEW ? SERVER : setting.applyTo(SERVER);
        ServiceSpec next = FieldEdit.parse("container.image good:2")
                .applyTo(versions == Versions.OLD ? SERVER : setting.applyTo(SERVER));
        var cluster = new EditedCluster(seed);
        Optional<ObservedRollout> first = cluster.deploy(old, old)
                .filter(rollout -> rollout.converged() && !new UnavoidableOutages(rollout).admitsFaultyVersion());
        if (first.isEmpty()) {
            return;
        }
        var forward = SlotOverlap.watch(cluster);
        Optional<ObservedRollout> deploy = cluster.deploy(old, next).filter(ObservedRollout::converged);
        if (deploy.isPresent()) {
            judge(deploy.get(), forward, Set.of(), coverage);
            var back = SlotOverlap.watch(cluster);
            Set<Route> neverServed =
                    UnavoidableOutages.hasWrongTarget(old) ? first.get().unreachable() : Set.of();
            judge(cluster.rollBack(next, old).orElseThrow(), back, neverServed, coverage);
        }
    }

    /** {@code neverServed} has the routes that the resulting version did not serve even on its first deploy. */
    private static void judge(ObservedRollout rollout, SlotOverlap overlap, Set<Route> neverServed, Coverage coverage) {
        var outages = new UnavoidableOutages(rollout);
        boolean startsFirst = outages.startsFirstByDefault();
        Violation.unless(overlap.seen() == startsFirst, "%s runs two versions together: %s", rollout, overlap.seen());
        rollout.interrupted()
                .forEach((route, failure) -> Violation.unless(
                        outages.include(route) || neverServed.stream().anyMatch(other -> isSamePort(route, other)),
                        "%s costs %s",
                        rollout,
                        failure));
        if (neverServed.isEmpty() && AnnouncedDowntime.isComparable(rollout)) {
            AnnouncedDowntime.of(rollout).check();
        }
        coverage.count(startsFirst ? "started first" : "stopped first");
    }

    /** Clients see a port's number, address and protocol, but not its target. */
    private static boolean isSamePort(Route one, Route other) {
        return one instanceof Route.PublishedPort first
                && other instanceof Route.PublishedPort second
                && first.number() == second.number()
                && first.declared().overlaps(second.declared());
    }
}
