package io.stackctl.simulation.operator;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.stackctl.cluster.Bytes;
import io.stackctl.cluster.Change;
import io.stackctl.cluster.Node;
import io.stackctl.cluster.NodeId;
import io.stackctl.fixtures.SpecBuilder;
import io.stackctl.node.control.api.RequestReader;
import io.stackctl.node.control.loop.Request;
import io.stackctl.node.control.request.ContentRequests;
import io.stackctl.node.control.request.NetworkRequests;
import io.stackctl.node.control.request.NodeRequests;
import io.stackctl.node.control.request.OperateServices;
import io.stackctl.node.control.request.RebalanceServices;
import io.stackctl.node.control.request.StackRequests;
import io.stackctl.plan.Consent;
import io.stackctl.plan.ObjectKind;
import io.stackctl.plan.RollbackOptions;
import io.stackctl.plan.ServiceOperations;
import io.stackctl.release.RollbackIntent;
import io.stackctl.simulation.engine.Agent;
import io.stackctl.simulation.engine.Coverage;
import io.stackctl.simulation.engine.FaultInjector;
import io.stackctl.simulation.engine.PlantedBug;
import io.stackctl.simulation.engine.World;
import io.stackctl.simulation.invariant.DeployOwnsItsTasks;
import io.stackctl.simulation.invariant.Invariant;
import io.stackctl.simulation.invariant.OneTaskPerSlot;
import io.stackctl.simulation.invariant.OnlyFailuresCount;
import io.stackctl.simulation.invariant.ReplacementsKeepAvailability;
import io.stackctl.simulation.invariant.ServiceHistory;
import io.stackctl.simulation.invariant.SettingsApplyAtOnce;
import io.stackctl.simulation.invariant.SpecsExist;
import io.stackctl.simulation.invariant.UnplacedSlotBlocksNothing;
import io.stackctl.simulation.invariant.VerdictsAgree;
import io.stackctl.simulation.invariant.Violation;
import io.stackctl.spec.Immutable;
import io.stackctl.spec.Namespace;
import io.stackctl.spec.NetworkSpec;
import io.stackctl.spec.Restart;
import io.stackctl.spec.Rollout;
import io.stackctl.spec.ServiceSpec;
import io.stackctl.spec.StackSpec;
import io.stackctl.spec.Subnet;
import io.stackctl.spec.project.ProjectLifecycle;
import io.stackctl.volume.VolumeOperations;
import io.stackctl.wire.DecodeException;
import io.stackctl.wire.SpecCodec;
import io.stackctl.wire.proto.DeployRequest;
import io.stackctl.wire.proto.ResolveImageMessage;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Supplier;

/** Runs an {@link EditScript} through the real request handlers.  */
public final class EditScenario {
    static final int NODES = 3;
    public static final String STACK = "a";
    public static final String SERVICE = "a_web";

    static final List<String> OBJECTS = List.of("one", "two");

    private final World world;
    private final Handlers handlers;
    private final DeployOwnsItsTasks deploys;
    private ServiceSpec file = service(SERVICE, 3);
    private ServiceSpec accepted = file;
    private boolean project;

    private EditScenario(long seed, Coverage coverage, Optional<PlantedBug> bug) {
        var history = new ServiceHistory();
        deploys = new DeployOwnsItsTasks(history);
        List<Invariant> invariants = List.of(
                history,
                new ReplacementsKeepAvailability(history),
                deploys,
                new SettingsApplyAtOnce(history),
                new UnplacedSlotBlocksNothing(history),
                new VerdictsAgree(),
                new OnlyFailuresCount(history),
                new OneTaskPerSlot(),
                new SpecsExist());
        world = new World(seed, coverage, invariants, false, bug);
        handlers = new Handlers(world);
    }

    /** Throws a {@link Violation} if an invariant fails. */
    public static void run(long seed, List<EditCommand> script, Coverage coverage) {
        run(seed, script, coverage, Optional.empty());
    }

    public static void run(long seed, List<EditCommand> script, Coverage coverage, Optional<PlantedBug> bug) {
        var scenario = new EditScenario(seed, coverage, bug);
        prepare(scenario.world, scenario.handlers);
        script.forEach(scenario::execute);
        scenario.world.settle(Duration.ofMinutes(2));
        scenario.world.invariants.forEach(invariant -> invariant.atTheEnd(scenario.world));
    }

    static ServiceSpec service(String name, int replicas) {
        var rollout = new Rollout(
                1, Duration.ZERO, Duration.ofSeconds(5), 0, Rollout.OnFailure.PAUSE, Rollout.Order.STOP_FIRST);
        return SpecBuilder.service(name)
                .ofStack(STACK)
                .image("good:1")
                .replicas(replicas)
                .restart(new Restart(Restart.Condition.ANY, Duration.ofSeconds(2), 0, Duration.ZERO))
                .update(rollout)
                .rollback(rollout)
                .timings(Duration.ZERO, Duration.ofSeconds(60))
                .build();
    }

    /** Forms a cluster with two zones, and creates the objects that {@link SpecValues} refer to. */
    static void prepare(World world, Handlers handlers) {
        OperatorScenario.formCluster(world, NODES);
        for (int i = 0; i < NODES; i++) {
            updateNode(handlers, "n" + i, Optional.empty(), Map.of(SpecValues.ZONE, i < 2 ? "east" : "west"));
        }
        for (String name : OBJECTS) {
            Subnet subnet =
                    Subnet.parse("10.9." + OBJECTS.indexOf(name) + ".0/24").orElseThrow();
            var pool = new NetworkSpec.Pool(subnet, Optional.empty(), Optional.empty());
            var network = new NetworkSpec(
                    name, "overlay", Immutable.emptyMap(), false, false, Immutable.emptyMap(), List.of(pool));
            require(handlers, new NetworkRequests.Create(handlers.id(), network, Consent.NONE));
            for (ObjectKind kind : List.of(ObjectKind.SECRET, ObjectKind.CONFIG)) {
                require(
                        handlers,
                        new ContentRequests.Create(
                                handlers.id(),
                                kind,
                                name,
                                Immutable.emptyMap(),
                                Bytes.of(new byte[] {1}),
                                Optional.empty(),
                                Optional.empty()));
            }
        }
        world.settle(Duration.ofSeconds(1));
    }

    private static void require(Handlers handlers, Request<?> request) {
        Violation.unless(handlers.query(request).isPresent(), "the setup is refused: %s", handlers.refusal());
    }

    private void execute(EditCommand command) {
        String target = command.target();
        if (command.verb() != EditCommand.Verb.WAIT) {
            deploys.interrupt();
        }
        switch (command.verb()) {
            case SET -> file = command.applyTo(file);
            case PROJECT -> project = true;
            case DEPLOY -> deploy(0);
            case CANARY -> deploy(1);
            case PROMOTE ->
                handlers.query(new OperateServices(handlers.id(), ServiceOperations.Operation.PROMOTE, List.of(STACK)));
            case MOVE -> world.state.volumes().keys().findFirst().ifPresent(volume -> move(volume, new NodeId(target)));
            case LOSE ->
                FaultInjector.ofFaults(world, world.now.plusSeconds(Integer.parseInt(command.value())))
                        .takeDown(List.copyOf(world.agents.keySet()).indexOf(new NodeId(target)));
            case UPDATE ->
                world.service(SERVICE).ifPresent(live -> {
                    ServiceSpec edited = labeled(command.applyTo(world.state.spec(live)));
                    read(edited, () -> handlers.update(live, edited, false)).ifPresent(handlers::query);
                });
            case ROLLBACK ->
                handlers.query(new StackRequests.Rollback(
                        handlers.id(), STACK, new RollbackIntent.Back(), "", "", RollbackOptions.DEFAULT));
            case DRAIN -> updateNode(handlers, target, Optional.of(Node.Availability.DRAIN), Map.of());
            case ACTIVATE -> updateNode(handlers, target, Optional.of(Node.Availability.ACTIVE), Map.of());
            case LABEL -> updateNode(handlers, target, Optional.empty(), Map.of(SpecValues.ZONE, command.value()));
            case REBALANCE -> handlers.query(new RebalanceServices(handlers.id(), List.of(), false));
            case BREAK -> world.nodeBehaviors.put(new NodeId(target), command.value());
            case REPAIR -> world.nodeBehaviors.remove(new NodeId(target));
            case CRASH ->
                Objects.requireNonNull(world.agents.get(new NodeId(target))).crashAll();
            case REBOOT ->
                Optional.ofNullable(world.agents.get(new NodeId(target)))
                        .filter(Agent::up)
                        .ifPresent(agent -> agent.reconnect(true));
            case ELECT -> world.leader.change();
            case WAIT -> world.settle(Duration.ofSeconds(Integer.parseInt(target)));
        }
        world.settle(Duration.ofMillis(500));
    }

    private void move(String volume, NodeId to) {
        String id = world.leader.newId();
        NodeId from = world.state.volumes().get(volume).orElseThrow().nodes().stream()
                .findFirst()
                .orElse(to);
        if (!apply(VolumeOperations.beginMove(world.state, volume, from, to, id, world.now))) {
            return;
        }
        world.settle(Duration.ofSeconds(10));
        boolean moved =
                VolumeOperations.stopping(world.state, id).isEmpty() && apply(VolumeOperations.commit(world.state, id));
        world.coverage.count(moved ? "volume moved" : "volume move expires");
    }

    private boolean apply(VolumeOperations.Outcome outcome) {
        if (outcome instanceof VolumeOperations.Outcome.Accepted(var changes)) {
            world.leader.request(changes.toArray(Change[]::new));
        }
        return outcome instanceof VolumeOperations.Outcome.Accepted;
    }

    /** A refused edit is undone, so that it does not block the rest of the script. */
    private void deploy(int canary) {
        List<ServiceSpec> services =
                file.dependencies().isPresent() ? List.of(service("a_db", 1), labeled(file)) : List.of(labeled(file));
        var stack = new StackSpec(STACK, services, List.of(), List.of(), List.of(), OBJECTS, OBJECTS, OBJECTS);
        var request = DeployRequest.newBuilder()
                .setRequestId(handlers.id().value())
                .setStack(SpecCodec.toMessage(project ? ProjectLifecycle.withLifecycleLabel(stack) : stack))
                .setResolveImage(ResolveImageMessage.RESOLVE_IMAGE_ALWAYS)
                .setPrune(true)
                .setCanary(canary)
                .setAllowPending(true);
        var reply = read(file, () -> RequestReader.read(request.build(), world.state))
                .flatMap(handlers::query);
        world.coverage.count(reply.isPresent() ? "deploy" : "deploy refused");
        if (reply.isEmpty()) {
            file = accepted;
            return;
        }
        accepted = file;
        deploys.expect(world, reply.get().plan().orElseThrow());
    }

    /** Empty for a lease with start-first, which the manager must refuse as it reads the message. */
    private static <T> Optional<T> read(ServiceSpec spec, Supplier<T> request) {
        boolean startsFirst = spec.update().order() == Rollout.Order.START_FIRST
                || spec.rollback().order() == Rollout.Order.START_FIRST;
        if (!startsFirst || spec.timings().lease().isEmpty()) {
            return Optional.of(request.get());
        }
        assertThatThrownBy(request::get).hasCauseInstanceOf(DecodeException.class);
        return Optional.empty();
    }

    static ServiceSpec labeled(ServiceSpec spec) {
        var labels = new TreeMap<>(spec.labels());
        labels.put(Namespace.LABEL, STACK);
        return spec.withLabels(labels);
    }

    private static void updateNode(
            Handlers handlers, String node, Optional<Node.Availability> availability, Map<String, String> labels) {
        handlers.query(new NodeRequests.Update(
                handlers.id(), node, availability, Optional.empty(), labels, List.of(), false, new TreeSet<>()));
    }
}
