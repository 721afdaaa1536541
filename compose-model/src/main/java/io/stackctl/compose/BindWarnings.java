package io.stackctl.compose;

import io.stackctl.diagnostic.Code;
import io.stackctl.yaml.Span;

/** Reports bind mounts that work with {@code docker compose} but whose source path may not exist on the nodes. */
final class BindWarnings {
    private BindWarnings() {}

    /**
     * Checks one bind mount. An absolute source needs no message, because a deploy looks for it on the nodes.
     *
     * @param source as written, after interpolation
     */
    static void check(String source, Span span, Context context) {
        if (context.dialect() == ComposeDialect.DOCKER_STACK
                || context.dialect() == ComposeDialect.PROJECT
                || PathNames.isAbsoluteOnWindows(source)) {
            return;
        }
        if (!PathNames.isAbsolute(source)) {
            context.warn(
                    span,
                    Code.LOCAL_BIND,
                    "`" + source + "` is a path on this host, but the mount uses the node's file system",
                    "deploy with `--project` to send it to the nodes");
        }
    }
}
