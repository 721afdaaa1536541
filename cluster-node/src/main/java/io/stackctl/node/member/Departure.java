package io.stackctl.node.member;

import io.stackctl.node.store.DurableFiles;
import io.stackctl.node.store.StoreException;
import java.io.IOException;
import java.io.StringReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.Locale;
import java.util.Optional;
import java.util.Properties;

/**
 * Records that this node no longer belongs to its cluster. The record stays on disk until cleanup is complete, so that
 * it survives daemon restarts.
 */
public record Departure(Reason reason, Instant at) {
    private static final String FILE = "departure.properties";

    public enum Reason {
        /** An operator made the node leave. */
        LEFT,
        /** The managers reported that the node was removed. */
        REMOVED
    }

    static Optional<Departure> read(Path dataDirectory) throws StoreException {
        var file = dataDirectory.resolve(FILE);
        if (!Files.exists(file)) {
            return Optional.empty();
        }
        try {
            var properties = new Properties();
            properties.load(new StringReader(Files.readString(file)));
            return Optional.of(new Departure(
                    Reason.valueOf(properties.getProperty("reason", "").toUpperCase(Locale.ROOT)),
                    Instant.parse(properties.getProperty("at", ""))));
        } catch (IOException | IllegalArgumentException | DateTimeParseException damaged) {
            throw new StoreException("cannot read " + file + ": " + damaged.getMessage(), damaged);
        }
    }

    void write(Path dataDirectory) throws StoreException {
        var text = "reason=%s%nat=%s%n".formatted(reason.name().toLowerCase(Locale.ROOT), at);
        try {
            DurableFiles.replace(dataDirectory.resolve(FILE), text.getBytes(StandardCharsets.UTF_8));
        } catch (IOException e) {
            throw new StoreException("cannot write " + dataDirectory.resolve(FILE) + ": " + e.getMessage(), e);
        }
    }

    static void delete(Path dataDirectory) throws IOException {
        Files.deleteIfExists(dataDirectory.resolve(FILE));
    }
}
