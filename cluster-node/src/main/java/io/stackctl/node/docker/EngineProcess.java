package io.stackctl.node.docker;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;

/**
 * A running dockerd with its settings, for those that its API does not tell.
 *
 * @param folder its own in {@code /proc}
 * @param file what its daemon.json says
 */
record EngineProcess(Path folder, List<String> arguments, JsonNode file) {
    /** By its data, for containers may run engines too, and the socket may be systemd's. */
    static Optional<EngineProcess> find(Path processes, String dataRoot) {
        try (var all = Files.list(processes)) {
            return all.filter(EngineProcess::isEngine)
                    .flatMap(folder -> read(folder).stream())
                    .filter(engine -> engine.keeps(dataRoot))
                    .findFirst();
        } catch (IOException | UncheckedIOException unreadable) {
            return Optional.empty();
        }
    }

    private static boolean isEngine(Path folder) {
        try {
            return Files.readString(folder.resolve("comm")).startsWith("dockerd");
        } catch (IOException gone) {
            return false;
        }
    }

    private static Optional<EngineProcess> read(Path folder) {
        try {
            var arguments = List.of(Files.readString(folder.resolve("cmdline")).split("\0", -1));
            var named = flag(arguments, "--config-file");
            var file = inside(folder, named.isEmpty() ? "/etc/docker/daemon.json" : named.getLast());
            return Optional.of(new EngineProcess(folder, arguments, json(file)));
        } catch (IOException | InvalidPathException unreadable) {
            return Optional.empty();
        }
    }

    private static JsonNode json(Path file) {
        try {
            return Files.isRegularFile(file)
                    ? EngineHttp.JSON.readTree(Files.readAllBytes(file))
                    : MissingNode.getInstance();
        } catch (IOException | JacksonException unreadable) {
            return MissingNode.getInstance();
        }
    }

    /** Where we find what the process knows by that path. */
    private static Path inside(Path folder, String path) {
        return folder.resolve((path.startsWith("/") ? "root" : "cwd/") + path);
    }

    private boolean keeps(String dataRoot) {
        var named = setting("--data-root", "data-root");
        // With remapped users it tells a folder below the one that it was given.
        var told = dataRoot.replaceFirst("/\\d+\\.\\d+$", "");
        try {
            return Files.isSameFile(
                    inside(folder, named.isEmpty() ? "/var/lib/docker" : named.getLast()), Path.of(told));
        } catch (IOException | InvalidPathException another) {
            return false;
        }
    }

    boolean runs() {
        return isEngine(folder);
    }

    /** An engine refuses to start with one setting in both places. */
    List<String> setting(String flag, String key) {
        var given = flag(arguments, flag);
        var value = file.path(key);
        var written = value.isArray() ? value.valueStream() : Stream.of(value);
        return given.isEmpty()
                ? written.filter(JsonNode::isString).map(JsonNode::asString).toList()
                : given;
    }

    private static List<String> flag(List<String> arguments, String name) {
        var values = new ArrayList<String>();
        for (int i = 1; i < arguments.size(); i++) {
            if (arguments.get(i - 1).equals(name)) {
                values.add(arguments.get(i));
            } else if (arguments.get(i).startsWith(name + "=")) {
                values.add(arguments.get(i).substring(name.length() + 1));
            }
        }
        return values;
    }

    /** Its settings may hold the password of a proxy. */
    @Override
    public String toString() {
        return "EngineProcess[" + folder + "]";
    }
}
