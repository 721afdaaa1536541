package io.stackctl.node.backup.agent;

import io.stackctl.node.docker.ContainerRuntime;
import io.stackctl.node.docker.ContainerState;
import io.stackctl.node.docker.EngineVolumes;
import io.stackctl.node.docker.RuntimeFailure;
import io.stackctl.node.volume.files.SupervisedWork;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Lock;

/**
 * Brings the local copies (mirrors) of several volumes to one consistent point in time, by pausing the containers that
 * write to the volumes.
 *
 * @param pauseLock held during a pause, because two backups may involve the same container
 */
record ConsistentCopy(
        ContainerRuntime runtime,
        EngineVolumes engine,
        Lock pauseLock,
        Map<String, Mirror> mirrors,
        Duration maxPause) {
    /**
     * File timestamps lag behind the clock by up to one kernel timer tick, so the final copy waits this long before it
     * starts.
     */
    private static final Duration KERNEL_TICK = Duration.ofMillis(15);

    record Result(Instant time, Duration pause) {}

    Result take() throws IOException, RuntimeFailure, InterruptedException {
        long startedAt = System.nanoTime();
        preCopy();
        if (elapsedSince(startedAt).compareTo(BackupLimits.SECOND_PASS_THRESHOLD) > 0) {
            preCopy();
        }
        for (int attempt = 1; ; attempt++) {
            pauseLock.lockInterruptibly();
            try {
                var result = attempt();
                if (result.isPresent()) {
                    return result.get();
                }
            } catch (RuntimeFailure failure) {
                // The engine refuses to pause a container that has just exited or is restarting.
                if (failure.unreachable()) {
                    throw failure;
                }
                if (attempt == BackupLimits.MAX_PAUSE_ATTEMPTS) {
                    throw new CopyFailure("cannot pause the containers: " + failure.text());
                }
            } finally {
                pauseLock.unlock();
            }
            if (attempt == BackupLimits.MAX_PAUSE_ATTEMPTS) {
                throw new CopyFailure(
                        "the files kept changing while their containers were paused; stop the host process or the restarting container that writes to them");
            }
            preCopy();
        }
    }

    private void preCopy() throws IOException, InterruptedException {
        for (var mirror : mirrors.values()) {
            mirror.preCopy();
        }
    }

    private Optional<Result> attempt() throws IOException, RuntimeFailure, InterruptedException {
        var writers = activeWriters();
        if (writers.isEmpty()) {
            return completeMirrors(writers).map(time -> new Result(time, Duration.ZERO));
        }
        long startedAt = System.nanoTime();
        Optional<Instant> instant;
        try (var pause = runtime.pause(writers, maxPause)) {
            instant = SupervisedWork.call(
                    () -> completeMirrors(writers),
                    () -> {
                        if (elapsedSince(startedAt).compareTo(maxPause) > 0) {
                            throw new CopyFailure("the changed files could not be copied within the pause limit of "
                                    + maxPause.toMillis() + " ms; raise the limit in x-backup, or back up a dump");
                        }
                    },
                    pause::close);
        }
        return instant.map(time -> new Result(time, elapsedSince(startedAt)));
    }

    /**
     * Returns the point in time that the mirrors capture; empty if a container started or resumed, or another process
     * wrote to a volume.
     */
    private Optional<Instant> completeMirrors(List<String> paused)
            throws IOException, RuntimeFailure, InterruptedException {
        var instant = Instant.now();
        TimeUnit.NANOSECONDS.sleep(KERNEL_TICK.toNanos());
        try {
            for (var mirror : mirrors.values()) {
                mirror.finalCopy();
            }
        } catch (CopyFailure failure) {
            if (!mayHaveChanged(instant, paused)) {
                throw failure;
            }
            return Optional.empty();
        }
        return mayHaveChanged(instant, paused) ? Optional.empty() : Optional.of(instant);
    }

    private boolean mayHaveChanged(Instant instant, List<String> paused)
            throws IOException, RuntimeFailure, InterruptedException {
        for (var container : paused) {
            // Stopping a paused container unpauses it, and it may then write through mmap and exit.
            if (runtime.inspect(container).filter(ContainerState::paused).isEmpty()) {
                return true;
            }
        }
        for (var mirror : mirrors.values()) {
            if (mirror.changedSince(instant)) {
                return true;
            }
        }
        return !activeWriters().isEmpty();
    }

    /** Omits paused containers, so that a container that an operator has paused is not unpaused after the backup. */
    private List<String> activeWriters() throws RuntimeFailure {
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

    private static Duration elapsedSince(long nanos) {
        return Duration.ofNanos(System.nanoTime() - nanos);
    }
}
