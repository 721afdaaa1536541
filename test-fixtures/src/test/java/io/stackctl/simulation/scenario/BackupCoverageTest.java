package io.stackctl.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.backup.BackupCoverage;
import io.stackctl.backup.BackupSources;
import io.stackctl.backup.CoverageGap;
import io.stackctl.backup.CoverageGap.Reason;
import io.stackctl.backup.UpcomingRelease;
import io.stackctl.backup.VolumeCopy;
import io.stackctl.cluster.Change;
import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Desired;
import io.stackctl.cluster.LocalVolume;
import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.Serving;
import io.stackctl.cluster.Task;
import io.stackctl.simulation.operator.DataLedger;
import io.stackctl.simulation.operator.OperatorScenario;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Backups follow what tasks write and what a release will mount. */
class BackupCoverageTest {
    private final ReleaseSteps steps = new ReleaseSteps(OperatorScenario.ofNodes(3));

    @Test
    void aVolumeIsSavedWhileATaskOfAnEarlierSpecWritesIt() {
        steps.deploy("db good:1 replicas=2 volume=data");
        steps.accepted(ReleaseSteps.deploy(ReleaseSteps.file("a", "db good:2 replicas=2 volume=logs"), 1));
        steps.scenario.comesToRest();

        assertThat(saved(new BackupSources(state()))).contains("a_data", "a_logs");
        DataLedger.checkBackupCoverage(steps.world);
    }

    @Test
    void theNextReleaseFindsTheVolumesThatNoServiceMounts() {
        steps.deploy("db good:1 replicas=1 volume=data", "agent good:1 GLOBAL volume=logs");
        var specs = state().services().values().map(state()::spec).toList();
        steps.deploy("web good:1 replicas=1");
        steps.scenario.comesToRest();

        assertThat(saved(new BackupSources(state()))).isEmpty();
        assertThat(UpcomingRelease.of(state(), specs).volumesToFind(state())).containsExactly("a_logs");
        var release = new UpcomingRelease(specs, List.of(new VolumeCopy("a_logs", new NodeId("n2"))));
        assertThat(saved(new BackupSources(state(), release))).containsExactly("a_data", "a_logs");
    }

    @Test
    void onlyUnintendedGapsInAClusterWithARepositoryAreWarnings() {
        steps.deploy(
                "db good:1 replicas=1 volume=data volume=cache volume=path.srv", "idle good:1 replicas=0 volume=logs");

        assertThat(BackupCoverage.gaps(state(), new BackupSources(state())))
                .map(gap -> gap.name() + " " + gap.reason().code())
                .containsExactly("/srv/a host-path", "a_cache disposable", "a_logs not-created");
        assertThat(BackupCoverage.warnings(state())).map(CoverageGap::reason).containsExactly(Reason.HOST_PATH);
        assertThat(BackupCoverage.warnings(steps.world.state)).isEmpty();
    }

    @Test
    void aReplacedTaskOfANodeThatHasJustReturnedIsNoWarning() {
        steps.deploy("db good:1 replicas=1 volume=data");
        Task task = steps.world.tasks().getFirst();
        LocalVolume volume = state().volumes().get("a_data").orElseThrow();
        ClusterState failedOver =
                state().with(new Change.PutVolume(volume.retiredOn(task.node().orElseThrow())));
        assertThat(BackupCoverage.warnings(failedOver)).map(CoverageGap::reason).containsExactly(Reason.OLD_COPY);

        Task replaced = task.serving(Serving.OUT).withDesiredState(Desired.SHUTDOWN);

        assertThat(BackupCoverage.warnings(failedOver.with(new Change.PutTask(replaced))))
                .isEmpty();
    }

    private ClusterState state() {
        return steps.world.state.with(List.of(new Change.PutBackupRepository(DataLedger.REPOSITORY)));
    }

    private static List<String> saved(BackupSources sources) {
        return sources.all().stream().flatMap(source -> source.names().stream()).toList();
    }
}
