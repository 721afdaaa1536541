package io.stackctl.node.control.containment;

import io.stackctl.node.metrics.Activity;
import java.time.Instant;
import java.time.InstantSource;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Counts the bugs that a manager has caught and survived, and logs them without flooding the log when one repeats. */
final class BugLog {
    private static final Logger LOG = LoggerFactory.getLogger(BugLog.class);

    private final InstantSource clock;
    private final Map<Activity, Long> counts = new EnumMap<>(Activity.class);
    private final Set<String> logged = new HashSet<>();
    private Instant intervalEnd = Instant.MIN;

    BugLog(InstantSource clock) {
        this.clock = clock;
        for (var activity : Activity.values()) {
            counts.put(activity, 0L);
        }
    }

    synchronized void record(Activity activity, String subject, Bug bug) {
        counts.merge(activity, 1L, Long::sum);
        var now = clock.instant();
        if (now.isAfter(intervalEnd)) {
            logged.clear();
            intervalEnd = now.plus(ContainmentLimits.LOG_INTERVAL);
        }
        var line = "internal error while " + activity.description() + " (" + subject + "): " + bug.cause();
        if (logged.size() < ContainmentLimits.MAX_LOGGED_BUGS && logged.add(line)) {
            LOG.error("{}", line, bug.trace());
        }
    }

    synchronized Map<Activity, Long> counts() {
        return Map.copyOf(counts);
    }
}
