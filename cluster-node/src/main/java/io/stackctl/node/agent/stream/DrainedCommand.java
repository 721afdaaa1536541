package io.stackctl.node.agent.stream;

import io.stackctl.node.docker.ContainerCommand;
import io.stackctl.node.docker.RuntimeFailure;
import io.stackctl.wire.retry.Deadline;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.function.Predicate;

/**
 * Reads the rest of a process's output as soon as the process exits. Two seconds after an exit, the engine silently discards the
 * output that is still in its pipes, which would cut off the end for a slow client. While the process runs, backpressure applies.
 * If the exit could not be seen in time, the stream ends with a failure, so that nobody takes a part of the output for the whole.
 */
public final class DrainedCommand implements ContainerCommand {
    private final ContainerCommand command;
    private final Predicate<MainProcess> isRunning;
    private final LongSupplier nanoTime;
    private final Deque<Output> buffer = new ArrayDeque<>();
    private final RecentStall stall = new RecentStall();
    private volatile Optional<MainProcess> process = Optional.empty();
    private Optional<RuntimeFailure> failure = Optional.empty();
    private int bufferedBytes;
    private int capacity = Limits.READ_AHEAD_BYTES;
    private int lookups;
    private volatile Lookup lookup = Lookup.PENDING;
    private Deadline nextPoll = Deadline.expired();
    private boolean exited;
    private boolean ended;

    private enum Lookup {
        PENDING,
        FAILED,
        FINISHED
    }

    private DrainedCommand(ContainerCommand command, Predicate<MainProcess> isRunning, LongSupplier nanoTime) {
        this.command = command;
        this.isRunning = isRunning;
        this.nanoTime = nanoTime;
    }

    /** {@code isRunning} must not ask the engine, which does not respond during those two seconds. */
    public static ContainerCommand of(ContainerCommand command, Predicate<MainProcess> isRunning) {
        return of(command, isRunning, System::nanoTime);
    }

    static ContainerCommand of(ContainerCommand command, Predicate<MainProcess> isRunning, LongSupplier nanoTime) {
        var drained = new DrainedCommand(command, isRunning, nanoTime);
        Thread.ofVirtual().name("command-output").start(drained::readAhead);
        return drained;
    }

    private void readAhead() {
        try {
            Optional<Output> output = command.next();
            while (output.isPresent() && put(output.get())) {
                output = command.next();
            }
            end(mayBeIncomplete() ? Optional.of(incompleteOutput()) : Optional.empty());
        } catch (RuntimeFailure broken) {
            end(Optional.of(broken));
        } catch (InterruptedException _) {
            end(Optional.of(interrupted()));
        }
    }

    private synchronized boolean mayBeIncomplete() {
        return !ended && stall.mayHaveLostOutput();
    }

    /** Includes the exit code, because a command that succeeded may not be safe to repeat. */
    private RuntimeFailure incompleteOutput() throws RuntimeFailure, InterruptedException {
        return new RuntimeFailure(
                RuntimeFailure.Kind.BROKEN,
                "the command exited with code " + command.exitCode()
                        + ", but the engine may have dropped the end of its output, which was read too slowly; use a"
                        + " faster destination, and give a daemon in a container --pid host");
    }

    private static RuntimeFailure interrupted() {
        return new RuntimeFailure(RuntimeFailure.Kind.BROKEN, "the node's daemon is stopping");
    }

    /** Returns when there is room for more output; false if the command was closed. */
    private synchronized boolean put(Output output) throws InterruptedException {
        buffer.add(output);
        bufferedBytes += output.bytes().size();
        stall.addOutput(output.bytes().size());
        notifyAll();
        if (bufferedBytes >= Limits.READ_AHEAD_BYTES && lookups == 0) {
            nextPoll = Deadline.after(Limits.EXIT_POLL_INTERVAL);
            startLookup();
        }
        while (!ended && bufferedBytes >= capacity) {
            long pausedAt = nanoTime.getAsLong();
            wait(Limits.EXIT_POLL_INTERVAL.toMillis());
            stall.addWait(Duration.ofNanos(nanoTime.getAsLong() - pausedAt));
            pollProcess();
        }
        if (capacity > Limits.READ_AHEAD_BYTES) {
            pollProcess();
        }
        return !ended;
    }

    private void pollProcess() {
        if (exited || !nextPoll.hasExpired()) {
            return;
        }
        nextPoll = Deadline.after(Limits.EXIT_POLL_INTERVAL);
        if (lookup == Lookup.FAILED && lookups < Limits.MAX_PROCESS_LOOKUPS) {
            startLookup();
        }
        if (lookup != Lookup.FINISHED) {
            // The engine is either busy, or waiting for the output of a process that has exited.
            capacity = Limits.DRAIN_BYTES;
            return;
        }
        exited = process.filter(isRunning).isEmpty();
        if (!exited) {
            stall.clear();
        }
        // What was read during a slow lookup must not take the room for the end of the output.
        capacity = exited ? bufferedBytes + Limits.DRAIN_BYTES : Limits.READ_AHEAD_BYTES;
    }

    private void startLookup() {
        lookups++;
        lookup = Lookup.PENDING;
        Thread.ofVirtual().name("command-process").start(this::lookUpProcess);
    }

    private void lookUpProcess() {
        try {
            process = command.process();
            lookup = Lookup.FINISHED;
        } catch (RuntimeFailure _) {
            // The stream itself reports the loss of the engine.
            lookup = Lookup.FAILED;
        }
    }

    private synchronized void end(Optional<RuntimeFailure> cause) {
        failure = cause;
        ended = true;
        notifyAll();
    }

    @Override
    public synchronized Optional<Output> next() throws RuntimeFailure {
        try {
            while (buffer.isEmpty() && !ended) {
                wait();
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw interrupted();
        }
        if (!buffer.isEmpty()) {
            Output output = buffer.remove();
            bufferedBytes -= output.bytes().size();
            notifyAll();
            return Optional.of(output);
        }
        if (failure.isPresent()) {
            throw failure.get();
        }
        return Optional.empty();
    }

    @Override
    public void write(byte[] input) throws RuntimeFailure {
        command.write(input);
    }

    @Override
    public void endInput() throws RuntimeFailure {
        command.endInput();
    }

    @Override
    public void resize(Size size) throws RuntimeFailure {
        command.resize(size);
    }

    @Override
    public int exitCode() throws RuntimeFailure, InterruptedException {
        return command.exitCode();
    }

    @Override
    public Optional<MainProcess> process() throws RuntimeFailure {
        return command.process();
    }

    @Override
    public void close() {
        command.close();
        end(Optional.empty());
    }
}
