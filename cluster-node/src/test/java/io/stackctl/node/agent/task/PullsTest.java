package io.stackctl.node.agent.task;

import static io.stackctl.fixtures.AssignmentBuilder.task;
import static io.stackctl.node.agent.WorkerFixture.LIMIT;
import static io.stackctl.node.agent.WorkerFixture.nodeState;
import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cluster.Phase;
import io.stackctl.fixtures.AssignmentBuilder;
import io.stackctl.fixtures.Await;
import io.stackctl.fixtures.NodeStateBuilder;
import io.stackctl.fixtures.node.FakeRuntime.Verb;
import io.stackctl.node.agent.WorkerFixture;
import io.stackctl.node.docker.RuntimeFailure;
import io.stackctl.node.docker.RuntimeFailure.Kind;
import io.stackctl.node.docker.image.PullLimits;
import io.stackctl.spec.ContainerSpec.PullPolicy;
import io.stackctl.spec.Namespace;
import io.stackctl.spec.StoredReference;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Pulls that stall, that no task needs, or that a registry limits. */
class PullsTest {
    private static final Duration SOON = Duration.ofMillis(20);
    private static final Duration NEVER = Duration.ofHours(1);
    private final RuntimeFailure limited =
            new RuntimeFailure(Kind.BROKEN, "toomanyrequests: You have reached your pull rate limit");

    @TempDir
    Path directory;

    private WorkerFixture bench;

    @BeforeEach
    void open() {
        bench = new WorkerFixture(directory);
        bench.engine.offerImage("app:2");
    }

    @AfterEach
    void close() {
        bench.close();
    }

    private void limits(Duration stall, Duration backoff, Duration timeout) {
        bench.pullLimits = new PullLimits(SOON, SOON, stall, NEVER, SOON, backoff, backoff, timeout, NEVER);
        bench.restartWorker();
    }

    private static AssignmentBuilder of(String stack, String task, String image) {
        return task(task).label(Namespace.LABEL, stack).image(image);
    }

    private NodeStateBuilder stallThreePulls() {
        limits(NEVER, NEVER, NEVER);
        bench.engine.hold(Verb.PULL);
        var stalled = nodeState(1)
                .with(of("slow", "a", "a:1"))
                .with(of("slow", "b", "b:1"))
                .with(of("slow", "c", "c:1"));
        bench.follow(stalled);
        awaitPulls(3);
        return stalled;
    }

    private void awaitPulls(int count) {
        Await.until(count + " pulls are in the engine", LIMIT, () -> bench.engine.held(Verb.PULL) == count);
    }

    @Test
    void aPullIsCancelledWhenItsLastTaskHasEnded() {
        stallThreePulls();
        var shared = nodeState(2).with(of("other", "d", "a:1"));

        bench.follow(shared.with(of("slow", "a", "a:1")));
        bench.awaitMessage("d", "pulling image a:1");
        bench.follow(nodeState(3).with(of("other", "d", "a:1")));

        awaitPulls(1);
        bench.follow(nodeState(4));
        awaitPulls(0);
    }

    @Test
    void stalledPullsHoldUpOnlyTheirOwnStackAndReportWhy() {
        bench.follow(stallThreePulls().with(of("slow", "d", "d:1")).with(of("other", "e", "app:2")));

        bench.awaitMessage("d", "pulling image d:1: waiting for other images on this node");
        bench.awaitMessage("e", "pulling image app:2: waiting for the registry, no progress for");
        assertThat(bench.engine.held(Verb.PULL)).isEqualTo(4);
    }

    @Test
    void aStoredImageDoesNotWaitForThePullsOfItsStack() throws InterruptedException {
        var stored = StoredReference.of("app:1", "a".repeat(64)).orElseThrow().text();
        var images = bench.context().images();
        bench.engine.hold(Verb.PULL);
        for (var name : new String[] {"a", "b", "c"}) {
            var _ = images.pull(task(name).build(), name + ":1", Optional.empty(), () -> {});
        }
        awaitPulls(3);
        var loaded = new CountDownLatch(1);
        images.setImageLoader(_ -> loaded.countDown());

        var _ = images.pull(task("d").build(), stored, Optional.empty(), () -> {});

        Await.until("the image is loaded", LIMIT, () -> loaded.getCount() == 0);
        images.cancelAll();
        awaitPulls(0);
    }

    @Test
    void aPullWithoutProgressIsRetriedAndThenRejectsItsTask() {
        limits(SOON, NEVER, NEVER);
        bench.engine.hold(Verb.PULL);

        bench.follow(nodeState(1).with(task("t1").image("app:2")));

        assertThat(bench.await("t1", Phase.REJECTED).error().orElseThrow())
                .startsWith("cannot pull image app:2: no progress for ");
        awaitPulls(0);
    }

    @Test
    void aRateLimitHoldsTheTaskInsteadOfFailingIt() {
        limits(NEVER, SOON.multipliedBy(2), NEVER);
        for (int i = 0; i < 2 * WorkerFixture.ENGINE_TRIES; i++) {
            bench.engine.failNext(Verb.PULL, limited);
        }

        bench.follow(nodeState(1).with(task("t1").image("app:2")));

        assertThat(bench.await("t1", Phase.RUNNING).error()).isEmpty();
    }

    @Test
    void aRateLimitPausesOnlyItsRegistryAndNoTaskWhoseImageIsOnTheNode() {
        limits(NEVER, NEVER, NEVER);
        var pinned = "app:3@sha256:" + "b".repeat(64);
        bench.engine.addImage(pinned);
        bench.engine.offerImage("app:4");
        bench.engine.offerImage("registry.example/app:1");
        bench.engine.failNext(Verb.PULL, limited);
        var first = nodeState(1).with(task("t1").image("app:2"));
        bench.follow(first);
        bench.awaitMessage("t1", "rate limit is reached (toomanyrequests: You have reached your pull rate limit)");

        bench.follow(first.with(task("same").image("app:4"))
                .with(task("elsewhere").image("registry.example/app:1"))
                .with(task("present"))
                .with(task("always").image(pinned).pull(PullPolicy.ALWAYS)));

        bench.awaitMessage("same", "rate limit is reached");
        bench.await("elsewhere", Phase.RUNNING);
        bench.await("present", Phase.RUNNING);
        bench.await("always", Phase.RUNNING);
    }

    @Test
    void aLastingRateLimitRejectsATaskThatWillBeReplaced() {
        limits(NEVER, NEVER, SOON);
        bench.engine.fail(Verb.PULL, limited);

        bench.follow(nodeState(1).with(task("t1").image("app:2")));

        assertThat(bench.await("t1", Phase.REJECTED).error().orElseThrow())
                .contains("cannot pull image app:2: the registry's rate limit is reached", "stackctl image push");
    }

    @Test
    void startsThatHangHoldUpOnlyTheirOwnStack() {
        bench.engine.hold(Verb.START);
        var hanging = nodeState(1);
        for (int i = 0; i < 6; i++) {
            hanging = hanging.with(of("nfs", "t" + i, "app:1"));
        }
        bench.follow(hanging);
        Await.until("the limit is reached", LIMIT, () -> bench.engine.held(Verb.START) == 4);

        bench.follow(hanging.with(of("other", "web", "app:1")));

        Await.until("the other stack's container is being started", LIMIT, () -> bench.engine.held(Verb.START) == 5);
        bench.engine.release(Verb.START);
        bench.await("web", Phase.RUNNING);
    }
}
