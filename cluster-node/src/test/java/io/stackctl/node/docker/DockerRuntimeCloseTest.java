package io.stackctl.node.docker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.stackctl.cluster.ClusterId;
import io.stackctl.cluster.NodeId;
import io.stackctl.node.docker.engine.DockerRuntime;
import java.net.URI;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DockerRuntimeCloseTest {
    @TempDir
    Path directory;

    @Test
    void aCallThatTheEndOfTheDaemonOvertakesFailsAsWhenTheEngineIsGone() {
        var runtime = new DockerRuntime(
                URI.create("unix://" + directory.resolve("docker.sock")),
                new Owner(new ClusterId("cluster-1"), new NodeId("node-1")));
        runtime.close();

        var failure = catchThrowableOfType(RuntimeFailure.class, runtime::events);

        assertThat(failure.unreachable()).isTrue();
    }
}
