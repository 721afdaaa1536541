package io.stackctl.node.agent.task;

import static io.stackctl.fixtures.AssignmentBuilder.task;
import static io.stackctl.node.agent.WorkerFixture.nodeState;
import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cluster.Phase;
import io.stackctl.cluster.Status;
import io.stackctl.cluster.reason.ListeningPorts;
import io.stackctl.cluster.reason.ListeningPorts.Binding;
import io.stackctl.fixtures.AssignmentBuilder;
import io.stackctl.fixtures.Await;
import io.stackctl.fixtures.node.FakeRuntime;
import io.stackctl.fixtures.node.FakeRuntime.Verb;
import io.stackctl.node.agent.WorkerFixture;
import io.stackctl.node.agent.process.OpenPorts;
import io.stackctl.node.docker.ContainerState.Health;
import io.stackctl.node.docker.RuntimeFailure;
import io.stackctl.node.docker.RuntimeFailure.Kind;
import io.stackctl.node.limits.AgentLimits;
import io.stackctl.spec.NodeAccess;
import io.stackctl.spec.PortSpec;
import io.stackctl.spec.PortSpec.Protocol;
import io.stackctl.spec.PortSpec.PublishMode;
import io.stackctl.spec.Subnet;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** When a task without a health check counts as running. */
@Tag("slow")
class ListeningPortCheckTest {
    private static final Optional<OpenPorts> NOTHING = Optional.of(new OpenPorts(Set.of(), Set.of()));
    private static final Optional<OpenPorts> WEB = Optional.of(new OpenPorts(Set.of(80), Set.of()));

    /** A runtime with its own kernel. */
    private static final NodeAccess SANDBOX = new NodeAccess(
            List.of(),
            List.of(),
            0,
            NodeAccess.Namespaces.OWN,
            Optional.empty(),
            Optional.of("runsc"),
            List.of(),
            Optional.empty());

    @TempDir
    Path directory;

    private WorkerFixture bench;

    @BeforeEach
    void open() {
        bench = new WorkerFixture(directory);
        bench.openPorts = NOTHING;
    }

    @AfterEach
    void close() {
        bench.close();
    }

    @Test
    void aTaskRunsOnceItListensAtAPortThatItsServicePublishes() {
        bench.follow(nodeState(1).with(publishing(Protocol.TCP)));
        passOnceQueried(AgentLimits.LISTEN_REPORT_DELAY);
        assertThat(awaitError("nothing in the container is listening on port 80")
                        .phase())
                .isEqualTo(Phase.STARTING);

        bench.openPorts = WEB;
        assertThat(bench.await("t1", Phase.RUNNING).error()).isEmpty();
    }

    @Test
    void oneThatNeverListensRunsAfterAWhileAndReportsItUntilItDoes() {
        bench.follow(nodeState(1).with(publishing(Protocol.TCP)));
        passOnceQueried(AgentLimits.LISTEN_TIMEOUT);
        bench.await("t1", Phase.RUNNING);
        Await.until(
                "the port is only a warning",
                WorkerFixture.LIMIT,
                () -> bench.status("t1")
                        .filter(status -> status.error().isEmpty())
                        .filter(status ->
                                status.warnings().contains("nothing in the container is listening on port 80"))
                        .isPresent());

        bench.openPorts = WEB;
        Await.until(
                "the warning ends",
                WorkerFixture.LIMIT,
                () -> bench.status("t1").orElseThrow().warnings().isEmpty());
    }

    @Test
    void eachPublishedPortIsReportedWhenItOpens() {
        bench.openPorts = WEB;
        bench.follow(nodeState(1)
                .with(publishing(Protocol.TCP)
                        .port(new PortSpec(
                                443, Optional.of(443), Protocol.TCP, PublishMode.INGRESS, Optional.empty()))));
        assertThat(bench.await("t1", Phase.RUNNING).ports()).isEqualTo(new ListeningPorts(List.of(80), List.of(443)));
        bench.openPorts = Optional.of(new OpenPorts(Set.of(80, 443), Set.of()));
        Await.until(
                "both ports are reported",
                WorkerFixture.LIMIT,
                () -> bench.status("t1").orElseThrow().ports().open().size() == 2);
    }

    @Test
    void lookingForThePortsOfARunningTaskDoesNotLoadTheEngine() {
        bench.openPorts = WEB;
        bench.follow(nodeState(1)
                .with(publishing(Protocol.TCP)
                        .port(new PortSpec(
                                443, Optional.of(443), Protocol.TCP, PublishMode.INGRESS, Optional.empty()))));
        bench.await("t1", Phase.RUNNING);
        int inspections = bench.engine.calls(FakeRuntime.Verb.INSPECT);
        int checks = bench.openPortsQueried.get();

        Await.until(
                "the ports are checked often", WorkerFixture.LIMIT, () -> bench.openPortsQueried.get() > checks + 20);

        // Late events of the start may still cause a few.
        assertThat(bench.engine.calls(FakeRuntime.Verb.INSPECT) - inspections).isLessThan(5);
        bench.engine.exit("t1", 1);
        bench.await("t1", Phase.FAILED);
    }

    @Test
    void oneThatListensOnItsLoopbackGetsARemedy() {
        bench.openPorts = Optional.of(new OpenPorts(Set.of(), Set.of(80)));
        bench.follow(nodeState(1).with(publishing(Protocol.TCP)));
        passOnceQueried(AgentLimits.LISTEN_REPORT_DELAY);
        awaitError("configure it to listen on 0.0.0.0");
    }

    @Test
    void aWarningEndsWhenATaskThatLivesOnGetsPortsThatSuitItsProgram() {
        bench.openPorts = WEB;
        var task = publishing("t1", 81, Protocol.TCP).on("back", "10.0.0.2");
        bench.follow(nodeState(1).network("back", "10.0.0.0/24").with(task));
        passOnceQueried(AgentLimits.LISTEN_TIMEOUT);
        bench.await("t1", Phase.RUNNING);
        awaitError("nothing in the container is listening on port 81");

        bench.follow(nodeState(2).network("back", "10.0.0.0/24").with(task).serving(8080, task));
        awaitNoError();
    }

    @Test
    void aTaskWhoseProcessCannotBeSeenAnyMoreDoesNotRun() {
        bench.follow(nodeState(1).with(publishing(Protocol.TCP)));
        awaitChecks(2);
        bench.openPorts = Optional.empty();
        awaitChecks(3);
        assertThat(bench.status("t1")).map(Status::phase).hasValue(Phase.STARTING);
        bench.engine.exit("t1", 3);
        assertThat(bench.await("t1", Phase.FAILED).runningSince()).isEmpty();
    }

    @Test
    void oneWithLittleTimeToGetIntoServiceIsNotKeptOutForLongerThanHalfOfIt() {
        bench.follow(nodeState(1).with(publishing(Protocol.TCP).progressDeadline(Duration.ofSeconds(20))));
        passOnceQueried(Duration.ofSeconds(10));
        bench.await("t1", Phase.RUNNING);
    }

    @Test
    void failuresOfTheEngineNowAndThenDoNotAddUpWhileItIsChecked() {
        bench.follow(nodeState(1).with(publishing(Protocol.TCP)));
        for (int i = 0; i < 2 * WorkerFixture.ENGINE_TRIES; i++) {
            bench.engine.failNext(Verb.INSPECT, new RuntimeFailure(Kind.BROKEN, "busy"));
            awaitChecks(2);
        }
        assertThat(bench.status("t1")).map(Status::phase).hasValue(Phase.STARTING);
    }

    @Test
    void aWarningIsCheckedEveryMinuteAtTheLeast() {
        var listening = new ListeningPortCheck();
        var task = publishing(Protocol.TCP).build();
        assertThat(listening.check(task, Set.of(), () -> NOTHING, Duration.ZERO).recheckDelay())
                .hasValue(AgentLimits.MIN_LISTEN_POLL_INTERVAL);
        assertThat(listening
                        .check(task, Set.of(), () -> NOTHING, Duration.ofDays(3))
                        .recheckDelay())
                .hasValue(Duration.ofMinutes(1));
    }

    @Test
    void aTaskThatExitsBeforeTheFirstCheckDoesNotRun() {
        bench.openPorts = Optional.empty();
        bench.follow(nodeState(1).with(publishing(Protocol.TCP)));
        Await.until("the ports were checked", WorkerFixture.LIMIT, () -> bench.openPortsQueried.get() > 0);
        bench.engine.exit("t1", 1);
        assertThat(bench.await("t1", Phase.FAILED).runningSince()).isEmpty();
    }

    @Test
    void aTaskWhoseProcessIsNeverVisibleRunsWithUnknownPorts() {
        bench.openPorts = Optional.empty();
        bench.follow(nodeState(1).with(publishing(Protocol.TCP)));
        assertThat(bench.await("t1", Phase.RUNNING).ports()).isEqualTo(ListeningPorts.UNKNOWN);
    }

    @Test
    void aNewTargetOfARunningTaskIsChecked() {
        bench.openPorts = WEB;
        bench.follow(nodeState(1).with(publishing(Protocol.TCP)));
        bench.await("t1", Phase.RUNNING);
        bench.follow(nodeState(2).with(publishing("t1", 81, Protocol.TCP)));
        awaitPorts(new ListeningPorts(List.of(80), List.of(81)));
    }

    @Test
    void anUnpublishedPortIsReportedWhenItOpensAndAnEphemeralOneAsIncidental() {
        bench.follow(nodeState(1).network("back", "10.0.0.0/24").with(task("t1").on("back", "10.0.0.2")));
        bench.await("t1", Phase.RUNNING);
        bench.openPorts = Optional.of(new OpenPorts(Set.of(80, 40_000), Set.of()));
        awaitPorts(new ListeningPorts(List.of(80), List.of(), List.of(), List.of(40_000), List.of(), List.of(), false));
    }

    @Test
    void aTaskWithoutListenersIsReportedAsSuchUntilItOpensOneHoweverLate() {
        bench.openPorts = NOTHING;
        bench.follow(nodeState(1).network("back", "10.0.0.0/24").with(task("t1").on("back", "10.0.0.2")));
        bench.await("t1", Phase.RUNNING);
        awaitPorts(ListeningPorts.NONE);

        var check = new ListeningPortCheck();
        var task = task("t2").on("back", "10.0.0.3").build();
        var tunnel = Optional.of(
                new OpenPorts(Set.of(), Set.of(), Optional.of(Set.of(51_820)), List.of(), false, Optional.empty()));
        Duration late = Duration.ofHours(1);
        assertThat(check.check(task, Set.of(), Optional::empty, Duration.ZERO)
                        .ports()
                        .none())
                .isFalse();
        assertThat(check.check(task, Set.of(), () -> tunnel, Duration.ZERO)
                        .ports()
                        .none())
                .isFalse();
        assertThat(check.check(task, Set.of(), () -> NOTHING, late).recheckDelay())
                .contains(Duration.ofMinutes(1));
        var listening = check.check(task, Set.of(), () -> WEB, late);
        assertThat(listening.ports().open()).containsExactly(80);
        assertThat(listening.recheckDelay()).isEmpty();
    }

    @Test
    void aTaskIsNotSaidToHaveNoListenerWhileItsUdpPortsAreUnknown() {
        var task = task("t1").on("back", "10.0.0.2");
        var silent = new OpenPorts(Set.of(), Set.of(), Optional.empty(), List.of(), false, Optional.empty());
        var web = new OpenPorts(Set.of(80), Set.of(), Optional.empty(), List.of(), false, Optional.empty());

        assertThat(observe(task, silent)).isEqualTo(ListeningPorts.UNKNOWN);
        assertThat(observe(task, web).open()).containsExactly(80);
    }

    @Test
    void aUdpPortIsReportedUnlessItIsEphemeralLikeThatOfAResolver() {
        bench.follow(nodeState(1).network("back", "10.0.0.0/24").with(task("t1").on("back", "10.0.0.2")));
        bench.await("t1", Phase.RUNNING);
        bench.openPorts = Optional.of(new OpenPorts(
                Set.of(), Set.of(), Optional.of(Set.of(8125, 40_000)), List.of(), false, Optional.empty()));
        awaitPorts(new ListeningPorts(List.of(), List.of(), List.of(), List.of(), List.of(8125), List.of(), false));
    }

    @Test
    void aPublishedPortThatClosesAgainIsIncidentalAlsoAfterARestartOfTheDaemon() {
        var task = publishing(Protocol.TCP).build();
        Set<Integer> routed = Set.of(9229);
        var both = Optional.of(new OpenPorts(Set.of(80, 9229), Set.of()));
        var check = new ListeningPortCheck();
        assertThat(check.check(task, routed, () -> both, Duration.ZERO).ports().incidental())
                .isEmpty();
        ListeningPorts ports =
                check.check(task, routed, () -> WEB, Duration.ofSeconds(5)).ports();
        assertThat(ports.incidental()).containsExactly(9229);

        var restarted = new ListeningPortCheck();
        restarted.resume(ports);
        assertThat(restarted.check(task, routed, () -> both, Duration.ZERO).ports())
                .isEqualTo(ports);
    }

    @ParameterizedTest
    @CsvSource({
        "true, ::, false, false",
        "false, ::, false, false",
        "true, ::, true, true",
        "false, ::, true, true",
        "true, 10.0.0.2, false, false",
        "true, 10.0.1.2, false, true",
        "false, 10.0.0.2, false, true",
        "false, 100.64.0.1, false, true"
    })
    void aListenerIsClosedIfItsClientsCannotUseItsAddress(
            boolean published, String address, boolean hasIpv6, boolean reachable) {
        var task = (published ? publishing(Protocol.TCP) : task("t1"))
                .on("back", "10.0.0.2")
                .on("front", "10.0.1.2");
        List<Binding> bindings = List.of(new Binding(80, address));
        ListeningPorts ports = observe(
                task,
                new OpenPorts(
                        Set.of(80), Set.of(), Optional.of(Set.of()), bindings, hasIpv6, Subnet.parse("10.0.1.0/24")));
        assertThat(ports.open().contains(80)).isEqualTo(reachable);
        assertThat(ports.unreachable().contains(80)).isEqualTo(!reachable);
        assertThat(ports.bindings()).isEqualTo(bindings);
    }

    @Test
    void aListenerOnTheOnlyAddressOfATaskIsAsGoodAsAny() {
        var open = new OpenPorts(
                Set.of(80),
                Set.of(),
                Optional.of(Set.of()),
                List.of(new Binding(80, "10.0.0.2")),
                false,
                Optional.empty());
        assertThat(observe(publishing(Protocol.TCP).on("back", "10.0.0.2"), open))
                .isEqualTo(new ListeningPorts(List.of(80), List.of()));
    }

    private static ListeningPorts observe(AssignmentBuilder task, OpenPorts open) {
        return new ListeningPortCheck()
                .check(task.build(), Set.of(), () -> Optional.of(open), Duration.ZERO)
                .ports();
    }

    @Test
    void theEffectiveRuntimeDecidesWhetherPortsAreVisible() {
        var withoutKey = task("t1").build();
        var withKey = task("t1").access(SANDBOX).build();
        assertThat(ListeningPortCheck.isSandboxed(withoutKey, "runsc")).isTrue();
        assertThat(ListeningPortCheck.isSandboxed(withoutKey, "youki")).isFalse();
        assertThat(ListeningPortCheck.isSandboxed(withKey, "nvidia")).isFalse();
        assertThat(ListeningPortCheck.isSandboxed(withKey, "custom")).isTrue();
    }

    @Test
    void whatAnEngineThatIsBackCouldNotReportIsReportedAgain() {
        bench.openPorts = Optional.of(new OpenPorts(Set.of(81), Set.of()));
        bench.follow(nodeState(1).with(publishing(Protocol.TCP)));
        passOnceQueried(AgentLimits.LISTEN_TIMEOUT);
        bench.await("t1", Phase.RUNNING);
        awaitError("nothing in the container is listening");
        bench.engine.goDown("stopped");
        awaitError("cannot reach the Docker Engine");

        bench.engine.comeBack();
        awaitError("nothing in the container is listening");
        bench.openPorts = WEB;
        awaitNoError();
    }

    @Test
    void aTaskRunsAtOnceWithoutAPortThatCouldBeRequested() {
        bench.follow(nodeState(1).with(task("t1")));
        bench.await("t1", Phase.RUNNING);
        bench.follow(nodeState(2).with(publishing("t2", 80, Protocol.UDP)));
        bench.await("t2", Phase.RUNNING);
        bench.follow(nodeState(3).with(publishing("t3", 80, Protocol.TCP).access(SANDBOX)));
        bench.await("t3", Phase.RUNNING);
        assertThat(bench.openPortsQueried).hasValue(0);
    }

    private static AssignmentBuilder publishing(Protocol protocol) {
        return publishing("t1", 80, protocol);
    }

    private static AssignmentBuilder publishing(String task, int target, Protocol protocol) {
        return task(task)
                .port(new PortSpec(target, Optional.of(8080), protocol, PublishMode.INGRESS, Optional.empty()));
    }

    /** A task's listen timeout starts with the first check. */
    private void passOnceQueried(Duration time) {
        awaitChecks(2);
        bench.clock.pass(time);
    }

    private void awaitChecks(int more) {
        int enough = bench.openPortsQueried.get() + more;
        Await.until("the ports were checked", WorkerFixture.LIMIT, () -> bench.openPortsQueried.get() >= enough);
    }

    private void awaitPorts(ListeningPorts ports) {
        Await.until(
                "t1 reports " + ports,
                WorkerFixture.LIMIT,
                () -> bench.status("t1").orElseThrow().ports().equals(ports));
    }

    private Status awaitError(String part) {
        return Await.value(
                "t1 reports " + part,
                WorkerFixture.LIMIT,
                () -> bench.status("t1")
                        .filter(status -> status.error().orElse("").contains(part)));
    }

    private void awaitNoError() {
        // Trigger a container event to avoid waiting for the next check.
        bench.engine.health("t1", Health.NONE, "");
        Await.until(
                "t1 has no error",
                WorkerFixture.LIMIT,
                () -> bench.status("t1")
                        .filter(status -> status.error().isEmpty())
                        .isPresent());
        assertThat(bench.await("t1", Phase.RUNNING).message()).isEqualTo("started");
    }
}
