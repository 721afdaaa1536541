package io.stackctl.cluster.reason;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Finds the output of health checks and lifecycle hooks in any message that quotes a task's error, including stored ones. */
final class ProbeOutput {
    /** Where a quoted health check failure begins. A bare "unhealthy" may be the name of a service or an image. */
    private static final Pattern PROBE_FAILURE =
            Pattern.compile("dockerexec: unhealthy container|(?<= failed to start: )unhealthy: ");

    /** The words that precede a lifecycle hook's output. Agents of every version report this error only as text. */
    private static final Pattern HOOK_FAILURE =
            Pattern.compile("(?:pre_start|post_start|pre_stop) hook \\d+ exited with code -?\\d+(?=: )");

    private ProbeOutput() {}

    static String withoutProbeOutput(String text) {
        Matcher failure = PROBE_FAILURE.matcher(text);
        return failure.find() ? text.substring(0, failure.start()) + "unhealthy" : text;
    }

    static String withoutHookOutput(String text) {
        Matcher failure = HOOK_FAILURE.matcher(text);
        return failure.find() ? text.substring(0, failure.end()) : text;
    }
}
