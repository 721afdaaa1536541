package io.stackctl.cli.commands.stack;

import io.stackctl.cli.framework.CacheDirectory;
import io.stackctl.cli.framework.CommandContext;
import io.stackctl.cli.framework.CommandException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;

/**
 * Remembers on this computer the deploys that failed without changing anything, for the rollback of {@code deploy || rollback}. The
 * leader does not know those that did not reach it, or that an earlier leader refused. Each is an empty file with the time of the failure.
 * No method fails, because the command's own result matters more.
 */
record FailedDeploys(CommandContext context) {
    private static final Duration REMEMBERED_FOR = Duration.ofMinutes(30);

    void remember(String stack) {
        file(stack).ifPresent(this::write);
    }

    /** For a deploy that could not read its stack's name. It stands for any stack, but only in the working directory. */
    void rememberUnnamed() {
        remember(workingDirectory());
    }

    void forget(String stack) {
        for (Path file : files(stack)) {
            try {
                Files.deleteIfExists(file);
            } catch (IOException _) {
                // It is older than the new revision, and so has no effect.
            }
        }
    }

    /** Whether a deploy of the stack has failed recently, and after the time of its current revision. */
    boolean hasOneSince(String stack, Instant revision) {
        return files(stack).stream().flatMap(file -> recentTime(file).stream()).anyMatch(revision::isBefore);
    }

    private List<Path> files(String stack) {
        return Stream.of(stack, workingDirectory())
                .flatMap(key -> file(key).stream())
                .toList();
    }

    private static String workingDirectory() {
        return Path.of("").toAbsolutePath().toString();
    }

    private Optional<Path> file(String key) {
        try {
            var name = UUID.nameUUIDFromBytes((context.hosts() + " " + key).getBytes(StandardCharsets.UTF_8));
            return CacheDirectory.of(context.environment())
                    .map(cache -> cache.resolve("failed-deploys", name.toString()));
        } catch (CommandException _) {
            return Optional.empty();
        }
    }

    private Optional<Instant> recentTime(Path file) {
        try {
            return Optional.of(Files.getLastModifiedTime(file).toInstant())
                    .filter(time -> context.clock().instant().isBefore(time.plus(REMEMBERED_FOR)));
        } catch (IOException _) {
            return Optional.empty();
        }
    }

    /** Also deletes the expired files. */
    private void write(Path file) {
        try (DirectoryStream<Path> others =
                Files.newDirectoryStream(Files.createDirectories(file.resolveSibling("")))) {
            Files.setLastModifiedTime(
                    Files.write(file, new byte[0]),
                    FileTime.from(context.clock().instant()));
            for (Path other : others) {
                if (recentTime(other).isEmpty()) {
                    Files.deleteIfExists(other);
                }
            }
        } catch (IOException _) {
            // Only the leader may know of this failure.
        }
    }
}
