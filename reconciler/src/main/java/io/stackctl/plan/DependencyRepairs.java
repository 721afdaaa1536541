package io.stackctl.plan;

import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Service;
import io.stackctl.cluster.Slot;
import io.stackctl.cluster.SpecKey;
import io.stackctl.release.Release;
import io.stackctl.rollout.SlotUpdates;
import io.stackctl.spec.ServiceSpec;
import io.stackctl.spec.ServiceSpec.Dependencies.Condition;
import io.stackctl.storage.WrittenStorage;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The failing dependencies that a release updates before its pre-deploy commands, which could not succeed otherwise.
 * The plan chooses them and records them in a label of each command's job, so the release does what the plan announced,
 * even if a crashing task happens to be up later.
 */
final class DependencyRepairs {
    /** The full names of the services, separated by commas. */
    private static final String LABEL = "io.stackctl.repairs";

    private DependencyRepairs() {}

    /** The full names of the services that the waiting release repairs. */
    static SortedSet<String> recorded(Release release) {
        return release.jobs()
                .flatMap(job ->
                        Stream.ofNullable(release.cluster().spec(job).labels().get(LABEL)))
                .flatMap(names -> Stream.of(names.split(",", -1)))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    static ServiceSpec recordIn(ServiceSpec job, Collection<String> services) {
        if (services.isEmpty()) {
            return job;
        }
        var labels = new TreeMap<>(job.labels());
        labels.put(LABEL, String.join(",", services));
        return job.withLabels(labels);
    }

    /** Whether the service is failing, and the release replaces its tasks. A new service goes first in any case. */
    static boolean isNeeded(Release release, SpecKey key) {
        ClusterState state = release.cluster();
        Service live = release.service(key.service()).orElse(null);
        if (live == null || PreDeployDependencies.isNew(release, key) || isApplied(state, live, key)) {
            return false;
        }
        Instant now = release.revision().at();
        return !isAwaitedToComplete(release, key)
                && FailingTasks.ifNoneWorks(state, live, now).stream()
                        .anyMatch(task -> SlotUpdates.isOutdated(state, state.spec(key), task));
    }

    /** Whether the service has the release's spec. It may have been scaled since. */
    static boolean isApplied(ClusterState state, Service live, SpecKey key) {
        ServiceSpec running = state.spec(live);
        return state.spec(key).withMode(running.mode()).equals(running);
    }

    /** A migration service is not repaired, because its new version would run before its turn. */
    private static boolean isAwaitedToComplete(Release release, SpecKey key) {
        var services = release.revision().services();
        return services.values().stream()
                .flatMap(other -> release.cluster().spec(other).dependencies().stream())
                .flatMap(dependencies -> dependencies.on().entrySet().stream())
                .anyMatch(entry -> entry.getValue() == Condition.COMPLETED && key.equals(services.get(entry.getKey())));
    }

    /** Another service that would lose a published port or its storage to the repair, and must run until the commands succeed. */
    static Optional<Service> obstacle(Release release, SpecKey key) {
        ClusterState state = release.cluster();
        ServiceSpec wanted = state.spec(key);
        ServiceSpec running = state.spec(release.service(key.service()).orElseThrow());
        var slot = new Slot.Replica(1);
        List<WrittenStorage> added = WrittenStorage.of(wanted, slot).stream()
                .filter(storage -> !storage.isWrittenBy(running, slot))
                .toList();
        return release.owned()
                .filter(other -> !other.preDeploy() && !other.id().equals(key.service()))
                .filter(other -> added.stream().anyMatch(storage -> storage.isWrittenBy(state.spec(other), slot))
                        || other.ports().stream()
                                .anyMatch(taken -> wanted.ports().stream().anyMatch(taken::overlaps)))
                .findFirst();
    }
}
