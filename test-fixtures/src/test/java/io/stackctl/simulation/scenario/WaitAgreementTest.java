package io.stackctl.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cli.client.StatusReader;
import io.stackctl.cluster.Change;
import io.stackctl.cluster.LocalVolume;
import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.Progress;
import io.stackctl.cluster.reason.WaitReason;
import io.stackctl.node.control.StatusWriter;
import io.stackctl.report.RolloutWaits;
import io.stackctl.report.Verdict;
import io.stackctl.simulation.engine.World;
import io.stackctl.simulation.operator.OperatorScenario;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A client announces a task's deadline, and counts the time against its own timeout, only while the leader does. */
class WaitAgreementTest {
    private static final NodeId NODE = new NodeId("n0");
    private static final String JOINER = "web good:1 replicas=1 with=vpn joins=vpn";

    private final ReleaseSteps steps = new ReleaseSteps(OperatorScenario.ofNodes(1));
    private final World world = steps.world;

    @Test
    void aRunningRestoreSuspendsBothLimits() {
        updateDuringRestore(Optional.of(NODE), "");

        assertThat(waits().defersStart()).isTrue();
        assertThat(line("a_db")).doesNotContain("fails in");
        run(deadline("a_db").multipliedBy(2));
        assertThat(progress("a_db")).isInstanceOf(Progress.Rolling.class);
    }

    @ParameterizedTest
    @CsvSource({"n0, the repository is unreachable", ", ''", "gone, ''"})
    void aRestoreThatHasFailedOrHasNoNodeSuspendsNeither(String node, String error) {
        updateDuringRestore(Optional.ofNullable(node).map(NodeId::new), error);

        assertThat(waits().defersStart()).isFalse();
        assertThat(line("a_db")).contains("fails in");
        run(deadline("a_db").multipliedBy(2));
        assertThat(progress("a_db")).isInstanceOf(Progress.Paused.class);
    }

    @Test
    void theRolloutOfANamespacesOwnerSuspendsTheDeadline() {
        steps.begin(
                "store slow:1 replicas=1",
                "db slow:1 replicas=1 depends_on=store condition=HEALTHY",
                "vpn good:1 replicas=1 with=web depends_on=db condition=HEALTHY",
                JOINER);
        runUntil(() -> someTaskWaitsFor(WaitReason.NamespaceOwner.class));
        run(deadline("a_web").plusSeconds(1));

        assertThat(progress("a_web")).isInstanceOf(Progress.Rolling.class);
        assertThat(line("a_web")).contains("waiting to join").doesNotContain("fails in");
        assertThat(steps.outcome()).isInstanceOf(Verdict.Converged.class);
    }

    @Test
    void theRolloutOfANamespacesOwnerSuspendsTheTimeoutUntilItFails() {
        steps.begin("vpn missing:1 replicas=1 with=web", JOINER);
        runUntil(() -> someTaskWaitsFor(WaitReason.NamespaceOwner.class));
        assertThat(waits().defersStart()).isTrue();

        runUntil(() -> !(progress("a_vpn") instanceof Progress.Rolling));
        assertThat(waits().defersStart()).isFalse();
    }

    private void updateDuringRestore(Optional<NodeId> target, String error) {
        steps.deploy("db good:1 replicas=1 volume=data");
        var restore = new LocalVolume.Restore("repository", "snapshot", "data", "copy", "n0", NODE, target, 1, error);
        LocalVolume volume = world.state.volumes().get("a_data").orElseThrow();
        steps.begin("db good:2 replicas=1 volume=data");
        world.leader.request(new Change.PutVolume(volume.withRestores(List.of(restore))));
        runUntil(() -> someTaskWaitsFor(WaitReason.Restore.class)
                && world.tasks().stream()
                        .noneMatch(task -> task.alive() && task.node().isPresent()));
    }

    private boolean someTaskWaitsFor(Class<? extends WaitReason> reason) {
        return world.tasks().stream().anyMatch(task -> task.occupiesSlot() && task.waitsFor(reason));
    }

    private void runUntil(BooleanSupplier condition) {
        Instant limit = world.now.plus(Duration.ofMinutes(20));
        while (!condition.getAsBoolean()) {
            assertThat(world.now).isBefore(limit);
            run(Duration.ofMillis(100));
        }
    }

    private void run(Duration time) {
        world.after(time, () -> {});
        world.runUntil(world.now.plus(time));
    }

    private Duration deadline(String service) {
        return world.state.spec(world.service(service).orElseThrow()).timings().progressDeadline();
    }

    private Progress progress(String service) {
        return world.service(service).orElseThrow().progress();
    }

    private String line(String service) {
        return waits().lines().stream()
                .filter(line -> line.startsWith(service + ": "))
                .findFirst()
                .orElseThrow();
    }

    private RolloutWaits waits() {
        return new RolloutWaits(StatusReader.read(StatusWriter.stack(world.state, "a")), Optional.empty());
    }
}
