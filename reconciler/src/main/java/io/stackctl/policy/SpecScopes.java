package io.stackctl.policy;

import io.stackctl.cluster.Change;
import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Grant;
import io.stackctl.cluster.SpecKey;
import io.stackctl.cluster.Stack;
import io.stackctl.cluster.StackRevision;
import io.stackctl.spec.DeployScope;
import io.stackctl.spec.ServiceSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;

/**
 * Decides which {@link DeployScope} the specs of an accepted request get. A scope records the stacks and allowances of
 * the client that submitted a spec, so that nodes can enforce them.
 */
record SpecScopes(Grant grant, ClusterState before) {
    List<Change> record(List<Change> changes) {
        var recorded = new ArrayList<Change>();
        var used = new TreeSet<SpecKey>();
        var stored = new TreeSet<SpecKey>();
        for (var change : changes) {
            switch (change) {
                case Change.PutSpec(var key, var _) -> stored.add(key);
                case Change.PutService(var service) when !service.removing() -> used.add(service.spec());
                case Change.PutStack(var stack) -> used.addAll(SpecPolicy.addedSpecs(before, stack));
                default -> {}
            }
            recorded.add(
                    change instanceof Change.PutSpec(var key, var spec) ? put(key, spec, scope(key, spec)) : change);
        }
        used.removeAll(stored);
        // A rollback reuses a stored spec, which has no scope if it is older than log format 8. Add the caller's scope
        // to such a spec.
        for (var key : used) {
            before.specs()
                    .get(key)
                    .filter(spec -> !grant.isAdmin()
                            && spec.submitted().scope().isEmpty()
                            && !SpecPolicy.alreadyRuns(before, key, spec)
                            && writtenByDeployRole(key, spec))
                    .ifPresent(spec -> recorded.add(put(key, spec, callerScope())));
        }
        return List.copyOf(recorded);
    }

    private static Change put(SpecKey key, ServiceSpec spec, Optional<DeployScope> scope) {
        return new Change.PutSpec(key, spec.withSubmitted(spec.submitted().withScope(scope)));
    }

    private Optional<DeployScope> callerScope() {
        return Optional.of(new DeployScope(grant.stacks(), grant.allowances())).filter(_ -> !grant.isAdmin());
    }

    /**
     * Returns the scope to store with the spec. The policy does not check scaling or restarting, so these never add,
     * remove or narrow a scope: the caller's scope replaces the old one only if it includes it.
     */
    private Optional<DeployScope> scope(SpecKey key, ServiceSpec spec) {
        if (!SpecPolicy.alreadyRuns(before, key, spec)) {
            return callerScope().or(spec.submitted()::scope);
        }
        return before.spec(before.services().get(key.service()).orElseThrow())
                .submitted()
                .scope()
                .map(old -> callerScope().filter(_ -> covers(old)).orElse(old));
    }

    /**
     * Whether the caller's grant includes everything in the scope. The scope's stack patterns are matched as if they
     * were stack names: {@code shop*} covers {@code shop-*}, because only a wildcard matches a wildcard.
     */
    private boolean covers(DeployScope scope) {
        var policy = new SpecPolicy(grant);
        return scope.stacks().stream().allMatch(grant::covers)
                && scope.allowances().stream()
                        .flatMap(text -> Permission.parse(text).stream())
                        .allMatch(policy::allows);
    }

    /**
     * True only if the stack's history shows that a client with the deploy role wrote the spec. An admin's spec may
     * rely on a volume or an image that nodes would refuse to the client.
     */
    private boolean writtenByDeployRole(SpecKey key, ServiceSpec spec) {
        return before.stacks()
                .values()
                .anyMatch(stack -> firstRevisionWith(stack, key, spec)
                        .filter(revision -> !RunningViolations.isAdmin(before, revision.caller()))
                        .isPresent());
    }

    /**
     * Returns the first revision that had the spec, ignoring its replica count. Returns empty if the preceding revision
     * is no longer retained, because the spec may then be older.
     */
    private Optional<StackRevision> firstRevisionWith(Stack stack, SpecKey key, ServiceSpec spec) {
        return stack.revisions().stream()
                .filter(revision -> revision.services().values().stream()
                        .filter(other -> other.service().equals(key.service()))
                        .flatMap(other -> before.specs().get(other).stream())
                        .anyMatch(other -> SpecPolicy.equalIgnoringScale(spec, other)))
                .findFirst()
                .filter(revision -> revision.number() == 1
                        || stack.revisions().stream().anyMatch(earlier -> earlier.number() == revision.number() - 1));
    }
}
