package io.stackctl.wire;

import io.stackctl.cluster.reason.ForeignWriter;
import io.stackctl.cluster.reason.TaskActivity;
import io.stackctl.cluster.reason.TaskError;
import io.stackctl.cluster.reason.TaskWarning;
import io.stackctl.cluster.reason.WaitReason;
import io.stackctl.spec.ServiceSpec.Dependencies.Condition;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The part of {@link LegacyText} that decodes sentences about tasks. They are what version 1.0.0 wrote, so they must not
 * follow later changes of wording.
 */
public final class LegacyTaskText {
    private static final String VOLUME = "waiting for its data: ";
    private static final String STOPPED = "stopped by ";
    private static final String CANNOT_STOP = "cannot stop its container: ";
    private static final String STOPPED_UNHEALTHY = "dockerexec: unhealthy container";

    private static final Pattern UNSCHEDULABLE = pattern("(?:no suitable node|must share ).*");
    private static final Pattern RESTORE = pattern(VOLUME + "(volume (\\S+) is being restored from a backup.*)");
    private static final Pattern NETWORK = pattern("(?:network|address|no free address|no free published port) .*");
    private static final Pattern DEPENDENCY =
            pattern("depends_on (.*): service_(started|healthy|completed)(?:_successfully)?");
    private static final Pattern STORAGE = pattern("waiting for exclusive use of (.*), which service (.*) writes");
    private static final Pattern NAMESPACE_OWNER = pattern("waiting to join the namespaces of ([^,]*).*");
    private static final Pattern LEASE_HOLDER =
            pattern("task (\\S+) may still run on node ([^ ,]+)(, which could not stop)?.*");
    private static final Pattern FOREIGN_WRITER =
            pattern("container (\\S+), which is not part of the cluster, can write to volume (\\S+)");
    private static final Pattern UNHEALTHY = pattern("unhealthy(?:: )?(.*)");
    private static final Pattern EXIT =
            pattern("task: non-zero exit \\((-?\\d{1,9})\\)(: " + STOPPED_UNHEALTHY + ")?(?:: |\\z)(.*)");

    private LegacyTaskText() {}

    public static WaitReason waitReason(String text) {
        if (text.equals("waiting for the restart delay")) {
            return new WaitReason.RestartDelay();
        }
        if (text.equals("waiting for its node to return")) {
            return new WaitReason.NodeDown();
        }
        Matcher restore = RESTORE.matcher(text);
        if (restore.matches()) {
            return new WaitReason.Restore(restore.group(2), LegacyText.volumeWait(restore.group(1)));
        }
        if (text.startsWith(VOLUME)) {
            return new WaitReason.Volume(LegacyText.volumeWait(text.substring(VOLUME.length())));
        }
        if (UNSCHEDULABLE.matcher(text).matches()) {
            return new WaitReason.Unschedulable(text);
        }
        if (NETWORK.matcher(text).matches()) {
            return new WaitReason.Network(text);
        }
        Matcher dependency = DEPENDENCY.matcher(text);
        if (dependency.matches()) {
            Condition condition = Condition.valueOf(dependency.group(2).toUpperCase(Locale.ROOT));
            return new WaitReason.Dependency(dependency.group(1), condition);
        }
        Matcher storage = STORAGE.matcher(text);
        if (storage.matches()) {
            return new WaitReason.Storage(storage.group(1), storage.group(2));
        }
        Matcher owner = NAMESPACE_OWNER.matcher(text);
        if (owner.matches()) {
            return new WaitReason.NamespaceOwner(owner.group(1));
        }
        Matcher holder = LEASE_HOLDER.matcher(text);
        if (holder.matches()) {
            return new WaitReason.LeaseHolder(holder.group(1), holder.group(2), holder.group(3) != null);
        }
        return new WaitReason.Other(text);
    }

    public static TaskError error(String text) {
        if (text.startsWith(VOLUME)) {
            return new TaskError.MissingVolume(LegacyText.volumeWait(text.substring(VOLUME.length())));
        }
        if (text.startsWith(CANNOT_STOP)) {
            return new TaskError.CannotStop(text.substring(CANNOT_STOP.length()));
        }
        if (text.startsWith(STOPPED)) {
            return new TaskError.Stopped(text.substring(STOPPED.length()));
        }
        Matcher unhealthy = UNHEALTHY.matcher(text);
        if (unhealthy.matches()) {
            return new TaskError.Unhealthy(unhealthy.group(1));
        }
        Matcher exit = EXIT.matcher(text);
        if (!exit.matches()) {
            return new TaskError.Other(text);
        }
        int code = Integer.parseInt(exit.group(1));
        return exit.group(2) == null
                ? new TaskError.Exited(code, exit.group(3))
                : new TaskError.StoppedUnhealthy(code, exit.group(3));
    }

    public static TaskActivity.Kind activityKind(String text) {
        return switch (text) {
            case "starting" -> TaskActivity.Kind.PROCESS_STARTED;
            case "", "new", "created", "assigned", "accepted", "preparing", "prepared", "ready", "started" ->
                TaskActivity.Kind.ROUTINE;
            default -> TaskActivity.Kind.WAITING;
        };
    }

    /** Formats before 12 hold a foreign writer only as this sentence. */
    private static Optional<ForeignWriter> foreignWriter(String text) {
        Matcher match = FOREIGN_WRITER.matcher(text);
        return match.matches() ? Optional.of(new ForeignWriter(match.group(1), match.group(2))) : Optional.empty();
    }

    public static TaskWarning warning(String text) {
        return new TaskWarning(warningKind(text), text, foreignWriter(text));
    }

    private static TaskWarning.Kind warningKind(String text) {
        if (foreignWriter(text).isPresent()) {
            return TaskWarning.Kind.FOREIGN_WRITER;
        }
        return text.startsWith("a task was started by an earlier version, and its Docker socket")
                ? TaskWarning.Kind.OUTDATED_SOCKET
                : TaskWarning.Kind.OTHER;
    }

    private static Pattern pattern(String regex) {
        return Pattern.compile(regex, Pattern.DOTALL);
    }
}
