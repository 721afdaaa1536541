package io.stackctl.simulation.scenario;

import static io.stackctl.simulation.scenario.ReleaseSteps.deploy;
import static io.stackctl.simulation.scenario.ReleaseSteps.file;
import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cluster.Change;
import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.Progress;
import io.stackctl.cluster.Service;
import io.stackctl.event.ClusterEvent;
import io.stackctl.event.ClusterEvents;
import io.stackctl.plan.ObjectKind;
import io.stackctl.plan.ServiceOperations.Operation;
import io.stackctl.release.ReleaseState;
import io.stackctl.report.Verdict;
import io.stackctl.simulation.engine.World;
import io.stackctl.simulation.invariant.Invariant;
import io.stackctl.simulation.invariant.StoredReasons;
import io.stackctl.simulation.operator.Handlers;
import io.stackctl.simulation.operator.OperatorCommand;
import io.stackctl.simulation.operator.OperatorScenario;
import io.stackctl.simulation.operator.StackFile;
import io.stackctl.view.DesiredNodeStates;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Release features in combination, one sequence each. {@link OperatorTest} generates such sequences. */
class ReleaseTest {
    private static final OperatorCommand PROMOTE = new OperatorCommand.Operate(Operation.PROMOTE, "a", "");
    private static final OperatorCommand ABORT = new OperatorCommand.Abort("a");

    private final ReleaseSteps steps = new ReleaseSteps(OperatorScenario.ofNodes(1));

    @AfterEach
    void rmLeavesNothing() {
        steps.scenario.finish();
    }

    @Test
    void aPreDeployCommandAndARunGetTheCredentialsOfTheirService() {
        assertThat(steps.deploy("web registry.test/good:1 pre-deploy=good")).isInstanceOf(Verdict.Converged.class);
        steps.accepted(new OperatorCommand.Run("a", "web", "good"));

        assertThat(steps.world.state.logins().size()).isEqualTo(3);
    }

    @Test
    void aStackIsDeployedAgainWhileItsRemovedPreDeployCommandStops() {
        steps.begin("api registry.test/good:1", "web good:2 pre-deploy=hanging");
        steps.accepted(new OperatorCommand.Wait(5_000));
        steps.accepted(new OperatorCommand.RemoveStack("a", false));

        assertThat(steps.deploy("api registry.test/good:1", "web good:2 pre-deploy=good"))
                .isInstanceOf(Verdict.Converged.class);
    }

    @ParameterizedTest
    @ValueSource(strings = {"front broken:2 port=8001", "front good:2 port=8001 pre-deploy=broken"})
    void aRenamedServiceThatFailsLeavesTheOldOneServing(String renamed) {
        steps.deploy("web registry.test/good:1 port=8001");

        assertThat(steps.deploy(renamed)).isInstanceOf(Verdict.RolledBack.class);
        assertThat(steps.services()).containsExactly("a_web registry.test/good:1 x2");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", " pre-deploy=good"})
    void scalingAndUpdatesOfOtherServicesSurviveAnAutomaticRollback(String preDeploy) {
        steps.deploy("api good:1", "mail good:2", "web good:3");
        steps.begin("api good:4", "mail good:2", "web broken:5" + preDeploy);
        steps.accepted(new OperatorCommand.Scale("a", "web", 3));
        steps.accepted(new OperatorCommand.Update("a", "mail", "good:6", 0));

        assertThat(steps.outcome()).isInstanceOf(Verdict.RolledBack.class);
        assertThat(steps.services()).containsExactly("a_api good:1 x2", "a_mail good:6 x2", "a_web good:3 x3");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aCanaryOfAStoppedStackIsHeld(boolean afterCanary) {
        steps.deploy("web good:1");
        if (afterCanary) {
            steps.canary("web good:2");
        }
        steps.accepted(new OperatorCommand.Operate(Operation.STOP, "a", ""));
        steps.scenario.comesToRest();

        assertThat(steps.canary("web good:2")).isInstanceOf(Verdict.Canary.class);

        assertThat(steps.world.tasks())
                .extracting(task -> task.version().value())
                .containsExactlyInAnyOrder(1L, 2L);
    }

    @Test
    void aScaledCanaryIsWhatTheNextReleaseRollsBackTo() {
        steps.deploy("web good:1");
        assertThat(steps.canary("web good:2")).isInstanceOf(Verdict.Canary.class);
        steps.accepted(new OperatorCommand.Scale("a", "web", 3));
        steps.accepted(PROMOTE);
        assertThat(steps.outcome()).isInstanceOf(Verdict.Converged.class);

        assertThat(steps.deploy("web broken:3")).isInstanceOf(Verdict.RolledBack.class);
        assertThat(steps.services()).containsExactly("a_web good:2 x2");
    }

    @Test
    void aJobRunsInFullBesideACanary() {
        steps.deploy("warm good:1 JOB", "web good:2");

        assertThat(steps.canary("warm good:3 JOB", "web good:4")).isInstanceOf(Verdict.Canary.class);
        assertThat(steps.state()).isEqualTo(ReleaseState.CANARY);
        assertThat(steps.world.service("a_warm").orElseThrow().progress()).isEqualTo(Progress.SETTLED);
    }

    @Test
    void aFailedPreDeployCommandLeavesAHeldCanaryToBePromoted() {
        steps.deploy("web good:1");
        steps.canary("web good:2");

        assertThat(steps.canary("web good:3 pre-deploy=broken")).isInstanceOf(Verdict.RolledBack.class);
        assertThat(steps.state()).isEqualTo(ReleaseState.CANARY);
        steps.accepted(PROMOTE);
        assertThat(steps.outcome()).isInstanceOf(Verdict.Converged.class);
        assertThat(steps.services()).containsExactly("a_web good:2 x2");
    }

    @Test
    void aManualUpdateJoinsTheReleaseAndSupersedesItsDeploy() {
        steps.deploy("web good:1");
        steps.begin("web hanging:2");
        steps.accepted(new OperatorCommand.Update("a", "web", "good:3", 0));
        assertThat(steps.outcome()).isEqualTo(new Verdict.Superseded(3));

        steps.deploy("web broken:4");
        assertThat(steps.services()).containsExactly("a_web good:3 x2");
    }

    @Test
    void aDeployThatMatchesManualChangesIsWhatTheNextReleaseRollsBackTo() {
        steps.deploy("web good:1");
        steps.accepted(new OperatorCommand.Update("a", "web", "good:2", 0));
        steps.deploy("web good:2");

        steps.deploy("web broken:3");
        assertThat(steps.services()).containsExactly("a_web good:2 x2");
    }

    @Test
    void aRollbackIsRefusedIfAnotherStackHasThePort() {
        steps.deploy("web good:1 port=8001");
        steps.deploy("web good:1 port=8002");
        steps.accepted(deploy(file("b", "other good:2 port=8001"), 0));

        assertThat(steps.refused(new OperatorCommand.Rollback("a", 0)))
                .contains("port '8001' is already in use by service 'b_other'");
    }

    @Test
    void aHeldCanaryReservesWhatAnAbortNeeds() {
        steps.deploy("web good:1 port=8001 externals");
        steps.canary("web good:2 port=8002");

        assertThat(steps.refused(deploy(file("b", "other good:3 port=8001"), 0)))
                .contains("port 8001 is reserved for service a_web by revision 1");
        assertThat(steps.refused(new OperatorCommand.RemoveObject(ObjectKind.NETWORK, "shared")))
                .contains("a_web");
        steps.accepted(ABORT);
        assertThat(steps.outcome()).isInstanceOf(Verdict.Converged.class);
        assertThat(steps.services()).containsExactly("a_web good:1 x2");
    }

    @Test
    void aWaitingRevisionReservesItsPortsAndObjectsAndRefusesChanges() {
        steps.deploy("web good:1");
        steps.begin("api good:2 port=8001 externals", "web good:3 pre-deploy=hanging");

        assertThat(steps.state()).isEqualTo(ReleaseState.PREPARING);
        assertThat(steps.refused(deploy(file("b", "other good:4 port=8001"), 0)))
                .contains("reserved for service a_api by revision 2");
        assertThat(steps.refused(new OperatorCommand.RemoveObject(ObjectKind.SECRET, "token")))
                .contains("a_api (revision 2)");
        assertThat(steps.refused(new OperatorCommand.Update("a", "web", "good:5", 0)))
                .contains("stackctl abort a");
        assertThat(steps.refused(new OperatorCommand.Update("a", "web-pre-deploy", "good:5", 0)))
                .contains("cannot be changed");
        assertThat(steps.refused(new OperatorCommand.Operate(Operation.STOP, "a", "web-pre-deploy")))
                .contains("cannot be changed");
    }

    @Test
    void removingARunningPreDeployCommandFailsTheDeploy() {
        steps.deploy("web good:1");
        steps.begin("web good:2 pre-deploy=hanging");
        steps.accepted(new OperatorCommand.RemoveService("a", "web-pre-deploy", false));

        assertThat(steps.outcome())
                .isInstanceOfSatisfying(
                        Verdict.RolledBack.class,
                        back -> assertThat(StoredReasons.of(back.faults())).contains("a_web-pre-deploy was removed"));
        assertThat(steps.services()).containsExactly("a_web good:1 x2");
    }

    @Test
    void newDependenciesAndTheirOwnCommandsComeBeforeAPreDeployCommand() {
        steps.begin(
                "cache good:1",
                "db good:2 pre-deploy=good depends_on=cache",
                "mail good:3",
                "web good:4 pre-deploy=good depends_on=db");
        assertThat(steps.services()).containsExactly("a_cache good:1 x2");

        assertThat(steps.outcome()).isInstanceOf(Verdict.Converged.class);
    }

    @Test
    void aDependencyThatFailsFailsTheDeployAndTheNextDeployRepairsIt() {
        assertThat(steps.deploy("db broken:1", "web good:2 pre-deploy=good depends_on=db"))
                .isInstanceOfSatisfying(
                        Verdict.Failed.class,
                        failed -> assertThat(StoredReasons.of(failed.faults())).contains("service a_db"));

        assertThat(steps.deploy("db good:3", "web good:2 pre-deploy=good depends_on=db"))
                .isInstanceOf(Verdict.Converged.class);
    }

    @Test
    void aStoppedDependencyStartsBeforeAPreDeployCommand() {
        steps.deploy("db good:1", "web good:2 depends_on=db");
        steps.accepted(new OperatorCommand.Operate(Operation.STOP, "a", ""));
        steps.begin("db good:1", "web good:3 pre-deploy=good depends_on=db");

        assertThat(steps.world.service("a_db").map(Service::stopped)).contains(false);
        assertThat(steps.world.service("a_web").map(Service::stopped)).contains(true);
        assertThat(steps.outcome()).isInstanceOf(Verdict.Converged.class);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", " pre-deploy=good"})
    void aStoppedServiceThatHasLeftTheFileStaysStopped(String preDeploy) {
        steps.deploy("mail good:1", "web good:2");
        steps.accepted(new OperatorCommand.Operate(Operation.STOP, "a", "mail"));
        StackFile withoutMail = file("a", "web good:3" + preDeploy);

        steps.accepted(new OperatorCommand.Deploy(withoutMail, false, 0, Optional.empty(), false, false, 0));

        assertThat(steps.outcome()).isInstanceOf(Verdict.Converged.class);
        assertThat(steps.world.service("a_mail").map(Service::stopped)).contains(true);
    }

    @Test
    void aFinishedPreDeployJobDoesNotKeepItsNetworkFromChanging() {
        assertThat(steps.deploy("web good:1 pre-deploy=broken")).isInstanceOf(Verdict.Failed.class);
        steps.accepted(deploy(
                new StackFile("a", file("a", "web good:1 pre-deploy=good").services(), 0, true), 0));

        assertThat(steps.outcome()).isInstanceOf(Verdict.Converged.class);
    }

    @Test
    void aDerivedTaskThatCannotFitBesideItsServiceIsRefusedAtOnce() {
        steps.deploy("web good:1 replicas=1 reserves pre-deploy=good");

        assertThat(steps.refused(deploy(file("a", "web good:2 replicas=1 reserves pre-deploy=good"), 0)))
                .contains("a_web-pre-deploy", "alongside the running tasks of a_web");
        assertThat(steps.refused(new OperatorCommand.Run("a", "web", "batch")))
                .contains("alongside the running tasks of a_web");
    }

    @Test
    void correctingAConstraintReplacesTheTasksThatItKeptPending() {
        steps.accepted(new OperatorCommand.Deploy(
                file("a", "web good:1 node=missing"), true, 0, Optional.empty(), false, true, 0));

        assertThat(steps.deploy("web good:1 node=n0")).isInstanceOf(Verdict.Converged.class);
    }

    @Test
    void aRollbackKeepsItsReasonWhenItIsInterrupted() {
        steps.deploy("web good:1");
        steps.deploy("web good:2");
        steps.accepted(new OperatorCommand.Rollback("a", 0));
        steps.accepted(new OperatorCommand.Operate(Operation.STOP, "a", "web"));
        steps.accepted(new OperatorCommand.Operate(Operation.START, "a", "web"));
        steps.scenario.comesToRest();

        assertThat(steps.world.service("a_web").orElseThrow().progress())
                .isInstanceOfSatisfying(
                        Progress.RolledBack.class,
                        back -> assertThat(back.why()).isEqualTo("rolled back to revision 1 on request"));
    }

    @Test
    void aPreDeployJobTakesANameThatIsFree() {
        assertThat(steps.deploy("web good:1 pre-deploy=good", "web-pre-deploy good:2"))
                .isInstanceOf(Verdict.Converged.class);

        assertThat(steps.world.service("a_web-pre-deploy-2").map(Service::preDeploy))
                .contains(true);
    }

    @ParameterizedTest
    @ValueSource(strings = {"good", "broken", "hanging"})
    void dockerStackRmRemovesAStackWithAPreDeployJob(String behavior) {
        steps.begin("web good:1 pre-deploy=" + behavior);
        steps.accepted(new OperatorCommand.Wait(20_000));
        steps.accepted(new OperatorCommand.RemoveStack("a", true));
        steps.scenario.comesToRest();

        assertThat(steps.world.state.stacks().isEmpty()).isTrue();
    }

    @Test
    void aStackThatIsDeployedAndRemovedBesideItsPredecessorUsesItsOwnSecret() {
        steps.deploy("web good:1 secret");
        steps.accepted(new OperatorCommand.RemoveStack("a", false));
        steps.begin("web good:1 secret");
        var state = steps.world.state;
        var web = steps.world.service("a_web").orElseThrow();
        var own = state.secrets()
                .values()
                .filter(secret -> secret.stack().equals(web.stack()))
                .findFirst()
                .orElseThrow();

        assertThat(state.stacks().size()).isEqualTo(2);
        assertThat(DesiredNodeStates.of(state)
                        .desiredState(new NodeId("n0"))
                        .tasks()
                        .values())
                .filteredOn(task -> task.key().service().equals(web.id()))
                .isNotEmpty()
                .allSatisfy(task -> assertThat(task.files().getFirst().content().id())
                        .isEqualTo(own.id().value()));
        steps.accepted(new OperatorCommand.RemoveStack("a", false));
    }

    @Test
    void eventsReportTheFailureBeforeItsRollback() {
        steps.deploy("web good:1");
        var events = new ArrayList<String>();
        steps.world.invariants.add(new Invariant() {
            private ClusterState before = steps.world.state;

            @Override
            public void committed(World world, List<Change> changes) {
                ClusterEvents.of(before, world.state, world.now, changes).stream()
                        .filter(event -> event.type() == ClusterEvent.Kind.STACK)
                        .forEach(event -> events.add(event.action()));
                before = world.state;
            }
        });
        steps.deploy("web broken:2");

        assertThat(events).containsExactly("deploy", "failed", "deploy", "settled");
    }

    @Test
    void aScheduleWithSeveralReplicasGetsAWarning() {
        var deployed = new Handlers(steps.world).deploy(deploy(file("a", "report good:1 SCHEDULED"), 0));

        assertThat(deployed.orElseThrow().plan().orElseThrow().warnings())
                .containsExactly("service a_report: each run of x-schedule has one task; replicas: 2 has no effect");
    }
}
