package io.stackctl.reconcile;

import io.stackctl.cluster.Service;
import io.stackctl.cluster.ServiceId;
import io.stackctl.cluster.reason.WaitReason;
import io.stackctl.spec.Immutable;
import io.stackctl.spec.ServiceSpec.Dependencies;
import io.stackctl.spec.ServiceSpec.Dependencies.Condition;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeSet;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.function.Predicate;

/** The {@code depends_on} relations between the services of one stack or project. It may have cycles. */
final class DependencyGraph {
    /** An edge to {@code service}, which the compose file calls {@code shortName}. */
    record Dependency(Service service, String shortName, Condition condition) {
        WaitReason waitReason() {
            return new WaitReason.Dependency(shortName, condition);
        }
    }

    private final TickDraft draft;
    private final Function<String, Optional<Service>> findByShortName;

    DependencyGraph(TickDraft draft, Function<String, Optional<Service>> findByShortName) {
        this.draft = draft;
        this.findByShortName = findByShortName;
    }

    /** The conditions in the service's spec by short name, including those on services that do not exist. */
    SortedMap<String, Condition> declaredBy(Service service) {
        return draft.spec(service).dependencies().map(Dependencies::on).orElse(Immutable.emptyMap());
    }

    /** Empty if the graph has no service of that name. */
    Optional<Dependency> resolve(String shortName, Condition condition) {
        return findByShortName.apply(shortName).map(service -> new Dependency(service, shortName, condition));
    }

    /** The direct dependencies that exist, ordered by name. */
    private List<Dependency> dependenciesOf(Service service) {
        List<Dependency> dependencies = new ArrayList<>();
        declaredBy(service)
                .forEach((name, condition) -> resolve(name, condition).ifPresent(dependencies::add));
        return dependencies;
    }

    /** The service itself, and its direct and indirect dependencies. */
    Set<ServiceId> reachableFrom(Service start) {
        Set<ServiceId> reached = new TreeSet<>(List.of(start.id()));
        search(start, reached, (_, _) -> true, _ -> false);
        return reached;
    }

    /**
     * Searches breadth-first for a direct or indirect dependency that {@code matches}. The search sees only the edges for
     * which {@code follows} is true, given the dependent service and its dependency.
     */
    Optional<Dependency> findNearest(
            Service start, BiPredicate<Service, Dependency> follows, Predicate<Dependency> matches) {
        return search(start, new TreeSet<>(List.of(start.id())), follows, matches);
    }

    private Optional<Dependency> search(
            Service start,
            Set<ServiceId> reached,
            BiPredicate<Service, Dependency> follows,
            Predicate<Dependency> matches) {
        Queue<Service> queue = new ArrayDeque<>(List.of(start));
        while (!queue.isEmpty()) {
            Service dependent = queue.remove();
            for (Dependency dependency : dependenciesOf(dependent)) {
                if (!follows.test(dependent, dependency)) {
                    continue;
                }
                if (matches.test(dependency)) {
                    return Optional.of(dependency);
                }
                if (reached.add(dependency.service().id())) {
                    queue.add(dependency.service());
                }
            }
        }
        return Optional.empty();
    }
}
