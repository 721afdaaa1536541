package io.stackctl.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.backup.AbsentVolumes;
import io.stackctl.backup.BackupSnapshot;
import io.stackctl.backup.PlannedRestore;
import io.stackctl.backup.RecoveryPlan;
import io.stackctl.backup.RestoreOperations;
import io.stackctl.backup.RestorePlacement;
import io.stackctl.backup.RestorePlanner;
import io.stackctl.backup.RestoreRefusal;
import io.stackctl.backup.RestoredService;
import io.stackctl.backup.VolumeCopy;
import io.stackctl.cluster.BackupStatus;
import io.stackctl.cluster.Change;
import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.LocalVolume;
import io.stackctl.cluster.Node;
import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.Phase;
import io.stackctl.cluster.Progress;
import io.stackctl.cluster.Service;
import io.stackctl.cluster.ServiceId;
import io.stackctl.cluster.Slot;
import io.stackctl.cluster.SpecVersion;
import io.stackctl.cluster.reason.Advice;
import io.stackctl.cluster.reason.WaitReason;
import io.stackctl.fixtures.NodeBuilder;
import io.stackctl.fixtures.SpecBuilder;
import io.stackctl.rollout.ServiceVerdict;
import io.stackctl.schedule.NodeLoads;
import io.stackctl.simulation.engine.World;
import io.stackctl.simulation.operator.BackupCommands;
import io.stackctl.simulation.operator.OperatorCommand;
import io.stackctl.simulation.operator.OperatorScenario;
import io.stackctl.spec.Immutable;
import io.stackctl.spec.Namespace;
import io.stackctl.volume.VolumeOperations;
import io.stackctl.volume.VolumeScheduler;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What restores put where, on three nodes. The ledger checks that each replica finds its own data afterward. */
@Tag("simulation")
@Tag("seeded")
class RestoreTest {
    private static final String DATABASE = "db good:1 replicas=1 volume=data volume=logs";

    private final ReleaseSteps steps = new ReleaseSteps(OperatorScenario.ofNodes(3));
    private final World world = steps.world;
    private final BackupCommands backups = steps.scenario.operator.backups;

    @Test
    void theVolumesOfAServiceAreSavedAndRestoredTogether() {
        deployAndBackUp(
                DATABASE + " volume=cache",
                "web good:2 replicas=1 volume=uploads",
                "reader good:3 replicas=1 volume=data volume=uploads read-only");

        assertThat(backups.snapshots)
                .map(snapshot -> snapshot.subjects().stream()
                        .map(BackupStatus.Subject::name)
                        .toList())
                .containsExactly(List.of("a_data", "a_logs"), List.of("a_uploads"));
        assertThat(planned("a_logs", Optional.empty())).containsExactly("a_data n0", "a_logs n0");
        assertThat(steps.scenario.operator.run(new OperatorCommand.Restore("a_logs", 1, false)))
                .isFalse();
        assertThat(backups.messages).contains("a_uploads must be on the same node");

        lose("n0");
        assertThat(planned("a_logs", Optional.empty())).containsExactly("a_data n1", "a_logs n1", "a_uploads n1");
    }

    @Test
    void thePlanNamesEveryStackWhoseDataItReplaces() throws RestoreRefusal {
        deployAndBackUp("db good:1 replicas=1 volume=data");
        var options = new RestorePlanner.Options("a", Optional.empty(), Optional.empty(), false);
        assertThat(RestorePlanner.plan(world.state, backups.snapshots, options).warnings())
                .noneMatch(warning -> warning.contains("replaces the data of"));

        var database =
                world.state.spec(world.state.services().values().findFirst().orElseThrow());
        var other = SpecBuilder.service("b_db").build().withLabels(Immutable.sorted(Map.of(Namespace.LABEL, "b")));
        other = other.withContainer(
                other.container().withMounts(database.container().mounts()));
        var service = new Service(
                new ServiceId("b_db"),
                Optional.empty(),
                other.name(),
                SpecVersion.FIRST,
                Optional.empty(),
                Progress.SETTLED,
                List.of(),
                world.now,
                world.now,
                false);
        var shared =
                world.state.with(List.of(new Change.PutSpec(service.spec(), other), new Change.PutService(service)));

        assertThat(RestorePlanner.plan(shared, backups.snapshots, options).warnings())
                .contains(
                        "restoring volume a_data replaces the data of stack a and stack b, and stops the tasks that mount it: a_db, b_db");
    }

    @Test
    void aServiceThatIsNeverRestartedReturnsWithItsDataAndTheOldCopyIsRetired() {
        deployAndBackUp(DATABASE + " no-restart");
        lose("n0");

        steps.accepted(new OperatorCommand.Restore("a", -1, true));
        world.settle(Duration.ofSeconds(30));

        assertThat(running()).containsExactly("a_db.1 n1");
        assertThat(world.state.volumes().get("a_data").orElseThrow().copies())
                .containsEntry(new NodeId("n0"), LocalVolume.Copy.RETIRED);
    }

    @Test
    void eachReplicaGetsItsOwnBackupAfterTheCopiesHaveChangedPlaces() {
        deployAndBackUp("db good:1 replicas=2 volume=data");
        steps.accepted(new OperatorCommand.MoveVolume("a_data", 2, false));
        steps.accepted(new OperatorCommand.MoveVolume("a_data", 0, false));
        steps.deploy("renamed good:1 replicas=2 volume=data");

        steps.accepted(new OperatorCommand.Restore("a", -1, false));
        steps.scenario.comesToRest();

        assertThat(running()).containsExactly("a_renamed.1 n2", "a_renamed.2 n0");
        assertThat(steps.scenario.operator.run(new OperatorCommand.Restore("a", 1, false)))
                .isFalse();
        assertThat(backups.messages).contains("select one copy with --from");
    }

    @Test
    void aReplicaDoesNotGetTheCopyOfAFormerGlobalService() {
        deployAndBackUp("db good:1 replicas=1 volume=data", "agent good:2 GLOBAL volume=data");
        steps.deploy("db good:1 replicas=1 volume=data");

        steps.accepted(new OperatorCommand.Restore("a", -1, false));
        steps.scenario.comesToRest();

        assertThat(running()).containsExactly("a_db.1 n0");
        assertThat(backups.messages).contains("from node n2 is not restored");
    }

    @Test
    void theSeparateCopiesOfTwoServicesStaySeparateInAnotherStack() {
        deployAndBackUp("one good:1 replicas=1 volume=data node=n0", "two good:2 replicas=1 volume=data node=n1");
        steps.accepted(new OperatorCommand.Backup("a"));

        assertThat(planned("a", Optional.of("b"))).containsExactlyInAnyOrder("b_data n0", "b_data n1");
    }

    @Test
    void aTaskWaitsForARestoreOnlyIfItsVolumeHasABackup() {
        deployAndBackUp("db good:1 GLOBAL volume=data");

        assertThat(waitReasonInRecovery(backups.snapshots))
                .isEqualTo(
                        new WaitReason.Restore("a_data", Advice.of("volume a_data is being restored from a backup")));
        assertThat(waitReasonInRecovery(List.of())).isInstanceOf(WaitReason.Volume.class);
    }

    private WaitReason waitReasonInRecovery(List<BackupSnapshot> snapshots) {
        var state = world.state.with(
                RecoveryPlan.of(world.state, _ -> true, snapshots, 0).changes());
        var key = state.services().values().findFirst().orElseThrow().spec();
        var decision = new VolumeScheduler(state)
                .place(state, NodeLoads.of(state, world.now), key, new Slot.OnNode(new NodeId("n0")));
        return ((VolumeScheduler.Decision.Waiting) decision).waitReason();
    }

    @Test
    void cancelingOneVolumeCancelsTheOthersOfItsService() {
        deployAndBackUp(DATABASE, "web good:2 replicas=1 volume=uploads");
        var waiting = world.state.with(
                RecoveryPlan.of(world.state, _ -> true, backups.snapshots, 0).changes());

        var canceled = waiting.with(
                RestoreOperations.cancel(waiting, PlannedRestore.all(waiting).subList(0, 1)));

        assertThat(PlannedRestore.all(canceled)).map(PlannedRestore::volume).containsExactly("a_uploads");
    }

    @Test
    void aRecoveryRestoresACopyThatIsNewerThanTheSavedState() {
        steps.deploy("db good:1 replicas=1 volume=data");
        var saved = world.state;
        deployAndBackUp("db good:1 replicas=2 volume=data");

        var plan = RecoveryPlan.of(saved, _ -> true, backups.snapshots, 0);

        assertThat(PlannedRestore.all(saved.with(plan.changes())))
                .map(one -> one.restore().copy())
                .containsExactly("a_db.1", "a_db.2");
    }

    @Test
    void restoringOneReplicaLeavesTheOthersRunning() {
        deployAndBackUp("db good:1 replicas=2 volume=data");
        var first = world.tasks().stream()
                .filter(task -> task.slot().equals(new Slot.Replica(1)))
                .toList();
        lose("n1");

        assertThat(backups.restore(
                        new RestorePlanner.Options("a", Optional.empty(), Optional.empty(), true),
                        backups.snapshots.stream()
                                .filter(snapshot -> snapshot.hostname().equals("n1"))
                                .toList(),
                        false))
                .isTrue();
        world.settle(Duration.ofSeconds(30));

        assertThat(running()).containsExactly("a_db.1 n0", "a_db.2 n2");
        assertThat(world.tasks()).containsAll(first);
    }

    @Test
    void anotherStackStartsOnTheDataThatWasRestoredForIt() {
        deployAndBackUp(DATABASE);

        assertThat(backups.restore(
                        new RestorePlanner.Options("a", Optional.of("b"), Optional.of(new NodeId("n2")), false),
                        backups.snapshots,
                        false))
                .isTrue();
        steps.accepted(ReleaseSteps.deploy(ReleaseSteps.file("b", DATABASE), 0));
        steps.scenario.comesToRest();

        assertThat(running()).containsExactly("a_db.1 n0", "b_db.1 n2");
        assertThat(planned("a_data", Optional.of("b"))).containsExactly("b_data n2", "b_logs n2");
    }

    @Test
    void aRestoreDoesNotBeginIfTheVolumeHasMovedDuringTheDownload() throws RestoreRefusal {
        deployAndBackUp(DATABASE);
        var before = world.state;
        var plan = RestorePlanner.plan(
                before, backups.snapshots, new RestorePlanner.Options("a", Optional.empty(), Optional.empty(), false));

        steps.accepted(new OperatorCommand.MoveVolume("a_data", 2, false));

        assertThat(RestoreOperations.begin(world.state, before, plan.restores()))
                .isInstanceOf(VolumeOperations.Outcome.Refused.class);
    }

    @Test
    void afterTheLossOfEveryNodeNoServiceStartsBeforeItsDataIsBack() {
        var saved = List.of(DATABASE + " no-restart", "agent good:2 GLOBAL volume=state", "web good:3 replicas=1");
        deployAndBackUp(saved.toArray(String[]::new));
        steps.deploy(Stream.concat(
                        saved.stream(),
                        Stream.of("late good:4 replicas=1 volume=unsaved", "probe good:5 GLOBAL volume=samples"))
                .toArray(String[]::new));
        var plan = RecoveryPlan.of(world.state, _ -> true, backups.snapshots, 2);
        var recovered = OperatorScenario.resuming(world.state
                        .with(plan.changes())
                        .with(world.state
                                .nodes()
                                .keys()
                                .<Change>map(Change.RemoveNode::new)
                                .toList()))
                .world;

        assertThat(plan.warnings())
                .hasSize(4)
                .allMatch(warning -> warning.matches("volume a_(unsaved|samples) .* has no backup.*"));
        join(recovered, "m0");
        assertThat(running(recovered)).containsExactly("a_web.1 m0");
        assertThat(PlannedRestore.all(recovered.state))
                .anyMatch(one -> one.restore().error().contains("only 1 of 2 nodes"));

        join(recovered, "m1");
        assertThat(running(recovered)).containsExactly("a_agent.m0 m0", "a_agent.m1 m1", "a_db.1 m0", "a_web.1 m0");
        assertThat(PlannedRestore.all(recovered.state))
                .anyMatch(one ->
                        one.volume().equals("a_state") && one.restore().error().contains("join another node"));
    }

    @Test
    void aCopyIsIncompleteIfAVolumeOfTheOriginalHasNoBackup() throws RestoreRefusal {
        deployAndBackUp("db good:1 replicas=1 volume=data");
        var options = new RestorePlanner.Options("a", Optional.of("copy"), Optional.empty(), false);
        assertThat(RestorePlanner.plan(world.state, backups.snapshots, options).withoutBackup())
                .isEmpty();
        steps.deploy(DATABASE);

        RestorePlanner.Plan plan = RestorePlanner.plan(world.state, backups.snapshots, options);

        assertThat(plan.withoutBackup()).containsExactly("a_logs");
        assertThat(plan.warnings()).contains("volume a_logs has no matching backup, so copy_logs is not restored");
    }

    @Test
    void aVolumeWithoutABackupMakesARestoreIncompleteUnlessOneBackupIsSelected() throws RestoreRefusal {
        deployAndBackUp("db good:1 replicas=1 volume=data");
        steps.deploy(DATABASE);

        for (boolean exact : List.of(false, true)) {
            var options = new RestorePlanner.Options("a", Optional.empty(), Optional.empty(), exact);
            assertThat(RestorePlanner.plan(world.state, backups.snapshots, options)
                            .withoutBackup())
                    .isEqualTo(exact ? List.of() : List.of("a_logs"));
        }
    }

    @Test
    void aGlobalServicesAbsentCopyHoldsBackNewNodesButNotTheRemainingOnes() {
        steps.deploy("agent good:1 GLOBAL volume=data");
        var absent = new VolumeCopy("a_data", new NodeId("n0"));
        var restored = world.state.with(new Change.RemoveNode(absent.node()));

        var held = restored.with(AbsentVolumes.hold(world.state, restored, absent));

        assertThat(Stream.of("n1", "n2", "new").map(NodeId::new))
                .filteredOn(held.volumes().get("a_data").orElseThrow()::awaitsRestore)
                .containsExactly(new NodeId("new"));
    }

    @Test
    void aRenamedServiceIsRestoredByItsNewName() {
        deployAndBackUp(DATABASE);
        steps.deploy("renamed good:1 replicas=1 volume=data volume=logs");

        assertThat(planned("a_renamed", Optional.empty())).containsExactly("a_data n0", "a_logs n0");
    }

    @Test
    void aServiceWithoutASpecBlocksOnlyTheRestoreOfItsOwnVolumes() throws RestoreRefusal {
        deployAndBackUp(DATABASE, "web good:2 replicas=1 volume=uploads");
        var state = world.state.with(new Change.RemoveSpec(service("a_web").spec()));

        assertThat(begin(state, "a_db")).isInstanceOf(VolumeOperations.Outcome.Accepted.class);
        assertThat(begin(state, "a_uploads")).asString().contains("its spec is missing");
        assertThat(PlannedRestore.all(state.with(
                        RecoveryPlan.of(state, _ -> true, backups.snapshots, 0).changes())))
                .hasSize(3);
    }

    @Test
    void aServiceThatStillLacksAnotherVolumeDoesNotCountAsRestored() {
        deployAndBackUp("db good:1 replicas=1 volume=data");
        steps.deploy(DATABASE);
        assertThat(verdictsAfterRestoreOn("n0")).singleElement().isInstanceOf(ServiceVerdict.Up.class);
        lose("n0");

        steps.accepted(new OperatorCommand.Restore("a", 1, false));
        world.settle(Duration.ofSeconds(30));

        assertThat(verdictsAfterRestoreOn("n1")).singleElement().isInstanceOf(ServiceVerdict.Blocked.class);
    }

    private List<ServiceVerdict> verdictsAfterRestoreOn(String node) {
        var copies = List.of(new VolumeCopy("a_data", new NodeId(node)));
        var spec = world.state.spec(service("a_db"));
        return RestoredService.of(world.state, service("a_db"), copies, world.now).tasksBySlot().stream()
                .map(slotTasks -> ServiceVerdict.ofSlot(spec, slotTasks, world.now))
                .toList();
    }

    @Test
    void aCopyWithoutAFreeNodeSuggestsRestoringTheOtherVolumes() {
        deployAndBackUp("db good:1 replicas=3 volume=data", "web good:2 replicas=1 volume=uploads");
        var node = world.state
                .volumes()
                .get("a_uploads")
                .orElseThrow()
                .nodes()
                .first()
                .value();
        lose(node);
        var fromNode = backups.snapshots.stream()
                .filter(snapshot -> snapshot.hostname().equals(node))
                .toList();

        assertThat(backups.restore(
                        new RestorePlanner.Options("a", Optional.empty(), Optional.empty(), true), fromNode, false))
                .isFalse();
        assertThat(backups.messages).contains("backup restore --from " + node + " VOLUME");
        assertThat(backups.restore(
                        new RestorePlanner.Options("a_uploads", Optional.empty(), Optional.empty(), true),
                        fromNode,
                        false))
                .isTrue();
    }

    @Test
    void eachCopyOfAReadOnlyVolumeStillFindsItsBackupAfterARecovery() throws RestoreRefusal {
        deployAndBackUp("reader good:1 replicas=2 volume=data read-only");
        var state = world.state;
        var volume = LocalVolume.named("a_data");
        for (int slot = 1; slot <= 2; slot++) {
            var old = state.nodes().get(new NodeId("n" + (slot - 1))).orElseThrow();
            var node = new Node(
                    new NodeId("m" + slot),
                    1,
                    old.role(),
                    old.availability(),
                    old.labels(),
                    old.description(),
                    old.status(),
                    world.now,
                    world.now);
            volume = volume.with(node.id(), LocalVolume.Copy.CURRENT)
                    .with(new LocalVolume.Claim("a_reader", slot), node.id());
            state = state.with(
                    List.of(new Change.RemoveNode(old.id()), new Change.PutNode(node), new Change.PutVolume(volume)));
        }

        var plan = RestorePlanner.plan(
                state, backups.snapshots, new RestorePlanner.Options("a", Optional.empty(), Optional.empty(), false));

        assertThat(plan.restores())
                .map(one -> one.restore().hostname() + " " + one.node())
                .containsExactly("n0 m1", "n1 m2");
        assertThat(plan.warnings()).isEmpty();
    }

    private VolumeOperations.Outcome begin(ClusterState state, String target) throws RestoreRefusal {
        var options = new RestorePlanner.Options(target, Optional.empty(), Optional.empty(), false);
        return RestoreOperations.begin(
                state,
                state,
                RestorePlanner.plan(state, backups.snapshots, options).restores());
    }

    private Service service(String name) {
        return world.state
                .services()
                .values()
                .filter(service -> service.name().equals(name))
                .findFirst()
                .orElseThrow();
    }

    /** Adds the node, and completes the restores that the leader can then place. */
    private static void join(World cluster, String node) {
        cluster.add(NodeBuilder.node(node, OperatorScenario.NODE_MEMORY, cluster.now));
        cluster.settle(Duration.ofSeconds(30));
        cluster.leader.request(RestorePlacement.placeUnfinished(cluster.state).toArray(Change[]::new));
        cluster.settle(Duration.ofSeconds(30));
        assertThat(running(cluster)).containsExactly("a_web.1 m0");
        var placed = PlannedRestore.all(cluster.state).stream()
                .filter(one -> one.restore().to().isPresent())
                .toList();
        cluster.leader.request(((VolumeOperations.Outcome.Accepted) RestoreOperations.commit(cluster.state, placed))
                .changes()
                .toArray(Change[]::new));
        cluster.settle(Duration.ofSeconds(30));
    }

    private void deployAndBackUp(String... services) {
        steps.deploy(services);
        steps.accepted(new OperatorCommand.Backup("a"));
    }

    private void lose(String name) {
        var node = world.state.nodes().get(new NodeId(name)).orElseThrow();
        Objects.requireNonNull(world.agents.get(node.id())).cut();
        world.leader.request(new Change.PutNode(node.with(new Node.NodeStatus(Node.State.DOWN, "", ""), world.now)));
        world.settle(Duration.ofSeconds(10));
    }

    private List<String> planned(String target, Optional<String> asStack) {
        try {
            return RestorePlanner.plan(
                            world.state,
                            backups.snapshots,
                            new RestorePlanner.Options(target, asStack, Optional.empty(), false))
                    .restores()
                    .stream()
                    .map(one -> one.volume() + " " + one.node())
                    .toList();
        } catch (RestoreRefusal refusal) {
            throw new AssertionError(refusal);
        }
    }

    private List<String> running() {
        return running(world);
    }

    private static List<String> running(World cluster) {
        return cluster.tasks().stream()
                .filter(task -> task.occupiesSlot() && task.phase() == Phase.RUNNING)
                .map(task -> cluster.state.spec(task.spec()).name() + "."
                        + task.slot().suffix() + " " + task.node().orElseThrow())
                .sorted()
                .toList();
    }
}
