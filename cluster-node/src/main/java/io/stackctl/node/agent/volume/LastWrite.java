package io.stackctl.node.agent.volume;

import io.stackctl.wire.retry.Deadline;
import java.io.IOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Optional;

/** Finds the newest modification time in a tree. The {@code du --time} of uutils reports only that of the top directory. */
final class LastWrite extends SimpleFileVisitor<Path> {
    private final Deadline deadline;
    private Instant newest = Instant.EPOCH;

    private LastWrite(Deadline deadline) {
        this.deadline = deadline;
    }

    /** Empty if the deadline passes first. */
    static Optional<Instant> in(Path directory, Deadline deadline) throws IOException {
        var visitor = new LastWrite(deadline);
        Files.walkFileTree(directory.resolve("."), visitor);
        return deadline.hasExpired() ? Optional.empty() : Optional.of(visitor.newest.truncatedTo(ChronoUnit.SECONDS));
    }

    @Override
    public FileVisitResult preVisitDirectory(Path directory, BasicFileAttributes attributes) {
        return visitFile(directory, attributes);
    }

    @Override
    public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
        Instant modified = attributes.lastModifiedTime().toInstant();
        if (modified.isAfter(newest)) {
            newest = modified;
        }
        return deadline.hasExpired() ? FileVisitResult.TERMINATE : FileVisitResult.CONTINUE;
    }

    /** A running service deletes files at any time. */
    @Override
    public FileVisitResult visitFileFailed(Path file, IOException failure) {
        return FileVisitResult.CONTINUE;
    }
}
