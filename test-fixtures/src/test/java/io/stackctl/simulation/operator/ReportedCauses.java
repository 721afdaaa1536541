package io.stackctl.simulation.operator;

import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.Task;
import io.stackctl.cluster.TaskKey;
import io.stackctl.simulation.engine.Coverage;
import io.stackctl.simulation.engine.World;
import io.stackctl.simulation.invariant.Invariant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** Judges the causes and the advice that users read, from the planted faults and from what the agents have started. */
final class ReportedCauses implements Invariant {
    private static final Pattern CAUSE = Pattern.compile("(?m)^  Cause: +(.*(\\n {10,}[^ |].*)*)");
    private static final Pattern IMAGE = Pattern.compile("\\((shop/\\w+:\\d+)\\)");
    private static final Pattern LOG_ADVICE =
            Pattern.compile("stackctl (?:service )?logs(?: --\\S+(?: \\d+\\b)?)* (\\S+)");

    private record StartedTask(TaskKey key, String image) {}

    private final Findings findings;
    private final Coverage coverage;
    private final List<PlantedRelease> releases;
    private final Map<String, StartedTask> startedById = new TreeMap<>();
    private final Map<TaskKey, Task> failed = new TreeMap<>();
    private ClusterState state = ClusterState.EMPTY;

    /** {@code releases} grows as the sequence goes on. */
    ReportedCauses(Findings findings, Coverage coverage, List<PlantedRelease> releases) {
        this.findings = findings;
        this.coverage = coverage;
        this.releases = releases;
    }

    @Override
    public void beforeStart(World world, NodeId node, TaskKey key) {
        world.state.tasks().get(key).ifPresent(task -> {
            String image = world.state.spec(task.spec()).container().image();
            startedById.put(task.id().value(), new StartedTask(key, image));
        });
    }

    @Override
    public void afterCommit(World world) {
        state = world.state;
        world.tasks().stream().filter(task -> task.phase().failure()).forEach(task -> failed.put(task.key(), task));
    }

    static Optional<String> causeIn(String output) {
        return CAUSE.matcher(output)
                .results()
                .findFirst()
                .map(found -> found.group(1).replaceAll("\\s+", " "));
    }

    /**
     * The view must name the release's fault, and no other.
     *
     * @param mayForget whether the view may say that it does not know, once the failed tasks have left the task history
     */
    void checkKnown(String view, Optional<String> cause, PlantedRelease release, boolean mayForget) {
        String text = cause.orElse("no cause");
        coverage.count("cause in " + view);
        boolean forgotten = mayForget && text.contains("the cause is not known") && !hasFailedTask(release);
        findings.unless(
                forgotten || release.fault().isNamedIn(text, release.version()),
                view + " lacks the planted cause",
                text);
        checkNotForeign(view, text, release);
    }

    /** The view may have forgotten the cause, but must not have that of another release. */
    void checkNotForeign(String view, String cause, PlantedRelease release) {
        boolean otherImage =
                IMAGE.matcher(cause).results().anyMatch(found -> !found.group(1).equals(release.image()));
        boolean otherFault = releases.stream()
                .anyMatch(other -> other.fault().isNamedIn(cause, other.version())
                        && !(other.fault() == release.fault() && other.fault().isNamedIn(cause, release.version())));
        findings.unless(!otherImage && !otherFault, view + " has the cause of another release", cause);
    }

    void checkAdvice(String view, String output, PlantedRelease release, boolean mayForget) {
        List<MatchResult> advice = LOG_ADVICE.matcher(output).results().toList();
        findings.unless(
                !advice.isEmpty() || !release.fault().leavesLog() || !hasFailedTask(release),
                view + " does not advise the failed task's log",
                "");
        advice.forEach(found -> checkLog(view, found.group(), found.group(1), release, mayForget));
    }

    /** A task whose port is wrong keeps running, so only the other faults need a task that has ended. */
    private void checkLog(String view, String command, String target, PlantedRelease release, boolean mayForget) {
        coverage.count("log advised");
        Optional<StartedTask> task =
                Optional.ofNullable(startedById.get(target.substring(target.lastIndexOf('.') + 1)));
        findings.unless(task.isPresent(), view + " advises a log that is not of one task that started", command);
        findings.unless(
                task.isEmpty() || mayForget || exists(task.get().key()), view + " advises a log that is gone", command);
        task.ifPresent(started -> findings.unless(
                started.image().equals(release.image())
                        && (release.fault().concernsPorts() || hasFailedBy(started.key(), release)),
                view + " advises the log of a task that did not fail in this release",
                command));
    }

    /** Whether the cluster still has a task that shows the release's fault. */
    boolean hasFailedTask(PlantedRelease release) {
        return failed.values().stream()
                .anyMatch(task -> exists(task.key())
                        && state.spec(task.spec()).container().image().equals(release.image())
                        && hasFailedBy(task.key(), release));
    }

    private boolean exists(TaskKey key) {
        return state.tasks().get(key).isPresent();
    }

    private boolean hasFailedBy(TaskKey key, PlantedRelease release) {
        return Optional.ofNullable(failed.get(key))
                .flatMap(task -> task.status().error())
                .filter(error -> release.fault().isNamedIn(error, release.version()))
                .isPresent();
    }
}
