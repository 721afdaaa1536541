package io.stackctl.node.agent.task;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cluster.Phase;
import io.stackctl.cluster.ServiceId;
import io.stackctl.cluster.Status;
import io.stackctl.cluster.TaskId;
import io.stackctl.cluster.TaskKey;
import io.stackctl.wire.retry.Backoff;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class ReporterTest {
    private static final TaskKey ONE = new TaskKey(new ServiceId("s"), new TaskId("t1"));
    private static final TaskKey TWO = new TaskKey(new ServiceId("s"), new TaskId("t2"));

    private final Reporter reporter = new Reporter();

    @Test
    void onlyTheLatestStatusOfATaskIsSent() {
        reporter.report(ONE, status(Phase.PREPARING));
        reporter.report(ONE, status(Phase.RUNNING));

        var batch = reporter.next().orElseThrow();

        assertThat(batch.reports()).containsOnlyKeys(ONE).containsEntry(ONE, status(Phase.RUNNING));
    }

    @Test
    void oneBatchIsInProgressUntilItIsAccepted() {
        reporter.report(ONE, status(Phase.PREPARING));
        var first = reporter.next().orElseThrow();
        reporter.report(TWO, status(Phase.PREPARING));
        assertThat(reporter.next()).isEmpty();

        reporter.acknowledge(first.sequence());

        assertThat(reporter.next().orElseThrow().reports()).containsOnlyKeys(TWO);
    }

    @Test
    void aNewSessionReceivesEverythingAgain() {
        reporter.report(ONE, status(Phase.RUNNING));
        reporter.acknowledge(reporter.next().orElseThrow().sequence());
        assertThat(reporter.next()).isEmpty();

        reporter.resendAll();

        assertThat(reporter.next().orElseThrow().reports()).containsOnlyKeys(ONE);
    }

    @Test
    void theResponseToAnOlderBatchCountsForNothing() {
        reporter.report(ONE, status(Phase.PREPARING));
        var old = reporter.next().orElseThrow();
        reporter.resendAll();
        reporter.next();
        reporter.report(TWO, status(Phase.PREPARING));

        reporter.acknowledge(old.sequence());

        assertThat(reporter.next()).isEmpty();
    }

    @Test
    void whatWasNotAcknowledgedIsReportedAgainAsItIsByNow() {
        reporter.report(ONE, status(Phase.PREPARING));
        var lost = reporter.next().orElseThrow();
        reporter.report(ONE, status(Phase.RUNNING));

        reporter.requeue(lost.sequence());

        assertThat(reporter.next().orElseThrow().reports()).containsEntry(ONE, status(Phase.RUNNING));
        reporter.requeue(lost.sequence());
        assertThat(reporter.next()).isEmpty();
    }

    @Test
    void theSameStatusAgainIsNoChange() {
        var calls = new AtomicInteger();
        reporter.onChange(calls::incrementAndGet);

        reporter.report(ONE, status(Phase.RUNNING));
        reporter.report(ONE, status(Phase.RUNNING));

        assertThat(calls).hasValue(1);
    }

    @Test
    void aForgottenTaskIsNotSent() {
        reporter.report(ONE, status(Phase.RUNNING));
        reporter.forget(ONE);

        assertThat(reporter.next()).isEmpty();
    }

    @Test
    void pausesDoubleUpToTheLongest() {
        var pauses = new Backoff(Duration.ofMillis(100), Duration.ofMillis(350));

        assertThat(pauses.next()).hasMillis(100);
        assertThat(pauses.next()).hasMillis(200);
        assertThat(pauses.next()).hasMillis(350);
        pauses.reset();
        assertThat(pauses.next()).hasMillis(100);
    }

    private static Status status(Phase phase) {
        return Status.of(phase, Instant.EPOCH, "message");
    }
}
