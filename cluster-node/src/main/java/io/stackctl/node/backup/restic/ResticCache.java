package io.stackctl.node.backup.restic;

import io.stackctl.node.io.ChildProcess;
import io.stackctl.node.io.DiskUsage;
import io.stackctl.wire.proto.ResticAccess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The cache of one restic command. Without one, restic sends a request for each directory of each snapshot. Its contents are encrypted. */
final class ResticCache implements AutoCloseable {
    /** These read no file twice. */
    private static final Set<String> SIMPLE_COMMANDS = Set.of("cat", "forget", "init", "key", "snapshots", "unlock");

    /** Deletes a directory when stdin closes, which also happens if the daemon is killed. */
    private static final String CLEANUP_SCRIPT = "trap '' HUP INT TERM; read -r line; exec rm -rf -- \"$0\"";

    private static final ResticCache NONE = new ResticCache("--no-cache", Optional.empty());
    private static final Logger LOG = LoggerFactory.getLogger(ResticCache.class);

    private final String option;
    private final Optional<ChildProcess> cleanup;

    private ResticCache(String option, Optional<ChildProcess> cleanup) {
        this.option = option;
        this.cleanup = cleanup;
    }

    /** Without a {@code persistent} directory the cache starts empty, so it cannot hide damage in the repository. */
    static ResticCache open(ResticAccess access, String command, Optional<Path> persistent) {
        if (AccessRules.isDirectory(access)) {
            return NONE;
        }
        if (persistent.isPresent()) {
            return new ResticCache("--cache-dir=" + persistent.get(), Optional.empty());
        }
        try {
            Path parent = temporaryDirectory();
            if (SIMPLE_COMMANDS.contains(command) || DiskUsage.of(parent).low()) {
                return NONE;
            }
            String directory =
                    Files.createTempDirectory(parent, "stackctl-restic-").toString();
            return new ResticCache(
                    "--cache-dir=" + directory,
                    Optional.of(ChildProcess.start(List.of("sh", "-c", CLEANUP_SCRIPT, directory))));
        } catch (IOException failure) {
            LOG.warn("running restic without a cache: {}", failure.toString());
            return NONE;
        }
    }

    /** Prefers /var/tmp, because /tmp is often in memory. */
    private static Path temporaryDirectory() {
        Path preferred = Path.of(System.getenv().getOrDefault("TMPDIR", "/var/tmp"));
        return preferred.isAbsolute() && Files.isWritable(preferred) ? preferred : Path.of("/tmp");
    }

    String option() {
        return option;
    }

    @Override
    public void close() throws IOException {
        if (cleanup.isEmpty()) {
            return;
        }
        cleanup.get().input().close();
        try {
            var _ = cleanup.get().join();
        } catch (IOException failure) {
            // The script keeps running, and the result of the restic command still holds.
            LOG.warn("restic's cache is not deleted yet: {}", failure.getMessage());
        }
    }
}
