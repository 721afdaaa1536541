package io.stackctl.simulation.operator;

import static io.stackctl.simulation.operator.DefaultOrderEdit.SERVER;
import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cluster.Change;
import io.stackctl.cluster.Node;
import io.stackctl.cluster.Task;
import io.stackctl.cluster.reason.HealthResults;
import io.stackctl.cluster.reason.ListeningPorts;
import io.stackctl.fixtures.SpecBuilder;
import io.stackctl.outage.Outage;
import io.stackctl.plan.Effect;
import io.stackctl.plan.PlanStep;
import io.stackctl.rollout.OrderReason;
import io.stackctl.simulation.engine.Route;
import io.stackctl.simulation.engine.World;
import io.stackctl.spec.Healthcheck;
import io.stackctl.spec.Immutable;
import io.stackctl.spec.MountSpec;
import io.stackctl.spec.ServiceSpec;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The parts of the default order that depend on more than one service's file, and what the plan says about them. */
class DefaultOrderTest {
    private static final ServiceSpec WORKER = edit(SERVER, "ports none");

    private final EditedCluster cluster = new EditedCluster(1);
    private final World world = cluster.world();

    @Test
    void aServerLosesNoRequest() {
        deploy(SERVER);

        assertThat(release(SERVER, OrderReason.HAS_CLIENTS).interrupted()).isEmpty();
    }

    @Test
    void aListenerStartsFirstOnlyIfAServiceDependsOnIt() {
        deploy(WORKER);
        release(WORKER, OrderReason.NO_CLIENTS);

        ServiceSpec client = SpecBuilder.service("a_client")
                .ofStack(EditScenario.STACK)
                .image("good:1")
                .after("web", ServiceSpec.Dependencies.Condition.STARTED)
                .build();
        var overlap = SlotOverlap.watch(cluster);
        ObservedRollout rollout = cluster.deploy(WORKER, WORKER, List.of(EditScenario.labeled(client)))
                .orElseThrow();

        assertThat(effect(rollout).defaultReason()).contains(OrderReason.HAS_CLIENTS);
        assertThat(overlap.seen()).isTrue();
    }

    @ParameterizedTest
    @CsvSource({
        "/var/run/docker.sock, true, DOCKER_SOCKET",
        "/run/, true, DOCKER_SOCKET",
        "/dev/ttyUSB0, true, DEVICE",
        "/tmp, false, WRITABLE_DATA",
        "/etc/localtime, false, HAS_CLIENTS"
    })
    void aBindMountCountsByWhatItHolds(String source, boolean readOnly, OrderReason reason) {
        var mount = new MountSpec.Bind(source, "/mounted", readOnly, Optional.empty(), false);
        ServiceSpec spec = SERVER.withContainer(SERVER.container().withMounts(List.of(mount)));
        deploy(spec);

        release(spec, reason);
    }

    @Test
    void aVolumeOfTheImageCountsWhileItIsEmpty() {
        deploy(SERVER);
        Task old = task();
        var volumes = Immutable.sorted(Map.of("/data", "a".repeat(64)));
        change(new Change.PutTask(old.reporting(old.status().withAnonymousVolumes(volumes))));

        release(SERVER, OrderReason.WRITABLE_DATA);
    }

    @Test
    void aNodeWithoutTheMemoryStopsFirst() {
        deploy(SERVER);
        changeNode(this::withoutMemory);

        assertIsDownWithoutAdvice(release(SERVER, OrderReason.LOW_MEMORY));
    }

    @Test
    void aNodeThatSeesNoPortsStopsFirst() {
        deploy(SERVER);
        hidePorts(HealthResults.NONE);

        assertIsDownWithoutAdvice(release(SERVER, OrderReason.UNSEEN_PORTS));
    }

    @Test
    void aDeclaredHealthCheckMakesUpForUnseenPorts() {
        deploy(SERVER);
        hidePorts(HealthResults.NONE);
        var check = new Healthcheck(
                List.of("CMD", "true"),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty());

        release(SERVER.withContainer(SERVER.container().withHealthcheck(check)), OrderReason.HAS_CLIENTS);
    }

    @ParameterizedTest
    @CsvSource({"false, HAS_CLIENTS", "true, UNSEEN_PORTS"})
    void theHealthCheckOfTheImageDoesSoUnlessItIsDisabled(boolean disabled, OrderReason reason) {
        deploy(SERVER);
        hidePorts(HealthResults.PASSED);

        release(disabled ? SERVER.withContainer(SERVER.container().withHealthcheck(Healthcheck.OFF)) : SERVER, reason);
    }

    @Test
    void aDrainLosesNoRequestWhateverTheMemoryOfTheNode() {
        ObservedRollout first = deploy(SERVER);
        Task old = task();
        var log = new RequestLog(
                world,
                Route.of(first.after(), world.service(EditScenario.SERVICE).orElseThrow(), SERVER).stream()
                        .filter(Route.PublishedPort.class::isInstance)
                        .toList());
        changeNode(this::withoutMemory);
        world.invariants.add(log);

        changeNode(node -> new Node(
                node.id(),
                node.incarnation(),
                node.role(),
                Node.Availability.DRAIN,
                node.labels(),
                node.description(),
                node.status(),
                node.createdAt(),
                world.now,
                node.transit(),
                node.conditions()));
        cluster.runFor(Duration.ofSeconds(30));

        assertThat(task().node()).isNotEqualTo(old.node());
        assertThat(log.routes()).isNotEmpty();
        assertThat(log.failures()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"placement.maxReplicasPerNode 1", "resources.reservation.memoryBytes 600"})
    void aReplacementWithoutRoomStopsFirst(String limit) {
        ServiceSpec spec = edit(SERVER, limit + "; placement.constraints.value west");
        deploy(spec);

        ObservedRollout rollout =
                cluster.deploy(spec, edit(spec, "container.image good:2")).orElseThrow();

        assertThat(rollout.converged()).isTrue();
        assertThat(effect(rollout).forcedStopFirst()).isTrue();
    }

    @Test
    void aVersionThatStopsFirstRunsAloneInItsRollbackToo() {
        ServiceSpec scheduler = edit(SERVER.withSwarmDefaults(), "container.image good:2");
        deploy(SERVER);
        var overlap = SlotOverlap.watch(cluster);

        assertThat(effect(cluster.deploy(SERVER, scheduler).orElseThrow()).defaultReason())
                .isEmpty();
        assertThat(effect(cluster.rollBack(scheduler, SERVER).orElseThrow()).defaultReason())
                .contains(OrderReason.OUTGOING_VERSION);
        assertThat(overlap.seen()).isFalse();
    }

    @Test
    void theFirstReleaseAfterAnUpgradeStartsFirst() {
        deploy(SERVER.withSwarmDefaults());

        assertThat(deploy(SERVER).changedNothing()).isTrue();
        assertThat(release(SERVER, OrderReason.HAS_CLIENTS).interrupted()).isEmpty();
    }

    @Test
    void aRestartStartsFirstAndKeepsTheDefaults() {
        deploy(SERVER);
        var overlap = SlotOverlap.watch(cluster);

        cluster.update(spec -> spec.withForceUpdate(spec.forceUpdate() + 1));

        assertThat(overlap.seen()).isTrue();
        assertThat(world.state.spec(task().spec()).update()).isEqualTo(SERVER.update());
    }

    @Test
    void theDeployAfterAServiceUpdateStartsFirstAgain() {
        deploy(SERVER);
        var overlap = SlotOverlap.watch(cluster);
        cluster.update(spec -> edit(spec, "container.image good:3"));
        assertThat(overlap.seen()).isFalse();

        ObservedRollout rollout = deploy(SERVER);

        assertThat(effect(rollout).defaultReason()).contains(OrderReason.HAS_CLIENTS);
        assertThat(rollout.interrupted()).isEmpty();
        assertThat(overlap.seen()).isTrue();
    }

    @Test
    void aDeployThatResumesAFailedServiceUpdateUsesTheDefaults() {
        deploy(SERVER);
        cluster.update(spec -> edit(spec, "container.image missing:2"));

        ObservedRollout rollout = deploy(edit(SERVER, "container.image missing:2"));

        assertThat(effect(rollout).defaultReason()).contains(OrderReason.HAS_CLIENTS);
    }

    private ObservedRollout deploy(ServiceSpec spec) {
        return cluster.deploy(spec, spec).orElseThrow();
    }

    /** Deploys another image, and checks that the plan gives the reason and that the tasks follow its order. */
    private ObservedRollout release(ServiceSpec spec, OrderReason reason) {
        var overlap = SlotOverlap.watch(cluster);
        ObservedRollout rollout =
                cluster.deploy(spec, edit(spec, "container.image good:2")).orElseThrow();
        assertThat(rollout.converged()).isTrue();
        assertThat(effect(rollout).defaultReason()).contains(reason);
        assertThat(overlap.seen()).isEqualTo(reason == OrderReason.HAS_CLIENTS);
        return rollout;
    }

    private static Effect.TasksReplaced effect(ObservedRollout rollout) {
        return rollout.plan().steps().stream()
                .flatMap(step -> step instanceof PlanStep.Change(var _, var _, Effect.TasksReplaced effect)
                        ? Stream.of(effect)
                        : Stream.empty())
                .findFirst()
                .orElseThrow();
    }

    private static void assertIsDownWithoutAdvice(ObservedRollout rollout) {
        assertThat(AnnouncedDowntime.of(rollout).outages())
                .map(Outage::message)
                .containsExactly("web is down until its new task is ready");
    }

    private void hidePorts(HealthResults health) {
        Task old = task();
        change(new Change.PutTask(
                old.reporting(old.status().withPorts(ListeningPorts.UNKNOWN).withHealth(health))));
    }

    private Node withoutMemory(Node node) {
        return node.with(node.description().withTooLargeToDouble(List.of(task().service())), world.now);
    }

    private void changeNode(UnaryOperator<Node> edit) {
        change(new Change.PutNode(
                edit.apply(task().node().flatMap(world.state.nodes()::get).orElseThrow())));
    }

    private void change(Change change) {
        world.leader.request(change);
        cluster.runFor(Duration.ofSeconds(1));
    }

    private Task task() {
        return ObservedRollout.running(world.state).getFirst();
    }

    private static ServiceSpec edit(ServiceSpec spec, String edits) {
        return EditCase.apply(spec, EditCase.parse(edits));
    }
}
