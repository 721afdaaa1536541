package io.stackctl.cli.image;

import io.stackctl.cli.framework.CacheDirectory;
import io.stackctl.wire.ImageConfig;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;

/**
 * Remembers what an engine reveals only in an export: the digest of an image's config in the containerd image store, and which file
 * holds which layer. Every key is a digest of the content too, so no entry can become outdated. Without a usable file, images are
 * simply exported again.
 */
final class DigestCache {
    private static final int MAX_ENTRIES = 2000;

    private final Optional<Path> file;

    /** Oldest first. */
    private final SequencedMap<String, String> entries = new LinkedHashMap<>();

    DigestCache(Map<String, String> environment) {
        this.file = CacheDirectory.of(environment).map(directory -> directory.resolve("image-digests"));
        file.ifPresent(this::read);
    }

    private void read(Path path) {
        try {
            for (var line : Files.readAllLines(path)) {
                var fields = line.split(" ", -1);
                if (fields.length == 2 && ImageConfig.isDigest(fields[0]) && ImageConfig.isDigest(fields[1])) {
                    entries.put(fields[0], fields[1]);
                }
            }
        } catch (IOException _) {
            // Nothing is remembered.
        }
    }

    Optional<String> get(String key) {
        return Optional.ofNullable(entries.get(key));
    }

    void putAll(Map<String, String> learned) {
        learned.forEach(entries::putLast);
        while (entries.size() > MAX_ENTRIES) {
            entries.pollFirstEntry();
        }
        if (!learned.isEmpty()) {
            file.ifPresent(this::write);
        }
    }

    private void write(Path path) {
        try {
            var directory = Files.createDirectories(path.resolveSibling(".").normalize());
            var temporary = Files.createTempFile(directory, "image-digests.", ".new");
            try {
                Files.write(
                        temporary,
                        entries.entrySet().stream()
                                .map(entry -> entry.getKey() + " " + entry.getValue())
                                .toList());
                Files.move(temporary, path, StandardCopyOption.ATOMIC_MOVE);
            } finally {
                Files.deleteIfExists(temporary);
            }
        } catch (IOException _) {
            // The next command exports the image again.
        }
    }
}
