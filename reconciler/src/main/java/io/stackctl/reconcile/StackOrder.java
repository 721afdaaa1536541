package io.stackctl.reconcile;

import io.stackctl.cluster.Desired;
import io.stackctl.cluster.Phase;
import io.stackctl.cluster.Service;
import io.stackctl.cluster.Stack;
import io.stackctl.cluster.Task;
import io.stackctl.plan.PreDeployDependencies;
import io.stackctl.reconcile.DependencyGraph.Dependency;
import io.stackctl.release.Release;
import io.stackctl.spec.ServiceSpec.Dependencies.Condition;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * The {@code depends_on} policy for the first start of a stack's service: it waits for its direct dependencies, whatever
 * their version. If a dependency never comes up, its rollout fails, and then the rollout
 * of the waiting service fails too.
 */
final class StackOrder {
    private final TickDraft draft;
    private final Map<String, Service> servicesByName = new TreeMap<>();

    StackOrder(TickDraft draft) {
        this.draft = draft;
        for (Service service : draft.state().services()) {
            if (!service.removing()) {
                servicesByName.put(service.name(), service);
            }
        }
    }

    /** The first dependency that the service waits for. Services that are missing or being removed are ignored. */
    Optional<Dependency> blockingDependency(Service service) {
        if (wasAllowedToRun(service)) {
            return Optional.empty();
        }
        DependencyGraph graph = new DependencyGraph(draft, name -> findInSameStack(service, name));
        for (Map.Entry<String, Condition> declared : graph.declaredBy(service).entrySet()) {
            String name = declared.getKey();
            if (service.preDeploy() && releaseHasYetToStart(service, name)) {
                // The dependency may not exist yet, so the job stands in for it. If the dependency fails, so does the
                // release, which ends the wait.
                return Optional.of(new Dependency(service, name, declared.getValue()));
            }
            Optional<Dependency> unmet =
                    graph.resolve(name, declared.getValue()).filter(this::isUnmet);
            if (unmet.isPresent() && !wouldDeadlock(graph, service, unmet.get())) {
                return unmet;
            }
        }
        return Optional.empty();
    }

    /** Whether the dependency is itself still waiting for the service, directly or indirectly. */
    private boolean wouldDeadlock(DependencyGraph graph, Service service, Dependency dependency) {
        Predicate<Dependency> leadsBack = next -> next.service().id().equals(service.id());
        return leadsBack.test(dependency)
                || graph.findNearest(dependency.service(), this::stillWaitsFor, leadsBack)
                        .isPresent();
    }

    private boolean stillWaitsFor(Service dependent, Dependency dependency) {
        return !wasAllowedToRun(dependent) && isUnmet(dependency);
    }

    private boolean isUnmet(Dependency dependency) {
        return !DependencyConditions.isMetInStack(draft, dependency);
    }

    /** Whether any task of the service was ever allowed to run. */
    private boolean wasAllowedToRun(Service service) {
        for (Task task : draft.state().tasks().of(service.id())) {
            boolean allowedNow = task.desired() == Desired.RUNNING || task.desired() == Desired.COMPLETE;
            if (allowedNow || task.phase() == Phase.FAILED || DependencyConditions.mayHaveStarted(task)) {
                return true;
            }
        }
        return false;
    }

    private boolean releaseHasYetToStart(Service preDeployJob, String shortName) {
        Optional<Release> release = Release.of(draft.state(), preDeployJob);
        return release.isPresent()
                && release.get().revision().awaitsPreDeploy()
                && new PreDeployDependencies(release.get()).notStarted(shortName);
    }

    private Optional<Service> findInSameStack(Service service, String shortName) {
        Optional<Stack> stack = service.stack().flatMap(draft.state().stacks()::get);
        if (stack.isEmpty()) {
            return Optional.empty();
        }
        Service named = servicesByName.get(stack.get().name() + "_" + shortName);
        return Optional.ofNullable(named).filter(other -> other.stack().equals(service.stack()));
    }
}
