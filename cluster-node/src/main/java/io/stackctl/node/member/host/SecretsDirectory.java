package io.stackctl.node.member.host;

import io.stackctl.node.docker.mount.TmpfsMount;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the secrets tmpfs outside the run directory, which tasks mount to reach the daemon's sockets.
 *
 * <p>The tmpfs used to be {@code RUN_DIR/secrets}. That path remains as a symbolic link, which is dangling inside a
 * container. The engine resolves it for existing containers, and an earlier stackctl version finds its files through it
 * after a downgrade.
 */
public final class SecretsDirectory {
    private static final Logger LOG = LoggerFactory.getLogger(SecretsDirectory.class);

    /** The host's root directory, even for a daemon in a container, which shares the host's PID namespace. */
    private static final Path HOST_ROOT = Path.of("/proc/1/root");

    private final Path absoluteRunDirectory;
    private final Path link;
    private final Path parent;
    private final Path directory;

    public SecretsDirectory(Path runDirectory) {
        this.absoluteRunDirectory = runDirectory.toAbsolutePath().normalize();
        this.link = absoluteRunDirectory.resolve("secrets");
        this.parent = Path.of(absoluteRunDirectory + "-private");
        this.directory = parent.resolve("secrets");
    }

    /**
     * Returns the directory for the tmpfs, after moving any tmpfs that an earlier stackctl version mounted at the old
     * path.
     */
    public Path prepare() throws IOException {
        Files.createDirectories(absoluteRunDirectory);
        Files.createDirectories(directory);
        if (isVisibleOnHost(absoluteRunDirectory) && !isVisibleOnHost(parent)) {
            LOG.warn(
                    "the Docker Engine cannot see {}, so secrets stay in {}, where a task that mounts {} can read them; recreate the daemon's container with -v {}:{}:rshared",
                    parent,
                    link,
                    absoluteRunDirectory,
                    parent,
                    parent);
            if (Files.isSymbolicLink(link)) {
                Files.delete(link);
            }
            return link;
        }
        if (Files.isDirectory(link, LinkOption.NOFOLLOW_LINKS)) {
            move();
        }
        if (!Files.exists(link, LinkOption.NOFOLLOW_LINKS)) {
            Files.createSymbolicLink(link, directory);
        }
        return directory;
    }

    /**
     * Moves the tmpfs from the old path to the new one. Running containers keep their files, because the tmpfs stays
     * the same file system. Safe to repeat after a crash.
     */
    private void move() throws IOException {
        var tmpfs = new TmpfsMount();
        if (tmpfs.mounted(link)) {
            if (!Files.isSameFile(link, directory)) {
                tmpfs.bind(link, directory);
            }
            tmpfs.detach(link);
        }
        try {
            // Deleting the mount point also removes the tmpfs from running containers that mounted the run directory.
            Files.delete(link);
        } catch (IOException inUse) {
            LOG.warn(
                    "cannot remove {}; tasks that mount {} may still see secrets: {}",
                    link,
                    absoluteRunDirectory,
                    inUse.toString());
        }
    }

    /** Unmounts the tmpfs and returns the reason if it is still mounted. */
    public Optional<String> unmount() {
        var problem = SecretsTmpfs.unmount(directory);
        return problem.isPresent() || Files.isSymbolicLink(link) ? problem : SecretsTmpfs.unmount(link);
    }

    private static boolean isVisibleOnHost(Path path) {
        try {
            return Files.isSameFile(path, Path.of(HOST_ROOT + path.toRealPath().toString()));
        } catch (IOException absentOrForbidden) {
            return false;
        }
    }
}
