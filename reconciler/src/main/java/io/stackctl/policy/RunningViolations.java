package io.stackctl.policy;

import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Grant;
import io.stackctl.cluster.OwningStack;
import io.stackctl.cluster.Service;
import io.stackctl.cluster.Trust;
import io.stackctl.cluster.TrustRule;
import java.util.List;
import java.util.stream.Stream;

/** Finds services that a client with the deploy role may have deployed, and that the policy would refuse now. */
final class RunningViolations {
    private final ClusterState state;
    private final List<Grant> grants;

    private RunningViolations(ClusterState state, Trust trust) {
        this.state = state;
        this.grants = Stream.concat(
                        trust.clients().stream().map(Trust.Client::grant),
                        trust.federation().rules().stream().map(TrustRule::grant))
                .filter(grant -> grant.role() == Grant.Role.DEPLOY)
                .distinct()
                .toList();
    }

    static Stream<Violation> of(ClusterState state) {
        return state.trust().stream().flatMap(trust -> {
            var search = new RunningViolations(state, trust);
            return state.services()
                    .values()
                    .filter(service -> !service.removing() && !service.preDeploy())
                    .flatMap(search::of);
        });
    }

    /** Returns one of the service's violations if every grant for its stack would refuse the service. */
    private Stream<Violation> of(Service service) {
        var stack = OwningStack.of(state, service);
        var covering = grants.stream().filter(grant -> grant.covers(stack)).toList();
        if (covering.isEmpty() || deployedByAdmins(service)) {
            return Stream.empty();
        }
        var byGrant = covering.stream()
                .map(grant -> new SpecPolicy(grant).checkAsNew(state, state.spec(service)))
                .toList();
        return byGrant.stream().anyMatch(List::isEmpty)
                ? Stream.empty()
                : Stream.of(byGrant.getFirst().getFirst());
    }

    /**
     * Whether only admins can have deployed the service's spec. A spec stored before log format 8 does not record the
     * submitter's grant, so the callers in the stack's revision history are checked too.
     */
    private boolean deployedByAdmins(Service service) {
        var revisions = service.stack().flatMap(state.stacks()::get).stream()
                .flatMap(stack -> stack.revisions().stream())
                .toList();
        return state.spec(service).submitted().scope().isEmpty()
                && revisions.stream().anyMatch(revision -> revision.specs().contains(service.spec()))
                && revisions.stream().allMatch(revision -> isAdmin(state, revision.caller()));
    }

    /**
     * Whether a revision's caller is an admin. An empty caller counts as one, because such a revision is an automatic
     * rollback or was created before client roles existed.
     */
    static boolean isAdmin(ClusterState state, String caller) {
        var named = state.trust().stream()
                .flatMap(trust -> trust.clients().stream())
                .filter(client -> caller.equals("cert:" + client.name()))
                .toList();
        return !caller.startsWith("cert:")
                || (!named.isEmpty()
                        && named.stream().allMatch(client -> client.grant().isAdmin()));
    }
}
