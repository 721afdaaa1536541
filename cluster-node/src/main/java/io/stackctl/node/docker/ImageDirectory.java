package io.stackctl.node.docker;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;

/** Finds where an engine keeps images and writable layers. Its API does not report that for the containerd image store. */
public final class ImageDirectory {
    private static final Pattern ROOT_SETTING = Pattern.compile("\\s*root\\s*=\\s*[\"']/([^\"']+)[\"']");

    private ImageDirectory() {}

    /** Falls back to the engine's root if containerd's is not visible under {@code hostRoot}, as in a container. */
    static Path find(JsonNode info, Path engineRoot, Path hostRoot) {
        // A containerd that the engine starts itself keeps its data within the engine's root.
        if (!usesContainerdStore(info) || Files.isDirectory(engineRoot.resolve("containerd/daemon"))) {
            return engineRoot;
        }
        var root = containerdRoot(hostRoot);
        return Files.isDirectory(root) ? root : engineRoot;
    }

    public static boolean usesContainerdStore(JsonNode info) {
        return info.path("DriverStatus")
                .valueStream()
                .anyMatch(pair -> pair.path(1).asString("").equals("io.containerd.snapshotter.v1"));
    }

    private static Path containerdRoot(Path hostRoot) {
        try {
            for (var line : Files.readAllLines(hostRoot.resolve("etc/containerd/config.toml"))) {
                // The top-level settings end at the first table.
                if (line.strip().startsWith("[")) {
                    break;
                }
                var setting = ROOT_SETTING.matcher(line);
                if (setting.lookingAt()) {
                    return hostRoot.resolve(setting.group(1));
                }
            }
        } catch (IOException | InvalidPathException _) {
            // The file is optional.
        }
        return hostRoot.resolve("var/lib/containerd");
    }
}
