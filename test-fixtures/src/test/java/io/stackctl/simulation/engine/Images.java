package io.stackctl.simulation.engine;

import io.stackctl.cluster.NodeId;
import io.stackctl.spec.ServiceSpec;
import java.time.Duration;

/** Derives a container's behavior from the name of its image. */
public final class Images {
    /** A command whose one argument replaces the image's name. */
    public static final String COMMAND = "behave";

    /** Longer than the monitor period of a {@code ServiceFile}. */
    static final Duration LATE_CRASH = Duration.ofSeconds(3);

    static final Duration LONG_JOB = Duration.ofSeconds(90);

    static final String FAILS_ON = "fails-on:";

    /** Followed by the only node that can get the image. */
    private static final String ONLY_ON = "only-on:";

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

    /** Returns the image name without its registry. */
    public static String name(String image) {
        return image.substring(image.indexOf('/') + 1);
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

    static boolean hangs(String image) {
        return image.startsWith("hanging");
    }

    public static boolean ends(String image) {
        return image.startsWith("batch") || image.startsWith("ending");
    }

    public static boolean good(String image) {
        return image.startsWith("good") || image.startsWith("batch");
    }
}
