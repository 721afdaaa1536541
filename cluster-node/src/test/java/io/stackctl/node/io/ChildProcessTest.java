package io.stackctl.node.io;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.Test;

class ChildProcessTest {
    @Test
    void aProbeInheritsNoVariables() throws Exception {
        assertThat(ChildProcess.probe(List.of("env"), Duration.ofMinutes(1)))
                .isEqualTo(new ChildProcess.Result(0, "LC_ALL=C\n"));
    }

    @Test
    void aProbeThatHangsTimesOut() {
        assertThatThrownBy(() -> ChildProcess.probe(List.of("sleep", "60"), Duration.ofMillis(50)))
                .isInstanceOf(TimeoutException.class);
    }
}
