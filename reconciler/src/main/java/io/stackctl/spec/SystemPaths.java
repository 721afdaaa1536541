package io.stackctl.spec;

import java.util.List;
import java.util.regex.Pattern;

/** The one table of the paths that mean the same on every Linux system. Any other path may hold data. */
public final class SystemPaths {
    /** What a path is for. The first kind that matches counts. */
    public enum Kind {
        /** The engine's socket, or a directory that contains it. */
        ENGINE_SOCKET("/|/var|(/var)?/run|.*/(docker|podman)\\.sock"),
        DEVICE("/dev(/.*)?"),
        /** Describes whichever node reads it. Files commonly bind these without {@code :ro}. */
        SYSTEM(
                "/(proc|sys|lib/modules|usr/share/zoneinfo|var/lib/docker/containers"
                        + "|etc/(localtime|timezone|machine-id|ssl/certs|hosts|hostname|resolv\\.conf|os-release|passwd|group|shadow))(/.*)?"),
        /** Sockets and PID files, which mean nothing once their process has ended. */
        RUNTIME("(/var)?/run/.*|.*\\.sock"),
        TEMPORARY("/tmp(/.*)?"),
        /** Caches and logs, which are worth keeping but not worth waiting for. */
        SCRATCH("/var/(cache|log)(/.*)?"),
        OTHER(".*");

        private final Pattern paths;

        Kind(String paths) {
            this.paths = Pattern.compile(paths, Pattern.DOTALL);
        }
    }

    private static final List<Kind> KINDS = List.of(Kind.values());

    /** The directories that a host has before any service runs there, and those of its own programs and settings. */
    private static final Pattern OF_HOST = Pattern.compile(
            "/|/(etc|usr|var|var/lib|home|mnt|media)"
                    + "|/(proc|sys|dev|run|tmp|boot|bin|sbin|lib|lib64|var/(run|log|tmp|lib/(docker|containerd|dbus))"
                    + "|usr/(bin|sbin|lib|lib64|src|local/bin|share/(zoneinfo|fonts|ca-certificates))"
                    + "|etc/(localtime|timezone|hosts|hostname|passwd|group|shadow|machine-id|os-release|ssl|pki|docker))(/.*)?");

    private SystemPaths() {}

    public static Kind kind(String path) {
        String normalized = AnonymousVolumes.normalizePath(path);
        for (Kind kind : KINDS) {
            if (kind.paths.matcher(normalized).matches()) {
                return kind;
            }
        }
        return Kind.OTHER;
    }

    /** Whether files at this path end with their task, or else are caches or logs. */
    public static boolean isTemporary(String path) {
        return lastsForOneTask(path) || kind(path) == Kind.SCRATCH;
    }

    /** Whether the path is {@code /tmp}, {@code /run} or {@code /var/run}, or is below one of them. */
    public static boolean lastsForOneTask(String path) {
        return switch (kind(path)) {
            case TEMPORARY, RUNTIME -> true;
            case ENGINE_SOCKET -> !List.of("/", "/var").contains(AnonymousVolumes.normalizePath(path));
            case DEVICE, SYSTEM, SCRATCH, OTHER -> false;
        };
    }

    /** Whether every node has this path by itself, so that a project that binds it means the node's own. */
    public static boolean belongsToHost(String path) {
        return OF_HOST.matcher(path).matches();
    }
}
