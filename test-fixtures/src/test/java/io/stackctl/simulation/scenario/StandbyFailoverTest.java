package io.stackctl.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.stackctl.cluster.Change;
import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.LocalVolume;
import io.stackctl.cluster.Node;
import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.Phase;
import io.stackctl.cluster.StandbyState;
import io.stackctl.cluster.Task;
import io.stackctl.event.ClusterEvents;
import io.stackctl.fixtures.NodeBuilder;
import io.stackctl.node.control.api.RequestReader;
import io.stackctl.plan.PlanContext;
import io.stackctl.plan.Planned;
import io.stackctl.plan.StackRollback;
import io.stackctl.problem.Problem;
import io.stackctl.problem.ProblemKind;
import io.stackctl.problem.Problems;
import io.stackctl.simulation.engine.FaultInjector;
import io.stackctl.simulation.operator.BackupCommands;
import io.stackctl.simulation.operator.Handlers;
import io.stackctl.simulation.operator.OperatorCommand;
import io.stackctl.simulation.operator.OperatorScenario;
import io.stackctl.simulation.operator.ServiceFile;
import io.stackctl.simulation.operator.StackModel;
import io.stackctl.simulation.operator.StandbyCopies;
import io.stackctl.spec.Namespace;
import io.stackctl.spec.ServiceSpec;
import io.stackctl.standby.StandbyOperations;
import io.stackctl.standby.StandbyStatus;
import io.stackctl.standby.StandbyText;
import io.stackctl.standby.StandbyWork;
import io.stackctl.volume.VolumeOperations;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Standbys on three nodes, in simulated time. {@link StandbyCopies} and {@code DataStays} check every step as well. */
@Tag("simulation")
@Tag("seeded")
class StandbyFailoverTest {
    private static final String DATA = "a_data";
    private static final String PLAIN = "db good:1 replicas=1 volume=data";
    private static final String MANUAL = PLAIN + " standby=interval=10s";
    private static final String AUTO = MANUAL + ";failover=auto";

    private ReleaseSteps steps = new ReleaseSteps(OperatorScenario.ofNodes(3));

    @AfterEach
    void rmLeavesNothing() {
        steps.scenario.finish();
    }

    @Test
    void aGroupSurvivesTheLossOfItsNodeAgainAndAgain() {
        steps.deploy(AUTO + " project anonymous with=web", "web good:2 volume=logs project with=db");
        assertThat(status().group()).hasSize(3);

        for (int round = 0; round < 4; round++) {
            NodeId old = home();
            NodeId standby = status().node().orElseThrow();
            loseSource(50);
            pass(45);
            assertThat(running()).hasSize(3).containsOnly(standby);
            steps.scenario.comesToRest();
            assertThat(volume().copies()).containsEntry(old, LocalVolume.Copy.RETIRED);
            assertThat(running()).containsOnly(standby);
            assertThat(status().state()).isEqualTo(StandbyStatus.State.READY);
        }
    }

    @Test
    void thePlanTheEventAndTheProblemNameTheLoss() {
        var planned = (Planned.Accepted)
                steps.scenario.operator.handlers.preview(ReleaseSteps.deploy(ReleaseSteps.file("a", AUTO), 0));
        assertThat(planned.plan().warnings())
                .singleElement()
                .asString()
                .contains("every 10s", "writes since the last copy are lost");
        steps.deploy(AUTO);
        loseSource(60);
        pass(5);
        ClusterState before = state();
        String time = StandbyText.time(status().dataAt().orElseThrow());
        pass(40);

        List<Change> changes = List.of(new Change.PutVolume(volume()));
        assertThat(ClusterEvents.of(before, state(), steps.world.now, changes))
                .singleElement()
                .satisfies(event -> {
                    assertThat(event.action() + " " + event.service()).isEqualTo("failover a_db");
                    assertThat(event.message()).contains(time);
                });
        assertThat(ClusterEvents.of(state(), state(), steps.world.now, changes)).isEmpty();
        assertThat(problems(ProblemKind.VOLUME_FAILOVER)).contains(time);
    }

    @Test
    void anAutomaticFailoverAsksForNoPromotion() {
        steps.deploy(AUTO);
        loseSource(60);
        var advice = new TreeSet<String>();
        for (int second = 0; second < 45; second++) {
            pass(1);
            advice.addAll(remedies(ProblemKind.VOLUME_WAIT));
        }

        assertThat(advice).singleElement().asString().startsWith("no action is needed");
        assertThat(remedies(ProblemKind.VOLUME_FAILOVER))
                .singleElement()
                .asString()
                .containsSubsequence("node is back", "volume export", "volume rm");
        assertThat(remedies(ProblemKind.NODE_DOWN)).singleElement().asString().contains("node add --replace");
    }

    @Test
    void aNodeThatReturnsWithinTheWaitKeepsItsVolume() {
        steps.deploy(AUTO + ";wait=120s");
        NodeId home = home();
        loseSource(110);
        pass(140);

        assertThat(running()).containsExactly(home);
    }

    @Test
    void withoutALeaseOnlyTheWaitDelaysTheFailover() {
        steps.deploy(AUTO + ";wait=5s;lease=false start-first");
        NodeId standby = status().node().orElseThrow();
        loseSource(30);
        pass(15);

        assertThat(running()).containsExactly(standby);
    }

    @Test
    void aManualStandbyWaitsForTheCommandEvenWhereOtherVolumesFailOverEmpty() {
        steps.accepted(new OperatorCommand.VolumeFailover(true));
        steps.deploy(MANUAL);
        assertThat(refusedPromotion()).contains("loses no writes");
        NodeId standby = status().node().orElseThrow();
        loseSource(90);
        pass(60);
        assertThat(running()).isEmpty();
        assertThat(remedies(ProblemKind.VOLUME_WAIT)).singleElement().asString().contains("volume promote");

        promote(false);
        assertThat(running()).containsExactly(standby);
    }

    @Test
    void aStaleCopyIsAProblemAndIsPromotedOnlyOnRequest() {
        steps.deploy(AUTO + ";max_age=30s");
        copies().broken.addAll(steps.world.agents.keySet());
        pass(40);
        assertThat(problems(ProblemKind.STANDBY)).contains("stale standby", "simulated failure");
        loseSource(90);
        pass(60);
        assertThat(running()).isEmpty();
        assertThat(problems(ProblemKind.STANDBY)).contains("older than max_age");
        assertThat(remedies(ProblemKind.VOLUME_WAIT)).singleElement().asString().contains("volume promote");

        promote(false);
        assertThat(running()).hasSize(1);
    }

    @Test
    void aTargetThatKeepsFailingIsReplaced() {
        steps.deploy(AUTO);
        NodeId first = status().node().orElseThrow();
        copies().broken.add(first);
        pass(110);

        assertThat(status().node().orElseThrow()).isNotEqualTo(first);
        assertThat(StandbyWork.retainedOn(state(), first)).isEmpty();
    }

    @Test
    void constraintsThatAllowOneNodeAreAProblem() {
        steps.deploy(AUTO + " node=n1");

        assertThat(status().state()).isEqualTo(StandbyStatus.State.PENDING);
        assertThat(problems(ProblemKind.STANDBY)).contains("no other node");
    }

    @Test
    void aRunFromBeforeTheKeyHasNoLeaseAndHoldsTheFailoverBack() {
        steps.deploy(PLAIN);
        steps.accepted(new OperatorCommand.Run("a", "db", "good"));
        steps.deploy(AUTO);
        loseSource(90);
        pass(60);
        assertThat(running()).isEmpty();
        assertThat(refusedPromotion()).contains("a_db-run-1 may still be writing");

        promote(true);
        assertThat(running()).hasSize(1);
    }

    @Test
    void aRunIsFencedAndNotRepeated() {
        steps.deploy(AUTO + ";wait=0s");
        steps.accepted(new OperatorCommand.Run("a", "db", "good"));
        pass(10);
        loseSource(60);
        pass(50);

        assertThat(running()).hasSize(1);
        assertThat(state().tasks()
                        .of(steps.world.service("a_db-run-1").orElseThrow().id()))
                .map(Task::phase)
                .containsExactly(Phase.ORPHANED);
    }

    @Test
    void oneStackCannotAcceptTheLossOfAnothersWrites() {
        steps.deploy(PLAIN);
        ServiceSpec reader = ReleaseSteps.file(
                        "a", "reader good:2 replicas=1 volume=data read-only standby=failover=auto;lease=false")
                .spec()
                .services()
                .getFirst();
        var labels = new TreeMap<>(reader.labels());
        labels.put(Namespace.LABEL, "c");
        Handlers handlers = steps.scenario.operator.handlers;
        steps.world.invariants.removeIf(StackModel.class::isInstance);
        assertThat(handlers.query(handlers.create(
                        reader.withLabels(labels)
                                .withContainer(reader.container().withLabels(labels)),
                        false)))
                .isPresent();
        pass(10);
        loseSource(70);
        pass(60);

        assertThat(running()).isEmpty();
        assertThat(problems(ProblemKind.STANDBY)).contains("a_db of another stack");
    }

    @Test
    void aMissingVolumeKeepsItsStandbyUntilThatIsDeleted() {
        steps.deploy(AUTO);
        NodeId standby = status().node().orElseThrow();
        steps.accepted(new OperatorCommand.LoseVolume(DATA));
        steps.accepted(new OperatorCommand.Run("a", "db", "good"));
        pass(120);
        assertThat(copies().apply(VolumeOperations.forget(state(), DATA, home())))
                .isFalse();
        assertThat(copies().refusal).contains("volume promote a_data", "volume rm --node " + standby.value());
        var removal = (VolumeOperations.Outcome.Accepted) VolumeOperations.remove(state(), DATA, standby, false);
        assertThat(VolumeOperations.forget(state().with(removal.changes()), DATA, home()))
                .isInstanceOf(VolumeOperations.Outcome.Accepted.class);

        promote(false);
        assertThat(running()).containsOnly(standby);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aRestoreDoesNotReplaceTheNewestSurvivingCopy(boolean nodeIsUp) {
        steps.deploy(MANUAL);
        steps.accepted(new OperatorCommand.Backup("a"));
        NodeId standby = status().node().orElseThrow();
        if (nodeIsUp) {
            steps.accepted(new OperatorCommand.LoseVolume(DATA));
            steps.accepted(new OperatorCommand.Run("a", "db", "good"));
        } else {
            loseSource(200);
        }
        pass(120);

        BackupCommands backups = steps.scenario.operator.backups;
        var restore = new OperatorCommand.Restore(DATA, number(standby), false);
        assertThat(backups.restore(restore)).isFalse();
        assertThat(backups.messages).contains("volume promote a_data", "volume rm --node " + standby.value());
        assertThat(VolumeOperations.beginImport(state(), DATA, home(), "import", steps.world.now))
                .isInstanceOf(VolumeOperations.Outcome.Refused.class);

        promote(false);
        assertThat(running()).containsOnly(standby);
    }

    @Test
    void anOldCopyDoesNotReplaceTheNewestSurvivingOne() {
        NodeId old = moveAndLoseSource();

        assertThat(VolumeOperations.beginMove(state(), DATA, home(), old, "move", steps.world.now))
                .asString()
                .contains("volume promote a_data");
        var removal = (VolumeOperations.Outcome.Accepted)
                VolumeOperations.remove(state(), DATA, status().node().orElseThrow(), false);
        assertThat(VolumeOperations.beginMove(
                        state().with(removal.changes()), DATA, home(), old, "move", steps.world.now))
                .isInstanceOf(VolumeOperations.Outcome.Accepted.class);
    }

    @Test
    void theRemedyDoesNotDeleteAnOldCopyBesideTheStandby() {
        steps = new ReleaseSteps(OperatorScenario.ofNodes(2));
        NodeId old = moveAndLoseSource();
        assertThat(VolumeOperations.beginMove(state(), DATA, home(), old, "move", steps.world.now))
                .asString()
                .contains("volume promote a_data", "volume export --node " + old.value())
                .doesNotContain("volume rm");
    }

    /** An interrupted {@code move --use-existing} leaves the rejoined host's data recorded as an old copy. */
    @Test
    void theOriginalOnARejoinedHostMayReplaceTheStandby() {
        moveAndLoseSource();
        Node rejoined = NodeBuilder.node("rejoined", OperatorScenario.NODE_MEMORY, steps.world.now);
        ClusterState after = state().with(List.of(
                new Change.PutNode(rejoined),
                new Change.PutVolume(volume().with(rejoined.id(), LocalVolume.Copy.RETIRED))));
        assertThat(VolumeOperations.beginMove(after, DATA, home(), rejoined.id(), "move", steps.world.now))
                .isInstanceOf(VolumeOperations.Outcome.Accepted.class);
    }

    /** Returns the node with the old copy. */
    private NodeId moveAndLoseSource() {
        steps.deploy(MANUAL);
        NodeId old = home();
        steps.accepted(
                new OperatorCommand.MoveVolume(DATA, number(status().node().orElseThrow()), false));
        steps.scenario.comesToRest();
        loseSource(60);
        pass(20);
        return old;
    }

    @Test
    void drainingALostNodeDoesNotMakeItsCopyTooOld() {
        steps.deploy(AUTO + ";wait=120s;max_age=40s");
        NodeId standby = status().node().orElseThrow();
        loseSource(200);
        pass(90);
        steps.accepted(new OperatorCommand.Drain(number(home()), true));
        pass(60);
        assertThat(running()).containsExactly(standby);
    }

    @Test
    void anEarlierOutageDoesNotMakeAStaleCopyRecent() {
        steps.deploy(AUTO + ";max_age=40s");
        copies().broken.addAll(steps.world.agents.keySet());
        loseSource(12);
        pass(80);
        loseSource(90);
        pass(60);
        assertThat(running()).isEmpty();
    }

    /** Each node has room for only one of these tasks. */
    @Test
    void otherTasksLeaveRoomForAStandbyThatIsAboutToTakeOver() {
        steps.deploy(AUTO + " reserves");
        NodeId standby = status().node().orElseThrow();
        loseSource(90);
        pass(10);
        steps.accepted(ReleaseSteps.deploy(ReleaseSteps.file("b", "web good:2 replicas=2 reserves"), 0));
        pass(50);
        assertThat(home()).isEqualTo(standby);
        assertThat(VolumeOperations.tasks(state(), DATA, standby::equals))
                .map(Task::phase)
                .containsExactly(Phase.RUNNING);
    }

    @Test
    void aWaitingStandbyDoesNotTakeTheRoomOfAPromotedOne() {
        steps.deploy(AUTO + " reserves");
        steps.accepted(ReleaseSteps.deploy(ReleaseSteps.file("b", MANUAL + " reserves"), 0));
        pass(90);
        NodeId standby = status().node().orElseThrow();
        assertThat(StandbyWork.retainedOn(state(), standby)).containsExactly(DATA, "b_data");
        loseSource(90);
        steps.accepted(new OperatorCommand.VolumeNodeDown("b_data", false, 90));
        pass(60);
        assertThat(running()).containsExactly(standby);
    }

    @Test
    void aGlobalWriterIsReportedBeforeItHoldsAFailoverBack() {
        steps.deploy(
                AUTO + " project with=web",
                "web good:2 volume=logs project with=db",
                "agent good:3 GLOBAL volume=logs node=n2");
        assertThat(status().automatic()).isFalse();
        assertThat(problems(ProblemKind.STANDBY)).contains("global service a_agent", "read-only");

        NodeId home = home();
        loseSource(70);
        pass(60);
        assertThat(home()).isEqualTo(home);
    }

    @Test
    void aFailoverDoesNotUndoARestore() {
        steps.deploy(AUTO);
        steps.accepted(new OperatorCommand.Backup("a"));
        copies().broken.addAll(steps.world.agents.keySet());
        steps.accepted(new OperatorCommand.Restore(DATA, -1, false));
        loseSource(70);
        pass(60);

        assertThat(status().state()).isEqualTo(StandbyStatus.State.OUTDATED);
        assertThat(refusedPromotion()).contains("restored after");
    }

    @Test
    void theCopyOutlivesItsStackAndGoesOnceTheServiceRunsWithoutTheKey() {
        steps.deploy(AUTO);
        steps.accepted(new OperatorCommand.RemoveStack("a", false));
        steps.scenario.comesToRest();
        assertThat(status().state()).isEqualTo(StandbyStatus.State.UNUSED);
        assertThat(StandbyWork.retainedOn(state(), status().node().orElseThrow()))
                .containsExactly(DATA);

        steps.deploy(PLAIN);
        assertThat(volume().standby()).isEmpty();
    }

    @Test
    void aRemovedNodeIsReplacedAfterItsLease() {
        steps.deploy(AUTO + ";wait=0s");
        NodeId standby = status().node().orElseThrow();
        loseSource(5);
        steps.world.gone.add(Objects.requireNonNull(steps.world.agents.remove(home())));
        steps.world.leader.request(new Change.RemoveNode(home()));
        pass(1);
        assertThat(steps.world.agents.keySet())
                .allMatch(node -> StandbyWork.retainedOn(state(), node).contains(DATA));
        pass(45);

        assertThat(running()).containsExactly(standby);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", " no-restart"})
    void aDrainKeepsTheServiceRunningUntilItCanSwitch(String restart) {
        steps.deploy(MANUAL + restart);
        NodeId home = home();
        NodeId standby = status().node().orElseThrow();
        copies().broken.add(standby);
        steps.accepted(new OperatorCommand.Drain(number(home), true));
        pass(15);
        assertThat(running()).containsExactly(home);

        copies().broken.clear();
        pass(40);
        assertThat(running()).containsExactly(standby);
        assertThat(status().lastFailover()).isEmpty();
    }

    @Test
    void copiesKeepTheirIntervalWhileADrainWaits() {
        steps.deploy(MANUAL);
        NodeId home = home();
        copies().switchoversFail = true;
        steps.accepted(new OperatorCommand.Drain(number(home), true));
        for (int second = 0; second < 200; second++) {
            pass(1);
            assertThat(status().dataAt().orElseThrow()).isAfter(steps.world.now.minusSeconds(20));
        }
        assertThat(home()).isEqualTo(home);

        copies().broken.add(status().node().orElseThrow());
        pass(15);
        copies().broken.clear();
        pass(30);
        assertThat(status().dataAt().orElseThrow()).isAfter(steps.world.now.minusSeconds(30));
        copies().switchoversFail = false;
        pass(200);
    }

    @Test
    void replicasWithTheirOwnVolumesSwitchOverInTurn() {
        steps.deploy("db good:1 replicas=6 volume=data-{{.Task.Slot}}:/data standby=interval=10s");
        pass(30);
        NodeId drained = running().getFirst();
        assertThat(running()).filteredOn(drained::equals).hasSizeGreaterThan(1);

        steps.accepted(new OperatorCommand.Drain(number(drained), true));
        for (int step = 0; step < 600; step++) {
            steps.world.settle(Duration.ofMillis(200));
            assertThat(running()).hasSizeGreaterThanOrEqualTo(5);
        }
        assertThat(running()).hasSize(6).doesNotContain(drained);
    }

    @Test
    void aWaitingTaskSaysWhenItsStandbyTakesOver() {
        steps.deploy(AUTO + ";wait=50s");
        loseSource(90);
        var reasons = new TreeSet<String>();
        for (int second = 0; second < 70; second++) {
            pass(1);
            steps.world.tasks().forEach(task -> task.volumeWait().ifPresent(reasons::add));
        }
        assertThat(String.join("\n", reasons))
                .contains("takes over about 50 s after", "is failing over")
                .doesNotContain("volume promote", "being moved");
    }

    @Test
    void aFailoverIsNoLongerAnnouncedOnceItsTargetIsLost() {
        steps.deploy(AUTO + ";wait=120s");
        loseSource(100);
        pass(45);
        steps.accepted(new OperatorCommand.NodeDown(number(status().node().orElseThrow()), 50));
        pass(30);
        assertThat(remedies(ProblemKind.VOLUME_WAIT)).singleElement().asString().startsWith("bring the node back");
    }

    @Test
    void postponedCopiesDoNotRelocateTheStandby() {
        steps.deploy(MANUAL);
        ClusterState after = state();
        for (int minute = 1; minute < 10; minute++) {
            var now = steps.world.now.plusSeconds(60L * minute);
            var job = StandbyWork.dueCopies(after, now).getFirst();
            assertThat(status().node()).contains(job.to());
            after = applied(after, StandbyOperations.beginCopy(after, job, "copy", now));
            after = applied(after, StandbyOperations.postponeCopy(after, job, "too old", now));
        }
    }

    @Test
    void oneFailedCopyAfterFailedSwitchoversDoesNotRelocateTheStandby() {
        steps.deploy(MANUAL);
        copies().switchoversFail = true;
        steps.accepted(new OperatorCommand.Drain(number(home()), true));
        pass(1);
        var now = steps.world.now.plusSeconds(20);
        ClusterState after = state();
        var job = StandbyWork.dueCopies(after, now).getFirst();
        var failure =
                new StandbyState.Failure(StandbyState.Step.SWITCHOVER, job.to().value(), now, 3, "in use");
        LocalVolume volume = after.volumes().get(DATA).orElseThrow();
        after = after.with(List.of(new Change.PutVolume(
                volume.withStandby(volume.standby().map(standby -> standby.withFailure(Optional.of(failure)))))));
        after = applied(after, StandbyOperations.beginCopy(after, job, "copy", now));
        after = applied(after, StandbyOperations.recordFailure(after, job.volumes(), job.to(), "failed", now));

        assertThat(StandbyWork.dueCopies(after, now.plusSeconds(40))).containsExactly(job);
        assertThat(StandbyWork.dueCopies(after, now.plusSeconds(7200))
                        .getFirst()
                        .to())
                .as("the target once the copy is stale")
                .isNotEqualTo(job.to());
        copies().switchoversFail = false;
        pass(60);
    }

    private static ClusterState applied(ClusterState state, VolumeOperations.Outcome outcome) {
        return state.with(((VolumeOperations.Outcome.Accepted) outcome).changes());
    }

    @Test
    void copiesAndSwitchoversThatBothFailBackOff() {
        steps.deploy(MANUAL);
        copies().broken.addAll(steps.world.agents.keySet());
        steps.accepted(new OperatorCommand.Drain(number(home()), true));
        pass(200);
        long before = state().revision().value();
        pass(200);

        assertThat(state().revision().value() - before).isBetween(1L, 10L);
    }

    @Test
    void aPromotionEndsIfItsTargetGetsSharedStorageOfTheSameName() {
        steps.deploy(MANUAL);
        loseSource(60);
        promote(false);
        steps.accepted(new OperatorCommand.CreateSharedNamesake(DATA));
        pass(30);

        assertThat(running()).isEmpty();
        assertThat(status().error()).contains("is shared storage");
    }

    @Test
    void aStartFirstUpdateThatRemovesTheLeaseStopsTheLeasedTaskFirst() {
        steps.deploy(AUTO);
        steps.deploy(PLAIN.replace("good:1", "good:2") + " start-first");

        assertThat(steps.services()).containsExactly("a_db good:2 x1");
        assertThat(running()).hasSize(1);
    }

    /** The promotion begins 33 seconds after the loss. */
    @ParameterizedTest
    @ValueSource(strings = {"leader", "target", "source"})
    void aFaultAtAnyStepOfAPromotionLeavesOneWriter(String fault) {
        var outcomes = new TreeSet<Boolean>();
        for (int second = 32; second <= 37; second++) {
            steps = new ReleaseSteps(OperatorScenario.ofNodes(3));
            steps.deploy(AUTO);
            int target = number(status().node().orElseThrow());
            loseSource(fault.equals("source") ? second : 110);
            pass(second);
            if (!fault.equals("source")) {
                steps.accepted(
                        fault.equals("leader")
                                ? new OperatorCommand.ChangeLeader()
                                : new OperatorCommand.NodeDown(target, 10));
            }
            pass(60);
            assertThat(running()).as("second %d", second).containsExactly(home());
            outcomes.add(status().lastFailover().isPresent());
        }
        assertThat(outcomes).contains(true).hasSize(fault.equals("source") ? 2 : 1);
    }

    @Test
    void aManagerRefusesAStandbyThatCannotWork() {
        assertThatThrownBy(() -> steps.begin(AUTO + " volume=" + ServiceFile.DATA_DIRECTORY))
                .cause()
                .hasMessageContaining("host directory /srv/a");
        assertThatThrownBy(() -> steps.begin(AUTO + " replicas=2")).cause().hasMessageContaining("separate volumes");
    }

    @Test
    void aServiceWithoutARestartPolicyReturnsAfterItsLeaseHasStoppedIt() {
        steps.deploy(AUTO + " no-restart");
        NodeId home = home();
        loseSource(25);
        pass(60);

        assertThat(steps.world.tasks()).map(Task::phase).contains(Phase.ORPHANED);
        assertThat(running()).containsExactly(home);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aDeadEngineFailsOverOnlyIfItsContainersDiedWithIt(boolean containersSurvive) {
        steps.deploy(AUTO + " no-restart");
        NodeId expected = containersSurvive ? home() : status().node().orElseThrow();
        stopEngine(containersSurvive, 90);
        pass(60);
        assertThat(running()).containsExactly(expected);

        pass(60);
        assertThat(running()).containsExactly(expected);
    }

    @Test
    void anEngineThatReturnsWithinTheWaitKeepsItsVolume() {
        steps.deploy(AUTO + ";wait=120s");
        NodeId home = home();
        stopEngine(false, 100);
        pass(140);

        assertThat(running()).containsExactly(home);
    }

    /** An isolated leader may renew its own leases until its successor is elected. */
    @Test
    void aNewLeaderCountsTheLeaseFromItsElection() {
        steps.deploy(AUTO + ";wait=0s");
        NodeId standby = status().node().orElseThrow();
        loseSource(90);
        pass(20);
        steps.accepted(new OperatorCommand.ChangeLeader());
        pass(31);
        assertThat(volume().transfer()).isEmpty();
        assertThat(running()).isEmpty();

        pass(15);
        assertThat(running()).containsExactly(standby);
    }

    @Test
    void aChangeThatRemovesTheStandbySaysSo() {
        steps.deploy(AUTO);
        Handlers handlers = steps.scenario.operator.handlers;
        var planned = (Planned.Accepted) handlers.preview(ReleaseSteps.deploy(ReleaseSteps.file("a", PLAIN), 0));
        assertThat(planned.plan().warnings()).singleElement().asString().contains("a_data loses its standby");

        steps.world.invariants.removeIf(StackModel.class::isInstance);
        var live = steps.world.service("a_db").orElseThrow();
        ServiceSpec plain = state().spec(live).withLabels(new TreeMap<>(Map.of(Namespace.LABEL, "a")));
        assertThat(RequestReader.warnings(
                        handlers.query(handlers.dockerUpdate(live, plain)).orElseThrow()))
                .singleElement()
                .asString()
                .contains("a_data loses its standby");
    }

    @Test
    void aRollbackWarnsOnlyIfItRemovesTheStandby() {
        steps.deploy(PLAIN);
        steps.deploy(AUTO);
        assertThat(rollbackWarnings()).singleElement().asString().contains("a_data loses its standby");

        steps.deploy(MANUAL);
        assertThat(rollbackWarnings()).singleElement().asString().contains("a_data is copied to a standby");
    }

    @Test
    void aClusterWithOneCurrentNodeIsNotToldToUpgrade() {
        steps = new ReleaseSteps(OperatorScenario.ofNodes(1));
        var deploy = ReleaseSteps.deploy(ReleaseSteps.file("a", MANUAL), 0);

        var planned = (Planned.Accepted) steps.scenario.operator.handlers.preview(deploy);

        assertThat(planned.plan().warnings())
                .anyMatch(warning -> warning.contains("a_data has no standby until two nodes satisfy"));
    }

    private List<String> rollbackWarnings() {
        var context = new PlanContext(steps.world.now, steps.world.leader::newId, "user", "", Optional.empty());
        return ((Planned.Accepted) StackRollback.plan(state(), "a", Optional.empty(), false, context))
                .plan()
                .warnings();
    }

    private static int number(NodeId node) {
        return Integer.parseInt(node.value().substring(1));
    }

    private void loseSource(int seconds) {
        steps.accepted(new OperatorCommand.VolumeNodeDown(DATA, false, seconds));
    }

    private void stopEngine(boolean containersSurvive, int seconds) {
        FaultInjector.ofFaults(steps.world, steps.world.now)
                .stopEngine(state().nodes().get(home()).orElseThrow(), containersSurvive, Duration.ofSeconds(seconds));
    }

    private void promote(boolean force) {
        steps.accepted(new OperatorCommand.PromoteVolume(DATA, force));
        pass(15);
    }

    private String refusedPromotion() {
        assertThat(copies().promote(DATA, false)).isFalse();
        return copies().refusal;
    }

    private void pass(int seconds) {
        steps.world.settle(Duration.ofSeconds(seconds));
    }

    private StandbyCopies copies() {
        return steps.scenario.operator.standbys;
    }

    private ClusterState state() {
        return steps.world.state;
    }

    private LocalVolume volume() {
        return state().volumes().get(DATA).orElseThrow();
    }

    private NodeId home() {
        return volume().nodes().first();
    }

    private StandbyStatus status() {
        return Objects.requireNonNull(
                StandbyStatus.all(state(), steps.world.now).get(DATA));
    }

    /** The node of each task that runs on a node that is up. */
    private List<NodeId> running() {
        return steps.world.tasks().stream()
                .filter(task -> task.phase() == Phase.RUNNING && !VolumeOperations.isLost(state(), task))
                .map(task -> task.node().orElseThrow())
                .toList();
    }

    private List<String> remedies(ProblemKind kind) {
        return Problems.of(state(), steps.world.now).active().stream()
                .filter(problem -> problem.kind() == kind)
                .map(problem -> problem.remedy().text())
                .toList();
    }

    private String problems(ProblemKind kind) {
        return Problems.of(state(), steps.world.now).active().stream()
                .filter(problem -> problem.kind() == kind)
                .map(Problem::message)
                .collect(Collectors.joining("\n"));
    }
}
