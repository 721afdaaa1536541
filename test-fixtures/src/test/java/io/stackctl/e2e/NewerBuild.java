package io.stackctl.e2e;

import io.stackctl.node.store.LogFormat;
import java.util.Map;

/** Makes this build's daemon act as a later version, which supports one more log format. */
final class NewerBuild {
    private static final String OPTIONS = "STACKD_JAVA_OPTIONS";

    static final Map<String, String> ENVIRONMENT = Map.of(
            OPTIONS, System.getenv().getOrDefault(OPTIONS, "") + " -Dstackctl.log-format=" + (LogFormat.HIGHEST + 1));

    /** What the leader logs when the cluster starts to write that format. */
    static final String RAISED = "all managers support a newer log format";

    private NewerBuild() {}
}
