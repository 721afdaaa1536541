package io.stackctl.node.agent;

import static io.stackctl.fixtures.AssignmentBuilder.task;
import static io.stackctl.node.agent.WorkerFixture.nodeState;
import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cluster.Phase;
import io.stackctl.fixtures.AssignmentBuilder;
import io.stackctl.node.docker.image.ImageUsers;
import io.stackctl.spec.DeployScope;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks when a node records that a stack has access to an image's repository. */
class ImageAccessTest {
    private static final String IMAGE = "registry.example.com/shop/web:1";

    @TempDir
    Path directory;

    private WorkerFixture node;
    private ImageUsers users;

    @BeforeEach
    void open() {
        node = new WorkerFixture(directory);
        restartWithoutRecords();
    }

    @AfterEach
    void close() {
        node.close();
    }

    @Test
    void aSuccessfulPullIsRecorded() {
        node.engine.offerImage(IMAGE);
        run(task("t1").scope(new DeployScope(List.of("shop"), List.of())), Phase.RUNNING);

        assertThat(recorded()).isTrue();
    }

    @Test
    void aFailedPullIsNotRecorded() {
        run(task("t1"), Phase.REJECTED);

        assertThat(recorded()).isFalse();
    }

    @Test
    void anImageThatWasAlreadyOnTheNodeIsNotRecorded() {
        node.engine.addImage(IMAGE);
        run(task("t1"), Phase.RUNNING);

        assertThat(recorded()).isFalse();
    }

    @Test
    void anAdoptedContainerIsRecorded() {
        node.engine.offerImage(IMAGE);
        run(task("t1"), Phase.RUNNING);

        restartWithoutRecords();
        run(task("t1"), Phase.RUNNING);

        assertThat(recorded()).isTrue();
    }

    private void restartWithoutRecords() {
        node.restartWorker();
        node.worker.close();
        var context = node.context();
        users = context.images().users();
        node.worker = new Worker(context);
        node.worker.start();
    }

    private void run(AssignmentBuilder task, Phase until) {
        node.follow(nodeState(1).with(task.image(IMAGE)));
        node.await("t1", until);
    }

    private boolean recorded() {
        return users.usedBy(IMAGE, _ -> true);
    }
}
