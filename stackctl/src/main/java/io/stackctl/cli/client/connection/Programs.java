package io.stackctl.cli.client.connection;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;

/** Finds programs on the PATH of a command's environment; {@code ProcessBuilder} would search that of this process. */
public final class Programs {
    private Programs() {}

    /** Returns the program's path, or its name if it is not found. */
    public static String find(String name, Map<String, String> environment) {
        for (var directory : environment.getOrDefault("PATH", "").split(":", -1)) {
            var file = Path.of(directory, name);
            if (!directory.isEmpty() && Files.isRegularFile(file) && Files.isExecutable(file)) {
                return file.toString();
            }
        }
        return name;
    }
}
