package io.stackctl.cli.client.training;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileTime;

/**
 * The place of an AOT cache, as {@code bin/lib/user-cache.sh} defines it.
 *
 * @param root the directory of all caches, which repeats the path of each installation below it
 */
record UserCache(Path root, Path file) {
    /** Replaces the cache atomically, because commands may be reading it. The launcher compares its time with that of Java. */
    void publish(Path trained, FileTime javaTime) throws IOException {
        var unfinished = Files.createTempFile(file.getParent(), "unfinished", ".aot");
        try {
            Files.copy(trained, unfinished, StandardCopyOption.REPLACE_EXISTING);
            // Java does not verify a cache's content, so one that a power failure has damaged would crash every
            // command.
            try (var channel = FileChannel.open(unfinished, StandardOpenOption.WRITE)) {
                channel.force(true);
            }
            Files.setLastModifiedTime(unfinished, javaTime);
            Files.move(unfinished, file, StandardCopyOption.ATOMIC_MOVE);
        } finally {
            Files.deleteIfExists(unfinished);
        }
    }

    /** Deletes the caches of this installation's earlier jars and Javas, and those of installations that are gone. */
    void removeOutdated() throws IOException {
        try (var files = Files.walk(root)) {
            for (var outdated : files.filter(this::isOutdated).toList()) {
                Files.deleteIfExists(outdated);
            }
        }
    }

    /** The claims of this installation stay, so that a user who alternates between two Javas does not train all the time. */
    private boolean isOutdated(Path other) {
        boolean isCache = other.toString().endsWith(".aot");
        if (!Files.isRegularFile(other) || !(isCache || other.toString().endsWith(".claim"))) {
            return false;
        }
        if (file.resolveSibling(other.getFileName()).equals(other)) {
            return isCache && !other.equals(file);
        }
        return Files.notExists(Path.of("/").resolve(root.relativize(other)).resolveSibling("jars"));
    }
}
