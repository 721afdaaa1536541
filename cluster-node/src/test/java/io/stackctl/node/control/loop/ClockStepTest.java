package io.stackctl.node.control.loop;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cluster.Change;
import io.stackctl.cluster.ClusterSettings;
import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Due;
import io.stackctl.cluster.Feature;
import io.stackctl.cluster.RequestId;
import io.stackctl.fixtures.Await;
import io.stackctl.fixtures.SpecBuilder;
import io.stackctl.fixtures.node.MemoryStore;
import io.stackctl.node.control.request.ServiceRequests;
import io.stackctl.node.control.rpc.Replies;
import io.stackctl.plan.Consent;
import io.stackctl.reconcile.Reconciler;
import io.stackctl.reconcile.TickCache;
import io.stackctl.spec.Immutable;
import io.stackctl.spec.Mode;
import io.stackctl.spec.Schedule;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Sets the wall clock of an idle leader, which has a job for 03:00 every day. */
@Tag("slow")
class ClockStepTest {
    private static final Duration LIMIT = Duration.ofSeconds(20);

    private volatile Duration offset = Duration.between(Instant.now(), Instant.parse("2030-01-01T02:49:00Z"));
    private final MemoryStore store = new MemoryStore(ClusterState.EMPTY.with(
            new Change.PutSettings(ClusterSettings.INITIAL.withFormat(Feature.MINIMUM_FORMAT))));
    private final CompletableFuture<Throwable> fatal = new CompletableFuture<>();
    private final ControlLoop loop = new ControlLoop(
            store,
            new RandomIds(),
            () -> Instant.now().plus(offset),
            System::nanoTime,
            ClockStepTest::reconciler,
            fatal::complete);

    private static TickSource reconciler() {
        var tickCache = new TickCache();
        return (state, observed, ids) -> Reconciler.tick(state, observed.with(new CronEvaluator()), ids, tickCache);
    }

    @BeforeEach
    void createJob() throws Exception {
        loop.start();
        store.start(new Publisher(loop));
        var job = SpecBuilder.service("job")
                .mode(new Mode.ReplicatedJob(1, 1))
                .build()
                .withSchedule(Optional.of(new Schedule("0 3 * * *", "UTC", Schedule.Overlap.ALLOW, 10)));
        Replies.await(loop.submitWhenLeader(
                new ServiceRequests.Create(new RequestId("r"), job, false, true, Immutable.emptyMap(), Consent.NONE),
                LIMIT));
        awaitDue("2030-01-01T03:00:00Z");
    }

    @AfterEach
    void close() {
        loop.close();
        store.close();
        assertThat(fatal).isNotDone();
    }

    private void setClock(String time) {
        offset = Duration.between(Instant.now(), Instant.parse(time));
    }

    private void awaitDue(String time) {
        Await.until(
                "the next run is at " + time,
                LIMIT,
                () -> store.state()
                        .services()
                        .values()
                        .anyMatch(service -> service.due().map(Due::at).equals(Optional.of(Instant.parse(time)))));
    }

    private long runs() {
        return store.state().tasks().values().count();
    }

    @Test
    void aJobRunsAtItsTimeAfterTheClockIsSetForwardAndTheClusterTimeStaysMonotonic() {
        setClock("2030-01-01T02:59:58.5Z");
        awaitDue("2030-01-02T03:00:00Z");
        assertThat(runs()).isOne();
        assertThat(store.state().at()).isBefore(Instant.parse("2030-01-01T02:50:00Z"));
    }

    @Test
    void aLateRunIsNotRepeatedWhenTheClockIsSetBack() {
        setClock("2030-01-01T12:00:00Z");
        awaitDue("2030-01-02T03:00:00Z");
        for (var time : new String[] {"2030-01-01T02:59:00Z", "2030-01-01T03:00:01Z"}) {
            setClock(time);
            loop.flush(LIMIT);
        }
        assertThat(runs()).isOne();
    }

    @Test
    void aClockThatWasYearsAheadDoesNotSuspendTheSchedule() {
        setClock("2040-01-01T12:00:00Z");
        awaitDue("2040-01-02T03:00:00Z");
        setClock("2030-01-01T12:00:00Z");
        awaitDue("2030-01-02T03:00:00Z");
        assertThat(runs()).isOne();
    }
}
