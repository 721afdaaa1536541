package io.stackctl.simulation.operator;

import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.NodeId;
import io.stackctl.outage.Outage;
import io.stackctl.simulation.engine.CachingClient;
import io.stackctl.simulation.engine.Coverage;
import io.stackctl.simulation.engine.Images;
import io.stackctl.simulation.invariant.Violation;
import io.stackctl.spec.Mode;
import io.stackctl.spec.ServiceSpec;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Deploys an {@link EditCase}, rolls it back, and judges both by what clients saw and by where the tasks run. */
public final class EditGuarantees {
    private final long seed;
    private final Coverage coverage;

    public EditGuarantees(long seed, Coverage coverage) {
        this.seed = seed;
        this.coverage = coverage;
    }

    /** Throws a {@link Violation} if a guarantee is broken. */
    public void check(EditCase edit) {
        ServiceSpec original = edit.baseline().spec();
        ServiceSpec edited = edit.edited();
        var cluster = new EditedCluster(seed);
        ObservedRollout first = cluster.deploy(original, original).orElseThrow();
        Violation.unless(first.converged() && first.unreachable().isEmpty(), "the baseline does not work");
        checkPlan(first);
        List<CachingClient> caching = cluster.cachingClients();
        Violation.unless(!caching.isEmpty(), "no client has cached an address");

        Optional<ObservedRollout> deploy = cluster.deploy(original, edited);
        if (deploy.isEmpty() || deploy.get().changedNothing()) {
            coverage.count("refused or unchanged");
            return;
        }
        coverage.count(deploy.get().converged() ? "converged" : "failed");
        judge(deploy.get());

        Optional<ObservedRollout> rollback = cluster.rollBack(edited, original);
        Violation.unless(rollback.isPresent(), "the rollback is refused: %s", cluster.refusal());
        judge(rollback.get());
        Violation.unless(
                rollback.get().converged() && rollback.get().unreachable().isEmpty(),
                "the rollback does not restore the service: converged is %s, and %s do not work",
                rollback.get().converged(),
                rollback.get().unreachable());
        caching.forEach(client -> Violation.unless(client.succeeds(), "%s fail after the rollback", client));
    }

    private void judge(ObservedRollout rollout) {
        checkReachable(rollout);
        checkNoRequestFails(rollout);
        checkSpread(rollout);
        checkPlan(rollout);
        checkAnnouncement(rollout);
    }

    /** A plan assumes that the new version works. */
    private void checkPlan(ObservedRollout rollout) {
        if (rollout.converged() && !Images.alwaysFails(Images.behavior(rollout.to()))) {
            rollout.tasks().check(rollout.after(), coverage);
        }
    }

    private void checkAnnouncement(ObservedRollout rollout) {
        if (!AnnouncedDowntime.isComparable(rollout)) {
            return;
        }
        var announced = AnnouncedDowntime.of(rollout);
        announced.check();
        coverage.count(announced.outages().isEmpty() ? "no downtime announced" : "downtime announced");
        if (!rollout.isRollback()) {
            announced.advised().ifPresent(advised -> checkAdvice(rollout.from(), advised));
        }
    }

    /** With the advised setting, the service stays up. The edit may still remove an address. */
    private void checkAdvice(ServiceSpec original, ServiceSpec advised) {
        var cluster = new EditedCluster(seed);
        Violation.unless(cluster.deploy(original, original).isPresent(), "the baseline is refused");
        Optional<ObservedRollout> retry = cluster.deploy(original, advised).filter(ObservedRollout::converged);
        Violation.unless(retry.isPresent(), "the advised deploy does not converge");
        var announced = AnnouncedDowntime.of(retry.get());
        announced.check();
        Violation.unless(
                announced.outages().stream().noneMatch(outage -> outage.kind() == Outage.Kind.DOWN),
                "the service is down despite the advised setting");
        coverage.count("advice followed");
    }

    private void checkNoRequestFails(ObservedRollout rollout) {
        var outages = new UnavoidableOutages(rollout);
        rollout.interrupted()
                .forEach((route, failure) -> Violation.unless(outages.include(route), "%s costs %s", rollout, failure));
        coverage.count(rollout.interrupted().isEmpty() ? "no request failed" : "documented outage");
    }

    private static void checkReachable(ObservedRollout rollout) {
        boolean stoppedOnPurpose = rollout.to().mode().equals(new Mode.Replicated(0));
        if (!rollout.converged() || stoppedOnPurpose || new UnavoidableOutages(rollout).admitsFaultyVersion()) {
            return;
        }
        Violation.unless(!ObservedRollout.running(rollout.after()).isEmpty(), "%s converges without a task", rollout);
        Violation.unless(
                rollout.unreachable().isEmpty(), "%s converges, but %s do not work", rollout, rollout.unreachable());
    }

    private void checkSpread(ObservedRollout rollout) {
        if (!rollout.converged() || !decidesSpread(rollout)) {
            return;
        }
        coverage.count("spread compared");
        if (isEvenOnAllNodes(rollout)) {
            return;
        }
        Optional<ClusterState> fresh = new EditedCluster(seed)
                .deploy(rollout.to(), rollout.to())
                .filter(ObservedRollout::converged)
                .map(ObservedRollout::after);
        if (fresh.isEmpty()) {
            return;
        }
        compareSpread(rollout, fresh.get(), NodeId::value);
        if (!rollout.to().placement().preferences().isEmpty()) {
            compareSpread(rollout, fresh.get(), node -> zone(rollout.after(), node));
        }
    }

    /** No first deploy can do better, which saves simulating one. */
    private static boolean isEvenOnAllNodes(ObservedRollout rollout) {
        var counts = tasksBy(NodeId::value, rollout.after()).values();
        return rollout.to().placement().preferences().isEmpty()
                && counts.size() == EditScenario.NODES
                && Collections.max(counts) - Collections.min(counts) <= 1;
    }

    /** Running tasks do not move merely because the placement settings now allow a better spread. */
    private static boolean decidesSpread(ObservedRollout rollout) {
        int tasks = ObservedRollout.running(rollout.after()).size();
        if (tasks < 2 || rollout.keptTasks() == tasks || !(rollout.to().mode() instanceof Mode.Replicated)) {
            return false;
        }
        return rollout.keptTasks() == 0
                || rollout.from().placement().equals(rollout.to().placement());
    }

    private static void compareSpread(ObservedRollout rollout, ClusterState fresh, Function<NodeId, String> group) {
        Map<String, Long> actual = tasksBy(group, rollout.after());
        Map<String, Long> expected = tasksBy(group, fresh);
        Violation.unless(
                crowding(actual) <= crowding(expected),
                "%s ends with the spread %s, but a first deploy has %s",
                rollout,
                actual,
                expected);
    }

    private static Map<String, Long> tasksBy(Function<NodeId, String> group, ClusterState state) {
        return ObservedRollout.running(state).stream()
                .map(task -> task.node().orElseThrow())
                .collect(Collectors.groupingBy(group, TreeMap::new, Collectors.counting()));
    }

    /** For a given number of tasks, the sum of the squares is lowest when the groups are even. */
    private static long crowding(Map<String, Long> tasks) {
        return tasks.values().stream().mapToLong(count -> count * count).sum();
    }

    private static String zone(ClusterState state, NodeId node) {
        return state.nodes().get(node).orElseThrow().labels().getOrDefault(SpecValues.ZONE, "");
    }
}
