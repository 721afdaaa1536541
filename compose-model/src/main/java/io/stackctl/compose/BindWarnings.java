package io.stackctl.compose;

import io.stackctl.diagnostic.Code;
import io.stackctl.yaml.Span;
import java.util.List;

/** Reports bind mounts that work with {@code docker compose} but whose source path may not exist on the nodes. */
final class BindWarnings {
    /** System directories of the host. Mounting them is assumed to be deliberate, so it causes no warning. */
    private static final List<String> SYSTEM_DIRECTORIES = List.of(
            "/boot",
            "/dev",
            "/etc",
            "/lib",
            "/proc",
            "/run",
            "/sys",
            "/usr",
            "/var/lib/docker",
            "/var/log",
            "/var/run");

    private BindWarnings() {}

    /**
     * Checks one bind mount.
     *
     * @param source as written, after interpolation
     * @param shortSyntax whether Compose would create a missing source
     */
    static void check(String source, boolean shortSyntax, Span span, Context context) {
        if (context.reading() == Reading.DOCKER_STACK
                || context.reading() == Reading.PROJECT
                || PathNames.isAbsoluteOnWindows(source)) {
            return;
        }
        if (!PathNames.isAbsolute(source)) {
            context.warn(
                    span,
                    Code.LOCAL_BIND,
                    "`" + source + "` is a path on this host, but the mount uses the node's file system",
                    "deploy with `--project` to send it to the nodes");
        } else if (shortSyntax && !isSystem(PathNames.clean(source))) {
            context.warn(
                    span,
                    Code.BIND_NOT_CREATED,
                    "`" + source + "` must exist on the node; unlike docker compose, a stack does not create it",
                    "deploy with `--project`, or set `bind.create_host_path: true`");
        }
    }

    private static boolean isSystem(String path) {
        return path.equals("/") || SYSTEM_DIRECTORIES.stream().anyMatch(root -> (path + "/").startsWith(root + "/"));
    }
}
