package io.stackctl.node.volume.mirror;

import io.stackctl.node.docker.ContainerRuntime;
import io.stackctl.node.docker.ContainerState;
import io.stackctl.node.docker.EngineVolumes;
import io.stackctl.node.docker.RuntimeFailure;
import io.stackctl.node.volume.files.CopyFailure;
import io.stackctl.node.volume.files.SupervisedWork;
import io.stackctl.node.volume.mirror.MirrorPass.Mode;
import io.stackctl.wire.retry.Deadline;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Lock;
import java.util.function.LongConsumer;

/**
 * Brings the local copies (mirrors) of several volumes to one consistent point in time. Only if the files keep
 * changing does it pause the containers that write to the volumes.
 *
 * @param pauseLock held during a pause, because two backups may involve the same container
 * @param pauseRemedy what the user can do if {@code maxPause} is too short
 * @param progress receives the length of each block that is read
 */
public record ConsistentCopy(
        ContainerRuntime runtime,
        EngineVolumes engine,
        Lock pauseLock,
        Map<String, Mirror> mirrors,
        Duration maxPause,
        String pauseRemedy,
        LongConsumer progress) {
    /**
     * File timestamps lag behind the clock by up to one kernel timer tick, so the final copy waits this long before it
     * starts.
     */
    private static final Duration KERNEL_TICK = Duration.ofMillis(15);

    /** After a pass that copied for less than this, another one would not shorten the pause much. */
    private static final Duration SHORT_COPY = Duration.ofMillis(250);

    /** From this many files on, scanning them all would prolong the pause noticeably. */
    private static final int MANY_FILES = 20_000;

    /** The first pause needs this much time before the next health probe. */
    private static final Duration USUAL_PAUSE = Duration.ofSeconds(1);

    /** After this time, the copy takes priority over a health probe. */
    private static final Duration MAX_PROBE_WAIT = Duration.ofMinutes(1);

    private static final Duration PROBE_POLL_INTERVAL = Duration.ofMillis(100);

    private static final Duration MIN_REFRESH_INTERVAL = Duration.ofMillis(500);

    private static final int MAX_LIVE_PASSES = 4;
    private static final int MAX_PAUSES = 4;
    private static final int MAX_ACTIVE_ONLY_PAUSES = 2;
    private static final int MAX_TIMEOUTS = 2;

    /** {@code pause} is the longest one, if there were several. */
    public record Result(Instant time, Duration pause) {}

    private record LivePass(Instant start, MirrorPass.Result found) {}

    /** {@code time} is empty if the copy is not consistent. */
    private record Attempt(Optional<Instant> time, Duration pause, boolean timedOut) {}

    private static final class PauseExpired extends IOException {
        private static final long serialVersionUID = 1L;
    }

    public Result take() throws IOException, RuntimeFailure, InterruptedException {
        Duration longestPause = Duration.ZERO;
        int timeouts = 0;
        Duration expected = USUAL_PAUSE;
        for (int number = 1; number <= MAX_PAUSES; number++) {
            LivePass live = catchUp();
            if (live.found().exact()) {
                return new Result(live.start(), longestPause);
            }
            boolean activeOnly = live.found().entries() >= MANY_FILES && number <= MAX_ACTIVE_ONLY_PAUSES;
            Attempt attempt = attempt(
                    activeOnly ? Mode.PAUSED_ACTIVE_ONLY : Mode.PAUSED,
                    Collections.min(List.of(expected, maxPause)),
                    number == MAX_PAUSES);
            longestPause = Collections.max(List.of(longestPause, attempt.pause()));
            if (attempt.time().isPresent() && (!activeOnly || skippedDirectoriesAreUnchanged())) {
                return new Result(attempt.time().get(), longestPause);
            }
            if (attempt.pause().compareTo(expected) >= 0) {
                // A health probe may have ended the pause. The last attempts must be able to use the whole limit.
                expected = number == 1 ? attempt.pause().multipliedBy(2) : maxPause;
            }
            timeouts += attempt.timedOut() ? 1 : 0;
            if (timeouts == MAX_TIMEOUTS) {
                break;
            }
        }
        if (timeouts > 0) {
            throw pauseTooLong();
        }
        throw new CopyFailure(
                "the files kept changing while their containers were paused; stop the host process or the restarting container that writes to them");
    }

    /** Copies once without a pause. The mirrors need not show one instant. */
    public void approximate() throws IOException, InterruptedException {
        var _ = update(Mode.LIVE);
    }

    /** Like {@link #take}, in a single pass, for volumes whose writers have stopped. */
    public void takeStopped() throws IOException, RuntimeFailure, InterruptedException {
        if (completeMirrors(Mode.PAUSED, List.of()).isEmpty()) {
            throw new IOException(
                    "the files changed after their tasks had stopped; stop the host process or the container that writes to them");
        }
    }

    /** Copies while the containers run, for as long as that may avoid or shorten a pause. */
    private LivePass catchUp() throws IOException, RuntimeFailure, InterruptedException {
        Duration previousCopyTime = ChronoUnit.FOREVER.getDuration();
        for (int number = 1; ; number++) {
            var pass = new LivePass(Instant.now(), update(Mode.LIVE));
            MirrorPass.Result found = pass.found();
            if (found.exact() || number == MAX_LIVE_PASSES) {
                return pass;
            }
            boolean allSettled = found.settling() instanceof Settling.Done;
            boolean converging = found.copyTime().compareTo(SHORT_COPY) > 0
                    && found.copyTime().multipliedBy(2).compareTo(previousCopyTime) < 0;
            if (!found.changed()
                    && found.settling() instanceof Settling.At(var settlesAt)
                    && !activeWriters().isEmpty()) {
                // The limit applies if the clock has been set back.
                Duration remaining = Duration.between(Instant.now(), settlesAt);
                TimeUnit.NANOSECONDS.sleep(Math.min(remaining.toNanos(), Mirror.CTIME_MARGIN.toNanos()));
            } else if (!allSettled && !converging) {
                return pass;
            }
            previousCopyTime = found.copyTime();
        }
    }

    private MirrorPass.Result update(Mode mode) throws IOException, InterruptedException {
        MirrorPass.Result total = MirrorPass.Result.EMPTY;
        for (var mirror : mirrors.values()) {
            total = total.plus(mirror.update(mode, progress));
        }
        return total;
    }

    private Attempt attempt(Mode mode, Duration expected, boolean last)
            throws IOException, RuntimeFailure, InterruptedException {
        var probeWait = Deadline.after(MAX_PROBE_WAIT);
        var refreshAt = Deadline.after(MIN_REFRESH_INTERVAL);
        try {
            while (true) {
                Optional<Attempt> attempt = attemptNow(mode, expected, probeWait.hasExpired());
                if (attempt.isPresent()) {
                    return attempt.get();
                }
                TimeUnit.NANOSECONDS.sleep(PROBE_POLL_INTERVAL.toNanos());
                if (refreshAt.hasExpired()) {
                    refreshAt = refreshMirrors();
                }
            }
        } catch (RuntimeFailure failure) {
            // The engine refuses to pause a container that has just exited or is restarting.
            if (failure.unreachable()) {
                throw failure;
            }
            if (last) {
                throw new CopyFailure("cannot pause the containers: " + failure.text());
            }
            return new Attempt(Optional.empty(), Duration.ZERO, false);
        }
    }

    /**
     * Copies what was written during the wait for a probe, which would otherwise prolong the pause. Returns when to do so
     * again, leaving at least half of the time to look for a gap between probes.
     */
    private Deadline refreshMirrors() throws IOException, InterruptedException {
        long startedAt = System.nanoTime();
        approximate();
        return Deadline.after(
                Duration.ofNanos(Math.max(System.nanoTime() - startedAt, MIN_REFRESH_INTERVAL.toNanos())));
    }

    /** Empty if a health probe has to run first. The lock is free meanwhile, so that other copies do not wait. */
    private Optional<Attempt> attemptNow(Mode mode, Duration expected, boolean overdue)
            throws IOException, RuntimeFailure, InterruptedException {
        pauseLock.lockInterruptibly();
        try {
            List<String> writers = activeWriters();
            if (writers.isEmpty()) {
                return Optional.of(new Attempt(completeMirrors(mode, writers), Duration.ZERO, false));
            }
            var pauseLimit = Deadline.after(maxPause);
            Optional<ContainerRuntime.Pause> pause = overdue
                    ? Optional.of(runtime.pause(writers, maxPause))
                    : runtime.tryPause(writers, expected, maxPause);
            return pause.isEmpty()
                    ? Optional.empty()
                    : Optional.of(copyAndResume(mode, writers, pause.get(), pauseLimit));
        } finally {
            pauseLock.unlock();
        }
    }

    private Attempt copyAndResume(Mode mode, List<String> writers, ContainerRuntime.Pause pause, Deadline pauseLimit)
            throws IOException, InterruptedException {
        Optional<Instant> instant;
        try (pause) {
            requireTimeLeft(pause, pauseLimit);
            instant = SupervisedWork.call(
                    () -> completeMirrors(mode, writers), () -> requireTimeLeft(pause, pauseLimit), pause::close);
        } catch (PauseExpired _) {
            instant = Optional.empty();
        }
        Duration length = pauseLimit.elapsed();
        return new Attempt(instant, length, instant.isEmpty() && length.compareTo(maxPause) > 0);
    }

    private void requireTimeLeft(ContainerRuntime.Pause pause, Deadline pauseLimit) throws PauseExpired {
        if (pause.hasExpired() || pauseLimit.hasExpired()) {
            throw new PauseExpired();
        }
    }

    private CopyFailure pauseTooLong() {
        return new CopyFailure("the changed files could not be copied within the pause limit of " + maxPause.toMillis()
                + " ms; " + pauseRemedy);
    }

    /**
     * Returns the point in time that the mirrors capture; empty if a container started or resumed, or another process
     * wrote to a volume.
     */
    private Optional<Instant> completeMirrors(Mode mode, List<String> paused)
            throws IOException, RuntimeFailure, InterruptedException {
        var instant = Instant.now();
        TimeUnit.NANOSECONDS.sleep(KERNEL_TICK.toNanos());
        boolean written = update(mode).lastWrite().isAfter(instant);
        return written || anyWriterRan(paused) ? Optional.empty() : Optional.of(instant);
    }

    private boolean skippedDirectoriesAreUnchanged() throws IOException, InterruptedException {
        for (var mirror : mirrors.values()) {
            if (!mirror.skippedDirectoriesAreUnchanged()) {
                return false;
            }
        }
        return true;
    }

    private boolean anyWriterRan(List<String> paused) throws RuntimeFailure {
        for (var container : paused) {
            // Stopping a paused container unpauses it, and it may then write through mmap and exit.
            if (runtime.inspect(container).filter(ContainerState::paused).isEmpty()) {
                return true;
            }
        }

        return !activeWriters().isEmpty();
    }

    /** Omits paused containers, so that a container that an operator has paused is not unpaused after the backup. */
    private List<String> activeWriters() throws RuntimeFailure {
        if (engine.isOffline()) {
            // Nothing can be paused, so the copy succeeds only if the files do not change.
            return List.of();
        }
        var writers = new TreeSet<String>();
        for (var volume : mirrors.keySet()) {
            for (var user : engine.mountingContainers(volume)) {
                if (user.readWrite()
                        && !user.ended()
                        && runtime.inspect(user.id())
                                .filter(state -> state.pid() > 0 && !state.paused())
                                .isPresent()) {
                    writers.add(user.id());
                }
            }
        }
        return List.copyOf(writers);
    }
}
