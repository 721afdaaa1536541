package io.stackctl.policy;

import io.stackctl.cluster.Change;
import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Grant;
import io.stackctl.cluster.Network;
import io.stackctl.cluster.OwningStack;
import io.stackctl.cluster.Service;
import io.stackctl.cluster.SpecKey;
import io.stackctl.cluster.Stack;
import io.stackctl.spec.DeployScope;
import io.stackctl.spec.MountSpec;
import io.stackctl.spec.NetworkSpec;
import io.stackctl.spec.ServiceSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Checks that the changes a request would make are allowed for a client with the deploy role. It examines the changes
 * rather than the command, so every command is covered, including future ones.
 */
public final class SpecPolicy {
    private static final List<String> PREDEFINED_NETWORKS = List.of(NetworkSpec.INGRESS, "host", "none", "bridge");

    private final Predicate<String> isCallerStack;
    private final List<Permission> allowed;

    /** Creates the policy for one caller. An allowance that is not a {@link Permission} permits nothing. */
    public SpecPolicy(Grant grant) {
        this.isCallerStack = grant::covers;
        this.allowed = grant.allowances().stream()
                .flatMap(text -> Permission.parse(text).stream())
                .toList();
    }

    /**
     * Creates the policy for the tasks of a stored spec. {@code scope} holds the stacks and allowances of the client
     * that submitted the spec.
     */
    public SpecPolicy(DeployScope scope) {
        this(new Grant(Grant.Role.DEPLOY, scope.stacks(), scope.allowances()));
    }

    /** Returns the violations in everything that the changes would run or create, now or later in a release. */
    public List<Violation> check(ClusterState before, List<Change> changes) {
        var after = before.with(changes);
        var ownership = new Ownership(after, isCallerStack);
        var earlier = new Ownership(before, isCallerStack);
        var names = new NewNames(earlier);
        var found = new ArrayList<Violation>();
        var specs = new TreeSet<SpecKey>();
        for (var change : changes) {
            found.addAll(names.check(change));
            switch (change) {
                case Change.PutSpec(var key, var _) -> specs.add(key);
                case Change.PutService(var service) when !service.removing() -> specs.add(service.spec());
                case Change.PutStack(var stack) -> specs.addAll(addedSpecs(before, stack));
                case Change.PutNetwork(var network) -> {
                    if (before.networks()
                            .get(network.id())
                            .filter(old -> old.spec().equals(network.spec()))
                            .isEmpty()) {
                        found.addAll(HostAccess.of(network.spec()));
                        found.addAll(checkPredefinedName(after, network));
                    }
                }
                default -> {}
            }
        }
        found.addAll(Takeovers.of(earlier, ownership, changes));
        var jobViolations = new ArrayList<Violation>();
        for (var key : specs) {
            var target = after.services()
                            .get(key.service())
                            .filter(Service::preDeploy)
                            .isPresent()
                    ? jobViolations
                    : found;
            after.specs()
                    .get(key)
                    .filter(spec -> !alreadyRuns(before, key, spec))
                    .ifPresent(spec -> {
                        target.addAll(violations(earlier, ownership, spec));
                        target.addAll(names.check(spec));
                        target.addAll(names.checkContainerNames(spec));
                    });
        }
        // A pre-deploy job copies its service's settings. Report such a violation only for the service, which the user
        // wrote.
        jobViolations.removeIf(jobViolation ->
                found.stream().anyMatch(violation -> violation.needs().equals(jobViolation.needs())));
        found.addAll(jobViolations);
        return withoutAllowed(found);
    }

    /** Returns the violations in a spec that already runs. A command in such a container would have the same access. */
    public List<Violation> check(ClusterState state, ServiceSpec spec) {
        var ownership = new Ownership(state, isCallerStack);
        return withoutAllowed(violations(ownership, ownership, spec));
    }

    /** Returns what would be refused if the spec that already runs were deployed now as a new service. */
    public List<Violation> checkAsNew(ClusterState state, ServiceSpec spec) {
        var name = new NewNames(new Ownership(state, isCallerStack)).checkPrefix(Violation.SERVICES, spec.name());
        return Stream.concat(check(state, spec).stream(), withoutAllowed(name).stream())
                .toList();
    }

    /**
     * Returns the violations in a mount that a node is about to use.
     *
     * @param expanded the mount with its templates expanded
     * @param existing the driver and labels of the volume, if the node's engine already has it
     */
    public List<Violation> checkMount(
            String service, MountSpec written, MountSpec expanded, Optional<MountSpec.Volume> existing) {
        return withoutAllowed(
                new ExpandedMounts(service, isCallerStack, this::allows).check(written, expanded, existing));
    }

    /**
     * Returns the violations that a task would gain by sharing Linux namespaces with the tasks on its node. Those tasks
     * may have been deployed after its spec was checked.
     */
    public List<Violation> checkSharedNamespaces(ServiceSpec spec, List<ServiceSpec> onNode) {
        return withoutAllowed(SharedNamespaceAccess.of(
                spec,
                onNode,
                other -> Stream.concat(
                                HostAccess.of(other).stream(),
                                other.networks().stream()
                                        .filter(attachment ->
                                                attachment.network().equals("host"))
                                        .map(_ -> Violation.ofService(
                                                other.name(),
                                                "networks",
                                                "host",
                                                Permission.Kind.NAMESPACE,
                                                "network:host")))
                        .toList()));
    }

    /** Returns one violation for each service that the deploy role may have deployed and that would be refused now. */
    public static List<Violation> ofRunningServices(ClusterState state, int limit) {
        return RunningViolations.of(state).limit(limit).toList();
    }

    public boolean covers(String stack) {
        return isCallerStack.test(stack);
    }

    public boolean allows(Permission needed) {
        return allowed.stream().anyMatch(permission -> permission.covers(needed));
    }

    /**
     * Records the caller's stacks and allowances in the specs that the changes store or roll back to, so that nodes can
     * enforce them.
     */
    public static List<Change> withScope(Grant grant, ClusterState before, List<Change> changes) {
        return new SpecScopes(grant, before).record(changes);
    }

    /**
     * Returns the specs that are new in the stack's current revision. They must be checked now, because a revision that
     * waits for pre-deploy commands applies them later without another request.
     */
    static List<SpecKey> addedSpecs(ClusterState before, Stack stack) {
        var known = before.stacks().get(stack.id()).flatMap(Stack::current);
        return stack.current().stream()
                .flatMap(revision -> revision.services().values().stream()
                        .filter(key -> known.filter(old -> old.number() == revision.number()
                                        && old.specs().contains(key))
                                .isEmpty()))
                .toList();
    }

    /**
     * Whether the service already runs this spec, ignoring scaling and forced updates. The deploy role may keep, scale,
     * stop and restart a service that an admin deployed, because none of that changes the code that it runs.
     */
    static boolean alreadyRuns(ClusterState before, SpecKey key, ServiceSpec spec) {
        return before.services()
                .get(key.service())
                .map(Service::spec)
                .map(before::spec)
                .filter(running -> equalIgnoringScale(spec, running))
                .isPresent();
    }

    static boolean equalIgnoringScale(ServiceSpec spec, ServiceSpec other) {
        return spec.withMode(other.mode()).withForceUpdate(other.forceUpdate()).equals(other);
    }

    /**
     * Refuses a stack network that has the name of the ingress network or of an engine network. Other stacks' services
     * attach to those networks by name, and could end up on this one.
     */
    private static List<Violation> checkPredefinedName(ClusterState state, Network network) {
        return !OwningStack.of(state, network).isEmpty() && PREDEFINED_NETWORKS.contains(network.name())
                ? List.of(new Violation(
                        "networks", network.name(), "", "", new Permission(Permission.Kind.NETWORK, network.name())))
                : List.of();
    }

    private static List<Violation> violations(Ownership before, Ownership ownership, ServiceSpec spec) {
        var joined = SharedNamespaceAccess.of(
                spec,
                SharedNamespaceAccess.stackSpecs(ownership.state(), spec),
                other -> directViolations(before, ownership, other));
        return Stream.concat(directViolations(before, ownership, spec).stream(), joined.stream())
                .toList();
    }

    private static List<Violation> directViolations(Ownership before, Ownership ownership, ServiceSpec spec) {
        return Stream.concat(HostAccess.of(spec).stream(), OutsideObjects.of(before, ownership, spec).stream())
                .toList();
    }

    private List<Violation> withoutAllowed(List<Violation> found) {
        return found.stream()
                .filter(violation -> !allows(violation.needs()))
                .distinct()
                .toList();
    }
}
