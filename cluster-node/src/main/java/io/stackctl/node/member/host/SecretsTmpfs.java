package io.stackctl.node.member.host;

import io.stackctl.node.docker.mount.TmpfsMount;
import io.stackctl.node.store.DurableFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Unmounts the tmpfs that holds the containers' secrets. It stays mounted across daemon restarts, and is unmounted when
 * the node leaves the cluster.
 */
final class SecretsTmpfs {
    private static final Logger LOG = LoggerFactory.getLogger(SecretsTmpfs.class);

    private SecretsTmpfs() {}

    /**
     * Unmounts the tmpfs. If a process keeps it busy, the files are deleted and the mount is detached lazily.
     *
     * @return the reason if it is still mounted
     */
    static Optional<String> unmount(Path directory) {
        var tmpfs = new TmpfsMount();
        try {
            if (!Files.exists(directory) || !tmpfs.mounted(directory)) {
                return Optional.empty();
            }
        } catch (IOException unreadable) {
            return Optional.of("cannot check " + directory + ": " + unreadable.getMessage());
        }
        try {
            tmpfs.unmount(directory);
            return Optional.empty();
        } catch (IOException busy) {
            var users = MountUsers.of(directory);
            LOG.warn(
                    "{} is in use{}; it will be released when no process uses it",
                    directory,
                    users.isEmpty() ? "" : " by " + users);
            return detach(tmpfs, directory, users);
        }
    }

    private static Optional<String> detach(TmpfsMount tmpfs, Path directory, String users) {
        try {
            DurableFiles.clear(directory);
            tmpfs.detach(directory);
            return Optional.empty();
        } catch (IOException failure) {
            return Optional.of(failure.getMessage() + (users.isEmpty() ? "" : "; in use by " + users));
        }
    }
}
