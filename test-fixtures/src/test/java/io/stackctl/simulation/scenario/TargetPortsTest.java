package io.stackctl.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cluster.Change;
import io.stackctl.cluster.Desired;
import io.stackctl.cluster.Feature;
import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.Phase;
import io.stackctl.cluster.Progress;
import io.stackctl.cluster.Service;
import io.stackctl.cluster.Serving;
import io.stackctl.cluster.Status;
import io.stackctl.cluster.Task;
import io.stackctl.cluster.TaskKey;
import io.stackctl.cluster.copy.StatusCopy;
import io.stackctl.cluster.reason.TaskError;
import io.stackctl.fixtures.SpecBuilder;
import io.stackctl.node.control.request.NetworkRequests;
import io.stackctl.plan.Consent;
import io.stackctl.simulation.engine.Agent;
import io.stackctl.simulation.engine.Coverage;
import io.stackctl.simulation.engine.FaultInjector;
import io.stackctl.simulation.engine.Images;
import io.stackctl.simulation.engine.World;
import io.stackctl.simulation.invariant.DesiredStateConsistent;
import io.stackctl.simulation.invariant.Invariant;
import io.stackctl.simulation.operator.Handlers;
import io.stackctl.simulation.operator.OperatorScenario;
import io.stackctl.spec.Healthcheck;
import io.stackctl.spec.Immutable;
import io.stackctl.spec.NetworkSpec;
import io.stackctl.spec.PortSpec;
import io.stackctl.spec.PortSpec.Protocol;
import io.stackctl.spec.Rollout;
import io.stackctl.spec.Rollout.OnFailure;
import io.stackctl.spec.ServiceSpec;
import io.stackctl.spec.copy.ContainerSpecCopy;
import io.stackctl.spec.copy.ServiceSpecCopy;
import io.stackctl.view.DesiredNodeStates;
import io.stackctl.view.Frontend;
import io.stackctl.view.ViewGuard;
import io.stackctl.wire.DecodeException;
import io.stackctl.wire.FieldFormats;
import io.stackctl.wire.ReaderFormat;
import io.stackctl.wire.TaskCodec;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Which tasks and container ports get traffic while a service's program or its ports change. */
class TargetPortsTest {
    private static final String OLD = "listens-on:80";
    private static final String NEW = "listens-on:90";
    private static final List<String> PASSING_TEST = List.of("CMD", "true");
    private static final Duration ROLLOUT_TIME = Duration.ofMinutes(3);
    private static final Duration LESS_THAN_TWO_WAITS = Duration.ofSeconds(59);

    /** Every route that has existed since the last edit. */
    private final Set<String> routes = new TreeSet<>();

    private final World world =
            new World(1, new Coverage(), List.of(new DesiredStateConsistent(), new RouteRecorder()), false);
    private final Handlers handlers = new Handlers(world);
    private Optional<List<String>> healthTest = Optional.empty();
    private Rollout.Order order = Rollout.Order.START_FIRST;
    private int replicas = 2;
    private boolean routedByProxy;
    private OnFailure onFailure = OnFailure.PAUSE;

    TargetPortsTest() {
        world.calm = true;
        OperatorScenario.formCluster(world, 2);
        world.observePorts();
        var network =
                new NetworkSpec("back", "overlay", Immutable.emptyMap(), false, false, Immutable.emptyMap(), List.of());
        assertThat(handlers.query(new NetworkRequests.Create(handlers.id(), network, Consent.NONE)))
                .isPresent();
        world.settle(Duration.ofSeconds(1));
    }

    @ParameterizedTest
    @EnumSource(names = {"TCP", "UDP"})
    void eachVersionGetsItsOwnTargetAlsoAfterACorrectionInPlace(Protocol protocol) {
        apply(OLD, port(8080, 81, protocol));
        List<TaskKey> tasks = serving();
        assertThat(apply(OLD, port(8080, 80, protocol))).isEqualTo(Progress.SETTLED);
        assertThat(serving()).isEqualTo(tasks);

        assertThat(apply(NEW, port(8080, 90, protocol))).isEqualTo(Progress.SETTLED);
        assertThat(routes).containsExactly("8080:80 " + OLD, "8080:90 " + NEW);
    }

    @ParameterizedTest
    @EnumSource
    void aReplacementLearnsThePortsThatItsPredecessorServed(Rollout.Order updateOrder) {
        order = updateOrder;
        healthTest = Optional.of(PASSING_TEST);
        apply(OLD);
        assertThat(world.tasks()).allMatch(task -> task.predecessorPorts().isEmpty());

        apply(NEW);

        assertThat(serving())
                .map(key -> world.state.tasks().get(key).orElseThrow().predecessorPorts())
                .containsExactly(List.of(80), List.of(80));
    }

    @Test
    void aNewReplicaLearnsThePortsThatTheOthersServe() {
        healthTest = Optional.of(PASSING_TEST);
        apply(OLD);

        replicas = 3;
        apply(OLD);

        assertThat(serving())
                .map(key -> world.state.tasks().get(key).orElseThrow().predecessorPorts())
                .containsExactlyInAnyOrder(List.of(), List.of(), List.of(80));
    }

    @Test
    void theServedPortsOutliveAHistoryThatIsFullOfFailures() {
        order = Rollout.Order.STOP_FIRST;
        replicas = 1;
        healthTest = Optional.of(PASSING_TEST);
        apply(OLD);
        assertThat(apply("broken:1")).isInstanceOf(Progress.Paused.class);
        assertThat(world.tasks()).noneMatch(task -> task.status().runningSince().isPresent());

        apply(OLD);

        assertThat(serving())
                .map(key -> world.state.tasks().get(key).orElseThrow().predecessorPorts())
                .containsExactly(List.of(80));
    }

    @Test
    void theOldTasksOfAPausedUpdateKeepTheirTarget() {
        apply(OLD, tcp(8080, 80));
        assertThat(apply("exits-at-once:1", tcp(8080, 90))).isInstanceOf(Progress.Paused.class);
        assertThat(routes).containsExactly("8080:80 " + OLD);
    }

    @ParameterizedTest
    @EnumSource
    void aWrongTargetFailsSoonAndGetsNoTraffic(OnFailure action) {
        onFailure = action;
        apply(OLD, tcp(8080, 80));
        List<TaskKey> tasks = serving();
        begin(OLD, tcp(8080, 81));
        world.settle(Duration.ofSeconds(4));

        assertThat(service().progress())
                .isInstanceOf(action == OnFailure.ROLLBACK ? Progress.RolledBack.class : Progress.Paused.class)
                .asString()
                .contains("not on the new target port 81");
        assertThat(routes).containsExactly("8080:80 " + OLD);
        assertThat(apply(OLD, tcp(8080, 80))).isEqualTo(Progress.SETTLED);
        assertThat(serving()).isEqualTo(tasks);
    }

    @Test
    void swappedNumbersDoNotConverge() {
        apply(OLD, tcp(8080, 80));
        assertThat(apply(OLD, tcp(80, 8080))).isInstanceOf(Progress.Paused.class);
    }

    @ParameterizedTest
    @ValueSource(ints = {90, 40_000})
    void anotherTargetThatIsOpenTakesOver(int target) {
        String image = OLD + "." + target;
        apply(image, tcp(8080, 80));
        assertThat(apply(image, tcp(8080, target))).isEqualTo(Progress.SETTLED);
        assertThat(currentRoutes()).containsExactly("8080:" + target + " " + image);
    }

    @Test
    void aClosedTargetCanBePublishedAfterRemovingThePort() {
        apply(OLD, tcp(8080, 80));
        apply(OLD, tcp(8080, 81));
        assertThat(apply(OLD)).isEqualTo(Progress.SETTLED);
        assertThat(apply(OLD, tcp(8080, 81))).isEqualTo(Progress.SETTLED);
        assertThat(routes).containsExactly("8080:81 " + OLD);
    }

    @Test
    void anUnpublishedReplacementThatExitsAtOnceStopsNothing() {
        apply(OLD);
        List<TaskKey> tasks = serving();
        assertThat(apply("exits-at-once:1")).isInstanceOf(Progress.Paused.class);
        assertThat(serving()).isEqualTo(tasks);
    }

    @ParameterizedTest
    @ValueSource(strings = {"listens-late:1", "listens-on:40000"})
    void anUnpublishedReplacementWaitsForAPortButNotForever(String image) {
        apply(OLD);
        List<TaskKey> tasks = serving();
        begin(image);
        world.settle(Duration.ofSeconds(11));
        assertThat(serving()).isEqualTo(tasks);

        world.settle(ROLLOUT_TIME);
        assertThat(service().progress()).isEqualTo(Progress.SETTLED);
        assertThat(serving()).hasSize(2).doesNotContainAnyElementsOf(tasks);
    }

    @ParameterizedTest
    @CsvSource({"80, false", "80, true", "50051, false", "50051, true"})
    void anUnpublishedPortThatMovesToLoopbackFailsUnlessFailuresAreTolerated(int port, boolean withHealthCheck) {
        healthTest = withHealthCheck ? Optional.of(PASSING_TEST) : Optional.empty();
        apply("listens-on:" + port);
        List<TaskKey> tasks = serving();
        begin("listens-on:loopback" + port);
        world.settle(Duration.ofSeconds(60));
        assertThat(world.tasks().stream().flatMap(task -> task.status().error().stream()))
                .singleElement()
                .asString()
                .contains("port " + port, "loopback", "failure_action: continue");
        world.settle(ROLLOUT_TIME);
        assertThat(service().progress()).isInstanceOf(Progress.Paused.class);
        assertThat(serving()).isEqualTo(tasks);

        onFailure = OnFailure.CONTINUE;
        assertThat(apply("listens-on:loopback" + port)).isEqualTo(Progress.SETTLED);
        assertThat(serving()).hasSize(2).doesNotContainAnyElementsOf(tasks);
    }

    @ParameterizedTest
    @CsvSource({"1, false", "1, true", "2, false", "2, true"})
    void aWorkerThatStopsFirstMayMoveItsPortToLoopback(int count, boolean withHealthCheck) {
        healthTest = withHealthCheck ? Optional.of(PASSING_TEST) : Optional.empty();
        order = Rollout.Order.STOP_FIRST;
        replicas = count;
        apply(OLD);
        replicas = count + 1;

        assertThat(apply("listens-on:loopback80")).isEqualTo(Progress.SETTLED);
        assertThat(serving()).hasSize(replicas);
        assertThat(warnings()).isNotEmpty().allMatch(text -> text.contains("port 80 except on the loopback interface"));
    }

    @Test
    void aServiceWithAnotherPublishedPortMayNotMoveItsOnlyListenerToLoopback() {
        order = Rollout.Order.STOP_FIRST;
        apply(OLD, port(53, 53, Protocol.UDP));
        assertThat(apply("listens-on:loopback80", port(53, 53, Protocol.UDP))).isInstanceOf(Progress.Paused.class);
    }

    @ParameterizedTest
    @CsvSource({"START_FIRST, 2, false", "START_FIRST, 2, true", "STOP_FIRST, 2, true", "STOP_FIRST, 1, true"})
    void aReleaseOnLoopbackIsRolledBack(Rollout.Order updateOrder, int count, boolean withClients) {
        routedByProxy = withClients;
        onFailure = OnFailure.ROLLBACK;
        order = updateOrder;
        replicas = count;
        apply(OLD);
        assertThat(apply("listens-on:loopback80")).isInstanceOf(Progress.RolledBack.class);
        assertThat(world.tasks().stream().filter(task -> task.serving() instanceof Serving.InRotation))
                .hasSize(count)
                .allMatch(task -> task.status().ports().open().contains(80));
    }

    @ParameterizedTest
    @CsvSource({
        "9100, demand1, not listening on port 9100",
        "80.9100, 80, not listening on port 9100",
        "80.50051, 80, not listening on port 50051",
        "80.9100, 80.loopback9100, port 9100 except on the loopback interface"
    })
    void aLostUnpublishedPortCostsOneWaitAndAWarning(String before, String after, String warning) {
        apply("listens-on:" + before);
        begin("listens-on:" + after);
        world.settle(LESS_THAN_TWO_WAITS);
        assertThat(service().progress()).isEqualTo(Progress.SETTLED);
        assertThat(warnings()).hasSize(2).allMatch(text -> text.contains(warning));
    }

    @ParameterizedTest
    @CsvSource({"80.40001, 80.40002", "80.loopback9229, 80", "loopback80, loopback80.loopback81"})
    void aReleaseThatLosesNoPortNeitherWaitsNorWarns(String before, String after) {
        apply("listens-on:" + before);
        begin("listens-on:" + after);
        world.settle(Duration.ofSeconds(29));
        assertThat(service().progress()).isEqualTo(Progress.SETTLED);
        assertThat(warnings()).isEmpty();
    }

    @Test
    void aMovedUnpublishedPortCostsNoWaitButWarns() {
        apply("listens-on:80");
        begin("listens-on:90");
        world.settle(Duration.ofSeconds(29));
        assertThat(service().progress()).isEqualTo(Progress.SETTLED);
        assertThat(warnings()).hasSize(2).allMatch(text -> text.contains("not listening on port 80"));
    }

    @Test
    void aPublishedPortIsRequiredOnlyIfItWasServedSteadily() {
        apply("listens-on:80.demand9229", tcp(8080, 80), tcp(9229, 9229));
        begin(OLD, tcp(8080, 80), tcp(9229, 9229));
        world.settle(LESS_THAN_TWO_WAITS);
        assertThat(service().progress()).isEqualTo(Progress.SETTLED);
        assertThat(warnings()).hasSize(2).allMatch(text -> text.contains("port 9229"));

        apply("listens-on:80.9229", tcp(8080, 80), tcp(9229, 9229));
        assertThat(apply(OLD, tcp(8080, 80), tcp(9229, 9229))).isInstanceOf(Progress.Paused.class);
    }

    @ParameterizedTest
    @ValueSource(strings = {"exits-at-once:1", "listens-late:1"})
    void healthCheckSettingsWithoutATestSkipNoWait(String image) {
        healthTest = Optional.of(List.of());
        apply(OLD);
        List<TaskKey> tasks = serving();
        begin(image);
        world.settle(Duration.ofSeconds(11));
        assertThat(serving()).isEqualTo(tasks);
    }

    /** An agent that cannot see a task's ports sends such reports. */
    @Test
    void aReportWithoutPortsDoesNotReleaseAHeldReplacement() {
        Task held = holdAReplacement();
        List<TaskKey> tasks = serving();

        world.leader.report(held.node().orElseThrow(), held.key(), Phase.RUNNING);

        assertRolledBackTo(tasks);
    }

    @ParameterizedTest
    @ValueSource(ints = {Feature.MINIMUM_FORMAT, ReaderFormat.NEWEST})
    void aHoldOutlastsReconnectsRestartsAndLeaderChanges(int format) throws DecodeException {
        useFormat(format);
        Task held = holdAReplacement();
        List<TaskKey> tasks = serving();
        NodeId node = held.node().orElseThrow();
        Agent agent = Objects.requireNonNull(world.agents.get(node));
        List<Runnable> faults = List.of(
                () -> {
                    agent.cut();
                    world.after(Duration.ofSeconds(1), () -> agent.reconnect(false));
                },
                () -> FaultInjector.ofFaults(world, world.now).stopDaemon(node, Duration.ofSeconds(2)),
                world.leader::change);

        for (Runnable fault : faults) {
            fault.run();
            world.settle(Duration.ofSeconds(5));
            world.leader.report(node, held.key(), Phase.STARTING);
            world.leader.report(node, held.key(), Phase.RUNNING);
            world.settle(Duration.ofSeconds(5));

            Task stored = storedIn(format, world.state.tasks().get(held.key()).orElseThrow());
            assertThat(stored.status().held()).isTrue();
        }
        assertRolledBackTo(tasks);
    }

    @ParameterizedTest
    @ValueSource(ints = {Feature.MINIMUM_FORMAT, ReaderFormat.NEWEST})
    void aTaskWhoseAgentAwaitsItsPortIsNotHeld(int format) throws DecodeException {
        useFormat(format);
        begin(NEW, tcp(8080, 80));
        world.settle(Duration.ofSeconds(10));

        Task task = storedIn(format, world.tasks().getFirst());

        assertThat(task.phase()).isEqualTo(Phase.STARTING);
        assertThat(task.status().held()).isFalse();
        assertThat(task.status().ports().closed()).isEqualTo(List.of(80));
    }

    private void useFormat(int format) {
        world.leader.request(new Change.PutSettings(world.state.settings().withFormat(format)));
        world.settle(Duration.ofSeconds(1));
    }

    /** Returns the task as another manager reads it, after checking that the format can hold it. */
    private static Task storedIn(int format, Task task) throws DecodeException {
        var message = TaskCodec.toMessage(task);
        assertThat(FieldFormats.newerField(message, format)).isEmpty();
        return TaskCodec.fromMessage(message);
    }

    /** The replacement is healthy, but has moved its listener away from the published port. */
    private Task holdAReplacement() {
        healthTest = Optional.of(PASSING_TEST);
        onFailure = OnFailure.ROLLBACK;
        apply(OLD, tcp(8080, 80));
        begin(NEW, tcp(8080, 80));
        world.settle(Duration.ofSeconds(15));
        return world.tasks().stream()
                .filter(task -> task.status().held())
                .findFirst()
                .orElseThrow();
    }

    private void assertRolledBackTo(List<TaskKey> tasks) {
        world.settle(ROLLOUT_TIME);
        assertThat(service().progress()).isInstanceOf(Progress.RolledBack.class);
        assertThat(serving()).isEqualTo(tasks);
        assertThat(routes).noneMatch(route -> route.contains(NEW));
    }

    private List<String> warnings() {
        return world.tasks().stream()
                .filter(Task::alive)
                .flatMap(task -> task.status().warnings().stream())
                .toList();
    }

    @Test
    void aPortIsReleasedOnlyWhileClientsHaveStoppedEveryTask() {
        apply(OLD, tcp(8080, 80));
        List<Task> running = serving().stream()
                .map(key -> world.state.tasks().get(key).orElseThrow())
                .toList();
        Task first = running.getFirst();
        Task second = running.getLast();

        DesiredNodeStates oneStopped = with(DesiredNodeStates.of(world.state), stopped(first));
        assertThat(oneStopped.common().frontends()).hasSize(1);
        DesiredNodeStates allStopped = with(oneStopped, stopped(second));
        assertThat(allStopped.common().frontends()).isEmpty();
        assertThat(with(allStopped, second).common().frontends())
                .as("after a start")
                .hasSize(1);
        assertThat(with(with(allStopped, crashed(first)), crashed(second))
                        .common()
                        .frontends())
                .as("after crashes")
                .hasSize(1);
        assertThat(with(allStopped, stopped(second).withDesiredState(Desired.SHUTDOWN))
                        .common()
                        .frontends())
                .as("while an update replaces a task")
                .hasSize(1);
    }

    private static DesiredNodeStates with(DesiredNodeStates before, Task task) {
        List<Change> changes = List.of(new Change.PutTask(task));
        return before.next(before.state().with(changes), changes, ViewGuard.NONE);
    }

    private static Task stopped(Task task) {
        return task.reporting(StatusCopy.of(task.status())
                .typedError(Optional.of(new TaskError.Stopped("a client")))
                .processExited(true)
                .build());
    }

    private static Task crashed(Task task) {
        return task.reporting(Status.of(Phase.FAILED, task.status().at(), "failed"));
    }

    private Progress apply(String image, PortSpec... ports) {
        begin(image, ports);
        world.settle(ROLLOUT_TIME);
        return service().progress();
    }

    private void begin(String image, PortSpec... ports) {
        ServiceSpec unpublished = SpecBuilder.service("web")
                .image(image)
                .replicas(replicas)
                .on("back")
                .update(SpecBuilder.rollout(1, order, onFailure))
                .timings(Duration.ZERO, Duration.ofMinutes(2))
                .build();
        if (healthTest.isPresent()) {
            var check = new Healthcheck(
                    healthTest.get(),
                    Optional.empty(),
                    Optional.empty(),
                    Optional.empty(),
                    Optional.empty(),
                    Optional.empty());
            unpublished = ServiceSpecCopy.of(unpublished)
                    .container(ContainerSpecCopy.of(unpublished.container())
                            .healthcheck(Optional.of(check))
                            .build())
                    .build();
        }
        var labels = new TreeMap<>(unpublished.labels());
        if (routedByProxy) {
            labels.put("traefik.enable", "true");
        }
        ServiceSpec spec = ServiceSpecCopy.of(unpublished)
                .ports(List.of(ports))
                .labels(labels)
                .build();
        Optional<?> reply = world.service("web").isPresent()
                ? handlers.query(handlers.update(service(), spec, false))
                : handlers.query(handlers.create(spec, false));
        assertThat(reply).as(handlers.refusal()).isPresent();
        routes.clear();
    }

    private static PortSpec tcp(int published, int target) {
        return port(published, target, Protocol.TCP);
    }

    private static PortSpec port(int published, int target, Protocol protocol) {
        return new PortSpec(target, Optional.of(published), protocol, PortSpec.PublishMode.INGRESS, Optional.empty());
    }

    private Service service() {
        return world.service("web").orElseThrow();
    }

    private List<TaskKey> serving() {
        return world.tasks().stream()
                .filter(task -> task.serving() instanceof Serving.InRotation)
                .map(Task::key)
                .toList();
    }

    private Set<String> currentRoutes() {
        var found = new TreeSet<String>();
        for (Frontend frontend : DesiredNodeStates.of(world.state).common().frontends()) {
            for (Frontend.Backend backend : frontend.backends()) {
                Task task = world.state.tasks().get(backend.task()).orElseThrow();
                found.add(
                        frontend.port() + ":" + backend.port() + " " + Images.behavior(world.state.spec(task.spec())));
            }
        }
        return found;
    }

    private final class RouteRecorder implements Invariant {
        @Override
        public void committed(World changed, List<Change> changes) {
            routes.addAll(currentRoutes());
        }
    }
}
