package io.stackctl.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cluster.Change;
import io.stackctl.cluster.Feature;
import io.stackctl.cluster.Node;
import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.Phase;
import io.stackctl.cluster.Service;
import io.stackctl.cluster.Slot;
import io.stackctl.cluster.Task;
import io.stackctl.cluster.TaskId;
import io.stackctl.plan.Contents;
import io.stackctl.plan.DeployOptions;
import io.stackctl.plan.PlanContext;
import io.stackctl.plan.ReportedInputs;
import io.stackctl.plan.ServiceOperations;
import io.stackctl.plan.ServiceOperations.Operation;
import io.stackctl.plan.StackPlanner;
import io.stackctl.simulation.engine.Coverage;
import io.stackctl.simulation.engine.World;
import io.stackctl.simulation.operator.Handlers;
import io.stackctl.simulation.operator.OperatorScenario;
import io.stackctl.simulation.operator.StackFile;
import io.stackctl.spec.ServiceSpec;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Which container a project's next task gets, on three nodes that keep no task history. */
@Tag("simulation")
@Tag("seeded")
class KeptContainersTest {
    private static final String WEB = "web good:1 lifecycle start-first";

    private final World world = new World(0, new Coverage(), List.of(), false);
    private final Handlers handlers = new Handlers(world);

    KeptContainersTest() {
        world.calm = true;
        OperatorScenario.formCluster(world, 3, 0);
        world.settle(Duration.ofSeconds(5));
    }

    @ParameterizedTest
    @ValueSource(strings = {WEB, "web good:1 lifecycle GLOBAL"})
    void everyReplicaKeepsItsContainerThroughARestartACrashAndAStop(String service) {
        up(false, service);
        Map<Slot, TaskId> first = containers();

        restart();
        assertThat(running())
                .allMatch(task -> task.origin().isPresent() && task.after().isPresent());
        assertThat(containers()).isEqualTo(first);

        crash(running().getFirst());
        assertThat(containers()).isEqualTo(first);

        operate(Operation.STOP);
        assertThat(running()).isEmpty();
        operate(Operation.START);
        up(false, service);
        assertThat(containers()).isEqualTo(first);
        assertThat(world.tasks()).as("no ended task stays").hasSameSizeAs(first.keySet());
    }

    @Test
    void aCrashedServiceWithoutARestartPolicyKeepsItsContainerForTheNextDeploy() {
        up(false, WEB + " no-restart");
        Map<Slot, TaskId> first = containers();
        running().forEach(this::crash);
        assertThat(running()).isEmpty();

        up(false, WEB + " no-restart");

        assertThat(containers()).isEqualTo(first);
    }

    @Test
    void aGroupReturnsToItsNodeAfterAStop() {
        String[] services = {"web good:1 lifecycle replicas=1", "side good:1 lifecycle replicas=1 joins=web"};
        up(false, services);
        Map<Slot, TaskId> first = containers();
        NodeId home = running().getFirst().node().orElseThrow();
        operate(Operation.STOP);
        // The emptier nodes would otherwise be chosen.
        deploy(ReleaseSteps.file("b", "other good:1 node=" + home.value()), false);

        operate(Operation.START);

        assertThat(containers()).isEqualTo(first);
    }

    @Test
    void aGlobalServiceFindsItsContainerOnANodeThatWasPausedAtTheStart() {
        up(false, "web good:1 lifecycle GLOBAL");
        Map<Slot, TaskId> first = containers();
        NodeId node = running().getFirst().node().orElseThrow();
        operate(Operation.STOP);
        setAvailability(node, Node.Availability.PAUSE);

        operate(Operation.START);
        setAvailability(node, Node.Availability.ACTIVE);

        assertThat(containers()).isEqualTo(first);
    }

    @Test
    void aChangeAndAForcedRecreationGiveNewContainersInTheUsualOrder() {
        up(false, WEB);
        up(true, WEB);
        assertThat(running())
                .hasSize(2)
                .allMatch(task -> task.origin().isEmpty() && task.after().isEmpty());

        Map<Slot, TaskId> recreated = containers();
        restart();
        assertThat(containers()).isEqualTo(recreated);

        up(false, WEB.replace("good:1", "good:2"));
        assertThat(running()).hasSize(2).allMatch(task -> task.origin().isEmpty());
    }

    @Test
    void aStoppedServiceIsRecreatedToo() {
        up(false, WEB);
        operate(Operation.STOP);

        up(true, WEB);

        assertThat(world.tasks()).hasSize(2).allMatch(task -> task.origin().isEmpty());
    }

    @Test
    void aReplicaThatMovesAwayAndBackGetsNewContainers() {
        up(false, WEB + " replicas=1");
        NodeId home = running().getFirst().node().orElseThrow();
        setAvailability(home, Node.Availability.DRAIN);
        setAvailability(home, Node.Availability.ACTIVE);

        world.agents.keySet().stream()
                .filter(node -> !node.equals(home))
                .forEach(node -> setAvailability(node, Node.Availability.DRAIN));

        assertThat(running())
                .singleElement()
                .matches(task ->
                        task.node().equals(Optional.of(home)) && task.origin().isEmpty());
    }

    @Test
    void aPlainStackGetsNewContainersAndLeavesNoTaskWhenItStops() {
        up(false, "web good:1");
        restart();
        assertThat(running()).hasSize(2).allMatch(task -> task.origin().isEmpty());

        operate(Operation.STOP);

        assertThat(world.tasks()).isEmpty();
    }

    @Test
    void anOlderAgentGetsNewContainers() {
        up(false, WEB);
        request(world.state
                .nodes()
                .values()
                .<Change>map(node -> {
                    var own = node.description();
                    return new Change.PutNode(node.with(
                            new Node.Description(
                                    own.hostname(),
                                    own.platform(),
                                    own.nanoCpus(),
                                    own.memoryBytes(),
                                    own.generic(),
                                    Feature.KEPT_CONTAINERS.format() - 1,
                                    own.engine()),
                            world.now));
                })
                .toList());

        restart();

        assertThat(running())
                .hasSize(2)
                .allMatch(task -> task.origin().isEmpty() && task.after().isEmpty());
    }

    private void up(boolean forceRecreate, String... services) {
        deploy(ReleaseSteps.file("a", services), forceRecreate);
    }

    private void deploy(StackFile file, boolean forceRecreate) {
        var options = new DeployOptions(
                false,
                false,
                Optional.empty(),
                Optional.empty(),
                0,
                Optional.empty(),
                false,
                Optional.empty(),
                List.of(),
                ReportedInputs.NONE,
                List.of(),
                forceRecreate);
        var context = new PlanContext(world.now, world.leader::newId, "", "", Optional.empty());
        request(ComposeCluster.accepted(StackPlanner.plan(world.state, file.spec(), options, Contents.NONE, context))
                .changes());
    }

    private void restart() {
        ServiceSpec spec = world.state.spec(web());
        assertThat(handlers.query(handlers.update(web(), spec.withForceUpdate(spec.forceUpdate() + 1), false)))
                .as(handlers.refusal())
                .isPresent();
        settle();
    }

    private void operate(Operation operation) {
        List<Service> services = world.state
                .services()
                .values()
                .filter(service -> service.name().startsWith("a_"))
                .toList();
        request(ServiceOperations.changes(world.state, services, operation, world.now));
    }

    private void setAvailability(NodeId id, Node.Availability availability) {
        request(List.of(
                new Change.PutNode(world.state.nodes().get(id).orElseThrow().with(availability, world.now))));
    }

    private void crash(Task task) {
        var agent = Objects.requireNonNull(world.agents.get(task.node().orElseThrow()));
        Objects.requireNonNull(agent.containers.get(task.key())).phase = Phase.FAILED;
        world.leader.report(agent.node(), task.key(), Phase.FAILED);
        settle();
    }

    private void request(List<Change> changes) {
        world.leader.request(changes.toArray(Change[]::new));
        settle();
    }

    private void settle() {
        world.settle(Duration.ofSeconds(90));
    }

    private Service web() {
        return world.service("a_web").orElseThrow();
    }

    private List<Task> running() {
        return world.state
                .tasks()
                .of(web().id())
                .values()
                .filter(task -> task.phase() == Phase.RUNNING)
                .toList();
    }

    private Map<Slot, TaskId> containers() {
        return running().stream().collect(Collectors.toMap(Task::slot, Task::containerTask));
    }
}
