package io.stackctl.node.agent.task;

import static io.stackctl.fixtures.AssignmentBuilder.task;
import static io.stackctl.node.agent.WorkerFixture.nodeState;
import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cluster.Bytes;
import io.stackctl.cluster.Phase;
import io.stackctl.cluster.Status;
import io.stackctl.cluster.reason.TaskError;
import io.stackctl.fixtures.AssignmentBuilder;
import io.stackctl.fixtures.Await;
import io.stackctl.node.agent.WorkerFixture;
import io.stackctl.node.agent.process.OpenPorts;
import io.stackctl.node.docker.ContainerCommand;
import io.stackctl.node.docker.ContainerState;
import io.stackctl.node.docker.ContainerState.Health;
import io.stackctl.node.docker.HealthProbe;
import io.stackctl.node.docker.container.ContainerReader;
import io.stackctl.node.limits.AgentLimits;
import io.stackctl.spec.Command;
import io.stackctl.spec.Healthcheck;
import io.stackctl.spec.PortSpec;
import io.stackctl.spec.StoredReference;
import io.stackctl.spec.project.ExposedPorts;
import io.stackctl.view.TaskAssignment;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.json.JsonMapper;

class EarlyHealthChecksTest {
    private static final EarlyHealthChecks.Progress NO_FURTHER_STEP = new EarlyHealthChecks.Waiting(Optional.empty());

    private final List<List<String>> executed = new CopyOnWriteArrayList<>();
    private final Semaphore results = new Semaphore(0);
    private volatile int exitCode;
    private WorkerFixture fixture;
    private TaskRunnerContext context;
    private EarlyHealthChecks checks;

    @BeforeEach
    void open(@TempDir Path directory) {
        fixture = new WorkerFixture(directory);
        context = fixture.context();
        checks = new EarlyHealthChecks(context, results::release);
        listenOn();
    }

    @AfterEach
    void close() {
        fixture.close();
    }

    @Test
    void aTaskThatPassedEarlySurvivesADaemonRestartAndFailsOnceTheEngineFindsItUnhealthy() {
        answerChecks();
        AssignmentBuilder task = publishing(80);
        start(task);
        listenOn(80);
        Status running = fixture.await("t1", Phase.RUNNING);
        assertThat(running.health().passed()).isTrue();
        assertThat(running.ports().open()).containsExactly(80);

        exitCode = 1;
        fixture.engine.failCheck("t1", "busy");
        fixture.restartWorker();
        listenOn(80, 9090);
        fixture.worker.resume(
                nodeState(1).with(task).build(), Map.of(task.build().key(), running));
        Status resumed = Await.value(
                "the new port is reported",
                WorkerFixture.LIMIT,
                () -> fixture.status("t1")
                        .filter(status -> status.ports().open().contains(9090)));
        assertThat(resumed.phase()).isEqualTo(Phase.RUNNING);
        assertThat(resumed.error()).isEmpty();
        assertThat(executed).containsExactly(List.of("true"));

        fixture.engine.health("t1", Health.UNHEALTHY, "refused");
        assertThat(fixture.await("t1", Phase.FAILED).hasError(TaskError.StoppedUnhealthy.class))
                .isTrue();
    }

    @Test
    void noCheckRunsUntilEveryPortOfThePredecessorIsReachable() throws InterruptedException {
        answerChecks();
        ContainerState container = start(task("t1").checked());
        TaskAssignment task = task("t1").checked().predecessorPorts(4369, 5672).build();

        // RabbitMQ's port mapper opens first, and an initialization script may use the loopback interface.
        fixture.openPorts = Optional.of(new OpenPorts(Set.of(4369), Set.of(5672)));
        assertThat(checks.step(task, container)).isNotEqualTo(NO_FURTHER_STEP);
        assertThat(executed).isEmpty();

        listenOn(4369, 5672);
        assertThat(runCheck(task, container)).isEqualTo(new EarlyHealthChecks.Passed());
    }

    @Test
    void allPublishedPortsSufficeIfThoseOfThePredecessorStayClosed() throws InterruptedException {
        answerChecks();
        ContainerState container = start(task("t1").checked());
        TaskAssignment task = publishing(80, 443).predecessorPorts(3000).build();

        listenOn(80);
        assertThat(checks.step(task, container)).isNotEqualTo(NO_FURTHER_STEP);
        listenOn(80, 443);
        assertThat(runCheck(task, container)).isEqualTo(new EarlyHealthChecks.Passed());
    }

    @Test
    void anUploadedImageIsCheckedOnceEveryExposedPortIsReachable() throws InterruptedException {
        answerChecks();
        ContainerState container = start(task("t1").checked().label(ExposedPorts.LABEL, "8080,9090"));
        TaskAssignment task = task("t1")
                .checked()
                .image(StoredReference.PREFIX + "web:1@sha256:" + "a".repeat(64))
                .build();

        listenOn(8080);
        assertThat(checks.step(task, container)).isNotEqualTo(NO_FURTHER_STEP);
        assertThat(executed).isEmpty();

        listenOn(8080, 9090);
        assertThat(checks.step(task("t1").checked().build(), container)).isEqualTo(NO_FURTHER_STEP);
        assertThat(executed).isEmpty();
        assertThat(runCheck(task, container)).isEqualTo(new EarlyHealthChecks.Passed());
    }

    @Test
    void failedChecksRepeatEverySecondUpToALimit() throws InterruptedException {
        answerChecks();
        exitCode = 1;
        ContainerState container = start(task("t1").checked());
        TaskAssignment task =
                publishing(80).progressDeadline(Duration.ofHours(1)).build();
        listenOn(80);

        for (int count = 1; count < AgentLimits.MAX_EARLY_CHECKS; count++) {
            assertThat(runCheck(task, container))
                    .isEqualTo(new EarlyHealthChecks.Waiting(Optional.of(Duration.ofSeconds(1))));
            assertThat(checks.failedOutput().isPresent()).isEqualTo(count > 2);
            fixture.clock.pass(Duration.ofSeconds(1));
        }

        assertThat(runCheck(task, container)).isEqualTo(NO_FURTHER_STEP);
        assertThat(executed).hasSize(AgentLimits.MAX_EARLY_CHECKS);
        assertThat(checks.failedOutput().orElseThrow())
                .endsWith("refused")
                .hasSize(AgentLimits.MAX_PROBE_OUTPUT_LENGTH);
    }

    @Test
    void aCheckThatTimesOutIsTheLast() throws InterruptedException {
        ContainerState container = start(task("t1").healthcheck(check(Duration.ofMillis(20), Duration.ZERO)));
        listenOn(80);

        assertThat(runCheck(publishing(80).build(), container)).isEqualTo(NO_FURTHER_STEP);
    }

    @Test
    void otherTasksKeepTheTimingOfTheirFile() {
        ContainerState container = start(task("t1").checked());
        Healthcheck withStartInterval = check(Duration.ofSeconds(5), Duration.ofSeconds(5));

        assertThat(checks.step(task("t1").checked().build(), container)).isEqualTo(NO_FURTHER_STEP);
        assertThat(checks.step(publishing(80).healthcheck(withStartInterval).build(), container))
                .isEqualTo(NO_FURTHER_STEP);
        assertThat(fixture.openPortsQueried).hasValue(0);
    }

    @Test
    void aTaskBehindTraefikRunsOnlyOnceTraefikHasSeenTheEnginesResult() {
        answerChecks();
        listenOn(80);
        start(publishing(80).predecessorPorts(80).label("traefik.http.routers.web.rule", "Path(`/`)"));
        fixture.engine.health("t1", Health.HEALTHY, "");
        Duration healthyAt = fixture.clock.uptime();

        Await.until("the task runs", WorkerFixture.LIMIT, () -> {
            boolean runs = fixture.status("t1").orElseThrow().phase() == Phase.RUNNING;
            if (!runs) {
                fixture.clock.pass(Duration.ofMillis(500));
                fixture.engine.health("t1", Health.HEALTHY, "");
            }
            return runs;
        });

        assertThat(fixture.clock.uptime().minus(healthyAt)).isGreaterThanOrEqualTo(TraefikProxies.RELOAD_TIME);
        assertThat(executed).isEmpty();
    }

    @Test
    void aTaskWithoutACheckAlsoWaitsForTraefik() {
        listenOn(80);
        Duration startedAt = fixture.clock.uptime();
        fixture.follow(nodeState(1).with(task("t1").predecessorPorts(80).label("traefik.enable", "true")));

        Await.until("the task runs", WorkerFixture.LIMIT, () -> {
            boolean runs = fixture.status("t1")
                    .filter(status -> status.phase() == Phase.RUNNING)
                    .isPresent();
            if (!runs
                    && fixture.status("t1")
                            .filter(status -> status.phase() == Phase.STARTING)
                            .isPresent()) {
                fixture.clock.pass(Duration.ofMillis(100));
                fixture.engine.health("t1", Health.NONE, "");
            }
            return runs;
        });

        assertThat(fixture.clock.uptime().minus(startedAt)).isGreaterThanOrEqualTo(TraefikProxies.RELOAD_TIME);
    }

    @ParameterizedTest
    @CsvSource({
        "traefik:v3, --providers.docker, front, true",
        "example.com:5000/traefik@sha256:1, --configFile=/traefik.yml, front, true",
        "traefik:v3, --providers.docker, other, false",
        "traefik:v3, --providers.docker.exposedByDefault=false, front, false",
        "traefik:v2, --providers.docker.swarmMode=true, front, false",
        "traefik:v3, --providers.swarm, front, false",
        "traefik/whoami, --port=80, front, false"
    })
    void traefikMayRouteToATaskWithoutLabels(String image, String argument, String network, boolean routes) {
        ContainerState container = start(task("t1").checked());
        Command none = Command.OF_IMAGE;
        var command = new Command(
                List.of(),
                List.of(argument),
                List.of(),
                none.workingDirectory(),
                none.user(),
                List.of(),
                false,
                false,
                none.init(),
                none.hooks());
        context.proxies()
                .update(nodeState(1)
                        .with(task("t2")
                                .ofService("proxy")
                                .image(image)
                                .command(command)
                                .on(network, "10.0.0.3"))
                        .build());
        AssignmentBuilder task = task("t1").on("front", "10.0.0.2");

        assertThat(context.proxies().routeByEngineHealth(task.build(), container))
                .isEqualTo(routes);
        assertThat(context.proxies()
                        .routeByEngineHealth(
                                task.serviceLabel("traefik.enable", "true").build(), container))
                .isFalse();
    }

    @Test
    void theCheckIsReadFromTheEngineWithTheShellAndSettingsOfTheImage() {
        Duration usual = HealthProbe.DEFAULT_TIME;

        assertThat(probe("{'Healthcheck': {'Test': ['CMD-SHELL', 'a b']}, 'Shell': null}"))
                .contains(new HealthProbe(List.of("/bin/sh", "-c", "a b"), usual, usual, false, List.of()));
        assertThat(probe("{'Healthcheck': {'Test': ['CMD-SHELL', 'a'], 'StartInterval': 5}, 'Shell': ['bash', '-ec']}"))
                .contains(new HealthProbe(List.of("bash", "-ec", "a"), usual, usual, true, List.of()));
        assertThat(probe("{'Healthcheck': {'Test': ['CMD', 'a', 'b'], 'Interval': 7, 'Timeout': 9}}"))
                .contains(
                        new HealthProbe(List.of("a", "b"), Duration.ofNanos(7), Duration.ofNanos(9), false, List.of()));
        assertThat(probe("{'Healthcheck': {'Test': ['NONE']}}")).isEmpty();
        assertThat(probe("{}")).isEmpty();
        assertThat(probe(
                                "{'Healthcheck': {'Test': ['CMD', 'a']}, 'ExposedPorts': {'80/tcp': {}, '53/udp': {}, '90': {}}}")
                        .orElseThrow()
                        .exposedPorts())
                .containsExactly(80, 90);
    }

    private static Optional<HealthProbe> probe(String config) {
        return ContainerReader.read(JsonMapper.shared().readTree(("{'Config': " + config + "}").replace('\'', '"')))
                .probe();
    }

    private EarlyHealthChecks.Progress runCheck(TaskAssignment task, ContainerState container)
            throws InterruptedException {
        checks.step(task, container);
        assertThat(results.tryAcquire(WorkerFixture.LIMIT.toSeconds(), TimeUnit.SECONDS))
                .isTrue();
        return checks.step(task, container);
    }

    private ContainerState start(AssignmentBuilder task) {
        fixture.follow(nodeState(1).with(task));
        return Await.value(
                "the container runs",
                WorkerFixture.LIMIT,
                () -> fixture.engine.of("t1").filter(container -> container.health() == Health.STARTING));
    }

    private void listenOn(Integer... ports) {
        fixture.openPorts = Optional.of(new OpenPorts(Set.of(ports), Set.of()));
    }

    private static AssignmentBuilder publishing(int... targets) {
        AssignmentBuilder task = task("t1").checked();
        for (int target : targets) {
            task.port(new PortSpec(
                    target,
                    Optional.of(target),
                    PortSpec.Protocol.TCP,
                    PortSpec.PublishMode.INGRESS,
                    Optional.empty()));
        }
        return task;
    }

    private static Healthcheck check(Duration timeout, Duration startInterval) {
        return new Healthcheck(
                List.of("CMD", "true"),
                Optional.empty(),
                Optional.of(timeout),
                Optional.empty(),
                Optional.of(startInterval),
                Optional.empty());
    }

    /** Without this, the fake engine's commands never end. */
    private void answerChecks() {
        fixture.engine.onExec(config -> {
            executed.add(config.command());
            return new Check();
        });
    }

    private final class Check implements ContainerCommand {
        private boolean printed;

        @Override
        public Optional<Output> next() {
            if (printed) {
                return Optional.empty();
            }
            printed = true;
            return Optional.of(
                    new Output(true, Bytes.of((".".repeat(2000) + "refused").getBytes(StandardCharsets.UTF_8))));
        }

        @Override
        public int exitCode() {
            return exitCode;
        }

        @Override
        public void close() {}
    }
}
