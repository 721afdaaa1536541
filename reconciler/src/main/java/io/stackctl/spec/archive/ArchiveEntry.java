package io.stackctl.spec.archive;

/**
 * One item of an archive. There is no entry for devices, pipes or sockets, and no entry has an owner or a timestamp.
 */
public sealed interface ArchiveEntry {
    /** The path of the bind-mounted file or directory itself. */
    String ROOT = ".";

    /** {@link #ROOT}, or a path below it that starts with {@code ./}. */
    String path();

    record Directory(String path, int mode) implements ArchiveEntry {}

    /** A regular file. {@code digest} is the SHA-256 of its content in lower-case hex. */
    record Regular(String path, int mode, int size, String digest) implements ArchiveEntry {}

    /** A symbolic link. */
    record Link(String path, String target) implements ArchiveEntry {
        /**
         * Whether the link resolves within the archive. {@code ..} is accepted only at the start of the target: after a name, which may
         * be another link, it could lead anywhere.
         */
        public boolean staysInside() {
            long depth = path.chars().filter(c -> c == '/').count() - 1;
            boolean descended = false;
            for (var part : target.split("/", -1)) {
                if (!part.equals("..")) {
                    descended |= !part.isEmpty() && !part.equals(".");
                } else if (descended || --depth < 0) {
                    return false;
                }
            }
            return depth >= 0 && !target.isEmpty() && !target.startsWith("/");
        }
    }
}
