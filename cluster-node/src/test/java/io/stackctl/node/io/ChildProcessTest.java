package io.stackctl.node.io;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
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

    @Test
    void aProgramThatMakesNoProgressHasNoResultAndIsKilled() throws Exception {
        var hung = ChildProcess.start(List.of("sleep", "600"));
        try (hung) {
            assertThatThrownBy(() -> hung.join(Duration.ofMillis(100), () -> false))
                    .isInstanceOf(IOException.class)
                    .hasMessageContaining("sleep made no progress");
        }
        assertThat(hung.process().isAlive()).isFalse();
    }

    @Test
    void aProgramThatComputesOutlastsTheStallTimeout() throws Exception {
        var busy = List.of("sh", "-c", "trap 'exit 7' USR1; (sleep 4; kill -USR1 $$) & while :; do :; done");
        try (var program = ChildProcess.start(busy)) {
            assertThat(program.join(Duration.ofSeconds(3), () -> false).code()).isEqualTo(7);
        }
    }

    @Test
    void aProgramForWhichTheKernelWorksOutlastsTheStallTimeout() throws Exception {
        try (var program = ChildProcess.start(List.of("sleep", "0.5"))) {
            assertThat(program.join(Duration.ofMillis(50), () -> true).code()).isZero();
        }
    }

    @Test
    void anInterruptEndsTheWaitWithoutAResult() throws Exception {
        try (var hung = ChildProcess.start(List.of("sleep", "600"))) {
            var wait = new FutureTask<>(() -> hung.join());
            var thread = Thread.ofPlatform().start(wait);
            while (thread.isAlive() && thread.getState() != Thread.State.TIMED_WAITING) {
                Thread.onSpinWait();
            }
            thread.interrupt();

            assertThatThrownBy(() -> wait.get(10, TimeUnit.SECONDS)).hasCauseInstanceOf(InterruptedIOException.class);
        }
    }

    @Test
    void anInterruptedThreadCanStillCleanUp() throws Exception {
        try (var cleanup = ChildProcess.start(List.of("sleep", "0.2"))) {
            Thread.currentThread().interrupt();
            assertThat(cleanup.join().code()).isZero();
        } finally {
            assertThat(Thread.interrupted()).isTrue();
        }
    }
}
