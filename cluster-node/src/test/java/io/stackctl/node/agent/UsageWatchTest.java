package io.stackctl.node.agent;

import static io.stackctl.fixtures.AssignmentBuilder.task;
import static io.stackctl.node.agent.WorkerFixture.nodeState;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.stackctl.cluster.Phase;
import io.stackctl.node.docker.RuntimeFailure;
import io.stackctl.node.docker.engine.DockerRuntime;
import java.net.URI;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class UsageWatchTest {
    @Test
    void anEngineThatIsUnreachableIsReported(@TempDir Path directory) {
        try (var bench = new WorkerFixture(directory);
                var absent = new DockerRuntime(
                        URI.create("unix://" + directory.resolve("none.sock")), WorkerFixture.OWNER)) {
            bench.follow(nodeState(1).with(task("t1")).with(task("t2")));
            bench.await("t1", Phase.RUNNING);
            var watch = new UsageWatch(bench.worker, absent);
            assertThatThrownBy(watch::next)
                    .isInstanceOf(RuntimeFailure.class)
                    .hasMessageContaining("cannot reach the Docker Engine");
        }
    }
}
