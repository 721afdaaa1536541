package io.stackctl.simulation.scenario;

import static io.stackctl.simulation.scenario.ReleaseSteps.file;
import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cluster.Change;
import io.stackctl.cluster.LocalVolume;
import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.Phase;
import io.stackctl.cluster.StackRevision.OnFailure;
import io.stackctl.cluster.Task;
import io.stackctl.cluster.TaskKey;
import io.stackctl.report.Verdict;
import io.stackctl.simulation.invariant.OneWriter;
import io.stackctl.simulation.operator.DataLedger;
import io.stackctl.simulation.operator.OperatorCommand;
import io.stackctl.simulation.operator.OperatorScenario;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A volume passes from one service to another. {@link OneWriter} and {@link DataLedger} check every start. */
class WriterHandoverTest {
    private static final String DB = "db good:1 replicas=1 volume=data";

    private final ReleaseSteps steps = new ReleaseSteps(OperatorScenario.ofNodes(3));

    @AfterEach
    void rmLeavesNothing() {
        steps.scenario.finish();
    }

    @Test
    void aRenamedServiceStartsAfterTheOldOneHasStoppedAndARollbackReversesThat() {
        steps.deploy(DB);

        assertThat(steps.deploy("postgres good:2 replicas=1 volume=data")).isInstanceOf(Verdict.Converged.class);
        assertThat(running()).containsExactly("a_postgres");

        steps.accepted(new OperatorCommand.Rollback("a", 0));
        assertThat(steps.outcome()).isInstanceOf(Verdict.Converged.class);
        assertThat(running()).containsExactly("a_db");
    }

    @Test
    void thePreviousWriterMayTakeLongerToStopThanTheProgressDeadline() {
        steps.deploy("db good-long-job:1 replicas=1 volume=data");

        assertThat(steps.deploy("postgres good:2 replicas=1 volume=data")).isInstanceOf(Verdict.Converged.class);
        assertThat(running()).containsExactly("a_postgres");
    }

    @Test
    void aMoveOfTheVolumeMayTakeLongerThanTheProgressDeadline() {
        steps.deploy(DB);
        LocalVolume volume = steps.world.state.volumes().values().findFirst().orElseThrow();
        NodeId node = steps.world.tasks().getFirst().node().orElseThrow();
        var transfer = new LocalVolume.Transfer("slow", Optional.empty(), node, steps.world.now.plusSeconds(90));

        steps.begin("db good:2 replicas=1 volume=data");
        steps.world.leader.request(new Change.PutVolume(volume.with(Optional.of(transfer))));

        assertThat(steps.outcome()).isInstanceOf(Verdict.Converged.class);
        assertThat(steps.world.now).isAfter(transfer.until());
    }

    @Test
    void eachReplicaOfARenamedServiceGetsTheCopyOfItsSlot() {
        steps.deploy("db good:1 replicas=3 volume=data");
        steps.deploy(
                "db good:1 replicas=2 volume=data",
                "filler good:3 replicas=3 node=" + nodes("a_db").get(1));
        var before = nodes("a_db");

        steps.deploy("postgres good:2 replicas=3 volume=data", "filler good:3 replicas=3 node=" + before.get(1));

        assertThat(nodes("a_postgres"))
                .startsWith(before.toArray(String[]::new))
                .doesNotHaveDuplicates();
    }

    @Test
    void aFailedRenameIsReportedAsRolledBackOnlyWhenTheOldServiceRunsAgain() {
        steps.deploy(DB);

        steps.begin("postgres broken:2 replicas=1 volume=data");
        for (int i = 0; i < 1_000 && steps.scenario.operator.verdict("a").isEmpty(); i++) {
            steps.accepted(new OperatorCommand.Wait(100));
        }

        assertThat(steps.scenario.operator.verdict("a")).containsInstanceOf(Verdict.RolledBack.class);
        assertThat(running()).containsExactly("a_db");
    }

    @Test
    void aFailedRenameThatPausesGivesTheVolumeBack() {
        steps.deploy(DB);

        steps.accepted(deploy(true, OnFailure.PAUSE, "postgres hanging:2 replicas=1 volume=data"));

        assertThat(steps.outcome()).isInstanceOf(Verdict.Failed.class);
        assertThat(running()).containsExactly("a_db");
    }

    @Test
    void aSuccessorWhoseImageIsMissingStopsNothing() {
        steps.deploy(DB);
        var before = tasks("a_db");

        assertThat(steps.deploy("postgres missing:2 replicas=1 volume=data")).isInstanceOf(Verdict.RolledBack.class);
        assertThat(tasks("a_db")).isEqualTo(before);
    }

    @Test
    void aServiceThatIsCreatedRightAfterARemovalWaitsForIt() {
        steps.deploy(DB);
        for (var removal : List.of(
                new OperatorCommand.RemoveService("a", "db", false), new OperatorCommand.RemoveStack("a", false))) {
            steps.accepted(removal);

            assertThat(steps.deploy(DB)).isInstanceOf(Verdict.Converged.class);
        }
    }

    @Test
    void twoServicesCanSwapTheirVolumes() {
        steps.deploy("one good:1 replicas=1 volume=data node=n0", "two good:2 replicas=1 volume=logs node=n0");

        assertThat(steps.deploy(
                        "one good:1 replicas=1 volume=logs node=n0", "two good:2 replicas=1 volume=data node=n0"))
                .isInstanceOf(Verdict.Converged.class);
    }

    @Test
    void aServiceThatSharedTheVolumeOrStartsFirstDoesNotStopTheOldOne() {
        steps.deploy(DB, "worker good:2 replicas=1 volume=data");
        var before = tasks("a_db");

        steps.deploy("worker broken:3 replicas=1 volume=data");
        steps.deploy("worker good:2 replicas=1 volume=data", "postgres broken:4 replicas=1 volume=data start-first");

        assertThat(tasks("a_db")).isEqualTo(before);
    }

    @Test
    void aRenameWithoutPruneIsRefusedButAnotherServiceMayJoinTheVolume() {
        steps.deploy(DB);

        assertThat(steps.refused(deploy(false, OnFailure.PAUSE, "postgres good:2 replicas=1 volume=data")))
                .contains("\"a_postgres\" would write volume a_data while service \"a_db\"", "--prune");
        steps.accepted(deploy(false, OnFailure.PAUSE, "backup good:2 replicas=1 volume=data:/source"));
        assertThat(steps.outcome()).isInstanceOf(Verdict.Converged.class);
    }

    @Test
    void servicesWhoseTemplatesGiveDifferentVolumesDoNotWaitForEachOther() {
        var volume = " replicas=1 node=n0 volume={{.Service.Name}}-{{.Node.ID}}:/data";
        steps.world.invariants.removeIf(invariant -> invariant instanceof OneWriter || invariant instanceof DataLedger);
        steps.deploy("db good:1" + volume);
        var before = tasks("a_db");

        steps.deploy("postgres broken:2" + volume);

        assertThat(tasks("a_db")).isEqualTo(before);
    }

    @ParameterizedTest
    @ValueSource(strings = {"data", "data:/elsewhere"})
    void aDeployOfOtherServicesCannotKeepBothSidesOfAnUnfinishedRename(String mount) {
        steps.deploy(DB);
        steps.begin("postgres good:2 replicas=1 volume=" + mount);

        assertThat(steps.refused(deploy(false, OnFailure.PAUSE, "web good:3")))
                .containsOnlyOnce("would write")
                .contains("\"a_postgres\" would write volume a_data");
    }

    @Test
    void aDeployWithoutPruneCannotInterruptTheHandoverToAnExistingService() {
        steps.deploy(DB, "postgres good:2 replicas=1");
        String successor = "postgres good:2 replicas=1 volume=data";
        steps.begin(successor);

        assertThat(steps.refused(deploy(false, OnFailure.PAUSE, successor))).contains("would write volume a_data");
    }

    @Test
    void servicesThatSharedAVolumeMayBothBeLeftOver() {
        steps.deploy(DB, "worker good:2 replicas=1 volume=data");
        steps.begin("web good:3");

        steps.accepted(deploy(false, OnFailure.PAUSE, "web good:4"));
    }

    private static OperatorCommand deploy(boolean prune, OnFailure onFailure, String service) {
        return new OperatorCommand.Deploy(file("a", service), prune, 0, Optional.of(onFailure), false, false, 0);
    }

    private List<String> running() {
        return steps.world.tasks().stream()
                .filter(task -> task.phase() == Phase.RUNNING)
                .map(task -> steps.world.state.spec(task.spec()).name())
                .toList();
    }

    private List<Task> runningTasks(String service) {
        return steps.world.tasks().stream()
                .filter(task -> task.phase() == Phase.RUNNING
                        && steps.world.state.spec(task.spec()).name().equals(service))
                .sorted(Comparator.comparing(Task::slot))
                .toList();
    }

    private List<TaskKey> tasks(String service) {
        return runningTasks(service).stream().map(Task::key).toList();
    }

    private List<String> nodes(String service) {
        return runningTasks(service).stream()
                .map(task -> task.node().orElseThrow().value())
                .toList();
    }
}
