package io.stackctl.node.agent.task;

import io.stackctl.node.docker.ContainerState;
import io.stackctl.node.docker.RuntimeFailure;
import io.stackctl.node.docker.mount.SecretFiles;
import io.stackctl.node.store.DurableFiles;
import io.stackctl.view.DesiredNodeState;
import io.stackctl.view.TaskAssignment;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/*
 * A container's labels cannot change, and anybody can change its name, so neither can say which task it belongs to. Each
 * container that has passed to another task therefore has a file, which is written before that task touches it.
 */
/** Remembers which tasks have run in a project's container, and when. Thread-safe. */
public final class ContainerRuns {
    private static final Logger LOG = LoggerFactory.getLogger(ContainerRuns.class);
    private static final String NONE = "-";

    private final Path directory;

    /** The runs, oldest first, by the task that created their container. */
    private final Map<String, List<Run>> runs = new ConcurrentHashMap<>();

    private volatile Collection<TaskAssignment> tasks = List.of();

    /**
     * One task's time in a container.
     *
     * @param container the container's ID; empty if the task had to create another
     * @param since nanoseconds since the epoch, or 0 for the first run
     * @param until when the next task took over, or 0 if none has
     * @param previousStart the container's start time when this task took it over
     */
    public record Run(
            String task, Optional<String> container, long since, long until, Optional<Instant> previousStart) {
        private String format() {
            return String.join(
                    " ",
                    task,
                    container.orElse(NONE),
                    Long.toString(since),
                    Long.toString(until),
                    previousStart.map(Instant::toString).orElse(NONE));
        }

        private static Run parse(String line) {
            String[] fields = line.split(" ", -1);
            if (fields.length < 5) {
                throw new IllegalArgumentException("incomplete line");
            }
            return new Run(
                    fields[0],
                    present(fields[1]),
                    Long.parseLong(fields[2]),
                    Long.parseLong(fields[3]),
                    present(fields[4]).map(Instant::parse));
        }

        private static Optional<String> present(String field) {
            return field.equals(NONE) ? Optional.empty() : Optional.of(field);
        }
    }

    public ContainerRuns(Path directory) {
        this.directory = directory;
        for (File file : Objects.requireNonNullElse(directory.toFile().listFiles(), new File[0])) {
            try {
                runs.put(
                        file.getName(),
                        Files.readAllLines(file.toPath()).stream()
                                .map(Run::parse)
                                .toList());
            } catch (IOException | IllegalArgumentException | DateTimeException failure) {
                LOG.warn("cannot read {}: {}", file, failure.toString());
            }
        }
    }

    public void update(DesiredNodeState nodeState) {
        tasks = nodeState.tasks().values();
    }

    /** Empty if the task has not taken a container over, and has not passed its own on. */
    public Optional<Run> of(TaskAssignment task) {
        return runsOf(task).stream()
                .filter(run -> run.task().equals(task.key().task().value()))
                .findFirst();
    }

    /** Whether the container is this task's to start, stop and rename. */
    boolean holds(TaskAssignment task) {
        return holder(task).equals(task.key().task().value());
    }

    String holder(TaskAssignment task) {
        List<Run> known = runsOf(task);
        return known.isEmpty() ? task.containerTask() : known.getLast().task();
    }

    /** The node's other tasks that have used the container or are going to. */
    List<TaskAssignment> others(TaskAssignment task) {
        return tasks.stream()
                .filter(other -> other.containerTask().equals(task.containerTask())
                        && !other.key().equals(task.key()))
                .toList();
    }

    /** If so, the {@link Sweeper} removes the container and its files once no task refers to them. */
    boolean isShared(TaskAssignment task) {
        return task.origin().isPresent()
                || !runsOf(task).isEmpty()
                || !others(task).isEmpty();
    }

    /** Passes the container to the task, unless it has it already. Forgets the runs of deleted tasks. */
    synchronized void takeOver(TaskAssignment task, Optional<ContainerState> container, Instant now)
            throws RuntimeFailure {
        if (holds(task)) {
            return;
        }
        long nanos = ChronoUnit.NANOS.between(Instant.EPOCH, now);
        Optional<String> id = container.map(ContainerState::container);
        var next = new ArrayList<>(runsOf(task));
        long since = next.isEmpty() ? 0 : next.removeLast().since();
        next.add(new Run(holder(task), id, since, nanos, Optional.empty()));
        List<String> existing =
                others(task).stream().map(other -> other.key().task().value()).toList();
        next.removeIf(run -> !existing.contains(run.task()));
        next.add(new Run(task.key().task().value(), id, nanos, 0, container.flatMap(ContainerState::startedAt)));
        try {
            DurableFiles.createPrivateDirectory(directory);
            DurableFiles.replace(
                    directory.resolve(task.containerTask()),
                    next.stream()
                            .map(Run::format)
                            .collect(Collectors.joining("\n"))
                            .getBytes(StandardCharsets.UTF_8));
        } catch (IOException failure) {
            throw new RuntimeFailure(
                    RuntimeFailure.Kind.BROKEN, "cannot record the start of the container: " + failure);
        }
        runs.put(task.containerTask(), List.copyOf(next));
    }

    /** Frees an ended task's large files, unless the next task already uses them. */
    synchronized void releaseLargeFiles(TaskAssignment task, SecretFiles files) throws RuntimeFailure {
        if (holds(task)) {
            files.releaseLargeFiles(task);
        }
    }

    /** Forgets the containers whose creating task is not among {@code known}. */
    void retain(Supplier<SortedSet<String>> known) throws IOException {
        // Read the tasks last, so that a container that is taken over in between is never seen as unknown.
        var unknown = new TreeSet<>(runs.keySet());
        unknown.removeAll(known.get());
        for (String task : unknown) {
            Files.deleteIfExists(directory.resolve(task));
            runs.remove(task);
        }
    }

    private List<Run> runsOf(TaskAssignment task) {
        return runs.getOrDefault(task.containerTask(), List.of());
    }
}
