package io.stackctl.plan;

import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Service;
import io.stackctl.cluster.StackRevision;
import io.stackctl.cluster.reason.RevisionOrigin;
import io.stackctl.release.Release;
import io.stackctl.spec.Rollout;
import io.stackctl.spec.ServiceSpec;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/** The services that keep their new definitions when the rest of a release is undone, each with the reason. */
final class KeptServices {
    private static final int MAX_EXPLAINED = 5;

    private final Release release;
    private final ClusterState state;
    private final StackRevision target;

    /** By the service's full name. */
    private final SortedMap<String, String> reasons = new TreeMap<>();

    private boolean protectsData;
    private boolean preventsUndo;

    private KeptServices(Release release) {
        this.release = release;
        this.state = release.cluster();
        this.target = release.rollbackTarget().orElseThrow();
    }

    /** For {@code abort}, which undoes everything. */
    static KeptServices none(Release release) {
        return new KeptServices(release);
    }

    /** Those whose data an old image could hurt, unless the file or the deploy has chosen a failure action for them. */
    static KeptServices forData(Release release) {
        var kept = new KeptServices(release);
        // Only a default rollback leaves a service that sets another action, and a later one must not hurt it either.
        boolean continuesRollback = release.revision().restores().isPresent()
                && release.services().map(kept.state::spec).anyMatch(release::usesDefaultAction);
        kept.keepUpgradedData(continuesRollback);
        kept.keepDependencies(Optional.empty());
        return kept;
    }

    static KeptServices byDefault(Release release, DefaultRollback rollback) {
        var kept = new KeptServices(release);
        kept.keepUpgradedData(/* whateverTheAction= */ true);
        for (Service live : release.services().toList()) {
            ServiceSpec spec = kept.state.spec(live);
            boolean changed = release.changes(live.id());
            if (!changed && Release.failure(live).isEmpty()) {
                continue;
            }
            if (changed && !release.usesDefaultAction(spec) && spec.update().onFailure() == Rollout.OnFailure.PAUSE) {
                kept.keep(live, "its failure_action is pause");
            } else if (rollback.runsOnce(live) && rollback.hasBegun(live)) {
                kept.keep(live, kept.isNew(live) ? "it has already started" : "a rollback would run it again");
            }
        }
        kept.keepDependencies(Optional.of(rollback));
        return kept;
    }

    /** With {@code whateverTheAction}, only {@code failure_action: rollback} exempts a service. */
    private void keepUpgradedData(boolean whateverTheAction) {
        List<ServiceSpec> dropped = target.services().values().stream()
                .filter(key -> release.key(key.service()).isEmpty())
                .map(state::spec)
                .toList();
        for (Service live : release.services().toList()) {
            ServiceSpec spec = state.spec(live);
            boolean isProtected = release.usesDefaultAction(spec)
                    || ((whateverTheAction || hadDefaultAction(live))
                            && spec.update().onFailure() != Rollout.OnFailure.ROLLBACK);
            if (!isProtected || !release.changes(live.id())) {
                continue;
            }
            target.specOf(live.id()).map(state::spec).ifPresent(earlier -> keepIfUpgraded(live, earlier));
            // After a rename or a change of mode, the undo would hand the data back to the former service.
            for (ServiceSpec former : isNew(live) ? dropped : List.<ServiceSpec>of()) {
                preventsUndo |= keepIfUpgraded(live, former);
            }
        }
    }

    /** A {@code service update} that joins the release has swarm's defaults, but must not end the protection. */
    private boolean hadDefaultAction(Service live) {
        return release.revision().origin() instanceof RevisionOrigin.ManualChange
                && release.stack().revisions().stream()
                        .filter(revision -> revision.number() > target.number())
                        .flatMap(revision -> revision.specOf(live.id()).stream())
                        .map(state::spec)
                        .anyMatch(release::usesDefaultAction);
    }

    private boolean keepIfUpgraded(Service live, ServiceSpec earlier) {
        Optional<String> storage = UpgradedData.of(state, live, earlier, target);
        storage.ifPresent(name -> keep(live, "its new image may have upgraded the files in " + name));
        protectsData |= storage.isPresent();
        return storage.isPresent();
    }

    /** A kept definition must neither lose a service that the release has added for it, nor skip its migration. */
    private void keepDependencies(Optional<DefaultRollback> rollback) {
        for (Service kept : release.services().filter(this::contains).toList()) {
            for (Service needed : dependencies(release, kept)) {
                boolean migrates = release.changes(needed.id())
                        && rollback.filter(found -> found.runsOnce(needed) && !found.hasBegun(kept))
                                .isPresent();
                if (isNew(needed) || migrates) {
                    keep(needed, kept.name() + " depends on it");
                }
            }
        }
    }

    /** The direct and indirect dependencies of a service in the release. */
    static List<Service> dependencies(Release release, Service service) {
        var found = new ArrayList<Service>();
        var visited = new TreeSet<String>();
        var queue = new ArrayDeque<>(List.of(service));
        while (!queue.isEmpty()) {
            List<Service> direct = release.cluster().spec(queue.remove()).dependencies().stream()
                    .flatMap(dependencies -> dependencies.on().keySet().stream())
                    .filter(visited::add)
                    .flatMap(name ->
                            Optional.ofNullable(release.revision().services().get(name)).stream())
                    .flatMap(key -> release.service(key.service()).stream())
                    .toList();
            found.addAll(direct);
            queue.addAll(direct);
        }
        return found;
    }

    private boolean isNew(Service live) {
        return target.specOf(live.id()).isEmpty();
    }

    private void keep(Service live, String reason) {
        reasons.putIfAbsent(live.name(), reason);
    }

    boolean contains(Service live) {
        return reasons.containsKey(live.name());
    }

    boolean isEmpty() {
        return reasons.isEmpty();
    }

    /** Whether the rest of the release cannot be undone without the kept services. */
    boolean preventsUndo() {
        return preventsUndo;
    }

    /** Says why the services are kept, and how to roll them back. */
    String explanation() {
        var parts = new ArrayList<String>();
        for (Map.Entry<String, String> kept :
                reasons.entrySet().stream().limit(MAX_EXPLAINED).toList()) {
            parts.add("service " + kept.getKey() + " is not rolled back, because " + kept.getValue());
        }
        if (reasons.size() > MAX_EXPLAINED) {
            parts.add("the same holds for " + (reasons.size() - MAX_EXPLAINED) + " more");
        }
        if (protectsData) {
            parts.add(
                    "failure_action: rollback would allow that. If the old image can use those files, run: stackctl rollback --to "
                            + target.number() + " " + release.stack().name());
        }
        return String.join("; ", parts);
    }
}
