package io.stackctl.node.docker.network;

import io.stackctl.node.docker.http.EngineHttp;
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
 * A running dockerd process, used to read settings that its API does not expose.
 *
 * @param directory its directory in {@code /proc}
 * @param daemonJson its parsed daemon.json
 */
public record EngineProcess(Path directory, List<String> arguments, JsonNode daemonJson) {
    /**
     * Finds the process by its data root, because the process name is ambiguous (containers may also run dockerd) and
     * the API socket may be owned by systemd.
     */
    public static Optional<EngineProcess> find(Path procDirectory, String dataRoot) {
        try (var all = Files.list(procDirectory)) {
            return all.filter(EngineProcess::isEngine)
                    .flatMap(directory -> read(directory).stream())
                    .filter(engine -> engine.hasDataRoot(dataRoot))
                    .findFirst();
        } catch (IOException | UncheckedIOException unreadable) {
            return Optional.empty();
        }
    }

    private static boolean isEngine(Path directory) {
        try {
            return Files.readString(directory.resolve("comm")).startsWith("dockerd");
        } catch (IOException gone) {
            return false;
        }
    }

    private static Optional<EngineProcess> read(Path directory) {
        try {
            var arguments =
                    List.of(Files.readString(directory.resolve("cmdline")).split("\0", -1));
            var configured = flag(arguments, "--config-file");
            var file = resolveInProcess(
                    directory, configured.isEmpty() ? "/etc/docker/daemon.json" : configured.getLast());
            return Optional.of(new EngineProcess(directory, arguments, json(file)));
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

    /** Resolves a path as the process sees it. */
    private static Path resolveInProcess(Path directory, String path) {
        return directory.resolve((path.startsWith("/") ? "root" : "cwd/") + path);
    }

    private boolean hasDataRoot(String dataRoot) {
        var configured = setting("--data-root", "data-root");
        // With userns-remap, the engine reports a subdirectory of the configured data root.
        var baseDirectory = dataRoot.replaceFirst("/\\d+\\.\\d+$", "");
        try {
            return Files.isSameFile(
                    resolveInProcess(directory, configured.isEmpty() ? "/var/lib/docker" : configured.getLast()),
                    Path.of(baseDirectory));
        } catch (IOException | InvalidPathException unreadable) {
            return false;
        }
    }

    public boolean isRunning() {
        return isEngine(directory);
    }

    /** Whether the engine installs its usual firewall rules, including NAT for new networks. */
    boolean managesFirewall() {
        var defaults = daemonJson.path("default-network-opts") + " " + arguments;
        return !defaults.contains("enable_ip_masquerade")
                && !defaults.contains("gateway_mode_ipv4")
                && daemonJson.path("iptables").asBoolean(true)
                && arguments.stream().noneMatch(argument -> argument.matches("(?i)--iptables=(0|f|false)"));
    }

    /** Reads a setting from the flags or the file. The engine refuses to start if it is set in both. */
    List<String> setting(String flag, String key) {
        var fromFlags = flag(arguments, flag);
        var value = daemonJson.path(key);
        var fromFile = value.isArray() ? value.valueStream() : Stream.of(value);
        return fromFlags.isEmpty()
                ? fromFile.filter(JsonNode::isString).map(JsonNode::asString).toList()
                : fromFlags;
    }

    /** Whether a flag or the file gives the setting any value. */
    public boolean hasSetting(String flag, String key) {
        return !setting(flag, key).isEmpty() || !daemonJson.path(key).isEmpty();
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

    /** Omits the settings, which may contain a proxy password. */
    @Override
    public String toString() {
        return "EngineProcess[" + directory + "]";
    }
}
