package io.stackctl.node.supervision;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The daemon's log file on a host without systemd: private, and bounded in size. It is the standard error of the process, so that it also
 * gets what the JVM prints. That descriptor cannot be reopened, so rotation copies and truncates the file.
 */
public record LogFile(Path path, long maxBytes) {
    private static final Logger LOG = LoggerFactory.getLogger(LogFile.class);

    /** The name that the CLI and the Debian package use. A file with another name is the operator's to manage. */
    private static final String NAME = "stackd.log";

    private static final long MAX_BYTES = 10 << 20;
    private static final int MAX_ROTATED_FILES = 3;
    private static final Duration CHECK_INTERVAL = Duration.ofSeconds(10);
    private static final Pattern FLAGS = Pattern.compile("(?m)^flags:\\s+([0-7]+)$");
    private static final int OCTAL = 8;
    private static final int O_APPEND = 0x400;

    /**
     * Returns the log file, or empty unless the process appends its standard error to a regular file named {@code
     * stackd.log}. Without O_APPEND, truncation would leave a hole.
     *
     * @param process the process's directory in /proc
     */
    public static Optional<LogFile> of(Path process) {
        try {
            var target = process.resolve("fd/2").toRealPath();
            var flags = FLAGS.matcher(Files.readString(process.resolve("fdinfo/2")));
            boolean appends = flags.find() && (Long.parseLong(flags.group(1), OCTAL) & O_APPEND) != 0;
            return appends && target.endsWith(NAME) && Files.isRegularFile(target)
                    ? Optional.of(new LogFile(target, MAX_BYTES))
                    : Optional.empty();
        } catch (IOException notAFile) {
            return Optional.empty();
        }
    }

    /** Maintains the file until the process exits. */
    public void start() {
        Thread.ofVirtual().name("log-rotation").start(() -> {
            try {
                boolean working = true;
                while (true) {
                    working = tryToMaintain(working);
                    TimeUnit.NANOSECONDS.sleep(CHECK_INTERVAL.toNanos());
                }
            } catch (InterruptedException _) {
                // The daemon is stopping.
            }
        });
    }

    private boolean tryToMaintain(boolean warn) {
        try {
            maintain();
            return true;
        } catch (IOException failure) {
            if (warn) {
                LOG.warn("cannot rotate {}: {}", path, failure.toString());
            }
            return false;
        }
    }

    void maintain() throws IOException {
        Files.setPosixFilePermissions(path, PosixFilePermissions.fromString("rw-------"));
        if (Files.size(path) < maxBytes) {
            return;
        }
        // Copied first, so that a full disk does not cause the older files to be lost. The copy gets the permissions of
        // the original.
        Files.copy(path, rotatedFile(0), StandardCopyOption.REPLACE_EXISTING);
        try (var file = FileChannel.open(path, StandardOpenOption.WRITE)) {
            file.truncate(0);
        }
        for (int age = MAX_ROTATED_FILES - 1; age >= 0; age--) {
            if (Files.exists(rotatedFile(age))) {
                Files.move(rotatedFile(age), rotatedFile(age + 1), StandardCopyOption.REPLACE_EXISTING);
            }
        }
    }

    private Path rotatedFile(int age) {
        return path.resolveSibling(path.getFileName() + "." + age);
    }
}
