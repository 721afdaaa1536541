package io.stackctl.simulation.engine;

import io.stackctl.cluster.Change;
import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.CreationOrder;
import io.stackctl.cluster.Network;
import io.stackctl.cluster.NetworkId;
import io.stackctl.cluster.Progress;
import io.stackctl.cluster.RevisionServices;
import io.stackctl.cluster.Service;
import io.stackctl.cluster.ServiceId;
import io.stackctl.cluster.SpecKey;
import io.stackctl.cluster.SpecVersion;
import io.stackctl.cluster.Stack;
import io.stackctl.cluster.StackId;
import io.stackctl.cluster.StackRevision;
import io.stackctl.cluster.reason.RevisionOrigin;
import io.stackctl.cluster.reason.RolloutCause;
import io.stackctl.plan.Contents;
import io.stackctl.plan.DeployOptions;
import io.stackctl.plan.PlanContext;
import io.stackctl.plan.Planned;
import io.stackctl.plan.Refusal;
import io.stackctl.plan.ServiceOperations;
import io.stackctl.plan.ServiceOperations.Operation;
import io.stackctl.plan.ServicePlans;
import io.stackctl.plan.StackPlanner;
import io.stackctl.plan.StackRemoval;
import io.stackctl.release.Release;
import io.stackctl.schedule.Rebalance;
import io.stackctl.simulation.invariant.Violation;
import io.stackctl.spec.Immutable;
import io.stackctl.spec.Mode;
import io.stackctl.spec.NetworkSpec;
import io.stackctl.spec.ServiceSpec;
import io.stackctl.spec.StackSpec;
import io.stackctl.spec.Subnet;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Turns user requests into state changes. */
public final class Requests {
    public static final String STACK_NAME = "demo";

    private final World world;
    private final Map<ServiceId, SpecVersion> versions = new HashMap<>();
    private StackId stack = new StackId("stack");

    public Requests(World world) {
        this.world = world;
    }

    public void createStack() {
        world.leader.request(new Change.PutStack(new Stack(stack, STACK_NAME, List.of(), false)));
    }

    /** Creates a stack with the same name as the one being removed. */
    public void createStackAgain() {
        stack = new StackId(world.leader.newId());
        createStack();
    }

    public StackId stack() {
        return stack;
    }

    /** Creates an encrypted network with an automatically allocated subnet. */
    public void createEncryptedNetwork(String name) {
        createNetwork(name, Optional.empty(), Map.of("encrypted", ""));
    }

    /** If {@code subnet} is empty, the cluster allocates one. */
    public void createNetwork(String name, Optional<String> subnet) {
        createNetwork(name, subnet, Map.of());
    }

    private void createNetwork(String name, Optional<String> subnet, Map<String, String> options) {
        var pools = subnet
                .map(text -> new NetworkSpec.Pool(Subnet.parse(text).orElseThrow(), Optional.empty(), Optional.empty()))
                .stream()
                .toList();
        var spec =
                new NetworkSpec(name, "overlay", Immutable.sorted(options), false, false, Immutable.emptyMap(), pools);
        world.leader.request(new Change.PutNetwork(new Network(
                new NetworkId(world.leader.newId()),
                Optional.of(stack),
                spec,
                Optional.empty(),
                Immutable.emptyMap(),
                Optional.empty(),
                world.now,
                false)));
    }

    /** Creates the service, or updates it to the spec. */
    public void deploy(ServiceSpec spec) {
        deploy(spec, Optional.empty());
    }

    /** {@code canary} is the number of slots to update before waiting for a promotion. */
    public void deploy(ServiceSpec spec, Optional<Integer> canary) {
        var live = world.service(spec.name());
        if (live.isEmpty()) {
            create(spec);
            return;
        }
        var service = live.get();
        var before = world.state.spec(service);
        if (before.equals(spec)) {
            return;
        }
        if (service.progress() instanceof Progress.Rolling) {
            world.coverage.hit(Fault.DEPLOY_OVER_DEPLOY);
        }
        // The reconciler creates versions too, when it carries a replica count through a rollback.
        var next = Stream.concat(
                        Stream.of(versions.getOrDefault(service.id(), service.version())),
                        world.state
                                .specs()
                                .keys()
                                .filter(key -> key.service().equals(service.id()))
                                .map(SpecKey::version))
                .max(Comparator.naturalOrder())
                .orElseThrow()
                .next();
        versions.put(service.id(), next);
        boolean replaces = !spec.keepsTasksOf(before);
        var progress = switch (service.progress()) {
            case Progress.Settled settled when !replaces -> settled;
            case Progress.Rolling rolling when !replaces -> rolling.goingOn(slots(spec));
            case Progress.Paused paused when !replaces && paused.userRequested() -> paused;
            case Progress _ -> rolling(spec);
        };
        world.leader.request(
                new Change.PutSpec(new SpecKey(service.id(), next), spec),
                new Change.PutService(
                        service.moved(next, progress, world.now).withCanary(replaces ? canary : service.canary())));
    }

    /** Records the requests so far as the stack's next revision. */
    public void deployed() {
        deployed(Optional.empty());
    }

    /** {@code onFailure} overrides each service's failure action. */
    public void deployed(Optional<StackRevision.OnFailure> onFailure) {
        world.after(Duration.ofMillis(100), () -> {}); // This step commits the pending requests.
        world.after(
                Duration.ofMillis(200),
                () -> world.state.stacks().get(stack).ifPresent(live -> revise(live, world.state, onFailure)));
    }

    /** Records the next revision in the same transaction as the pending requests. */
    public void deployedAtOnce(Optional<StackRevision.OnFailure> onFailure) {
        var requested = world.leader.withPendingRequests();
        requested.stacks().get(stack).ifPresent(live -> revise(live, requested, onFailure));
    }

    /**
     * Deploys the services through the real planner, keeping the stack's networks.
     *
     * @return the reasons for refusing the deploy; empty if it was accepted
     */
    public List<Refusal> release(List<ServiceSpec> services) {
        var requested = world.leader.withPendingRequests();
        var networks = requested
                .networks()
                .values()
                .filter(network -> !network.removing() && network.stack().equals(Optional.of(stack)))
                .map(Network::spec)
                .toList();
        var files =
                new StackSpec(STACK_NAME, services, networks, List.of(), List.of(), List.of(), List.of(), List.of());
        var context = new PlanContext(world.now, world.leader::newId, "user", "", Optional.empty());
        return switch (StackPlanner.plan(requested, files, new DeployOptions(false, true), Contents.NONE, context)) {
            case Planned.Refused(var reasons) -> reasons;
            case Planned.Accepted(var plan) -> {
                for (var change : plan.changes()) {
                    if (change instanceof Change.PutSpec(var key, var _)) {
                        versions.merge(
                                key.service(), key.version(), (one, other) -> one.compareTo(other) > 0 ? one : other);
                    }
                }
                world.leader.request(plan.changes().toArray(Change[]::new));
                yield List.of();
            }
        };
    }

    /** Equivalent to {@code service rollback}. */
    public void goBack(Service service) {
        var before = service.previous().orElseThrow();
        var spec = world.state.spec(new SpecKey(service.id(), before));
        var rolling = new Progress.Rolling(
                Progress.Direction.BACK,
                world.now,
                new CreationOrder(world.state.revision().next(), 0),
                Optional.of(new RolloutCause.Unrecognized("asked for", false)),
                slots(spec));
        world.leader.request(new Change.PutService(service.back(before, rolling, world.now)));
    }

    /** Resumes a paused update, as redeploying the same spec does. */
    public void resume(Service service) {
        world.leader.request(new Change.PutService(service.with(rolling(world.state.spec(service)))));
        deployedAtOnce(Optional.empty());
    }

    /** Rebalances all services. */
    public void rebalance() {
        var requested = world.leader.withPendingRequests();
        var moves = Rebalance.of(requested, requested.services().values().toList(), world.now);
        if (!moves.isEmpty()) {
            world.coverage.hit(Fault.REBALANCED);
            world.leader.request(moves.stream()
                    .map(move -> new Change.PutTask(move.task().leavingForBalance()))
                    .toArray(Change[]::new));
        }
    }

    public void operate(Service service, Operation operation) {
        var requested = world.leader.withPendingRequests();
        requested
                .services()
                .get(service.id())
                .filter(live -> !live.removing())
                .ifPresent(live ->
                        world.leader.request(ServiceOperations.changes(requested, List.of(live), operation, world.now)
                                .toArray(Change[]::new)));
    }

    private void revise(Stack live, ClusterState requested, Optional<StackRevision.OnFailure> onFailure) {
        var services = new TreeMap<String, SpecKey>();
        for (var service : requested.services()) {
            if (!service.removing()) {
                services.put(service.name(), service.spec());
            }
        }
        var networks = requested
                .networks()
                .values()
                .filter(network -> !network.removing())
                .map(Network::id)
                .toList();
        var revisions = new ArrayList<StackRevision>();
        for (var revision : live.revisions()) {
            boolean rolls = revision.result() == StackRevision.Result.ROLLING;
            revisions.add(rolls ? revision.with(StackRevision.Result.SUPERSEDED) : revision);
        }
        revisions.add(new StackRevision(
                live.current().map(StackRevision::number).orElse(0L) + 1,
                world.now,
                "user",
                "",
                Optional.empty(),
                Optional.empty(),
                RevisionServices.of(services),
                networks,
                List.of(),
                List.of(),
                StackRevision.Result.ROLLING,
                onFailure,
                Optional.empty(),
                "",
                Optional.empty(),
                new RevisionOrigin.Requested(),
                Immutable.emptyMap(),
                List.of()));
        world.leader.request(new Change.PutStack(live.withRevisions(revisions)));
    }

    private void create(ServiceSpec spec) {
        var id = new ServiceId(world.leader.newId());
        versions.put(id, SpecVersion.FIRST);
        world.leader.request(
                new Change.PutSpec(new SpecKey(id, SpecVersion.FIRST), spec),
                new Change.PutService(new Service(
                        id,
                        Optional.of(stack),
                        spec.name(),
                        SpecVersion.FIRST,
                        Optional.empty(),
                        rolling(spec),
                        List.of(),
                        world.now,
                        world.now,
                        false)));
    }

    private Progress rolling(ServiceSpec spec) {
        var born = new CreationOrder(world.state.revision().next(), 0);
        return new Progress.Rolling(Progress.Direction.FORWARD, world.now, born, Optional.empty(), slots(spec));
    }

    private int slots(ServiceSpec spec) {
        return switch (spec.mode()) {
            case Mode.Replicated(int replicas) -> replicas;
            case Mode.ReplicatedJob(int _, int completions) -> completions;
            case Mode.Global _, Mode.GlobalJob _ -> world.state.nodes().size();
        };
    }

    public void remove(Service service) {
        world.coverage.hit(Fault.SERVICE_REMOVED);
        var requested = world.leader.withPendingRequests();
        if (Release.of(requested, service)
                .filter(release -> release.revision().awaitsPreDeploy())
                .isEmpty()) {
            world.leader.request(new Change.PutService(service.markedForRemoval(world.now)));
            return;
        }
        // The removal may cancel the revision that waits.
        var context = new PlanContext(world.now, world.leader::newId, "user", "", Optional.empty());
        world.leader.request(ServicePlans.remove(requested, service, context).toArray(Change[]::new));
    }

    public void removeStack() {
        switch (StackRemoval.plan(world.leader.withPendingRequests(), STACK_NAME, world.now)) {
            case StackRemoval.Outcome.Removing(var _, var changes) ->
                world.leader.request(changes.toArray(Change[]::new));
            case StackRemoval.Outcome.Nothing(var why) -> throw new Violation("there is nothing to remove: " + why);
            case StackRemoval.Outcome.Refused(var reasons) ->
                throw new Violation("the stack removal was refused: " + reasons);
        }
    }
}
