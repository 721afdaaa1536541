package io.stackctl.simulation.engine;

import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.reason.TaskError;
import io.stackctl.spec.ServiceSpec;
import java.time.Duration;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Derives a container's behavior from the name of its image. */
public final class Images {
    /** A command whose one argument replaces the image's name. */
    public static final String COMMAND = "behave";

    /** Longer than the monitor period of a {@code ServiceFile}. */
    static final Duration LATE_CRASH = Duration.ofSeconds(3);

    static final Duration LONG_JOB = Duration.ofSeconds(90);

    /** Longer than a monitor period, and shorter than the agent's wait for a port. */
    public static final Duration LATE_LISTEN = Duration.ofSeconds(12);

    static final String FAILS_ON = "fails-on:";

    /** Followed by the only node that can get the image. */
    private static final String ONLY_ON = "only-on:";

    /** Followed by port numbers, separated by dots. A number may have the prefix {@link #LOOPBACK}, {@link #IPV6_ONLY} or {@link #ON_DEMAND}. */
    public static final String LISTENS_ON = "listens-on:";

    public static final String LOOPBACK = "loopback";

    /** Marks a port that accepts only IPv6, which no simulated client uses. */
    public static final String IPV6_ONLY = "ipv6only";

    /** Marks a port that someone opens after {@link #DEMAND_DELAY}. */
    public static final String ON_DEMAND = "demand";

    public static final Duration DEMAND_DELAY = Duration.ofSeconds(50);

    /** Followed by the code with which the program exits during its start. */
    public static final String EXITS_WITH = "broken-exit:";

    public static final String OUT_OF_MEMORY = "broken-memory";
    public static final String FAILS_CHECK = "broken-health";
    public static final String NOT_IN_REGISTRY = "missing-from-registry";

    /** A program that refuses to start once a migration with a higher tag has completed in its stack. */
    public static final String STRICT = "strict";

    /** Like {@link #STRICT}, but it notices only just after it has become ready. */
    public static final String STRICT_LATE = "strict-late";

    /** The path at which a program {@linkplain #writes writes}. */
    public static final String DATA = "/data";

    /** In the name of an image that has a {@code VOLUME} at {@link #DATA}. */
    public static final String WITH_VOLUME = "-with-volume";

    /** When a program writes its one file. */
    public enum Writes {
        AT_START,
        LATER,
        AT_STOP,
        NEVER;

        /** The part of an image's name that selects this. */
        public String marker() {
            return "-writes-" + name().toLowerCase(Locale.ROOT);
        }
    }

    private static final int KILLED = 137;
    private static final Set<Integer> USUAL_PORTS = Set.of(80);

    private Images() {}

    /** The name that decides how containers of the spec behave. */
    public static String behavior(ServiceSpec spec) {
        var arguments = spec.container().command().arguments();
        return arguments.size() == 2 && arguments.getFirst().equals(COMMAND)
                ? arguments.getLast()
                : name(spec.container().image());
    }

    /** As {@link #behavior(ServiceSpec)}, but {@code fails-on:NODE} is broken on that node and good on the others. */
    static String behavior(ServiceSpec spec, NodeId node) {
        String name = behavior(spec);
        if (name.startsWith(ONLY_ON)) {
            return name.equals(ONLY_ON + node.value()) ? "good" : "missing";
        }
        if (!name.startsWith(FAILS_ON)) {
            return name;
        }
        return name.equals(FAILS_ON + node.value()) ? "broken" : "good";
    }

    /** The number that ends the name; 0 if there is none. */
    static int tag(String image) {
        String tag = image.substring(image.lastIndexOf(':') + 1);
        return tag.matches("\\d{1,9}") ? Integer.parseInt(tag) : 0;
    }

    /** Returns the image name without its registry. */
    public static String name(String image) {
        return image.substring(image.indexOf('/') + 1);
    }

    /** The ports on which the program listens once it has started. */
    public static Set<Integer> ports(String image) {
        return image.startsWith(LISTENS_ON) ? ports(image, "") : USUAL_PORTS;
    }

    /** The ports that have the prefix in the image's name. */
    static Set<Integer> ports(String image, String prefix) {
        String listed = image.startsWith(LISTENS_ON) ? image.substring(LISTENS_ON.length()) : "";
        return Stream.of(listed.split("\\.", -1))
                .filter(port -> port.matches(prefix + "\\d+"))
                .map(port -> port.substring(prefix.length()))
                .map(Integer::valueOf)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** The error that an agent reports with the failure. For most behaviors, it reports only the phase. */
    static Optional<TaskError> error(String behavior) {
        if (behavior.startsWith(EXITS_WITH)) {
            return Optional.of(new TaskError.Exited(Integer.parseInt(behavior.substring(EXITS_WITH.length())), ""));
        }
        return switch (behavior) {
            case OUT_OF_MEMORY -> Optional.of(new TaskError.Exited(KILLED, "the container ran out of memory"));
            case FAILS_CHECK -> Optional.of(new TaskError.StoppedUnhealthy(KILLED, "connection refused"));
            case NOT_IN_REGISTRY -> Optional.of(new TaskError.Other("No such image"));
            default -> Optional.empty();
        };
    }

    /** Whether the program starts and keeps running on every node. */
    public static boolean keepsRunning(String image) {
        return image.startsWith("good") || image.startsWith(LISTENS_ON) || listensLate(image);
    }

    /** Whether every container fails, sooner or later. */
    public static boolean alwaysFails(String image) {
        return exitsAtOnce(image) || failsAtStart(image) || crashes(image) || crashesLate(image);
    }

    public static boolean listensLate(String image) {
        return image.startsWith("listens-late");
    }

    /** Whether the process is gone before the agent first checks its ports, and before the engine reports the exit. */
    static boolean exitsAtOnce(String image) {
        return image.startsWith("exits-at-once");
    }

    /** Empty if the files of the program are not simulated. */
    static Optional<Writes> writes(String image) {
        return image.contains("-writes-")
                ? Stream.of(Writes.values())
                        .filter(moment -> image.contains(moment.marker()))
                        .findFirst()
                : Optional.empty();
    }

    static boolean hasVolume(String image) {
        return image.contains(WITH_VOLUME);
    }

    static boolean rejects(String image) {
        return image.startsWith("missing");
    }

    public static boolean failsAtStart(String image) {
        return image.startsWith("broken");
    }

    public static boolean crashes(String image) {
        return image.startsWith("crashing");
    }

    /** Whether every container crashes after {@link #LATE_CRASH}. */
    public static boolean crashesLate(String image) {
        return image.startsWith("late");
    }

    static boolean startsSlowly(String image) {
        return image.startsWith("slow");
    }

    /** Whether every container exits successfully, after more than any monitor period of an edited service. */
    static boolean recycles(String image) {
        return image.startsWith("worker");
    }

    /** Whether a container needs {@link #LONG_JOB} to stop, whatever its grace period. */
    public static boolean stopsSlowly(String image) {
        return image.startsWith("good-long-job");
    }

    /** Whether a container needs {@link #LONG_JOB} to complete. */
    static boolean completesSlowly(String image) {
        return image.startsWith("batch-long");
    }

    public static boolean hangs(String image) {
        return image.startsWith("hanging");
    }

    public static boolean ends(String image) {
        return image.startsWith("batch") || image.startsWith("ending");
    }

    public static boolean good(String image) {
        return image.startsWith("good") || image.startsWith("batch");
    }

    /** Whether every container exits successfully before it is reported as running. */
    static boolean quits(String image) {
        return image.startsWith("quits");
    }
}
