package io.stackctl.simulation.scenario;

import static io.stackctl.simulation.scenario.ReleaseSteps.deploy;
import static io.stackctl.simulation.scenario.ReleaseSteps.file;
import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cluster.Phase;
import io.stackctl.cluster.Task;
import io.stackctl.cluster.TaskId;
import io.stackctl.plan.Planned;
import io.stackctl.plan.ServiceOperations.Operation;
import io.stackctl.report.Verdict;
import io.stackctl.simulation.operator.OperatorCommand;
import io.stackctl.simulation.operator.OperatorScenario;
import io.stackctl.simulation.operator.StackFile;
import io.stackctl.volume.VolumeScheduler;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Services that share a node, on three nodes. {@code PlacedTogether} and {@code DataStays} check every step as well. */
@Tag("simulation")
@Tag("seeded")
class ColocationTest {
    private static final String PROXY = "proxy good:1 replicas=1 with=app with=db";
    private static final String APP = "app good:2 replicas=2 with=proxy";
    private static final String DB = "db good:3 replicas=1 with=proxy";
    private static final String VPN = "vpn good:1 replicas=1 with=web";
    private static final String WEB = "web good:2 replicas=2 with=vpn joins=vpn";

    private final ReleaseSteps steps = new ReleaseSteps(OperatorScenario.ofNodes(3));

    @AfterEach
    void rmLeavesNothing() {
        steps.scenario.finish();
    }

    @Test
    void aGroupSharesANodeWhileOtherServicesSpread() {
        converges(PROXY, APP, DB, "worker good:4 replicas=3");
        var home = nodes("proxy", "app", "db");
        steps.accepted(new OperatorCommand.Scale("a", "app", 3));
        steps.scenario.comesToRest();
        var before = ids("app");
        run(
                new OperatorCommand.Rebalance(),
                new OperatorCommand.ChangeLeader(),
                new OperatorCommand.Run("a", "app", "good"));

        assertThat(home).hasSize(1);
        assertThat(ids("app")).hasSize(3).isEqualTo(before);
        assertThat(nodes("proxy", "app", "db", "app-run-1")).isEqualTo(home);
        assertThat(nodes("worker")).hasSize(3);
    }

    /** {@code run} deploys the service of an inactive profile like this. */
    @Test
    void runsOfAServiceWithoutReplicasJoinItsPeer() {
        converges("vpn good:1 replicas=1");
        var before = ids("vpn");
        converges("vpn good:1 replicas=1", "web good:2 replicas=0 with=vpn joins=vpn");
        run(new OperatorCommand.Run("a", "web", "good"), new OperatorCommand.Run("a", "web", "good"));
        assertThat(ids("vpn")).isEqualTo(before);
        assertThat(nodes("web-run-1")).isEqualTo(nodes("web-run-2")).isEqualTo(nodes("vpn"));
    }

    @Test
    void runsOfAServiceWithoutReplicasFindTheDataOfEarlierRuns() {
        converges("db good:3 replicas=0 volume=data project");
        run(new OperatorCommand.Run("a", "db", "good"));
        run(new OperatorCommand.ChangeLeader(), new OperatorCommand.Run("a", "db", "good"));
        converges("db good:3 replicas=1 volume=data project");
        assertThat(nodes("db-run-1"))
                .isEqualTo(nodes("db-run-2"))
                .isEqualTo(nodes("db"))
                .hasSize(1);
    }

    @Test
    void aPreviewCountsTheRestOfARolloutAndTheTasksThatJoinItsContainers() {
        converges(VPN, WEB);
        var joiners = ids("web");
        var file = ReleaseSteps.file("a", VPN.replace("good:1", "good:5"), WEB);

        steps.accepted(new OperatorCommand.Update("a", "vpn", "good:5", 0));
        assertThat(previewedRestarts(file)).isEqualTo(3);
        steps.accepted(new OperatorCommand.Operate(Operation.PAUSE, "a", "vpn"));
        assertThat(previewedRestarts(file)).isEqualTo(3);

        converges(VPN.replace("good:1", "good:5"), WEB);
        assertThat(ids("web")).hasSize(2).doesNotContainAnyElementsOf(joiners);
        assertThat(previewedRestarts(file)).isZero();
    }

    private int previewedRestarts(StackFile file) {
        Planned preview = steps.scenario.operator.handlers.preview(ReleaseSteps.deploy(file, 0));
        return ((Planned.Accepted) preview).plan().summary().restartedTasks();
    }

    @Test
    void theFirstTaskGoesWhereEveryMemberMayRun() {
        converges(
                PROXY + " node=n2", APP + " volume=data project pre-deploy=good", DB + " volume=logs pre-deploy=good");

        assertThat(nodes("proxy", "app", "db")).containsExactly("n2");
    }

    @Test
    void aGroupWithoutDataLeavesADrainedNodeTogether() {
        converges(VPN, WEB);
        var home = nodes("vpn").getFirst();
        run(new OperatorCommand.Drain(number(home), true));

        assertThat(nodes("vpn", "web")).hasSize(1).doesNotContain(home);
        assertThat(ids("web")).hasSize(2);
    }

    @Test
    void servicesThatShareNamespacesStayOnADrainedNodeUntilAllHaveTheirImages() {
        converges(VPN);
        var home = nodes("vpn").getFirst();
        String sidecar = "log %s replicas=1 with=vpn joins=vpn";
        converges(VPN, WEB, sidecar.formatted("only-on:" + home));
        var joiners = ids("web");

        steps.accepted(new OperatorCommand.Drain(number(home), true));
        steps.world.settle(Duration.ofMinutes(1));
        assertThat(ids("web")).hasSize(2).isEqualTo(joiners);
        assertThat(nodes("log")).containsExactly(home);

        converges(VPN, WEB, sidecar.formatted("good:3"));
        steps.scenario.comesToRest();
        assertThat(nodes("vpn", "web", "log")).hasSize(1).doesNotContain(home);
    }

    @Test
    void aGroupWithDataWaitsOnADrainedNodeUntilItsVolumesAreMoved() {
        converges(PROXY + " volume=logs", APP, DB + " volume=data");
        var home = nodes("db").getFirst();
        run(new OperatorCommand.Drain(number(home), true));

        assertThat(nodes("proxy", "app", "db")).containsExactly(home);
        assertThat(tasks("app").flatMap(task -> task.volumeWait().stream()))
                .isNotEmpty()
                .allMatch(why -> why.contains("stackctl volume move") && why.contains("a_db, a_proxy"));

        int target = (number(home) + 1) % 3;
        run(new OperatorCommand.MoveVolume("a_data", target, false));

        assertThat(nodes("proxy", "app", "db")).containsExactly("n" + target);
    }

    @Test
    void aDeployGathersAnExistingStackAroundItsData() {
        converges("proxy good:1 replicas=1", "app good:2 replicas=2", "db good:3 replicas=1 volume=data node=n2");
        var database = ids("db");
        assertThat(nodes("proxy", "app", "db")).hasSizeGreaterThan(1);

        converges(PROXY, APP, DB + " volume=data");

        assertThat(nodes("proxy", "app", "db")).containsExactly("n2");
        assertThat(ids("db")).isEqualTo(database);
    }

    @Test
    void membersWithDataOnDifferentNodesStayUntilAVolumeIsMoved() {
        converges("proxy good:1 replicas=1 volume=logs node=n0", "db good:3 replicas=1 volume=data node=n1");
        converges(PROXY + " volume=logs", APP, DB + " volume=data");

        assertThat(nodes("proxy")).containsExactly("n0");
        assertThat(nodes("db")).containsExactly("n1");
        assertThat(warning("proxy").orElseThrow())
                .contains(
                        "a_db has volume a_data on n1, but a_proxy has volume a_logs on n0",
                        "stackctl volume move a_logs NODE");

        run(new OperatorCommand.MoveVolume("a_logs", 1, false));

        assertThat(nodes("proxy", "app", "db")).containsExactly("n1");
        assertThat(warning("proxy")).isEmpty();
    }

    @Test
    void noMoveToADrainedNodeIsSuggested() {
        converges("proxy good:1 replicas=1 volume=logs node=n0", "db good:3 replicas=1 volume=data node=n1");
        converges(PROXY + " volume=logs", APP, DB + " volume=data");

        steps.accepted(new OperatorCommand.Drain(1, true));
        steps.accepted(new OperatorCommand.Wait(5_000));

        assertThat(warning("proxy").orElseThrow())
                .contains("stackctl volume move a_data NODE")
                .doesNotContain("volume move a_logs");
    }

    @Test
    void aVolumeMoveLeavesAMemberWithItsHostPath() {
        converges(PROXY + " volume=path.srv", APP, DB + " volume=data");
        var home = nodes("proxy").getFirst();
        run(new OperatorCommand.MoveVolume("a_data", (number(home) + 1) % 3, false));

        assertThat(nodes("proxy")).containsExactly(home);
        assertThat(warning("proxy").orElseThrow()).contains("stackctl volume move a_data NODE");
    }

    @Test
    void constraintsWinOverAGroupButNotOverASharedNamespace() {
        converges("proxy good:1 replicas=1 node=n0 with=vpn", VPN + " with=proxy", WEB + " node=n2");

        assertThat(warning("proxy").orElseThrow()).contains("no node satisfies all of their placement constraints");
        assertThat(nodes("vpn", "web")).containsExactly("n2");
        assertThat(steps.refused(deploy(file("a", VPN + " node=n1", WEB + " node=n2"), 0)))
                .contains("a_vpn, a_web need the same node");
    }

    @Test
    void aServiceCannotJoinAnOwnerWhoseDataIsElsewhere() {
        converges("vpn good:1 replicas=1 volume=logs node=n0", "web good:2 replicas=1 volume=data node=n1");

        assertThat(steps.refused(deploy(file("a", VPN + " volume=logs", WEB + " replicas=1 volume=data"), 0)))
                .contains("stackctl volume move a_data NODE");
    }

    @Test
    void joiningTasksAreReplacedWithTheirOwner() {
        converges(VPN, WEB);
        var first = ids("web");
        converges(VPN.replace("good:1", "good:3"), WEB);
        var second = ids("web");
        run(new OperatorCommand.Update("a", "vpn", "good:4", 0));
        var third = ids("web");
        converges(VPN.replace("good:1", "good:5") + " start-first", WEB);

        assertThat(second).hasSize(2).doesNotContainAnyElementsOf(first);
        assertThat(third).hasSize(2).doesNotContainAnyElementsOf(second);
        assertThat(ids("web")).hasSize(2).doesNotContainAnyElementsOf(third);
    }

    @Test
    void joiningTasksWaitWhileTheirOwnerIsStopped() {
        converges(VPN, WEB);
        run(new OperatorCommand.Operate(Operation.STOP, "a", "vpn"));

        assertThat(ids("web")).isEmpty();
        assertThat(tasks("web").filter(Task::occupiesSlot))
                .hasSize(2)
                .allMatch(task -> task.waiting().orElse("").contains("namespaces of a_vpn"));

        run(new OperatorCommand.Operate(Operation.START, "a", "vpn"));

        assertThat(ids("web")).hasSize(2);
        assertThat(steps.refused(new OperatorCommand.Scale("a", "vpn", 2))).contains("has 2 replicas");
    }

    @Test
    void aDeployFailsIfTheOwnerNeverStarts() {
        assertThat(steps.deploy(VPN.replace("good", "missing"), WEB + " depends_on=vpn"))
                .isNotInstanceOf(Verdict.Converged.class);
        assertThat(ids("web")).isEmpty();
    }

    private void converges(String... services) {
        assertThat(steps.deploy(services)).isInstanceOf(Verdict.Converged.class);
    }

    private void run(OperatorCommand... commands) {
        for (var command : commands) {
            steps.accepted(command);
            steps.scenario.comesToRest();
        }
    }

    private Optional<String> warning(String service) {
        var state = steps.world.state;
        return new VolumeScheduler(state)
                .whyGroupCannotShareNode(
                        state, state.spec(steps.world.service("a_" + service).orElseThrow()));
    }

    private Stream<Task> tasks(String service) {
        return steps.world
                .state
                .tasks()
                .of(steps.world.service("a_" + service).orElseThrow().id())
                .values();
    }

    private List<TaskId> ids(String service) {
        return tasks(service)
                .filter(task -> task.phase() == Phase.RUNNING)
                .map(Task::id)
                .toList();
    }

    private List<String> nodes(String... services) {
        return Stream.of(services)
                .flatMap(this::tasks)
                .filter(task -> task.phase() == Phase.RUNNING || task.phase() == Phase.COMPLETE)
                .map(task -> task.node().orElseThrow().value())
                .distinct()
                .toList();
    }

    private static int number(String node) {
        return Integer.parseInt(node.substring(1));
    }
}
