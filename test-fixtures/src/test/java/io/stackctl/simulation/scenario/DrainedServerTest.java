package io.stackctl.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cluster.Change;
import io.stackctl.cluster.Node;
import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.Phase;
import io.stackctl.cluster.Serving;
import io.stackctl.cluster.Task;
import io.stackctl.cluster.reason.HealthResults;
import io.stackctl.cluster.reason.ListeningPorts;
import io.stackctl.cluster.reason.TaskActivity;
import io.stackctl.fixtures.SpecBuilder;
import io.stackctl.simulation.engine.Agent;
import io.stackctl.simulation.engine.FaultInjector;
import io.stackctl.simulation.engine.World;
import io.stackctl.spec.Healthcheck;
import io.stackctl.spec.Restart;
import io.stackctl.spec.Rollout;
import io.stackctl.spec.ServiceSpec;
import io.stackctl.spec.project.ProjectLabels;
import io.stackctl.spec.project.ProjectLifecycle;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Drains or restarts the node of a project's service that is never restarted. */
class DrainedServerTest {
    private static final Duration ENOUGH = Duration.ofMinutes(1);
    private static final TaskActivity RUNNING = TaskActivity.routine("running");

    private final FaultFreeCluster cluster = FaultFreeCluster.ofTwoNodes(7);
    private final World world = cluster.world();

    @ParameterizedTest
    @EnumSource(Rollout.Order.class)
    void aTaskThatListensMoves(Rollout.Order order) {
        Task first = listening(server().withUpdate(SpecBuilder.rollout(1, order, Rollout.OnFailure.PAUSE)));

        drain(first);

        assertMoved(first);
    }

    @Test
    void aHealthyTaskMoves() {
        var check = new Healthcheck(
                List.of("CMD", "true"),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty());
        Task first = running(server().withContainer(server().container().withHealthcheck(check)));

        drain(first);

        assertMoved(first);
    }

    @Test
    void aTaskThatPassesTheCheckOfItsImageMoves() {
        Task first = reporting(server(), ListeningPorts.UNKNOWN, HealthResults.PASSED);

        drain(first);

        assertMoved(first);
    }

    @Test
    void aTaskThatListensOnlyOnUdpMoves() {
        var ports = new ListeningPorts(List.of(), List.of(), List.of(), List.of(), List.of(8125), List.of(), false);
        Task first = reporting(server(), ports);

        drain(first);

        assertMoved(first);
    }

    @Test
    void aTaskThatListensOnlyOnLoopbackMoves() {
        Task first = reporting(server(), onLoopback(9000));

        drain(first);

        assertMoved(first);
    }

    @Test
    void anEphemeralPortDoesNotMakeAServer() {
        Task first = reporting(server(), onLoopback(40_000));

        drain(first);

        assertEnded(first);
    }

    @Test
    void anAwaitedMigrationDoesNotRunTwiceThoughItPassesTheCheckOfItsImage() {
        Task first =
                reporting(ProjectLifecycle.withLifecycleLabel(server(), true), onLoopback(9229), HealthResults.PASSED);

        drain(first);

        assertEnded(first);
    }

    @Test
    void aTaskThatIsNoServerDoesNotRunTwice() {
        Task first = running(server());

        drain(first);

        assertEnded(first);
    }

    @Test
    void anAwaitedMigrationDoesNotRunTwiceThoughItListens() {
        Task first = listening(ProjectLifecycle.withLifecycleLabel(server(), true));

        drain(first);

        assertEnded(first);
    }

    @Test
    void anExplicitPolicyHolds() {
        Task first = listening(service(ProjectLabels.RESTART_STATED));

        drain(first);

        assertEnded(first);
    }

    @Test
    void aServerThatFitsNowhereElseKeepsRunningAndOutlastsTheDrain() {
        Task first = listening(server());
        set(otherNode(first), Node.Availability.PAUSE);

        drain(first);
        set(first.node().orElseThrow(), Node.Availability.ACTIVE);

        assertThat(live()).extracting(Task::id).containsExactly(first.id());
    }

    @ParameterizedTest
    @EnumSource(names = {"COMPLETE", "FAILED"})
    void aServerThatExitsWhileItWaitsToMoveIsNotRestarted(Phase end) {
        Task first = listening(server());
        set(otherNode(first), Node.Availability.PAUSE);
        drain(first);

        Agent agent = agent(first);
        agent.become(first.key(), Objects.requireNonNull(agent.containers.get(first.key())), end);
        world.settle(ENOUGH);
        set(otherNode(first), Node.Availability.ACTIVE);

        assertEnded(first);
    }

    @Test
    void aServerOnALostNodeIsNotReplacedEvenByADrain() {
        Task first = listening(server());
        agent(first).cut();
        Node node = world.state.nodes().get(first.node().orElseThrow()).orElseThrow();
        world.leader.request(new Change.PutNode(node.with(new Node.NodeStatus(Node.State.DOWN, "", ""), world.now)));
        world.settle(ENOUGH);

        drain(first);

        assertThat(world.tasks()).extracting(Task::id).containsExactly(first.id());
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aServerReturnsAfterEachRestartOfItsHost(boolean orderly) {
        Task first = listening(server());

        restartHost(first, orderly);
        Task second = live().getFirst();
        restartHost(second, orderly);

        assertThat(live()).singleElement().satisfies(task -> {
            assertThat(task.id()).isNotIn(first.id(), second.id());
            assertThat(task.serving()).isInstanceOf(Serving.InRotation.class);
        });
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aRestartOfTheHostDoesNotRepeatATaskThatIsNoServer(boolean orderly) {
        Task first = running(server());
        restartHost(first, orderly);
        assertEnded(first);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aRestartOfTheHostDoesNotRepeatAMigrationThatListens(boolean orderly) {
        Task first = listening(ProjectLifecycle.withLifecycleLabel(server(), true));
        restartHost(first, orderly);
        assertEnded(first);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void anExplicitPolicyHoldsAfterARestartOfTheHost(boolean orderly) {
        Task first = listening(service(ProjectLabels.RESTART_STATED));
        restartHost(first, orderly);
        assertEnded(first);
    }

    private void restartHost(Task task, boolean orderly) {
        var faults = FaultInjector.ofFaults(world, world.now.plus(Duration.ofHours(1)));
        if (orderly) {
            faults.shutDown(task.node().orElseThrow(), ENOUGH);
        } else {
            faults.cutPower(task.node().orElseThrow(), ENOUGH);
        }
        world.runUntil(world.now.plus(ENOUGH.multipliedBy(4)));
    }

    private void assertMoved(Task first) {
        assertThat(live()).singleElement().satisfies(task -> {
            assertThat(task.node()).contains(otherNode(first));
            assertThat(task.serving()).isInstanceOf(Serving.InRotation.class);
        });
    }

    private void assertEnded(Task first) {
        assertThat(live()).isEmpty();
        assertThat(world.tasks()).extracting(Task::id).containsExactly(first.id());
    }

    private static ServiceSpec server() {
        return service(ProjectLabels.RESTART_OMITTED);
    }

    private static ServiceSpec service(String restartKey) {
        ServiceSpec spec = SpecBuilder.service("app")
                .image("good:1")
                .restart(new Restart(Restart.Condition.NONE, Duration.ZERO, 0, Duration.ZERO))
                .build();
        var labels = new TreeMap<>(spec.labels());
        labels.put(ProjectLabels.RESTART_KEY, restartKey);
        return ProjectLifecycle.withLifecycleLabel(spec.withLabels(labels), false);
    }

    private Task running(ServiceSpec spec) {
        cluster.requests().deploy(spec);
        cluster.requests().deployed();
        world.settle(ENOUGH);
        world.calm = false;
        return live().getFirst();
    }

    private Task listening(ServiceSpec spec) {
        return reporting(spec, new ListeningPorts(List.of(80), List.of()));
    }

    private static ListeningPorts onLoopback(int port) {
        return new ListeningPorts(List.of(), List.of(), List.of(port), List.of(), List.of(), List.of(), false);
    }

    private Task reporting(ServiceSpec spec, ListeningPorts ports) {
        return reporting(spec, ports, HealthResults.NONE);
    }

    private Task reporting(ServiceSpec spec, ListeningPorts ports, HealthResults health) {
        Task task = running(spec);
        world.leader.request(new Change.PutTask(task.reporting(task.status()
                .withPhase(Phase.RUNNING, world.now, RUNNING)
                .withPorts(ports)
                .withHealth(health))));
        world.settle(Duration.ofSeconds(1));
        return task;
    }

    private void drain(Task task) {
        set(task.node().orElseThrow(), Node.Availability.DRAIN);
    }

    private void set(NodeId id, Node.Availability availability) {
        world.leader.request(
                new Change.PutNode(world.state.nodes().get(id).orElseThrow().with(availability, world.now)));
        world.settle(ENOUGH);
    }

    private NodeId otherNode(Task task) {
        return task.node().orElseThrow().equals(world.agents.firstKey())
                ? world.agents.lastKey()
                : world.agents.firstKey();
    }

    private Agent agent(Task task) {
        return Objects.requireNonNull(world.agents.get(task.node().orElseThrow()));
    }

    private List<Task> live() {
        return world.tasks().stream().filter(Task::alive).toList();
    }
}
