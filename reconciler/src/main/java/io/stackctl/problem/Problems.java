package io.stackctl.problem;

import io.stackctl.cluster.BackupStatus;
import io.stackctl.cluster.ClusterProblem;
import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.LocalVolume;
import io.stackctl.cluster.Node;
import io.stackctl.cluster.reason.TaskError;
import io.stackctl.storage.SharedStorage;
import io.stackctl.template.TerminalText;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * The problems of a cluster, as a pure function of its state. To add a kind, add a source to {@link #of} and a row to
 * the table in docs/notifications.md.
 *
 * <p>A problem begins and ends at different thresholds, so that it does not flap. Between the two thresholds it is
 * <em>unresolved</em>: it triggers no new notification, but if it was already reported, it stays open.
 */
public final class Problems {
    private final List<ClusterProblem> active = new ArrayList<>();
    private final SortedSet<String> unresolved = new TreeSet<>();

    Problems() {}

    /** {@code now} is the leader's monotonic time, on which the times in the state are based. */
    public static Problems of(ClusterState state, Instant now) {
        var found = new Problems();
        state.nodes().forEach(found::addNode);
        DeployProblems.find(state, found);
        TaskProblems.find(state, now, found);
        state.backupStatuses().forEach(status -> found.addBackup(status, now));
        found.addVolumeConflicts(state);
        return found;
    }

    /** The problems that are a reason to notify. Node problems come first, because they often cause the others. */
    public List<ClusterProblem> active() {
        return Collections.unmodifiableList(active);
    }

    /** Whether a problem that has begun is over. */
    public boolean ended(ClusterProblem problem) {
        return !unresolved.contains(problem.key());
    }

    private void addBackup(BackupStatus status, Instant now) {
        var name = status.subject().name();
        status.problem(now)
                .ifPresent(problem -> add(
                        "backup",
                        status.key(),
                        0,
                        name.isEmpty() ? status.repository() : name,
                        status.stack(),
                        problem));
    }

    private void addVolumeConflicts(ClusterState state) {
        var sharedStorage = new SharedStorage(state);
        for (LocalVolume volume : state.volumes()) {
            Optional<String> conflict = sharedStorage.conflict(volume);
            if (conflict.isPresent()) {
                add(
                        "volume-conflict",
                        volume.name(),
                        0,
                        volume.name(),
                        volume.owner().orElse(""),
                        conflict.get());
            }
        }
    }

    private void addNode(Node node) {
        var id = node.id().value();
        var name = node.description().hostname().isEmpty()
                ? id
                : node.description().hostname();
        if (node.status().state() == Node.State.DOWN) {
            add("node-down", id, 0, name, "", node.status().message());
        } else if (node.status().state() != Node.State.READY) {
            addUnresolved("node-down", id);
        }
        for (var condition : node.conditions()) {
            add("node-condition", id + "/" + condition.kind().label(), 0, name, "", condition.text());
        }
    }

    /** {@code id} distinguishes the problem from others of its kind. */
    void add(String kind, String id, long occurrence, String subject, String stack, String message) {
        addUnresolved(kind, id);
        active.add(new ClusterProblem(
                kind,
                key(kind, id),
                occurrence,
                line(subject, ProblemLimits.MAX_SUBJECT_LENGTH),
                line(stack, ProblemLimits.MAX_SUBJECT_LENGTH),
                // Strip health check output: it can contain anything, including secrets, and notifications leave the
                // cluster.
                line(TaskError.redactProbeOutput(message), ProblemLimits.MAX_MESSAGE_LENGTH)));
    }

    void addUnresolved(String kind, String id) {
        unresolved.add(key(kind, id));
    }

    private static String key(String kind, String id) {
        return kind + "/" + id;
    }

    private static String line(String text, int length) {
        var line = TerminalText.singleLine(TaskFailureCause.oneLine(text));
        return line.codePointCount(0, line.length()) <= length
                ? line
                : line.substring(0, line.offsetByCodePoints(0, length - 3)) + "...";
    }
}
