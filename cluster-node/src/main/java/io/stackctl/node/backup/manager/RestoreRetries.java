package io.stackctl.node.backup.manager;

import io.stackctl.backup.PlannedRestore;
import io.stackctl.cluster.LocalVolume.Restore;
import io.stackctl.wire.retry.Backoff;
import io.stackctl.wire.retry.Deadline;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** The exponential backoff of each group of unfinished restores. Not thread-safe. */
final class RestoreRetries {
    private static final Backoff BACKOFF =
            new Backoff(BackupLimits.MIN_RESTORE_RETRY_DELAY, BackupLimits.MAX_RESTORE_RETRY_DELAY);

    /** A group's first restore, without the error that each attempt rewrites. Any other change resets the backoff. */
    private record GroupId(String volume, Restore restore) {
        static GroupId of(List<PlannedRestore> group) {
            PlannedRestore first = group.getFirst();
            return new GroupId(first.volume(), first.restore().withError(""));
        }
    }

    private record Attempts(int count, Deadline next) {}

    private final Map<GroupId, Attempts> attempts = new HashMap<>();

    boolean isDue(List<PlannedRestore> group) {
        Attempts previous = attempts.get(GroupId.of(group));
        return previous == null || previous.next().hasExpired();
    }

    void recordAttempt(List<PlannedRestore> group) {
        GroupId id = GroupId.of(group);
        Attempts previous = attempts.get(id);
        int count = previous == null ? 1 : previous.count() + 1;
        attempts.put(id, new Attempts(count, Deadline.after(BACKOFF.after(count))));
    }

    void forgetAllExcept(List<List<PlannedRestore>> groups) {
        attempts.keySet().retainAll(groups.stream().map(GroupId::of).collect(Collectors.toSet()));
    }
}
