package io.stackctl.node.agent;

import static io.stackctl.fixtures.AssignmentBuilder.task;
import static io.stackctl.node.agent.WorkerFixture.nodeState;
import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cluster.Phase;
import io.stackctl.fixtures.Await;
import io.stackctl.fixtures.node.FakeRuntime.Verb;
import io.stackctl.node.docker.RuntimeFailure;
import io.stackctl.node.docker.RuntimeFailure.Kind;
import io.stackctl.spec.ContainerSpec.PullPolicy;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks when an agent pulls an image. {@code app:1} is on the node, {@code app:2} is not. */
class PullPolicyTest {
    @TempDir
    Path directory;

    private WorkerFixture bench;

    @BeforeEach
    void open() {
        bench = new WorkerFixture(directory);
        bench.engine.offerImage("app:1");
        bench.engine.offerImage("app:2");
    }

    @AfterEach
    void close() {
        bench.close();
    }

    @Test
    void missingDoesNotRequestAnImageThatIsThere() {
        bench.engine.hold(Verb.PULL);
        follow("t1", "app:1", PullPolicy.MISSING);
        bench.await("t1", Phase.RUNNING);
        bench.engine.release(Verb.PULL);
    }

    @Test
    void missingFetchesOneThatIsNot() {
        follow("t1", "app:2", PullPolicy.MISSING);
        bench.await("t1", Phase.RUNNING);
    }

    @Test
    void alwaysQueriesBeforeEachTaskAlsoForAnImageThatIsThere() {
        bench.engine.hold(Verb.PULL);
        follow("t1", "app:1", PullPolicy.ALWAYS);
        bench.awaitMessage("t1", "pulling image app:1");
        assertThat(bench.engine.of("t1")).isEmpty();
        bench.engine.release(Verb.PULL);
        bench.await("t1", Phase.RUNNING);

        bench.engine.hold(Verb.PULL);
        bench.follow(nodeState(2)
                .with(task("t1").image("app:1").pull(PullPolicy.ALWAYS))
                .with(task("t2").image("app:1").pull(PullPolicy.ALWAYS)));
        bench.awaitMessage("t2", "pulling image app:1");
        bench.engine.release(Verb.PULL);
        bench.await("t2", Phase.RUNNING);
        assertThat(bench.engine.starts("t1"))
                .as("the running task is not restarted")
                .isEqualTo(1);
    }

    @Test
    void alwaysDoesNotSettleForTheImageThatIsThere() {
        bench.engine.addImage("local:1");
        follow("t1", "local:1", PullPolicy.ALWAYS);
        assertThat(bench.await("t1", Phase.REJECTED).error())
                .contains("cannot pull image local:1: " + "pull access denied for local:1");
    }

    @Test
    void withoutADigestTheRegistryIsCheckedForANewerImageAtEachStart() throws Exception {
        bench.engine.publishImage("app:1", "sha256:new");
        follow("t1", "app:1", PullPolicy.MISSING);
        bench.await("t1", Phase.RUNNING);
        assertThat(bench.engine.image("app:1").orElseThrow().digests()).containsExactly("sha256:new");
    }

    @Test
    void aNewerImageThatCannotBeHadIsNoFailureWhereThereIsOne() throws Exception {
        var there = bench.engine.image("app:1");
        bench.engine.publishImage("app:1", "sha256:new");
        bench.engine.failNext(Verb.PULL, new RuntimeFailure(Kind.BROKEN, "toomanyrequests: slow down"));
        follow("t1", "app:1", PullPolicy.MISSING);
        assertThat(bench.await("t1", Phase.RUNNING).error()).isEmpty();
        assertThat(bench.engine.image("app:1")).isEqualTo(there);
    }

    @Test
    void aTaskReportsThatItsImageWasBuiltAgainUnderTheSameName() {
        follow("t1", "app:1", PullPolicy.MISSING);
        assertThat(bench.await("t1", Phase.RUNNING).warnings()).isEmpty();

        bench.engine.addImage("app:1");

        Await.until(
                "a warning",
                Duration.ofSeconds(20),
                () -> !bench.await("t1", Phase.RUNNING).warnings().isEmpty());
        assertThat(bench.await("t1", Phase.RUNNING).warnings())
                .singleElement()
                .asString()
                .contains("older image than the one now tagged app:1", "service update --force");
    }

    @Test
    void alwaysNeedsNoRegistryForADigestThatIsThere() {
        String pinned = "local:1@sha256:" + "b".repeat(64);
        bench.engine.addImage(pinned);

        follow("t1", pinned, PullPolicy.ALWAYS);

        bench.await("t1", Phase.RUNNING);
    }

    @Test
    void neverRunsAnImageThatIsThere() {
        bench.engine.hold(Verb.PULL);
        follow("t1", "app:1", PullPolicy.NEVER);
        bench.await("t1", Phase.RUNNING);
        bench.engine.release(Verb.PULL);
    }

    @Test
    void neverRejectsATaskWhoseImageIsNotOnTheNode() {
        follow("t1", "app:2", PullPolicy.NEVER);
        assertThat(bench.await("t1", Phase.REJECTED).error())
                .contains("image app:2 is not on this node, and the pull policy is never");
        assertThat(bench.engine.of("t1")).isEmpty();
    }

    private void follow(String task, String image, PullPolicy policy) {
        bench.follow(nodeState(1).with(task(task).image(image).pull(policy)));
    }
}
