package io.stackctl.spec;

import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * How a volume is kept ready on another node. It is stored in a service label, so that changing it replaces no task. The
 * label has the form {@code interval=30s; failover=auto; max_age=300s; wait=30s; lease=true}.
 *
 * @param maxAge the age beyond which a copy is stale, and is not promoted automatically
 * @param nodeWait how long a node must be out of contact before it is replaced
 * @param lease whether writers must have stopped before their successors start
 */
public record StandbyPolicy(Duration interval, boolean automatic, Duration maxAge, Duration nodeWait, boolean lease) {

    /** The prefix of the service label. It is followed by the volume's path in the container. */
    public static final String LABEL = "io.stackctl.standby.";

    /** Marks a service that has no policy itself, but writes a volume that fails over with another service's. */
    public static final String WRITER_LABEL = "io.stackctl.standby-writer";

    private static final Duration DEFAULT_INTERVAL = Duration.ofMinutes(1);
    private static final Duration DEFAULT_MAX_AGE = Duration.ofMinutes(5);
    private static final Duration DEFAULT_WAIT = Duration.ofSeconds(30);
    private static final Duration MIN_INTERVAL = Duration.ofSeconds(5);
    private static final Duration MAX_INTERVAL = Duration.ofDays(7);
    private static final Pattern SECONDS = Pattern.compile("([0-9]{1,9})s");

    /**
     * Checks the limits.
     *
     * @throws IllegalArgumentException with a message for the user
     */
    public StandbyPolicy {
        if (interval.compareTo(MIN_INTERVAL) < 0 || interval.compareTo(MAX_INTERVAL) > 0) {
            throw new IllegalArgumentException(
                    "interval must be from " + MIN_INTERVAL.toSeconds() + "s to " + MAX_INTERVAL.toHours() + "h");
        }
        if (maxAge.compareTo(interval) <= 0) {
            throw new IllegalArgumentException(
                    "max_age must be longer than the interval of " + interval.toSeconds() + "s");
        }
    }

    /** The values of the policy labels, by path in the container. */
    public static SortedMap<String, String> byTarget(SortedMap<String, String> labels) {
        var found = new TreeMap<String, String>();
        policyLabels(labels).forEach((key, value) -> found.put(key.substring(LABEL.length()), value));
        return found;
    }

    public static boolean isDeclaredIn(SortedMap<String, String> labels) {
        return !policyLabels(labels).isEmpty();
    }

    private static SortedMap<String, String> policyLabels(SortedMap<String, String> labels) {
        return labels.subMap(LABEL, LABEL + Character.MAX_VALUE);
    }

    /** The policy of a mount. Empty also if its label is invalid, which a manager of an earlier version accepted. */
    public static Optional<StandbyPolicy> at(Map<String, String> labels, String target) {
        try {
            return Optional.ofNullable(labels.get(LABEL + target)).map(StandbyPolicy::parse);
        } catch (IllegalArgumentException _) {
            return Optional.empty();
        }
    }

    /**
     * Reads a label.
     *
     * @throws IllegalArgumentException with a message for the user
     */
    public static StandbyPolicy parse(String text) {
        var options = new TreeMap<String, String>();
        for (String option : text.split(";", -1)) {
            String[] pair = option.strip().split("=", 2);
            if (pair.length != 2 || options.put(pair[0], pair[1]) != null) {
                throw new IllegalArgumentException("expected unique KEY=VALUE options, separated by semicolons");
            }
        }
        return of(options);
    }

    /**
     * Fills in the defaults of absent options.
     *
     * @throws IllegalArgumentException with a message for the user
     */
    public static StandbyPolicy of(Map<String, String> options) {
        var unread = new TreeMap<>(options);
        Duration interval = takeDuration(unread, "interval", DEFAULT_INTERVAL);
        var policy = new StandbyPolicy(
                interval,
                takeAlternative(unread, "failover", "manual", "auto"),
                takeDuration(unread, "max_age", Collections.max(List.of(DEFAULT_MAX_AGE, interval.multipliedBy(3)))),
                takeDuration(unread, "wait", DEFAULT_WAIT),
                !takeAlternative(unread, "lease", "true", "false"));
        if (!unread.isEmpty()) {
            throw new IllegalArgumentException("unknown option " + unread.firstKey());
        }
        return policy;
    }

    private static Duration takeDuration(Map<String, String> options, String key, Duration fallback) {
        String text = options.remove(key);
        if (text == null) {
            return fallback;
        }
        Matcher seconds = SECONDS.matcher(text);
        if (!seconds.matches()) {
            throw new IllegalArgumentException(key + " must be a whole, non-negative number of seconds, such as 30s");
        }
        return Duration.ofSeconds(Long.parseLong(seconds.group(1)));
    }

    private static boolean takeAlternative(Map<String, String> options, String key, String usual, String alternative) {
        String text = options.remove(key);
        if (text != null && !text.equals(usual) && !text.equals(alternative)) {
            throw new IllegalArgumentException(key + " must be " + usual + " or " + alternative);
        }
        return alternative.equals(text);
    }

    /** The form that {@link #parse} reads. */
    public String text() {
        return "interval=" + interval.toSeconds() + "s; failover=" + (automatic ? "auto" : "manual") + "; max_age="
                + maxAge.toSeconds() + "s; wait=" + nodeWait.toSeconds() + "s; lease=" + lease;
    }

    /** The policy of volumes that fail over together: for each setting, the value that risks less data. */
    public StandbyPolicy combine(StandbyPolicy other) {
        return new StandbyPolicy(
                Collections.min(List.of(interval, other.interval)),
                automatic && other.automatic,
                Collections.min(List.of(maxAge, other.maxAge)),
                Collections.max(List.of(nodeWait, other.nodeWait)),
                lease || other.lease);
    }
}
