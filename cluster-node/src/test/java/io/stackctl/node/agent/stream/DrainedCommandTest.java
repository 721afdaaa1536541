package io.stackctl.node.agent.stream;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cluster.Bytes;
import io.stackctl.fixtures.Await;
import io.stackctl.node.docker.ContainerCommand;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The client reads nothing, and the process writes without end. */
class DrainedCommandTest {
    private static final Duration LIMIT = Duration.ofSeconds(20);
    private static final int CHUNK_BYTES = 32 << 10;

    private final CompletableFuture<ContainerCommand.MainProcess> lookup = new CompletableFuture<>();
    private final AtomicInteger bytesRead = new AtomicInteger();
    private final AtomicInteger polls = new AtomicInteger();
    private volatile boolean running = true;

    @ParameterizedTest(name = "slow lookup: {0}")
    @ValueSource(booleans = {false, true})
    void thereIsRoomForTheEndOfTheOutputWhenTheProcessExits(boolean slowLookup) {
        try (var _ = DrainedCommand.of(new EndlessCommand(), _ -> isRunning())) {
            if (slowLookup) {
                Await.until("the buffer is full", LIMIT, () -> bytesRead.get() >= Limits.DRAIN_BYTES);
            }
            lookup.complete(new ContainerCommand.MainProcess("c1", 42));
            Await.until("the process is seen running", LIMIT, () -> polls.get() > 0);
            int beforeExit = bytesRead.get();
            assertThat(beforeExit).isLessThanOrEqualTo(Limits.DRAIN_BYTES + CHUNK_BYTES);

            running = false;

            Await.until(
                    "the engine's buffers are drained",
                    LIMIT,
                    () -> bytesRead.get() - beforeExit >= Limits.DRAIN_BYTES - Limits.READ_AHEAD_BYTES);
        }
    }

    private boolean isRunning() {
        polls.incrementAndGet();
        return running;
    }

    private final class EndlessCommand implements ContainerCommand {
        @Override
        public Optional<Output> next() {
            bytesRead.addAndGet(CHUNK_BYTES);
            return Optional.of(new Output(false, Bytes.of(new byte[CHUNK_BYTES])));
        }

        @Override
        public Optional<MainProcess> process() {
            return Optional.of(lookup.join());
        }

        @Override
        public int exitCode() {
            return 0;
        }

        @Override
        public void close() {}
    }
}
