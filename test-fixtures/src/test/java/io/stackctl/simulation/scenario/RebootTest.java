package io.stackctl.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cluster.Attempts;
import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.Phase;
import io.stackctl.cluster.Serving;
import io.stackctl.cluster.StandbyState;
import io.stackctl.cluster.Task;
import io.stackctl.problem.Problem;
import io.stackctl.problem.ProblemKind;
import io.stackctl.problem.Problems;
import io.stackctl.rollout.SlotHealth;
import io.stackctl.schedule.SlotTasks;
import io.stackctl.simulation.engine.FaultInjector;
import io.stackctl.simulation.engine.World;
import io.stackctl.simulation.operator.OperatorCommand;
import io.stackctl.simulation.operator.OperatorScenario;
import io.stackctl.simulation.operator.StandbyCopies;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Orderly reboots, absent daemons and power cuts on three managers, in simulated time. */
@Tag("simulation")
@Tag("seeded")
class RebootTest {
    private static final String DATA = "a_data";
    private static final String DATABASE = "db good:1 replicas=1 volume=data standby=interval=60s;failover=auto";

    private final ReleaseSteps steps = new ReleaseSteps(OperatorScenario.ofNodes(3));
    private final World world = steps.world;
    private final FaultInjector faults = FaultInjector.ofFaults(world, world.now);
    private final StandbyCopies copies = steps.scenario.operator.standbys;

    @AfterEach
    void rmLeavesNothing() {
        steps.scenario.finish();
    }

    @Test
    void aVolumeSwitchesOverBeforeItsHostPowersOff() {
        steps.deploy(DATABASE);
        NodeId old = home();

        shutDown(old, 100);
        pass(20);

        assertThat(world.down(old)).isTrue();
        assertThat(servingNodes()).containsExactly(home()).doesNotContain(old);
        assertThat(standby().lastFailover()).isEmpty();
        assertThat(standby().redundantOn()).containsExactly(old.value());
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void theDataIsSentBeforeAProviderCutsThePowerAfterThirtySeconds(boolean switchoverFails) {
        steps.deploy(DATABASE);
        copies.switchoversLag = !switchoverFails;
        copies.switchoversFail = switchoverFails;
        NodeId old = home();

        shutDown(old, 100);
        pass(25);
        assertThat(world.down(old)).isTrue();
        pass(50);

        assertThat(servingNodes()).hasSize(1).doesNotContain(old);
        assertThat(standby().lastFailover().filter(failover -> !failover.lossless()))
                .isEmpty();
    }

    @Test
    void afterAFailedSwitchoverTheFinalCopyTakesOver() {
        steps.deploy(DATABASE);
        copies.switchoversFail = true;
        NodeId old = home();

        shutDown(old, 100);
        pass(70);

        assertThat(servingNodes()).hasSize(1).doesNotContain(old);
        assertThat(standby().lastFailover().orElseThrow().lossless()).isTrue();
    }

    @ParameterizedTest
    @CsvSource({"200, false", "1000, true"})
    void aFinalCopyWithoutConfirmationDelaysTheFailoverButNotTheShutdown(int secondsOff, boolean failsOver) {
        steps.deploy(DATABASE);
        copies.switchoversFail = true;
        copies.hasForeignWriter = true;
        NodeId old = home();

        shutDown(old, secondsOff);
        pass(70);
        assertThat(world.down(old)).isTrue();
        assertThat(standby().hasFinalCopy()).isTrue();
        assertThat(servingNodes()).isEmpty();
        pass(870);

        assertThat(servingNodes()).containsExactly(home());
        assertThat(standby().lastFailover().map(StandbyState.Failover::lossless))
                .isEqualTo(failsOver ? Optional.of(false) : Optional.empty());
    }

    @ParameterizedTest
    @CsvSource({"840, false", "1000, true"})
    void writesThatWereNotSentAreWaitedForAsLongAsASlowRebootTakes(int secondsOff, boolean failsOver) {
        NodeId old = shutDownWithoutSending(secondsOff);

        pass(740);
        assertThat(servingNodes()).isEmpty();
        pass(200);

        assertThat(servingNodes()).containsExactly(home());
        assertThat(home().equals(old)).isEqualTo(!failsOver);
        assertThat(standby().redundantOn()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"840, false", "1000, true"})
    void anAbsentDaemonIsWaitedForAsLongAsAReboot(int secondsAway, boolean failsOver) {
        steps.deploy(DATABASE);
        NodeId old = home();

        faults.suspendDaemon(old, Duration.ofSeconds(secondsAway));
        pass(800);
        assertThat(home()).isEqualTo(old);
        pass(220);

        assertThat(servingNodes()).containsExactly(home());
        assertThat(standby().lastFailover().isPresent()).isEqualTo(failsOver);
    }

    @Test
    void theWaitForADaemonOutlastsTheLeaderAndNamesACommandThatEndsIt() {
        steps.deploy(DATABASE);
        NodeId old = home();
        faults.suspendDaemon(old, Duration.ofSeconds(150));
        pass(20);
        world.leader.change();
        pass(80);

        assertThat(problems())
                .filteredOn(problem -> problem.kind() == ProblemKind.STANDBY)
                .singleElement()
                .satisfies(problem -> {
                    assertThat(problem.message()).contains("up to 15 minutes for the daemon");
                    assertThat(problem.remedy().text()).contains("volume promote a_data");
                });
        steps.accepted(new OperatorCommand.PromoteVolume(DATA, false));
        pass(15);

        assertThat(servingNodes()).hasSize(1).doesNotContain(old);
        pass(40);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aHostThatFallsSilentDuringTheWaitIsAwaitedOnlyIfItsDaemonWasStopped(boolean stopped) {
        steps.deploy(DATABASE);
        NodeId old = home();
        if (stopped) {
            faults.stopDaemon(old, Duration.ofSeconds(150));
        } else {
            faults.suspendDaemon(old, Duration.ofSeconds(150));
        }
        pass(70);

        faults.cutPower(old, Duration.ofSeconds(70));
        pass(60);
        assertThat(home().equals(old)).isEqualTo(stopped);
        pass(60);

        assertThat(servingNodes()).containsExactly(home());
        assertThat(standby().rebootExpected()).isFalse();
    }

    @Test
    void theWaitNamesACommandThatEndsIt() {
        NodeId old = shutDownWithoutSending(150);

        assertThat(problems())
                .filteredOn(problem -> problem.kind() == ProblemKind.STANDBY)
                .singleElement()
                .satisfies(problem -> {
                    assertThat(problem.message()).contains("up to 15 minutes");
                    assertThat(problem.remedy().text()).contains("volume promote a_data");
                });
        steps.accepted(new OperatorCommand.PromoteVolume(DATA, false));
        pass(15);

        assertThat(servingNodes()).hasSize(1).doesNotContain(old);
        assertThat(standby().lastFailover().orElseThrow().lossless()).isFalse();
    }

    @ParameterizedTest
    @CsvSource({"10, 60, 200", "10, 200, 60", "60, 10, 200", "60, 200, 10", "200, 10, 60", "200, 60, 10"})
    void allHostsRebootTogetherAndReturnInAnyOrder(int first, int second, int third) {
        steps.deploy(DATABASE);

        shutDown(new NodeId("n0"), first);
        shutDown(new NodeId("n1"), second);
        shutDown(new NodeId("n2"), third);
        pass(250);

        assertThat(servingNodes()).containsExactly(home());
        assertThat(standby().lastFailover().filter(failover -> !failover.lossless()))
                .isEmpty();
    }

    @Test
    void theLastHostIsWaitedForAlthoughItHadNoQuorumToAnnounceItsShutdown() {
        steps.deploy(DATABASE);
        NodeId home = home();
        world.agents.keySet().stream().filter(node -> !node.equals(home)).forEach(node -> shutDown(node, 20));
        pass(5);

        faults.cutPower(home, Duration.ofSeconds(200));
        pass(230);
        assertThat(servingNodes()).containsExactly(home);

        faults.cutPower(home, Duration.ofSeconds(100));
        pass(45);
        assertThat(servingNodes()).as("after a real loss").hasSize(1).doesNotContain(home);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aNodeWithoutAnEngineSendsItsLastChangesIfItCan(boolean canSend) {
        steps.deploy(DATABASE);
        NodeId old = home();
        if (!canSend) {
            copies.broken.addAll(world.agents.keySet());
        }

        faults.stopEngine(world.state.nodes().get(old).orElseThrow(), false, Duration.ofSeconds(70));
        pass(60);

        assertThat(servingNodes()).hasSize(1).doesNotContain(old);
        assertThat(standby().lastFailover().orElseThrow().lossless()).isEqualTo(canSend);
    }

    @Test
    void aServiceKeepsServingWhileEachHostReboots() {
        steps.deploy("web good:1 replicas=1 start-first");

        for (int round = 0; round < 3; round++) {
            NodeId node = servingNodes().getFirst();
            shutDown(node, 10);
            for (int second = 0; second < 40; second++) {
                pass(1);
                assertThat(servingNodes()).isNotEmpty();
            }
            assertThat(servingNodes()).doesNotContain(node);
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void rebootsAreNotCountedAsRestarts(boolean orderly) {
        steps.deploy("db good:1 replicas=1 volume=data", "agent good:1 GLOBAL");

        for (int round = 0; round < 7; round++) {
            reboot(orderly);
        }

        assertThat(servingNodes()).hasSize(4);
        assertThat(world.tasks()).extracting(Task::attempts).containsOnly(Attempts.NONE);
        assertThat(problems()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aRebootDoesNotPutARecoveredReplicaOnProbationAgain(boolean orderly) {
        steps.deploy("db good:1 replicas=1 volume=data");
        var agent = Objects.requireNonNull(world.agents.get(home()));
        agent.containers.forEach((key, container) -> agent.become(key, container, Phase.FAILED));
        pass(120);

        reboot(orderly);

        SlotTasks slotTasks = SlotTasks.all(world.tasks()).getFirst();
        assertThat(slotTasks.newest().attempts().total()).isEqualTo(1);
        assertThat(SlotHealth.probation(world.state.spec(slotTasks.newest().spec()), slotTasks, slotTasks.newest()))
                .isEmpty();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aTaskThatIsNeverRestartedIsReportedAsDown(boolean orderly) {
        steps.deploy("db good:1 replicas=1 volume=data no-restart");

        reboot(orderly);

        assertThat(servingNodes()).isEmpty();
        assertThat(problems()).extracting(Problem::kind).containsExactly(ProblemKind.SERVICE_DOWN);
    }

    private void reboot(boolean orderly) {
        if (orderly) {
            shutDown(home(), 10);
        } else {
            faults.cutPower(home(), Duration.ofSeconds(10));
        }
        pass(30);
    }

    private NodeId shutDownWithoutSending(int secondsOff) {
        steps.deploy(DATABASE);
        NodeId old = home();
        copies.broken.addAll(world.agents.keySet());
        shutDown(old, secondsOff);
        pass(60);
        copies.broken.clear();
        assertThat(world.down(old)).isTrue();
        return old;
    }

    private void shutDown(NodeId node, int secondsOff) {
        faults.shutDown(node, Duration.ofSeconds(secondsOff));
    }

    private void pass(int seconds) {
        world.settle(Duration.ofSeconds(seconds));
    }

    private NodeId home() {
        return world.state.volumes().get(DATA).orElseThrow().nodes().first();
    }

    private StandbyState standby() {
        return world.state.volumes().get(DATA).orElseThrow().standby().orElseThrow();
    }

    private List<Problem> problems() {
        return Problems.of(world.state, world.now).active();
    }

    private List<NodeId> servingNodes() {
        return world.tasks().stream()
                .filter(task -> task.serving() instanceof Serving.InRotation)
                .map(task -> task.node().orElseThrow())
                .filter(node -> !world.down(node))
                .toList();
    }
}
