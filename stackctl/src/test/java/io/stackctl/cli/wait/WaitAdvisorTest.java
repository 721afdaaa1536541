package io.stackctl.cli.wait;

import static io.stackctl.cli.Samples.START;
import static io.stackctl.cli.Samples.service;
import static io.stackctl.cli.Samples.serving;
import static io.stackctl.cli.Samples.status;
import static io.stackctl.cli.Samples.task;
import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cli.Samples.ServiceBuilder;
import io.stackctl.cli.Samples.TaskBuilder;
import io.stackctl.cluster.CreationOrder;
import io.stackctl.cluster.Desired;
import io.stackctl.cluster.Phase;
import io.stackctl.cluster.Progress;
import io.stackctl.cluster.Revision;
import io.stackctl.report.RolloutWaits;
import io.stackctl.report.StackStatus;
import io.stackctl.report.WaitAdvice;
import io.stackctl.spec.Healthcheck;
import io.stackctl.view.StackPhase;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** The sample nodes run Docker Engine 20.10, and a sample task last reported at second 10. */
class WaitAdvisorTest {
    private final WaitAdvisor advisor =
            new WaitAdvisor(_ -> Optional.of(service("web").build().spec()));

    private static ServiceBuilder web() {
        var start = new CreationOrder(new Revision(100), 0);
        return service("web")
                .version(2)
                .progress(new Progress.Rolling(Progress.Direction.FORWARD, START, start, Optional.empty(), 2));
    }

    private static StackStatus at(int second, ServiceBuilder service) {
        StackStatus status = status(101, StackPhase.ROLLING, service.build());
        return status.after(Duration.between(status.at(), START.plusSeconds(second)));
    }

    private List<String> advice(int second, ServiceBuilder service) throws InterruptedException {
        return advisor.newAdvice(at(second, service)).stream()
                .map(WaitAdvice::text)
                .toList();
    }

    private static TaskBuilder old(int slot, Phase phase) {
        return task(slot, phase).desired(Desired.SHUTDOWN).born(50).id("old" + slot);
    }

    private static TaskBuilder prepared(int slot) {
        return task(slot, Phase.READY).desired(Desired.READY).version(2).after("old" + slot);
    }

    private List<String> stop(int slot, TaskBuilder next, int seconds, int exitCode) throws InterruptedException {
        assertThat(advice(10, web().task(old(slot, Phase.RUNNING)).task(next))).isEmpty();
        var ended = old(slot, Phase.SHUTDOWN).exited(exitCode).at(START.plusSeconds(10 + seconds));
        return advice(10 + seconds, web().task(ended).task(next));
    }

    private static ServiceBuilder starting(Duration interval, Optional<Duration> startInterval) {
        var check = new Healthcheck(
                List.of("CMD", "true"),
                Optional.of(interval),
                Optional.empty(),
                startInterval,
                startInterval,
                Optional.empty());
        return web().checked(check).task(task(1, Phase.STARTING).version(2).processStarted());
    }

    @Test
    void aKilledTaskIsExplainedOnce() throws InterruptedException {
        assertThat(stop(1, prepared(1), 10, 137))
                .singleElement()
                .asString()
                .contains("SIGTERM", "killed after 10s", "init: true", "stop_signal", "stop_grace_period");
        assertThat(stop(2, prepared(2), 10, 137)).isEmpty();
    }

    @Test
    void aTaskThatEndsWithinItsGracePeriodIsNotBlamed() throws InterruptedException {
        assertThat(stop(1, prepared(1), 9, 0)).isEmpty();
        assertThat(stop(2, prepared(2), 5, 137)).isEmpty();
    }

    @Test
    void aKillBesideARunningSuccessorCountsOnlyIfNothingElseWasAwaited() throws InterruptedException {
        assertThat(stop(1, task(1, Phase.STARTING).version(2), 10, 137)).isEmpty();
        assertThat(stop(2, serving(2).version(2), 10, 137)).hasSize(1);
    }

    @Test
    void aLongStopNamesTheGracePeriod() throws InterruptedException {
        assertThat(advice(30, web().task(old(1, Phase.RUNNING)).task(prepared(1))))
                .singleElement()
                .asString()
                .contains("stop_grace_period");
    }

    @Test
    void anIgnoredStartIntervalIsNamedOnceItHasCostTime() throws InterruptedException {
        ServiceBuilder web = starting(Duration.ofMinutes(5), Optional.of(Duration.ofSeconds(1)));

        assertThat(advice(15, web)).isEmpty();
        assertThat(advice(20, web)).singleElement().asString().contains("20.10.24 on node-b ignores start_interval");
        assertThat(advice(30, web)).isEmpty();
        assertThat(new RolloutWaits(at(30, web), Optional.empty()).lines())
                .singleElement()
                .asString()
                .contains("ignores start_interval")
                .doesNotContain("container to start");
    }

    @Test
    void aShortIntervalIsNotBlamed() throws InterruptedException {
        assertThat(advice(60, starting(Duration.ofSeconds(2), Optional.of(Duration.ofSeconds(1)))))
                .isEmpty();
    }

    @Test
    void aFirstCheckAfterTheDeadlineIsNamed() throws InterruptedException {
        assertThat(advice(20, starting(Duration.ofMinutes(20), Optional.empty())))
                .singleElement()
                .asString()
                .contains("after 20m", "x-progress-deadline of 10m", "healthcheck.interval");
    }

    @Test
    void aLongDelayAndALongMonitorPeriodNameTheirSettings() throws InterruptedException {
        ServiceBuilder half = web().paced(Duration.ofMinutes(1), Duration.ofMinutes(1))
                .task(serving(1).version(2))
                .task(serving(2).born(50));
        ServiceBuilder done = web().paced(Duration.ofMinutes(1), Duration.ofMinutes(1))
                .task(serving(1).version(2))
                .task(serving(2).version(2));

        assertThat(advice(12, half)).isEmpty();
        assertThat(advice(20, half)).singleElement().asString().contains("update_config.delay");
        assertThat(advice(30, done)).singleElement().asString().contains("update_config.monitor");
    }
}
