package io.stackctl.policy;

import io.stackctl.cluster.Change;
import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Grant;
import io.stackctl.cluster.Network;
import io.stackctl.cluster.Service;
import io.stackctl.cluster.SpecKey;
import io.stackctl.cluster.Stack;
import io.stackctl.spec.NetworkSpec;
import io.stackctl.spec.ServiceSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Checks the changes that a request would make. It sees only their result, so every command is covered, including future ones. */
public final class SpecPolicy {
    private final Predicate<String> permitted;
    private final List<Permission> allowed;

    /** Creates the policy for one caller. An allowance that is not a {@link Permission} permits nothing. */
    public SpecPolicy(Grant grant) {
        this.permitted = grant::covers;
        this.allowed = grant.allowances().stream()
                .flatMap(text -> Permission.parse(text).stream())
                .toList();
    }

    /** Returns the violations in everything that the changes would run or create, now or later in a release. */
    public List<Violation> check(ClusterState before, List<Change> changes) {
        var after = before.with(changes);
        var ownership = new Ownership(after, permitted);
        var found = new ArrayList<Violation>();
        var specs = new TreeSet<SpecKey>();
        for (var change : changes) {
            switch (change) {
                case Change.PutSpec(var key, var _) -> specs.add(key);
                case Change.PutService(var service) when !service.removing() -> specs.add(service.spec());
                case Change.PutStack(var stack) -> specs.addAll(added(before, stack));
                case Change.PutNetwork(var network) -> {
                    if (before.networks()
                            .get(network.id())
                            .filter(old -> old.spec().equals(network.spec()))
                            .isEmpty()) {
                        found.addAll(HostAccess.of(network.spec()));
                        found.addAll(asIngress(network));
                    }
                }
                default -> {}
            }
        }
        found.addAll(Takeovers.of(new Ownership(before, permitted), ownership, changes));
        var ofJobs = new ArrayList<Violation>();
        for (var key : specs) {
            var target = after.services()
                            .get(key.service())
                            .filter(Service::preDeploy)
                            .isPresent()
                    ? ofJobs
                    : found;
            after.specs()
                    .get(key)
                    .filter(spec -> !alreadyRuns(before, key, spec))
                    .ifPresent(spec -> target.addAll(violations(ownership, spec)));
        }
        // A pre-deploy job repeats the settings of its service, which is the one that the user wrote.
        ofJobs.removeIf(
                ofJob -> found.stream().anyMatch(violation -> violation.needs().equals(ofJob.needs())));
        found.addAll(ofJobs);
        return refused(found);
    }

    /** Returns the violations in a spec that already runs. A command in such a container would have the same access. */
    public List<Violation> check(ClusterState state, ServiceSpec spec) {
        return refused(violations(new Ownership(state, permitted), spec));
    }

    /** The specs that the stack's current revision gains. A revision that waits for pre-deploy commands applies them without another request. */
    private static List<SpecKey> added(ClusterState before, Stack stack) {
        var known = before.stacks().get(stack.id()).flatMap(Stack::current);
        return stack.current().stream()
                .flatMap(revision -> revision.services().values().stream()
                        .filter(key -> known.filter(old -> old.number() == revision.number()
                                        && old.services().containsValue(key))
                                .isEmpty()))
                .toList();
    }

    /** What an admin deployed may be kept, scaled, stopped and restarted, because none of that chooses the code that it runs. */
    private static boolean alreadyRuns(ClusterState before, SpecKey key, ServiceSpec spec) {
        return before.services()
                .get(key.service())
                .map(Service::spec)
                .map(before::spec)
                .filter(running -> spec.withMode(running.mode())
                        .withForceUpdate(running.forceUpdate())
                        .equals(running))
                .isPresent();
    }

    /** Other stacks' services are attached to the ingress network by its name. */
    private static List<Violation> asIngress(Network network) {
        return network.stack().isPresent() && network.name().equals(NetworkSpec.INGRESS)
                ? List.of(new Violation(
                        "networks", network.name(), "", "", new Permission(Permission.Kind.NETWORK, network.name())))
                : List.of();
    }

    private static List<Violation> violations(Ownership ownership, ServiceSpec spec) {
        return Stream.concat(HostAccess.of(spec).stream(), OutsideObjects.of(ownership, spec).stream())
                .toList();
    }

    private List<Violation> refused(List<Violation> found) {
        return found.stream()
                .filter(violation -> allowed.stream().noneMatch(permission -> permission.covers(violation.needs())))
                .distinct()
                .toList();
    }
}
