package io.stackctl.node.agent.task;

import io.stackctl.cluster.reason.ForeignWriter;
import io.stackctl.node.docker.EngineVolumes;
import io.stackctl.node.docker.EngineVolumes.MountingContainer;
import io.stackctl.node.docker.RuntimeFailure;
import io.stackctl.spec.DataDirectory;
import io.stackctl.spec.MountSpec;
import io.stackctl.spec.Namespace;
import io.stackctl.view.TaskAssignment;
import io.stackctl.volume.VolumeMount;
import io.stackctl.volume.VolumeNames;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reports the containers outside the cluster that keep a running task's data mounted for writing. Not thread-safe. */
final class ForeignWriterWatch {
    static final Duration INTERVAL = Duration.ofSeconds(10);

    /** Limits the checks of a runner that is woken often. */
    private static final Duration MIN_PAUSE = INTERVAL.dividedBy(2);

    /** A container that ends sooner, as one that takes a backup, is not reported. */
    private static final Duration GRACE = Duration.ofSeconds(30);

    /** Leaves room for the task's other warnings. */
    private static final int MAX_REPORTED = 3;

    private static final Logger LOG = LoggerFactory.getLogger(ForeignWriterWatch.class);

    private final TaskStatusTracker tracker;
    private final Map<ForeignWriter, Duration> firstSeen = new HashMap<>();
    private Optional<Duration> nextCheck = Optional.empty();

    ForeignWriterWatch(TaskStatusTracker tracker) {
        this.tracker = tracker;
    }

    /** Checks the volumes if that is due at the uptime {@code now}. Returns whether there is anything to watch. */
    boolean poll(TaskAssignment task, Optional<EngineVolumes> engine, Duration now) {
        if (!tracker.phase().started() || tracker.isBlocked() || engine.isEmpty()) {
            return false;
        }
        List<String> volumes = ownVolumes(task);
        List<DataDirectory> directories = DataDirectory.of(task.spec()).stream()
                .filter(directory -> !directory.readOnly())
                .toList();
        if (volumes.isEmpty() && directories.isEmpty()) {
            return false;
        }
        if (nextCheck.isEmpty()) {
            nextCheck = Optional.of(now.plus(MIN_PAUSE));
        } else if (now.compareTo(nextCheck.get()) >= 0) {
            nextCheck = Optional.of(now.plus(MIN_PAUSE));
            try {
                report(writers(engine.get(), volumes, directories), now);
            } catch (RuntimeFailure failure) {
                // A diagnostic must not fail the task. The last result stands.
                LOG.debug("cannot list the containers that mount a task's volumes: {}", failure.text());
            }
        }
        return true;
    }

    /** Shows the writers that have outlasted the grace period, and withdraws those that are gone. */
    void report(Set<ForeignWriter> writers, Duration now) {
        tracker.status().typedWarnings().stream()
                .flatMap(warning -> warning.writer().stream())
                .filter(reported -> !writers.contains(reported))
                .forEach(gone -> tracker.setWarning(gone.warning(), false));
        firstSeen.keySet().retainAll(writers);
        writers.forEach(writer -> firstSeen.putIfAbsent(writer, now));
        writers.stream()
                .filter(writer -> now.minus(firstSeen.getOrDefault(writer, now)).compareTo(GRACE) >= 0)
                .limit(MAX_REPORTED)
                .forEach(writer -> tracker.setWarning(writer.warning(), true));
    }

    /** The written volumes that the stack declares. An external volume is meant to be shared. */
    private static List<String> ownVolumes(TaskAssignment task) {
        List<String> own = task.spec().container().mounts().stream()
                .flatMap(mount -> mount instanceof MountSpec.Volume volume
                                && !volume.readOnly()
                                && volume.labels().containsKey(Namespace.LABEL)
                        ? VolumeNames.of(task.spec(), volume).stream()
                        : Stream.empty())
                .toList();
        return own.isEmpty()
                ? own
                : VolumeMount.of(task.spec(), task.slot()).stream()
                        .map(VolumeMount::name)
                        .filter(own::contains)
                        .toList();
    }

    private static Set<ForeignWriter> writers(
            EngineVolumes engine, List<String> volumes, List<DataDirectory> directories) throws RuntimeFailure {
        var writers = new LinkedHashSet<ForeignWriter>();
        for (String volume : volumes) {
            writers.addAll(writers(volume, engine.mountingContainers(volume)));
        }
        for (DataDirectory directory : directories) {
            writers.addAll(writers(directory.volume(), engine.bindingContainers(directory.path())));
        }
        return writers;
    }

    private static List<ForeignWriter> writers(String volume, List<MountingContainer> containers) {
        return containers.stream()
                .filter(MountingContainer::isForeignWriter)
                .map(container -> new ForeignWriter(container.name(), volume))
                .toList();
    }
}
