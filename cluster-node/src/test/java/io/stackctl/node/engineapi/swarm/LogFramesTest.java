package io.stackctl.node.engineapi.swarm;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cluster.Bytes;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import org.junit.jupiter.api.Test;

class LogFramesTest {
    private static final String IDS =
            "com.docker.swarm.node.id=n,com.docker.swarm.service.id=s,com.docker.swarm.task.id=t";

    @Test
    void attributesAreSortedAmongTheIds() {
        assertThat(withDetails("")).isEqualTo(IDS + " x\n");
        assertThat(withDetails("A=b+c,tier=")).isEqualTo("A=b+c," + IDS + ",tier= x\n");
    }

    @Test
    void anAttributeCannotReplaceAnId() {
        assertThat(withDetails("com.docker.swarm.task.id=other")).isEqualTo(IDS + " x\n");
    }

    private static String withDetails(String attributes) {
        var line = new Logs.Line("t", "s", "n", Instant.EPOCH, false, Bytes.of(new byte[] {'x'}), attributes);
        return new String(new LogFrames(true, false, true).of(line), StandardCharsets.UTF_8);
    }
}
