package io.stackctl.node.agent.task;

import static io.stackctl.fixtures.AssignmentBuilder.task;
import static io.stackctl.node.agent.WorkerFixture.nodeState;
import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cluster.Phase;
import io.stackctl.fixtures.Await;
import io.stackctl.fixtures.node.FakeRuntime.Verb;
import io.stackctl.node.agent.WorkerFixture;
import java.nio.file.Path;
import java.util.TreeSet;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SweeperTest {
    @TempDir
    Path directory;

    @Test
    void aClosedSweeperRemovesNothingOfTheWorkerThatComesAfterIt() throws InterruptedException {
        try (var bench = new WorkerFixture(directory)) {
            bench.follow(nodeState(1).with(task("t1")));
            bench.await("t1", Phase.RUNNING);
            var requested = new CountDownLatch(1);
            // The sweeper is closed after it has listed the containers, but before it removes the unknown ones.
            var sweeper = new Sweeper(bench.context(), () -> {
                Thread.currentThread().interrupt();
                requested.countDown();
                return new TreeSet<>();
            });
            sweeper.start();
            sweeper.allow();
            sweeper.sweepSoon();
            assertThat(requested.await(WorkerFixture.LIMIT.toSeconds(), TimeUnit.SECONDS))
                    .isTrue();

            sweeper.close();

            assertThat(bench.engine.of("t1")).isPresent();
        }
    }

    @Test
    void aContainerOfNoTaskGoes() {
        try (var bench = new WorkerFixture(directory)) {
            bench.follow(nodeState(1).with(task("t1")));
            bench.await("t1", Phase.RUNNING);
            var sweeper = new Sweeper(bench.context(), TreeSet::new);
            sweeper.start();
            sweeper.allow();
            sweeper.sweepSoon();

            Await.until(
                    "t1 has no container",
                    WorkerFixture.LIMIT,
                    () -> bench.engine.of("t1").isEmpty());
            sweeper.close();
        }
    }

    @Test
    void aNewNetworkDoesNotWaitForTheSweepToFreeItsSubnet() throws Exception {
        try (var bench = new WorkerFixture(directory)) {
            var networks = bench.context().networks();
            networks.setDesired(nodeState(1)
                    .network("old", "10.1.0.0/24")
                    .network("other", "10.2.0.0/24")
                    .build()
                    .networks());
            assertThat(networks.ensureAll(() -> false).failure()).isEmpty();

            networks.setDesired(
                    nodeState(2).network("new", "10.1.0.0/16").build().networks());

            assertThat(networks.ensureAll(() -> false).failure()).isEmpty();
            assertThat(bench.engine.networks()).containsExactlyInAnyOrder("new", "other");
        }
    }

    @Test
    void networksAreCreatedWhileTheEngineIsSlowToListThem() throws Exception {
        try (var bench = new WorkerFixture(directory)) {
            var networks = bench.context().networks();
            networks.setDesired(
                    nodeState(1).network("shop", "10.1.0.0/24").build().networks());
            bench.engine.hold(Verb.LIST);
            var sweep = new FutureTask<>(() -> {
                networks.sweep();
                return true;
            });
            var making = new FutureTask<>(() -> {
                assertThat(networks.ensureAll(() -> false).failure()).isEmpty();
                return true;
            });
            try {
                Thread.startVirtualThread(sweep);
                Await.until(
                        "the list request reaches the engine",
                        WorkerFixture.LIMIT,
                        () -> bench.engine.held(Verb.LIST) == 1);
                Thread.startVirtualThread(making);
                making.get(WorkerFixture.LIMIT.toSeconds(), TimeUnit.SECONDS);
            } finally {
                bench.engine.release(Verb.LIST);
            }
            sweep.get(WorkerFixture.LIMIT.toSeconds(), TimeUnit.SECONDS);

            assertThat(bench.engine.networks()).containsExactly("shop");
        }
    }
}
