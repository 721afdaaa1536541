package io.stackctl.simulation.invariant;

import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.Slot;
import io.stackctl.cluster.Task;
import io.stackctl.cluster.TaskKey;
import io.stackctl.problem.ProblemKind;
import io.stackctl.problem.Problems;
import io.stackctl.simulation.engine.Agent;
import io.stackctl.simulation.engine.AgentDisk.Write;
import io.stackctl.simulation.engine.Container;
import io.stackctl.simulation.engine.Images;
import io.stackctl.simulation.engine.TaskFiles;
import io.stackctl.simulation.engine.World;
import io.stackctl.spec.ConcurrentMounts;
import io.stackctl.spec.ServiceSpec;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * A replica finds what its earlier tasks have written, and an old image does not get what a newer one has written. This knows only
 * the writes, what tasks see, and what the operator has declared. It must not call the reconciler's rules, or read a task's reports.
 */
public final class WritesAreSeen implements Invariant {
    /** Enough for a look, a repeated report, and the start of a task that the managers had already allowed. */
    private static final Duration REPORT_TIME = Duration.ofSeconds(8);

    private final List<Write> writes = new ArrayList<>();

    /** The writes that the operator has not given up. */
    private final List<Write> wanted = new ArrayList<>();

    /** Those of which the managers could not know in time. A replica may go on without them, but that is a problem. */
    private final Set<Write> excused = new HashSet<>();

    /** Those that the operator has let two versions use. */
    private final Set<Write> shared = new HashSet<>();

    /** The tasks that ran while the operator gave their data up. */
    private final Set<TaskKey> givenUp = new TreeSet<>();

    private final Map<Slot, TaskKey> lastStarted = new TreeMap<>();
    private final Map<NodeId, Instant> lastAbsent = new TreeMap<>();

    /** The writes that a node had the time to report. */
    private final Set<Write> reportable = new HashSet<>();

    public List<Write> writes() {
        return Collections.unmodifiableList(writes);
    }

    /** Whether a replica has data of which the managers must know. */
    public boolean hasKnownData() {
        return wanted.stream().anyMatch(write -> reportable.contains(write) && !excused.contains(write));
    }

    /** Gives up what was written on these nodes, and what their present tasks will write. */
    public void giveUp(World world, Predicate<NodeId> nodes) {
        wanted.removeIf(write -> nodes.test(write.node()));
        world.tasks().stream()
                .filter(task -> task.node().filter(nodes).isPresent())
                .forEach(task -> givenUp.add(task.key()));
    }

    @Override
    public void written(World world, Write write) {
        writes.add(write);
        Task writer = write.writer();
        if (!givenUp.contains(writer.key())) {
            wanted.add(write);
        }
        if (isConcurrent(write.spec())) {
            shared.add(write);
        }
        boolean overtaken = !writer.key().equals(lastStarted.get(writer.slot()));
        boolean besideOldTask = running(world)
                .anyMatch(other -> other.task.slot().equals(writer.slot())
                        && !other.task.key().equals(writer.key())
                        && world.state
                                .tasks()
                                .get(other.task.key())
                                .filter(Task::shouldRun)
                                .isPresent());
        if (overtaken || besideOldTask) {
            excused.add(write);
        }
    }

    @Override
    public void afterStep(World world) {
        for (Write write : wanted) {
            if (agent(world, write.node()).up()
                    && world.now.isAfter(lastBlind(write).plus(REPORT_TIME))) {
                reportable.add(write);
            }
        }
    }

    /** Call this when a node returns. */
    public void returned(NodeId node, Instant now) {
        lastAbsent.put(node, now);
    }

    private Instant lastBlind(Write write) {
        return Collections.max(List.of(write.at(), lastAbsent.getOrDefault(write.node(), Instant.MIN)));
    }

    @Override
    public void afterCommit(World world) {
        if (world.state.services().values().anyMatch(service -> isConcurrent(world.state.spec(service)))) {
            shared.addAll(wanted);
        }
    }

    @Override
    public void beforeStart(World world, NodeId node, TaskKey key) {
        TaskFiles files = Objects.requireNonNull(agent(world, node).containers.get(key))
                .files
                .orElse(null);
        if (files == null) {
            return;
        }
        Slot slot = files.task.slot();
        lastStarted.put(slot, key);
        for (Write write : wanted) {
            if (!write.writer().slot().equals(slot) || givenUp.contains(key)) {
                continue;
            }
            if (files.visible().contains(write)) {
                world.coverage.count("write seen");
                Violation.unless(
                        version(files.spec) >= version(write.spec())
                                || shared.contains(write)
                                || isConcurrent(files.spec),
                        "the old image %s starts on %s",
                        files.spec.container().image(),
                        write);
            } else if (!excused.contains(write)) {
                Violation.unless(
                        !reportable.contains(write) && (wasLost(world, write) || startsBeside(world, files, write)),
                        "%s starts on %s at %s without %s",
                        key.task().value(),
                        node.value(),
                        world.now,
                        write);
                excused.add(write);
            }
        }
    }

    private boolean wasLost(World world, Write write) {
        return !agent(world, write.node()).up()
                || lastAbsent
                        .getOrDefault(write.node(), Instant.MIN)
                        .plus(REPORT_TIME)
                        .isAfter(world.now);
    }

    /** Whether the task starts first, and may. A project's file allows that until its write is known. */
    private static boolean startsBeside(World world, TaskFiles next, Write write) {
        boolean allowed = !next.spec.update().orderUnset()
                || isConcurrent(next.spec)
                || !next.spec.container().configs().isEmpty();
        return allowed
                && running(world)
                        .anyMatch(
                                other -> other.task.key().equals(write.writer().key()));
    }

    /** Call this when the cluster is at rest. A replica that runs without some of its data must be a problem, once that node has reported. */
    public void checkAtRest(World world) {
        for (Write write : wanted) {
            List<TaskFiles> current = running(world)
                    .filter(files -> files.task
                                    .key()
                                    .equals(lastStarted.get(write.writer().slot()))
                            && !givenUp.contains(files.task.key()))
                    .filter(files -> world.state
                            .tasks()
                            .get(files.task.key())
                            .filter(Task::shouldRun)
                            .isPresent())
                    .toList();
            if (reportable.contains(write)
                    && current.stream().anyMatch(files -> !files.visible().contains(write))) {
                world.coverage.count("write left behind");
                Violation.unless(excused.contains(write), "the replica runs without %s", write);
                Violation.unless(isProblem(world, write), "no problem names %s", write);
            }
        }
    }

    private static boolean isProblem(World world, Write write) {
        return Problems.of(world.state, world.now).active().stream()
                .anyMatch(problem -> problem.kind() == ProblemKind.DATA_LEFT_BEHIND
                        && problem.message().endsWith(" on " + write.node().value()));
    }

    private static Agent agent(World world, NodeId node) {
        return Objects.requireNonNull(world.agents.get(node));
    }

    private static Stream<TaskFiles> running(World world) {
        return world.agents.values().stream()
                .flatMap(agent -> agent.containers.values().stream())
                .filter(Container::live)
                .flatMap(container -> container.files.stream());
    }

    private static boolean isConcurrent(ServiceSpec spec) {
        return spec.labels().containsKey(ConcurrentMounts.LABEL + Images.DATA);
    }

    /** The image's tag. Each release has a higher one. */
    public static int version(ServiceSpec spec) {
        String image = spec.container().image();
        return Integer.parseInt(image.substring(image.lastIndexOf(':') + 1));
    }
}
