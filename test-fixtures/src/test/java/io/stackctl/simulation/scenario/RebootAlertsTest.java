package io.stackctl.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cluster.Bytes;
import io.stackctl.cluster.Change;
import io.stackctl.cluster.Node;
import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.Phase;
import io.stackctl.cluster.StandbyState;
import io.stackctl.cluster.Webhook;
import io.stackctl.problem.NotificationQueue;
import io.stackctl.problem.Problem;
import io.stackctl.problem.ProblemKind;
import io.stackctl.problem.Problems;
import io.stackctl.simulation.engine.FaultInjector;
import io.stackctl.simulation.engine.World;
import io.stackctl.simulation.invariant.Invariant;
import io.stackctl.simulation.operator.OperatorScenario;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks which notifications a webhook gets while a manager's host reboots. */
@Tag("simulation")
@Tag("seeded")
class RebootAlertsTest {
    private static final String DATABASE = "db good:1 replicas=1 volume=data";
    private static final String STANDBY = " standby=interval=60s;failover=auto";

    @ParameterizedTest
    @CsvSource({"34, false", "200, true", "840, false"})
    void aVolumeWithoutAStandbyAddsNoMessage(int secondsOff, boolean leaderChanges) {
        var cluster = new WatchedCluster(3, DATABASE, "web good:1 replicas=3", "agent good:1 GLOBAL");

        cluster.shutDown(cluster.home(), secondsOff);
        cluster.pass(10);
        if (leaderChanges) {
            cluster.world.leader.change();
        }
        cluster.pass(secondsOff + 120);

        cluster.assertOnlyTheNodeWasReported();
    }

    @Test
    void aContainerMayStartSlowlyAfterTheReboot() {
        var cluster = new WatchedCluster(3, "db slow:1 replicas=1 volume=data", "agent slow:1 GLOBAL");

        cluster.shutDown(cluster.home(), 55);
        cluster.pass(400);

        cluster.assertOnlyTheNodeWasReported();
    }

    @ParameterizedTest
    @CsvSource({"3, false", "2, false", "3, true", "2, true"})
    void aSwitchToTheStandbyAddsNoMessage(int nodes, boolean switchoverFails) {
        var cluster = new WatchedCluster(nodes, DATABASE + STANDBY);
        cluster.steps.scenario.operator.standbys.switchoversFail = switchoverFails;
        NodeId old = cluster.home();

        cluster.shutDown(old, 200);
        cluster.pass(600);

        assertThat(cluster.home()).isNotEqualTo(old);
        cluster.assertOnlyTheNodeWasReported();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aStandbyThatFallsBehindAddsNoMessage(boolean sourceReboots) {
        var cluster = new WatchedCluster(2, DATABASE + STANDBY);
        var broken = cluster.steps.scenario.operator.standbys.broken;
        broken.addAll(cluster.world.agents.keySet());

        cluster.shutDown(sourceReboots ? cluster.home() : cluster.otherNode(), 700);
        cluster.pass(60);
        broken.clear();
        cluster.pass(1000);

        cluster.assertOnlyTheNodeWasReported();
    }

    @Test
    void aRebootThatDoesNotEndInTimeAlerts() {
        var cluster = new WatchedCluster(3, DATABASE);

        cluster.shutDown(cluster.home(), 2000);
        cluster.pass(800);
        assertThat(cluster.sent()).containsExactly("firing node-down");
        assertThat(cluster.problems().active()).extracting(Problem::kind).contains(ProblemKind.SERVICE_DOWN);
        cluster.pass(200);

        assertThat(cluster.sent())
                .containsExactly("firing node-down", "firing node-down", "firing volume-wait", "firing service-down");
        assertThat(cluster.webhook.queue().get(1).problem().message()).contains("not returned within 15 minutes");
    }

    @Test
    void drainingANodeThatIsOverdueDoesNotReportItAgain() {
        var cluster = new WatchedCluster(3, DATABASE);
        NodeId off = cluster.otherNode();
        cluster.shutDown(off, 5000);
        cluster.pass(1000);
        assertThat(cluster.sent()).containsExactly("firing node-down", "firing node-down");
        var now = cluster.world.now;
        var drained = cluster.world.state.nodes().get(off).orElseThrow().with(Node.Availability.DRAIN, now);
        var state = cluster.world.state.with(new Change.PutNode(drained));

        for (var time : List.of(now, now.plusSeconds(1000))) {
            cluster.webhook = NotificationQueue.updated(cluster.webhook, Problems.of(state, time), time, () -> "id");
        }

        assertThat(cluster.sent()).filteredOn("firing node-down"::equals).hasSize(2);
    }

    @Test
    void aFailedPromotionAlertsDuringAReboot() {
        var cluster = new WatchedCluster(2, DATABASE + STANDBY);
        cluster.steps.scenario.operator.standbys.broken.addAll(cluster.world.agents.keySet());
        cluster.shutDown(cluster.home(), 700);
        cluster.pass(120);
        assertThat(cluster.sent()).containsExactly("firing node-down");
        var now = cluster.world.now;
        var volume = cluster.world.state.volumes().get("a_data").orElseThrow();
        var failure = new StandbyState.Failure(
                StandbyState.Step.PROMOTION, cluster.otherNode().value(), now, 1, "no space left");
        var failed = volume.withStandby(volume.standby().map(standby -> standby.withFailure(Optional.of(failure))));

        var problems = Problems.of(cluster.world.state.with(new Change.PutVolume(failed)), now);

        assertThat(NotificationQueue.updated(cluster.webhook, problems, now, () -> "id")
                        .queue())
                .anyMatch(sent -> sent.problem().message().contains("does not fail over"));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void anUnannouncedLossAlerts(boolean anotherNodeReboots) {
        var cluster = new WatchedCluster(5, DATABASE);
        if (anotherNodeReboots) {
            cluster.shutDown(cluster.otherNode(), 400);
        }

        cluster.faults.cutPower(cluster.home(), Duration.ofSeconds(400));
        cluster.pass(90);

        assertThat(cluster.sent()).contains("firing node-down", "firing volume-wait", "firing service-down");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aServiceThatCrashesDuringOrAfterARebootAlerts(boolean onTheRebootedNode) {
        var cluster = new WatchedCluster(3, DATABASE);
        var agent = Objects.requireNonNull(cluster.world.agents.get(cluster.home()));

        cluster.shutDown(onTheRebootedNode ? cluster.home() : cluster.otherNode(), onTheRebootedNode ? 20 : 600);
        cluster.pass(40);
        for (int second = 0; second < 120; second++) {
            agent.containers.forEach((key, container) -> {
                if (container.live()) {
                    agent.become(key, container, Phase.FAILED);
                }
            });
            cluster.pass(1);
        }

        assertThat(cluster.sent()).contains("firing crash-loop");
    }

    private static final class WatchedCluster {
        final ReleaseSteps steps;
        final World world;
        final FaultInjector faults;
        Webhook webhook = Webhook.of("test", Webhook.Type.JSON, Bytes.of(new byte[0]));

        WatchedCluster(int nodes, String... services) {
            steps = new ReleaseSteps(OperatorScenario.ofNodes(nodes));
            world = steps.world;
            faults = FaultInjector.ofFaults(world, world.now);
            steps.deploy(services);
            pass(120);
            world.invariants.add(new Invariant() {
                @Override
                public void afterStep(World stepped) {
                    poll();
                }
            });
        }

        Problems problems() {
            return Problems.of(world.state, world.now);
        }

        void poll() {
            webhook = NotificationQueue.updated(webhook, problems(), world.now, () -> "id");
        }

        void shutDown(NodeId node, int secondsOff) {
            faults.shutDown(node, Duration.ofSeconds(secondsOff));
        }

        void pass(int seconds) {
            world.settle(Duration.ofSeconds(seconds));
        }

        NodeId home() {
            return world.state.volumes().get("a_data").orElseThrow().nodes().first();
        }

        NodeId otherNode() {
            return world.agents.keySet().stream()
                    .filter(node -> !node.equals(home()))
                    .findFirst()
                    .orElseThrow();
        }

        List<String> sent() {
            poll();
            return webhook.queue().stream()
                    .map(sent -> (sent.resolved() ? "resolved " : "firing ")
                            + sent.problem().kind())
                    .toList();
        }

        void assertOnlyTheNodeWasReported() {
            assertThat(sent()).as("%s", webhook.queue()).containsExactly("firing node-down", "resolved node-down");
        }
    }
}
