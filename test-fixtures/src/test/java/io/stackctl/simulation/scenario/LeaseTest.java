package io.stackctl.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cluster.Change;
import io.stackctl.cluster.Node;
import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.Phase;
import io.stackctl.cluster.Progress;
import io.stackctl.cluster.Task;
import io.stackctl.cluster.TaskKey;
import io.stackctl.fixtures.NodeBuilder;
import io.stackctl.fixtures.SpecBuilder;
import io.stackctl.simulation.engine.Agent;
import io.stackctl.simulation.engine.Coverage;
import io.stackctl.simulation.engine.FaultRates;
import io.stackctl.simulation.engine.Requests;
import io.stackctl.simulation.engine.World;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * Tests when a leased task on a lost node is replaced. {@code LeasedSlotRunsOnce} checks in every simulation that it never runs
 * twice.
 */
class LeaseTest {
    /** No random faults, but leases depend on heartbeats. */
    private static final FaultRates CLEAR = new FaultRates(0, 0, 0, 1e-12);

    private static final Duration STEP = Duration.ofMillis(100);
    private static final Duration DOWN = Duration.ofSeconds(5);
    /** The longest time since the last heartbeat of a node that was just lost. */
    private static final Duration SILENCE = Duration.ofMillis(1_500);

    private final World world = new World(7, new Coverage(), Optional.empty());
    private final Requests requests = new Requests(world);

    @BeforeEach
    void twoNodes() {
        requests.createStack();
        world.add(NodeBuilder.node("n0", 100_000, Instant.EPOCH));
        world.add(NodeBuilder.node("n1", 100_000, Instant.EPOCH));
        world.after(Duration.ZERO, () -> {});
    }

    private TaskKey runs(Duration lease) {
        requests.deploy(SpecBuilder.service("db")
                .replicas(1)
                .image("good:1")
                .lease(lease)
                .timings(Duration.ZERO, Duration.ofMinutes(5))
                .build());
        requests.deployed();
        world.runUntil(world.now.plusSeconds(30));
        world.weather = CLEAR;
        world.agents.values().forEach(agent -> agent.lease.begin());
        world.runUntil(world.now.plusSeconds(10));
        return running().orElseThrow().key();
    }

    private Optional<Task> running() {
        return world.tasks().stream()
                .filter(task -> task.occupiesSlot() && task.phase() == Phase.RUNNING)
                .findFirst();
    }

    private Agent agentOf(TaskKey task) {
        var node = world.state.tasks().get(task).flatMap(Task::node).orElseThrow();
        return Objects.requireNonNull(world.agents.get(node));
    }

    private void state(NodeId id, Node.State state) {
        var node = world.state.nodes().get(id).orElseThrow();
        world.leader.request(new Change.PutNode(node.with(new Node.NodeStatus(state, "", ""), world.now)));
    }

    private Agent lose(TaskKey task) {
        var lost = agentOf(task);
        lost.cut();
        world.after(DOWN, () -> state(lost.node(), Node.State.DOWN));
        return lost;
    }

    private boolean startedElsewhere(TaskKey task) {
        return world.agents.values().stream()
                .flatMap(agent -> agent.containers.entrySet().stream())
                .anyMatch(entry ->
                        !entry.getKey().equals(task) && entry.getValue().live());
    }

    /** Returns the time until a different task starts. Fails after two minutes. */
    private Duration untilStartedElsewhere(TaskKey task) {
        var begin = world.now;
        while (!startedElsewhere(task)) {
            assertThat(world.now).isBefore(begin.plus(Duration.ofMinutes(2)));
            world.runUntil(world.now.plus(STEP));
        }
        return Duration.between(begin, world.now);
    }

    @Test
    void aLostTaskIsReplacedAfterItsLeaseAndTheSafetyMargin() {
        var task = runs(Duration.ofSeconds(10));
        lose(task);
        assertThat(untilStartedElsewhere(task))
                .isBetween(Duration.ofSeconds(22).minus(SILENCE), Duration.ofSeconds(23));
    }

    @Test
    void theReplacementReportsTheLeaseHolder() {
        var task = runs(Duration.ofSeconds(10));
        lose(task);
        world.runUntil(world.now.plusSeconds(15));
        assertThat(world.tasks().stream().flatMap(other -> other.waiting().stream()))
                .singleElement()
                .asString()
                .isEqualTo("task " + task.task() + " may still run on node "
                        + agentOf(task).node() + " until its lease expires");
    }

    @Test
    void aContainerThatSurvivedAKillIsWaitedForBeyondItsLease() {
        var task = runs(Duration.ofSeconds(10));
        agentOf(task).engine.failKills(world.now.plusSeconds(600));
        requests.deploy(SpecBuilder.service("db")
                .replicas(1)
                .image("good:2")
                .lease(Duration.ofSeconds(10))
                .timings(Duration.ZERO, Duration.ofMinutes(5))
                .build());
        requests.deployed();
        world.runUntil(world.now.plusSeconds(30));

        var lost = lose(task);
        world.runUntil(world.now.plusSeconds(120));

        assertThat(startedElsewhere(task)).isFalse();
        assertThat(world.tasks().stream().flatMap(other -> other.waiting().stream()))
                .anyMatch(why -> why.contains("could not stop its container"));

        lost.reconnect(true);
        state(lost.node(), Node.State.READY);
        untilStartedElsewhere(task);
    }

    @Test
    void aNewLeaderMeasuresTheLeaseFromItsElection() {
        var task = runs(Duration.ofSeconds(10));
        lose(task);
        world.runUntil(world.now.plusSeconds(10));
        world.leader.change();
        assertThat(untilStartedElsewhere(task)).isBetween(Duration.ofSeconds(22), Duration.ofSeconds(23));
    }

    @Test
    void aNodeThatReconnectsBeforeExpiryKeepsItsTask() {
        var task = runs(Duration.ofSeconds(30));
        var lost = lose(task);
        world.runUntil(world.now.plusSeconds(10));
        lost.reconnect(false);
        state(lost.node(), Node.State.READY);
        world.runUntil(world.now.plusSeconds(60));
        assertThat(running().map(Task::key)).contains(task);
    }

    @Test
    void aReportThatTheTaskEndedReleasesTheLease() {
        var task = runs(Duration.ofSeconds(10));
        var lost = lose(task);
        world.runUntil(world.now.plusSeconds(15));
        lost.reconnect(false);
        state(lost.node(), Node.State.READY);
        assertThat(untilStartedElsewhere(task)).isLessThan(Duration.ofSeconds(5));
    }

    @Test
    void removingANodeDoesNotShortenTheLease() {
        var task = runs(Duration.ofSeconds(10));
        var lost = agentOf(task);
        lost.leave();
        world.agents.remove(lost.node());
        world.gone.add(lost);
        world.leader.request(new Change.RemoveNode(lost.node()));
        assertThat(untilStartedElsewhere(task))
                .isBetween(Duration.ofSeconds(22).minus(SILENCE), Duration.ofSeconds(24));
    }

    @Test
    void anUpdateOutlastsALeaseThatIsLongerThanItsProgressDeadline() {
        Duration lease = Duration.ofSeconds(80);
        TaskKey old = runs(lease);
        lose(old);
        world.runUntil(world.now.plusSeconds(10));

        requests.deploy(SpecBuilder.service("db")
                .image("good:2")
                .lease(lease)
                .timings(Duration.ZERO, Duration.ofSeconds(20))
                .build());
        requests.deployed();
        assertThat(untilStartedElsewhere(old)).isGreaterThan(Duration.ofSeconds(40));
        world.runUntil(world.now.plusSeconds(30));

        assertThat(world.service("db").orElseThrow().progress()).isEqualTo(Progress.SETTLED);
    }
}
