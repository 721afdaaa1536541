package io.stackctl.simulation.operator;

import io.stackctl.cluster.Bytes;
import io.stackctl.cluster.Change;
import io.stackctl.cluster.ClusterId;
import io.stackctl.cluster.ClusterSettings;
import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Network;
import io.stackctl.cluster.Node;
import io.stackctl.cluster.Progress;
import io.stackctl.cluster.Service;
import io.stackctl.cluster.Stack;
import io.stackctl.cluster.StoredSecret;
import io.stackctl.fixtures.NodeBuilder;
import io.stackctl.node.store.LogFormat;
import io.stackctl.plan.ObjectKind;
import io.stackctl.simulation.engine.Agent;
import io.stackctl.simulation.engine.Coverage;
import io.stackctl.simulation.engine.FaultRates;
import io.stackctl.simulation.engine.World;
import io.stackctl.simulation.invariant.AssignmentsComplete;
import io.stackctl.simulation.invariant.DesiredStateConsistent;
import io.stackctl.simulation.invariant.EventuallyConverges;
import io.stackctl.simulation.invariant.FullDiskGetsNoTasks;
import io.stackctl.simulation.invariant.Invariant;
import io.stackctl.simulation.invariant.NodeCapacityRespected;
import io.stackctl.simulation.invariant.ObjectsConsistent;
import io.stackctl.simulation.invariant.OneTaskPerSlot;
import io.stackctl.simulation.invariant.OutagesAreReported;
import io.stackctl.simulation.invariant.PlacedTogether;
import io.stackctl.simulation.invariant.PreDeployFirst;
import io.stackctl.simulation.invariant.ProblemsMatchVerdicts;
import io.stackctl.simulation.invariant.RunsOnce;
import io.stackctl.simulation.invariant.SpecsExist;
import io.stackctl.simulation.invariant.SurvivorsWriteNothing;
import io.stackctl.simulation.invariant.TaskFieldOwnership;
import io.stackctl.simulation.invariant.TaskStateMonotonic;
import io.stackctl.simulation.invariant.UniqueAddresses;
import io.stackctl.simulation.invariant.Violation;
import io.stackctl.simulation.invariant.WaitsEnd;
import io.stackctl.simulation.invariant.WaitsHaveReasons;
import io.stackctl.spec.ServiceSpec;
import io.stackctl.standby.Promotion;
import io.stackctl.view.StackPhase;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.stream.Stream;

/** Runs an operator's script on a fresh cluster, waits for the cluster to converge, and removes everything. */
public final class OperatorScenario {
    public static final long NODE_MEMORY = 1_000;

    /** The invariants of the other scenarios are slower, and run in one world of this many. */
    private static final int THOROUGH = 32;

    private static final Duration LONGEST_ROLLOUT = Duration.ofMinutes(20);

    private final long seed;
    public final World world;
    public final Operator operator;

    private OperatorScenario(long seed, Coverage coverage) {
        this.seed = seed;
        boolean thorough = seed % THOROUGH == 0;
        var invariants = new ArrayList<Invariant>(List.of(
                new ObjectsConsistent(),
                new AssignmentsComplete(),
                new EventuallyConverges(),
                new WaitsEnd(),
                new OutagesAreReported(thorough),
                new WaitsHaveReasons(),
                new SurvivorsWriteNothing(),
                new PlacedTogether()));
        if (thorough) {
            invariants.addAll(List.of(
                    new TaskStateMonotonic(),
                    new TaskFieldOwnership(),
                    new OneTaskPerSlot(),
                    new NodeCapacityRespected(),
                    new FullDiskGetsNoTasks(),
                    new UniqueAddresses(),
                    new SpecsExist(),
                    new PreDeployFirst(),
                    new RunsOnce(),
                    new DesiredStateConsistent()));
        }
        world = new World(seed, coverage, invariants, thorough);
        operator = new Operator(world);
        invariants.add(new ProblemsMatchVerdicts(operator));
    }

    /** Throws a {@link Violation} if an invariant fails. */
    public static World run(long seed, List<OperatorCommand> script, Coverage coverage) {
        var scenario = new OperatorScenario(seed, coverage);
        scenario.begin(StandbyScript.appliesTo(seed) ? 3 : 1 + scenario.world.random.nextInt(3));
        script.forEach(scenario.operator::run);
        scenario.finish();
        return scenario.world;
    }

    /** Runs the script, and checks that the operator can recover from there. */
    public static void runAndEscape(long seed, List<OperatorCommand> script, Coverage coverage) {
        var scenario = new OperatorScenario(seed, coverage);
        scenario.begin(StandbyScript.appliesTo(seed) ? 3 : 1 + scenario.world.random.nextInt(3));
        new RecoveryCheck(scenario.world, scenario.operator, new SplittableRandom(seed)).checkAfter(script);
    }

    /** Runs the script, and follows the advice about volumes on the way. */
    public static void runAndObey(long seed, List<OperatorCommand> script, Coverage coverage) {
        var scenario = new OperatorScenario(seed, coverage);
        scenario.begin(3);
        new ObedientOperator(scenario.world, scenario.operator).followDuring(script);
    }

    /** A cluster for a test that issues the commands itself, with all invariants. */
    public static OperatorScenario ofNodes(int nodes) {
        var scenario = new OperatorScenario(0, new Coverage());
        scenario.begin(nodes);
        return scenario;
    }

    /** A cluster whose new leader finds that state. The invariants that need the state's history are left out. */
    public static OperatorScenario resuming(ClusterState stored) {
        var scenario = new OperatorScenario(1, new Coverage());
        var world = scenario.world;
        world.state = stored;
        world.now = stored.at();
        world.leader.skipIds();
        for (var node : stored.nodes()) {
            var agent = new Agent(world, node.id());
            world.agents.put(node.id(), agent);
            agent.offer(stored);
        }
        return scenario;
    }

    public void finish() {
        comesToRest();
        removeEverything();
    }

    /** Tasks with uploaded files are placed only on nodes that read the current log format. */
    public static Node upgraded(Node node) {
        var old = node.description();
        return node.with(
                new Node.Description(
                        old.hostname(),
                        old.platform(),
                        old.nanoCpus(),
                        old.memoryBytes(),
                        old.generic(),
                        LogFormat.HIGHEST,
                        old.engine()),
                Instant.EPOCH);
    }

    public static void formCluster(World world, int nodes) {
        formCluster(world, nodes, 2);
    }

    public static void formCluster(World world, int nodes, int taskHistory) {
        var usual = world.state.settings();
        world.leader.request(new Change.PutSettings(new ClusterSettings(
                        Optional.of(new ClusterId("cluster")),
                        usual.format(),
                        taskHistory,
                        usual.addressPools(),
                        usual.poolPrefix(),
                        Optional.empty(),
                        usual.nodeDownAfter(),
                        Optional.of(Bytes.of(new byte[32])))
                .waitingForVolumes(true)));
        for (int i = 0; i < nodes; i++) {
            world.add(upgraded(NodeBuilder.node("n" + i, NODE_MEMORY, Instant.EPOCH)));
        }
    }

    private void begin(int nodes) {
        formCluster(world, nodes);
        operator.run(new OperatorCommand.CreateObject(ObjectKind.NETWORK, ServiceFile.EXTERNAL_NETWORK));
        operator.run(new OperatorCommand.CreateObject(ObjectKind.SECRET, ServiceFile.EXTERNAL_SECRET));
        operator.run(new OperatorCommand.CreateObject(ObjectKind.CONFIG, ServiceFile.EXTERNAL_CONFIG));
    }

    public void comesToRest() {
        var limit = world.now.plus(LONGEST_ROLLOUT);
        int quietPeriods = 0;
        while (quietPeriods < 2) {
            Violation.unless(
                    world.now.isBefore(limit),
                    "the cluster does not converge: %s",
                    world.now.isBefore(limit) ? List.of() : progress());
            var start = world.now;
            world.settle(Duration.ofSeconds(4));
            quietPeriods = busy(start) ? 0 : quietPeriods + 1;
        }
        world.invariants.forEach(invariant -> invariant.atTheEnd(world));
    }

    private List<String> progress() {
        return Stream.concat(
                        world.state.services().values().map(service -> service.name() + " " + service.progress()),
                        world.tasks().stream()
                                .map(task -> task.slot().suffix() + " " + task.desired() + " " + task.phase()
                                        + task.waiting().map(why -> ": " + why).orElse("")))
                .toList();
    }

    private boolean busy(Instant since) {
        return !world.weather.equals(FaultRates.FINE)
                || world.state.volumes().values().anyMatch(Promotion::isInProgress)
                || world.agents.values().stream().anyMatch(agent -> !agent.up())
                || world.state
                        .stacks()
                        .values()
                        .anyMatch(stack -> stack.removing() || StackPhase.of(world.state, stack) == StackPhase.ROLLING)
                || world.state
                        .services()
                        .values()
                        .anyMatch(service -> service.removing() || service.progress() instanceof Progress.Rolling)
                || world.tasks().stream()
                        .anyMatch(task -> task.isTerminating()
                                || (!task.shouldRun() && task.alive())
                                || (task.status().at().isAfter(since)
                                        && world.state
                                                .spec(task.spec())
                                                .schedule()
                                                .isEmpty()));
    }

    private void removeEverything() {
        operator.scoped.removeEverything();
        for (var stack : OperatorScript.STACKS) {
            operator.run(new OperatorCommand.RemoveStack(stack, seed % 2 == 0));
        }
        world.settle(Duration.ofSeconds(30));
        var state = world.state;
        var left = Stream.of(
                        state.stacks().values().map(Stack::name),
                        state.services().values().map(Service::name),
                        state.specs().values().map(ServiceSpec::name),
                        state.networks()
                                .values()
                                .filter(network -> network.stack().isPresent())
                                .map(Network::name),
                        state.secrets()
                                .values()
                                .filter(secret -> secret.stack().isPresent())
                                .map(StoredSecret::name),
                        state.logins().values().map(_ -> "registry credentials"))
                .flatMap(names -> names)
                .toList();
        Violation.unless(left.isEmpty(), "rm left something: %s", left);
    }
}
