package io.stackctl.backup;

import io.stackctl.cluster.BackupStatus.Kind;
import io.stackctl.spec.backup.BackupPolicy.Period;
import io.stackctl.spec.backup.DeclaredRetention;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Delays a retention that became shorter because a key vanished. Each snapshot records the retention that was declared
 * when it was taken, so the delay depends neither on the leader nor on the history of deploys.
 */
final class RetentionGrace {
    private static final Duration GRACE = Duration.ofDays(7);
    private static final String TAG = "keep";
    private static final String UNDECLARED = "default";
    private static final String SEPARATOR = "/";

    private RetentionGrace() {}

    static List<String> tags(BackupSource source) {
        var rules = DeclaredRetention.of(source.policies()).rules();
        return rules.isEmpty()
                ? List.of(BackupSnapshot.tag(TAG, UNDECLARED))
                : rules.stream()
                        .map(rule -> BackupSnapshot.tag(TAG, DeclaredRetention.text(rule, SEPARATOR)))
                        .toList();
    }

    /** Returns the snapshots of one volume or dump that the grace period keeps. */
    static List<BackupSnapshot> kept(List<BackupSnapshot> newestFirst, BackupSource source, ClockSteps clock) {
        if (source.kind() == Kind.CLUSTER) {
            return List.of();
        }
        var current = DeclaredRetention.of(source.policies());
        for (int index = 0; index < newestFirst.size(); index++) {
            if (!hadMoreKeys(newestFirst.get(index), current)) {
                continue;
            }
            if (index == 0) {
                return newestFirst;
            }
            // This snapshot dates the change. If it were deleted, a later one would start the period again.
            BackupSnapshot firstAfter = newestFirst.get(index - 1);
            return clock.hasAge(firstAfter, GRACE) ? List.of(firstAfter) : newestFirst;
        }
        return List.of();
    }

    /** A snapshot of version 1.3.0 or earlier records nothing, so it may have had any retention. */
    private static boolean hadMoreKeys(BackupSnapshot snapshot, DeclaredRetention current) {
        return recorded(snapshot).map(current::lostKeysOf).orElseGet(current::isImplied);
    }

    private static Optional<DeclaredRetention> recorded(BackupSnapshot snapshot) {
        List<String> values = BackupSnapshot.values(snapshot.tags(), TAG).toList();
        return values.isEmpty()
                ? Optional.empty()
                : Optional.of(new DeclaredRetention(values.stream()
                        .filter(value -> !value.equals(UNDECLARED))
                        .map(RetentionGrace::rule)
                        .toList()));
    }

    private static SortedMap<Period, Integer> rule(String text) {
        var rule = new TreeMap<Period, Integer>();
        for (String count : text.split(SEPARATOR, -1)) {
            for (Period period : Period.values()) {
                if (count.matches(period.text() + ":[0-9]{1,9}")) {
                    rule.put(period, Integer.parseInt(count.substring(count.indexOf(':') + 1)));
                }
            }
        }
        return rule;
    }
}
