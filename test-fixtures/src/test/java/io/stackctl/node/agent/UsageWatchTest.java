package io.stackctl.node.agent;

import static io.stackctl.fixtures.AssignmentBuilder.task;
import static io.stackctl.node.agent.Bench.picture;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.stackctl.cluster.Phase;
import io.stackctl.node.docker.DockerRuntime;
import io.stackctl.node.docker.RuntimeFailure;
import java.net.URI;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class UsageWatchTest {
    @Test
    void anEngineThatIsAwayIsSaidToBe(@TempDir Path folder) {
        try (var bench = new Bench(folder);
                var absent = new DockerRuntime(URI.create("unix://" + folder.resolve("none.sock")), Bench.OWNER)) {
            bench.follow(picture(1).with(task("t1")).with(task("t2")));
            bench.await("t1", Phase.RUNNING);
            var watch = new UsageWatch(bench.worker, absent);
            assertThatThrownBy(watch::next)
                    .isInstanceOf(RuntimeFailure.class)
                    .hasMessageContaining("cannot reach the Docker Engine");
        }
    }
}
