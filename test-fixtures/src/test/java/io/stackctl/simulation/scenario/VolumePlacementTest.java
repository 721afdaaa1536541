package io.stackctl.simulation.scenario;

import static io.stackctl.simulation.scenario.ReleaseSteps.deploy;
import static io.stackctl.simulation.scenario.ReleaseSteps.file;
import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cluster.Change;
import io.stackctl.cluster.LocalVolume;
import io.stackctl.cluster.Node;
import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.Phase;
import io.stackctl.cluster.Task;
import io.stackctl.event.ClusterEvents;
import io.stackctl.fixtures.NodeBuilder;
import io.stackctl.plan.Hazard;
import io.stackctl.plan.PlacementPreview;
import io.stackctl.plan.ServiceOperations.Operation;
import io.stackctl.plan.StackPlan;
import io.stackctl.report.Verdict;
import io.stackctl.simulation.engine.AgentVolumes;
import io.stackctl.simulation.invariant.DataStays;
import io.stackctl.simulation.operator.DataLedger;
import io.stackctl.simulation.operator.Handlers;
import io.stackctl.simulation.operator.OperatorCommand;
import io.stackctl.simulation.operator.OperatorScenario;
import io.stackctl.spec.Immutable;
import io.stackctl.volume.VolumeAdoption.EngineVolumeState;
import io.stackctl.volume.VolumeCondition;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Where tasks with node-local volumes run, on three nodes. {@link DataStays} checks every placement as well. */
@Tag("simulation")
@Tag("seeded")
class VolumePlacementTest {
    private final ReleaseSteps steps = new ReleaseSteps(OperatorScenario.ofNodes(3));

    @AfterEach
    void rmLeavesNothing() {
        steps.scenario.finish();
    }

    @Test
    void aDatabaseStaysOnItsNodeThoughOthersAreEmptier() {
        steps.deploy("db good:1 replicas=1 volume=data");
        var home = nodes("db");
        var filler = "filler good:2 replicas=3 node=" + home.getFirst();
        steps.deploy("db good:1 replicas=1 volume=data", filler);

        assertThat(steps.deploy("db good:3 replicas=1 volume=data pre-deploy=good", filler))
                .isInstanceOf(Verdict.Converged.class);
        assertThat(nodes("db")).isEqualTo(home);
        assertThat(nodes("db-pre-deploy")).isEqualTo(home);
        for (var command : List.of(
                new OperatorCommand.Rollback("a", 0),
                new OperatorCommand.Rebalance(),
                new OperatorCommand.Operate(Operation.STOP, "a", "db"),
                new OperatorCommand.Operate(Operation.START, "a", "db"),
                new OperatorCommand.Run("a", "db", "good"))) {
            steps.accepted(command);
            steps.scenario.comesToRest();
        }
        assertThat(nodes("db")).isEqualTo(home);
        assertThat(nodes("db-run-1")).isEqualTo(home);

        steps.accepted(new OperatorCommand.RemoveStack("a", false));
        steps.deploy(filler);
        steps.deploy("postgres good:4 replicas=1 volume=data", filler);
        assertThat(nodes("postgres")).isEqualTo(home);
    }

    @Test
    void replicasSpreadAndReturnToTheirOwnCopies() {
        steps.deploy("web good:1 replicas=3 volume=data");
        var before = nodes("web");
        steps.deploy("web good:1 replicas=1 volume=data");
        steps.deploy("web good:2 replicas=3 volume=data");

        assertThat(before).doesNotHaveDuplicates().hasSize(3);
        assertThat(nodes("web")).isEqualTo(before);
    }

    @Test
    void theReplicasOfAProjectShareOneCopy() {
        steps.deploy("web good:1 replicas=3 volume=data project");
        var home = nodes("web").getFirst();
        steps.deploy("web good:2 replicas=4 volume=data project");
        assertThat(nodes("web")).hasSize(4).containsOnly(home);
    }

    @Test
    void servicesThatShareVolumesArePlacedWhereAllOfThemMayRun() {
        steps.deploy(
                "app good:1 replicas=1 volume=data",
                "db good:2 replicas=1 volume=logs",
                "front good:3 replicas=2 volume=data read-only",
                "report good:4 replicas=1 JOB volume=data volume=logs node=n2");

        assertThat(Stream.of("app", "db", "front", "report").flatMap(name -> nodes(name).stream()))
                .hasSize(5)
                .containsOnly("n2");
    }

    @Test
    void servicesThatConstraintsSeparateKeepOwnCopiesWithAWarning() {
        var plan = plan("one good:1 replicas=1 volume=data node=n0", "two good:2 replicas=1 volume=data node=n1");

        assertThat(plan.warnings()).singleElement().asString().contains("a_one, a_two use separate copies on n0, n1");
        assertThat(plan.placement().volumes())
                .containsExactly(new PlacementPreview.Volume("a_data", List.of(), List.of("n0", "n1")));
        steps.scenario.comesToRest();
        assertThat(nodes("two")).containsExactly("n1");
    }

    @Test
    void aBackupIsRefusedWhereItWouldNotSeeTheData() {
        var db = "db good:1 replicas=1 volume=data";
        steps.deploy(db);

        assertThat(steps.refused(deploy(file("a", db, "backup good:2 SCHEDULED volume=data node=n2"), 0)))
                .contains("n0: holds volume a_data");
    }

    @Test
    void aNewServiceJoinsTheCopyThatIsInUse() {
        steps.deploy("db good:1 replicas=3 volume=data");
        steps.deploy("db good:1 replicas=1 volume=data", "admin good:2 replicas=3 volume=data");

        assertThat(nodes("admin")).hasSize(3).containsOnly(nodes("db").getFirst());
    }

    @Test
    void replicasThatDoNotFitBesideSharedDataSpread() {
        steps.deploy("app good:1 replicas=3 volume=data reserves", "front good:2 replicas=1 volume=data");

        assertThat(nodes("app")).containsExactlyInAnyOrder("n0", "n1", "n2");
    }

    @Test
    void aMigrationThatDoesNotFitBesideItsDataIsRefused() {
        steps.deploy("db good:1 replicas=1 volume=data reserves");

        assertThat(steps.refused(deploy(file("a", "db good:2 replicas=1 volume=data reserves pre-deploy=good"), 0)))
                .contains("n0: insufficient memory");
    }

    @Test
    void everyReplicaOfADrainedNodeReportsThatItWaits() {
        steps.deploy("db good:1 replicas=1 volume=data", "front good:2 replicas=3 volume=data");
        steps.accepted(new OperatorCommand.Drain(0, true));
        steps.scenario.comesToRest();

        assertThat(waits()).hasSize(4);
    }

    @Test
    void anExternalVolumeThatAnEngineKnowsAsNetworkBackedTiesNothingDown() {
        reportAsShared("n0", "n2");
        dropLocalDataInvariants();
        steps.deploy("db good:1 replicas=1 volume=data");
        steps.accepted(new OperatorCommand.Drain(0, true));
        steps.scenario.comesToRest();

        assertThat(nodes("db")).containsExactly("n2");
        assertThat(steps.world.state.volumes().isEmpty()).isTrue();
    }

    @Test
    void aSharedNamesakeOnAnotherNodeDoesNotReleaseTheRecordedCopy() {
        steps.deploy("db good:1 replicas=1 volume=data");
        reportAsShared("n2");
        steps.accepted(new OperatorCommand.Drain(0, true));
        steps.scenario.comesToRest();

        assertThat(nodes("db")).containsExactly("n0");
        assertThat(plan("db good:1 replicas=1 volume=data").warnings())
                .anyMatch(text -> text.contains("a_data has its data on n0, but is shared storage on n2"));
    }

    @Test
    void aLocalCopyIsRecordedEvenIfTheSharedNamesakeExistedFirst() {
        reportAsShared("n2");
        steps.deploy("db good:1 replicas=1 volume=data node=n1");
        steps.deploy("db good:2 replicas=1 volume=data");

        assertThat(nodes("db")).containsExactly("n1");
        assertThat(volume("a_data").nodes()).containsExactly(new NodeId("n1"));
    }

    @Test
    void aFurtherReplicaAvoidsASharedNamesake() {
        steps.deploy("db good:1 replicas=1 volume=data");
        reportAsShared("n1");
        steps.deploy("db good:1 replicas=2 volume=data");

        assertThat(nodes("db")).containsExactly("n0", "n2");
    }

    @Test
    void existingLocalDataWithASharedNamesakeNeedsADecision() {
        disk("n1").foreign.put("a_data", EngineVolumeState.DATA);
        reportAsShared("n2");

        assertThat(steps.refused(deploy(file("a", "db good:1 replicas=1 volume=data"), 0)))
                .contains("a_data already has data on n1, but is shared storage on n2", "--use-existing");
        steps.deploy("db good:1 replicas=1 volume=data node=n1");
        assertThat(volume("a_data").nodes()).containsExactly(new NodeId("n1"));
    }

    @Test
    void aLocationIsDroppedWhenItsOwnNodeReportsSharedStorageLate() {
        dropLocalDataInvariants();
        steps.deploy("db good:1 replicas=1 volume=data");
        reportAsShared("n1", "n2");
        assertThat(volume("a_data").nodes()).containsExactly(new NodeId("n0"));

        reportAsShared("n0");

        assertThat(volume("a_data").copies()).isEmpty();
    }

    @Test
    void aStrayReplicaDoesNotDrawOthersOffSharedStorage() {
        dropLocalDataInvariants();
        reportAsShared("n0", "n1");
        var web = "web good:1 replicas=3 volume=data reserves";
        steps.deploy(web);
        steps.deploy(web, "report good:2 replicas=1 JOB volume=data");

        assertThat(nodes("web")).contains("n2");
        assertThat(nodes("report")).hasSize(1).doesNotContain("n2");
        assertThat(steps.world.state.volumes().isEmpty()).isTrue();
    }

    @Test
    void aReplicaOnSharedStorageGetsNoClaim() {
        dropLocalDataInvariants();
        steps.deploy("db good:1 replicas=1 volume=data reserves");
        reportAsShared("n1", "n2");
        steps.deploy("db good:1 replicas=3 volume=data reserves");

        assertThat(nodes("db")).containsExactlyInAnyOrder("n0", "n1", "n2");
        assertThat(volume("a_data").claims().values()).containsExactly(new NodeId("n0"));
    }

    @Test
    void aReplicaThatRunsOnSharedStorageRetiresItsStaleCopy() {
        deployOnSharedStorage();
        recordStaleCopy("n0");
        steps.deploy("db good:2 replicas=1 volume=data");

        assertThat(nodes("db")).hasSize(1).doesNotContain("n0");
        assertThat(volume("a_data").copies()).isEqualTo(Map.of(new NodeId("n0"), LocalVolume.Copy.RETIRED));
    }

    @ParameterizedTest
    @ValueSource(strings = {"n0", "removed"})
    void aServiceThatLastUsedSharedStorageWaitsUntilItsStaleCopyIsForgotten(String node) {
        startWithStaleCopy(node);
        steps.accepted(new OperatorCommand.ForgetVolume("a_data"));
        steps.scenario.comesToRest();

        assertThat(nodes("db")).hasSize(1).doesNotContain("n0");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aStoppedServiceWhoseOwnVolumeBecameSharedWaitsForEitherRemedy(boolean forget) {
        dropLocalDataInvariants();
        reportAsShared("n1", "n2");
        steps.deploy("db good:1 replicas=1 volume=data");
        restartWithStaleCopy("n0");
        if (forget) {
            steps.accepted(new OperatorCommand.ForgetVolume("a_data"));
            steps.scenario.comesToRest();
        } else {
            steps.deploy("db good:1 replicas=1 volume=data node=n0");
        }

        assertThat(nodes("db")).singleElement().isIn(forget ? List.of("n1", "n2") : List.of("n0"));
    }

    @Test
    void aConstraintChoosesTheLocalCopyOverSharedStorageThatWasUsedLast() {
        startWithStaleCopy("n0");
        steps.deploy("db good:1 replicas=1 volume=data external=data node=n0");

        assertThat(nodes("db")).containsExactly("n0");
    }

    @Test
    void aScheduledJobThatLastUsedSharedStorageDoesNotRunOnAStaleCopy() {
        dropLocalDataInvariants();
        reportAsShared("n1", "n2");
        steps.deploy("report good:1 SCHEDULED volume=data");
        steps.accepted(new OperatorCommand.Wait(130_000));
        steps.world.leader.request(new Change.PutVolume(staleCopy("n0")));
        steps.accepted(new OperatorCommand.Wait(600_000));

        assertThat(nodes("report")).doesNotContain("n0");
        assertThat(waits()).singleElement().asString().contains("newer data in shared storage");
        steps.accepted(new OperatorCommand.ForgetVolume("a_data"));
    }

    @Test
    void aPreferredNodeWithoutTheSharedStorageIsAvoided() {
        dropLocalDataInvariants();
        reportAsShared("n2");
        steps.deploy("app good:1 replicas=1 volume=data volume=logs", "tail good:2 replicas=0 volume=logs node=n0");

        assertThat(nodes("app")).containsExactly("n2");
    }

    @Test
    void startFirstIsReportedAsTwoWriters() {
        assertThat(plan("db good:1 replicas=1 volume=data start-first").hazards())
                .singleElement()
                .returns("overlap:a_db", Hazard::token)
                .extracting(Hazard::harm)
                .asString()
                .contains("two versions would write volume a_data");
    }

    @Test
    void aConstraintThatContradictsTheDataIsRefusedUntilTheVolumeHasMoved() {
        steps.deploy("db good:1 replicas=1 volume=data volume=logs node=n0");

        for (var name : List.of("db", "renamed")) {
            assertThat(steps.refused(deploy(file("a", name + " good:1 replicas=1 volume=data node=n1"), 0)))
                    .contains("n0: holds volume a_data", "stackctl volume move a_data NODE");
        }
        steps.accepted(new OperatorCommand.MoveVolume("a_data", 1, false));
        assertThat(steps.deploy("db good:1 replicas=1 volume=data volume=logs node=n1"))
                .isInstanceOf(Verdict.Converged.class);
        assertThat(volume("a_logs").copies())
                .containsExactly(
                        Map.entry(new NodeId("n0"), LocalVolume.Copy.RETIRED),
                        Map.entry(new NodeId("n1"), LocalVolume.Copy.CURRENT));
    }

    @Test
    void aServiceCannotMountVolumesOfTwoNodes() {
        var one = "one good:1 replicas=1 volume=data";
        var two = "two good:2 replicas=1 volume=logs";
        steps.deploy(one, two);

        assertThat(steps.refused(deploy(file("a", one, two, "backup good:3 SCHEDULED volume=data volume=logs"), 0)))
                .contains("volume a_data is on n0, and volume a_logs is on n1");
    }

    @Test
    void anInterruptedMoveExpiresAndTheTaskRestartsWithTheOldCopy() {
        steps.deploy("db good:1 replicas=1 volume=data");
        steps.accepted(new OperatorCommand.MoveVolume("a_data", 2, true));
        steps.accepted(new OperatorCommand.Wait(15_000));
        assertThat(nodes("db")).isEmpty();
        assertThat(waits()).containsExactly("volume a_data is being moved from node n0 to node n2");

        steps.accepted(new OperatorCommand.ChangeLeader());
        steps.accepted(new OperatorCommand.Wait(30_000));
        assertThat(nodes("db")).containsExactly("n0");
        assertThat(volume("a_data").nodes()).containsExactly(new NodeId("n0"));
    }

    @Test
    void aTaskWaitsForItsLostNodeUntilTheVolumeIsForgotten() {
        steps.deploy("db good:1 replicas=1 volume=data");
        var before = steps.world.state;
        mark("n0", Node.State.DOWN);

        assertThat(waits())
                .singleElement()
                .asString()
                .contains("volume a_data is on node n0, which is down", "stackctl volume forget a_data");
        var after = steps.world.state;
        assertThat(ClusterEvents.of(
                        before,
                        after,
                        after.at(),
                        after.tasks().values().<Change>map(Change.PutTask::new).toList()))
                .singleElement()
                .satisfies(event ->
                        assertThat(event.action() + " " + event.message()).startsWith("waiting volume a_data"));

        steps.accepted(new OperatorCommand.ForgetVolume("a_data"));
        steps.accepted(new OperatorCommand.Wait(15_000));
        assertThat(nodes("db")).containsExactly("n1");
        mark("n0", Node.State.READY);
        assertThat(volume("a_data").nodes()).containsExactly(new NodeId("n1"));
    }

    @Test
    void aDrainMovesOnlyDisposableVolumesUnlessTheClusterFailsOver() {
        steps.deploy("db good:1 replicas=1 volume=data", "proxy good:2 replicas=3 volume=cache");
        steps.accepted(new OperatorCommand.Drain(0, true));
        steps.scenario.comesToRest();
        assertThat(nodes("db")).containsExactly("n0");
        assertThat(nodes("proxy")).hasSize(3).doesNotContain("n0");
        assertThat(waits()).singleElement().asString().contains("which is drained", "stackctl volume move a_data NODE");

        steps.accepted(new OperatorCommand.VolumeFailover(true));
        steps.scenario.comesToRest();
        assertThat(nodes("db")).hasSize(1).doesNotContain("n0");
        assertThat(volume("a_data").copies()).containsEntry(new NodeId("n0"), LocalVolume.Copy.RETIRED);
    }

    @Test
    void anUpgradedClusterTakesLocationsFromItsTasks() {
        steps.accepted(new OperatorCommand.VolumeFailover(true));
        // As in an old release, nothing records where the volumes are.
        steps.world.leader.sees = state -> state.with(state.specs()
                .keys()
                .<Change>map(key -> new Change.PutSpec(
                        key,
                        state.spec(key)
                                .withContainer(state.spec(key).container().withMounts(List.of()))))
                .toList());
        steps.deploy("db good:1 replicas=1 volume=data node=n2", "report good:2 replicas=1 JOB volume=data node=n1");
        assertThat(steps.world.state.volumes().isEmpty()).isTrue();

        steps.world.leader.sees = state -> state;
        steps.world.leader.request(
                new Change.PutSettings(steps.world.state.settings().waitingForVolumes(true)));
        steps.scenario.comesToRest();
        assertThat(volume("a_data").nodes()).containsExactly(new NodeId("n2"));
        steps.deploy("db good:3 replicas=1 volume=data");
        assertThat(nodes("db")).containsExactly("n2");
    }

    @Test
    void aVolumeThatExistsBeforehandIsUsedWhereItHasData() {
        disk("n1").foreign.put("a_data", EngineVolumeState.EMPTY);
        disk("n2").foreign.put("a_data", EngineVolumeState.DATA);
        disk("n1").foreign.put("a_logs", EngineVolumeState.EMPTY);

        assertThat(steps.refused(deploy(file("a", "db good:1 replicas=1 volume=data node=n0"), 0)))
                .contains("n2: holds volume a_data");
        assertThat(steps.world.state.volumes().isEmpty()).isTrue();
        steps.deploy("db good:1 replicas=1 volume=data", "log good:2 replicas=1 volume=logs");
        assertThat(nodes("db")).containsExactly("n2");
        assertThat(nodes("log")).containsExactly("n1");
    }

    @Test
    void ofSeveralExistingCopiesOneIsUsedOnlyIfTheFileDecidesWhich() {
        for (var node : List.of("n1", "n2")) {
            disk(node).foreign.put("a_data", EngineVolumeState.DATA);
            disk(node).foreign.put("a_logs", EngineVolumeState.DATA);
        }

        assertThat(steps.refused(deploy(file("a", "db good:1 replicas=1 volume=data"), 0)))
                .contains("a_data already has data on n1, n2", "stackctl volume move --use-existing a_data NODE");
        steps.deploy("db good:1 replicas=1 volume=data node=n2", "log good:2 replicas=2 volume=logs");
        assertThat(volume("a_data").nodes()).containsExactly(new NodeId("n2"));
        assertThat(nodes("log")).containsExactly("n1", "n2");
    }

    @Test
    void aVolumeThatIsOnlyReadTiesNothingDownIfEveryNodeHasIt() {
        List.of("n0", "n1", "n2").forEach(node -> disk(node).foreign.put("a_data", EngineVolumeState.DATA));
        disk("n2").foreign.put("a_logs", EngineVolumeState.DATA);
        steps.deploy("web good:1 replicas=2 volume=data read-only", "log good:2 replicas=2 volume=logs read-only");

        assertThat(steps.world
                        .state
                        .volumes()
                        .get("a_data")
                        .map(LocalVolume::copies)
                        .orElse(Immutable.emptyMap()))
                .isEmpty();
        assertThat(nodes("log")).containsExactly("n2", "n2");
    }

    @Test
    void aTaskWaitsOnItsNodeForAVolumeThatHasDisappeared() {
        steps.deploy("db good:1 replicas=1 volume=data");
        steps.accepted(new OperatorCommand.Operate(Operation.STOP, "a", "db"));
        steps.scenario.comesToRest();
        disk("n0").lost.put("a_data", VolumeCondition.MISSING);
        steps.accepted(new OperatorCommand.Operate(Operation.START, "a", "db"));
        steps.accepted(new OperatorCommand.Wait(15_000));

        assertThat(waits())
                .singleElement()
                .asString()
                .contains("volume a_data has disappeared from node n0", "stackctl volume forget --node n0 a_data");
        steps.accepted(new OperatorCommand.ForgetVolume("a_data"));
        disk("n0").lost.clear();
        steps.scenario.comesToRest();
        assertThat(waits()).isEmpty();
        assertThat(nodes("db")).containsExactly("n0");
        assertThat(volume("a_data").nodes()).containsExactly(new NodeId("n0"));
        steps.refused(new OperatorCommand.ForgetVolume("a_data"));
    }

    private void deployOnSharedStorage() {
        dropLocalDataInvariants();
        reportAsShared("n1", "n2");
        steps.deploy("db good:1 replicas=1 volume=data external=data");
    }

    /** The record that 1.0.0 kept, and ignored, after a switch to shared storage. */
    private static LocalVolume staleCopy(String node) {
        return LocalVolume.named("a_data")
                .with(new NodeId(node), LocalVolume.Copy.CURRENT)
                .with(new LocalVolume.Claim("a_db", 1), new NodeId(node));
    }

    private void recordStaleCopy(String node) {
        steps.world.leader.request(new Change.PutVolume(staleCopy(node)));
        steps.scenario.comesToRest();
    }

    private void startWithStaleCopy(String node) {
        deployOnSharedStorage();
        restartWithStaleCopy(node);
    }

    private void restartWithStaleCopy(String node) {
        steps.accepted(new OperatorCommand.Operate(Operation.STOP, "a", "db"));
        steps.scenario.comesToRest();
        recordStaleCopy(node);
        steps.accepted(new OperatorCommand.Operate(Operation.START, "a", "db"));
        steps.accepted(new OperatorCommand.Wait(15_000));

        assertThat(nodes("db")).isEmpty();
        assertThat(waits()).singleElement().asString().contains("newer data in shared storage", "volume forget a_data");
    }

    private void reportAsShared(String... nodes) {
        for (var name : nodes) {
            disk(name).foreign.put("a_data", EngineVolumeState.SHARED);
            var node = steps.world.state.nodes().get(new NodeId(name)).orElseThrow();
            steps.world.leader.request(new Change.PutNode(NodeBuilder.withSharedVolumes(node, "a_data")));
        }
        steps.scenario.comesToRest();
    }

    /** These invariants model every volume as local. */
    private void dropLocalDataInvariants() {
        steps.world.invariants.removeIf(invariant -> invariant instanceof DataStays || invariant instanceof DataLedger);
    }

    private AgentVolumes disk(String node) {
        return Objects.requireNonNull(steps.world.agents.get(new NodeId(node))).volumes;
    }

    private StackPlan plan(String... services) {
        return new Handlers(steps.world)
                .deploy(deploy(file("a", services), 0))
                .orElseThrow()
                .plan()
                .orElseThrow();
    }

    private void mark(String name, Node.State state) {
        var node = steps.world.state.nodes().get(new NodeId(name)).orElseThrow();
        steps.world.leader.request(new Change.PutNode(
                node.with(new Node.NodeStatus(state, "", node.status().address()), steps.world.now)));
        steps.accepted(new OperatorCommand.Wait(15_000));
    }

    private LocalVolume volume(String name) {
        return steps.world.state.volumes().get(name).orElseThrow();
    }

    private List<String> waits() {
        return steps.world.tasks().stream()
                .flatMap(task -> task.volumeWait().stream())
                .toList();
    }

    /** The nodes of the service's tasks that are wanted or have completed, in the order of their slots. */
    private List<String> nodes(String service) {
        return steps.world
                .state
                .tasks()
                .of(steps.world.service("a_" + service).orElseThrow().id())
                .values()
                .filter(task -> task.occupiesSlot() || task.phase() == Phase.COMPLETE)
                .sorted(Comparator.comparing(Task::slot))
                .flatMap(task -> task.node().stream())
                .map(NodeId::value)
                .toList();
    }
}
