package io.stackctl.node.docker.mount;

import io.stackctl.node.store.DurableFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * A path that always refers to the daemon's current Docker API socket, even inside running containers.
 *
 * <p>A bind mount of a socket refers to its inode, and each daemon process creates a new one. So each process mounts
 * its socket on top of this path, and containers that bind the path with {@code rslave} receive that mount too. Nothing
 * is mounted until a task needs the socket.
 */
public final class SocketMount {
    private final Path socket;
    private final Path directory;
    private final Path path;

    /** {@code socket} is where the daemon serves the Docker API. */
    public SocketMount(Path socket) {
        this.socket = socket;
        this.directory = socket.resolveSibling("tasks");
        this.path = directory.resolve("docker.sock");
    }

    /** The source for containers' bind mounts. */
    public Path path() {
        return path;
    }

    /** Connects the containers of an earlier daemon process to this one's socket. */
    public synchronized void resume() throws IOException {
        if (isMounted()) {
            publish();
        }
    }

    /** Makes {@link #path} refer to the current socket. Idempotent. */
    public synchronized void publish() throws IOException {
        if (!isMounted()) {
            // Removes files left by an interrupted attempt, or from before a reboot if the run directory is on a disk.
            remove();
            Files.createDirectories(directory);
            Files.createFile(path);
        } else if (Files.isSameFile(path, socket)) {
            return;
        } else if (!Files.exists(companionFile(path, ".used"))) {
            // No container was started from the top mount. Dropping it keeps a crash loop from piling up mounts.
            var unused = companionFile(path, ".sock");
            unmount(path);
            Files.deleteIfExists(unused);
        }
        mountCurrentSocket();
    }

    /** Records that a container starts from the current mount, which must then stay for as long as the node runs. */
    public synchronized void retain() throws IOException {
        publish();
        Files.write(companionFile(path, ".used"), new byte[0]);
    }

    private void mountCurrentSocket() throws IOException {
        // The kernel cannot mount on top of a deleted file, and the daemon deletes its socket when it stops, so mount a
        // hard link to the socket instead.
        var link = companionFile(socket, ".sock");
        if (!Files.exists(link)) {
            Files.createLink(link, socket);
        }
        // Binding from a private mount gives the new mount its own peer group. Otherwise every later mount would also
        // propagate to each earlier link.
        MountCommand.require("mount", "--bind", link.toString(), link.toString());
        try {
            MountCommand.require("mount", "--make-private", link.toString());
            MountCommand.require("mount", "--bind", "--make-shared", link.toString(), path.toString());
        } finally {
            unmount(link);
        }
    }

    /**
     * Removes all mounts and files. Containers that still have the socket mounted lose access when the daemon restarts.
     */
    public synchronized void remove() throws IOException {
        if (!Files.exists(directory)) {
            return;
        }
        while (isMounted()) {
            unmount(path);
        }
        try (var files = Files.list(directory)) {
            // A link is still mounted if the daemon was killed in mountCurrentSocket. For the other files this fails
            // harmlessly.
            for (var file : files.toList()) {
                var _ = MountCommand.run("umount", "-l", file.toString());
            }
        }
        DurableFiles.remove(directory);
    }

    /** The mount point is an empty regular file, so anything else there is a mounted socket. */
    private boolean isMounted() {
        return Files.exists(path) && !Files.isRegularFile(path);
    }

    /**
     * Returns the path of a file that belongs to a socket, named after the socket's inode number. The socket's hard
     * link keeps that number from being reused.
     */
    private Path companionFile(Path socketFile, String suffix) throws IOException {
        return directory.resolve(Files.getAttribute(socketFile, "unix:ino") + suffix);
    }

    private static void unmount(Path file) throws IOException {
        MountCommand.require("umount", "-l", file.toString());
    }
}
