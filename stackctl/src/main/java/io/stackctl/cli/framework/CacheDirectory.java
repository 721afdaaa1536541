package io.stackctl.cli.framework;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;

/** Finds the directory for what the CLI remembers between commands, but can work without. It may not exist yet. */
public final class CacheDirectory {
    private CacheDirectory() {}

    /** Empty if the home belongs to another user, as it may under sudo. */
    public static Optional<Path> of(Map<String, String> environment) {
        var configured = environment.getOrDefault("XDG_CACHE_HOME", "");
        var home = environment.getOrDefault("HOME", "");
        try {
            if (configured.startsWith("/")) {
                return Optional.of(Path.of(configured, "stackctl"));
            }
            return home.startsWith("/")
                            && Files.getOwner(Path.of(home)).getName().equals(System.getProperty("user.name"))
                    ? Optional.of(Path.of(home, ".cache", "stackctl"))
                    : Optional.empty();
        } catch (IOException | InvalidPathException _) {
            return Optional.empty();
        }
    }
}
