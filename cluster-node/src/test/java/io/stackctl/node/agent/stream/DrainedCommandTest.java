package io.stackctl.node.agent.stream;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.stackctl.cluster.Bytes;
import io.stackctl.fixtures.Await;
import io.stackctl.node.docker.ContainerCommand;
import io.stackctl.node.docker.RuntimeFailure;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The client stalls, and the process writes until the test ends its output. */
@Tag("slow")
class DrainedCommandTest {
    private static final Duration LIMIT = Duration.ofSeconds(20);
    private static final long SECOND = Duration.ofSeconds(1).toNanos();
    private static final int EXIT_CODE = 7;
    private static final int CHUNK_BYTES = 32 << 10;

    private final CompletableFuture<ContainerCommand.MainProcess> lookup = new CompletableFuture<>();
    private final AtomicInteger bytesRead = new AtomicInteger();
    private final AtomicInteger polls = new AtomicInteger();
    private final AtomicInteger lookupsToFail = new AtomicInteger();
    private final AtomicLong clock = new AtomicLong();
    private volatile boolean stalling;
    private volatile boolean running = true;
    private volatile int outputBytes = Integer.MAX_VALUE;

    enum HiddenExit {
        FAILED_LOOKUP,
        PENDING_LOOKUP,
        OTHER_PID_NAMESPACE
    }

    @ParameterizedTest(name = "slow lookup: {0}")
    @ValueSource(booleans = {false, true})
    void thereIsRoomForTheEndOfTheOutputWhenTheProcessExits(boolean slowLookup) {
        try (var _ = start()) {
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

    @ParameterizedTest
    @EnumSource
    void aStallThatMayHaveCutOffTheOutputFailsTheStreamAfterItsLastByte(HiddenExit cause) {
        lookupsToFail.set(cause == HiddenExit.FAILED_LOOKUP ? Integer.MAX_VALUE : 0);
        if (cause == HiddenExit.OTHER_PID_NAMESPACE) {
            hideProcess();
        }
        try (var command = start()) {
            stallOnceRead(Limits.DRAIN_BYTES);
            outputBytes = 0;
            var received = new AtomicInteger();

            assertThatThrownBy(() -> readAll(command, received))
                    .isInstanceOf(RuntimeFailure.class)
                    .hasMessageContainingAll("exited with code " + EXIT_CODE, "may have dropped the end of its output");
            assertThat(received).hasValue(bytesRead.get());
        } finally {
            lookup.complete(new ContainerCommand.MainProcess("c1", 42));
        }
    }

    @ParameterizedTest(name = "failed lookups: {0}")
    @ValueSource(ints = {0, 2})
    void aStallWhileTheProcessRunsIsHarmless(int failedLookups) throws Exception {
        lookupsToFail.set(failedLookups);
        lookup.complete(new ContainerCommand.MainProcess("c1", 42));
        try (var command = start()) {
            Await.until("the process is seen running", LIMIT, () -> polls.get() > 0);
            stallOnceRead(Limits.READ_AHEAD_BYTES);
            outputBytes = 0;
            var received = new AtomicInteger();

            readAll(command, received);

            assertThat(received).hasValue(bytesRead.get());
        }
    }

    @Test
    void aStallLongBeforeTheEndIsHarmlessEvenIfTheProcessIsHidden() throws Exception {
        hideProcess();
        outputBytes = 4 * Limits.DRAIN_BYTES;
        try (var command = start()) {
            stallOnceRead(Limits.DRAIN_BYTES);
            var received = new AtomicInteger();

            readAll(command, received);

            assertThat(received).hasValue(outputBytes);
        }
    }

    /** The clock advances only during a stall, by a second for each reading. */
    private ContainerCommand start() {
        return DrainedCommand.of(new WritingCommand(), _ -> isRunning(), () -> clock.addAndGet(stalling ? SECOND : 0));
    }

    private void hideProcess() {
        running = false;
        lookup.complete(new ContainerCommand.MainProcess("c1", 42));
    }

    private void stallOnceRead(int bytes) {
        Await.until("the buffer is full", LIMIT, () -> bytesRead.get() >= bytes);
        stalling = true;
        Await.until("the engine would have closed the pipes", LIMIT, () -> clock.get() >= 6 * SECOND);
        stalling = false;
    }

    private static void readAll(ContainerCommand command, AtomicInteger received) throws RuntimeFailure {
        for (var output = command.next(); output.isPresent(); output = command.next()) {
            received.addAndGet(output.get().bytes().size());
        }
    }

    private boolean isRunning() {
        polls.incrementAndGet();
        return running;
    }

    private final class WritingCommand implements ContainerCommand {
        @Override
        public Optional<Output> next() {
            if (bytesRead.get() >= outputBytes) {
                return Optional.empty();
            }
            bytesRead.addAndGet(CHUNK_BYTES);
            return Optional.of(new Output(false, Bytes.of(new byte[CHUNK_BYTES])));
        }

        @Override
        public Optional<MainProcess> process() throws RuntimeFailure {
            if (lookupsToFail.getAndDecrement() > 0) {
                throw new RuntimeFailure(RuntimeFailure.Kind.BROKEN, "the engine is overloaded");
            }
            return Optional.of(lookup.join());
        }

        @Override
        public int exitCode() {
            return EXIT_CODE;
        }

        @Override
        public void close() {}
    }
}
