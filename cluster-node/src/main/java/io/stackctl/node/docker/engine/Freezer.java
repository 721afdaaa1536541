package io.stackctl.node.docker.engine;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;

/** The control file that freezes a container's cgroup, with cgroup v1 or v2. */
record Freezer(Path file) {
    private static final String V1_FILE = "freezer.state";

    /** Anything shorter could match the cgroups of other processes. */
    private static final Pattern CONTAINER_ID = Pattern.compile("[0-9a-f]{64}");

    /** Other runtimes may run the processes in a virtual machine outside of the cgroup. */
    private static final Pattern NATIVE_RUNTIME = Pattern.compile("runc|crun|nvidia");

    /** Empty if the cgroup is out of reach, as from another PID or cgroup namespace. */
    static Optional<Freezer> find(Path root, JsonNode inspect) {
        String id = inspect.path("Id").asString("");
        String runtime = inspect.path("HostConfig").path("Runtime").asString("");
        if (!CONTAINER_ID.matcher(id).matches()
                || !NATIVE_RUNTIME.matcher(runtime).find()) {
            return Optional.empty();
        }
        try {
            long pid = inspect.path("State").path("Pid").asLong(0);
            List<String> groups = Files.readAllLines(root.resolve("proc/" + pid + "/cgroup"));
            return group(groups, "freezer", id)
                    .map(group -> Path.of("sys/fs/cgroup/freezer", group, V1_FILE))
                    .or(() -> group(groups, "", id).map(group -> Path.of("sys/fs/cgroup", group, "cgroup.freeze")))
                    .map(root::resolve)
                    .filter(Files::isWritable)
                    .map(Freezer::new);
        } catch (IOException _) {
            return Optional.empty();
        }
    }

    /** The container's topmost cgroup. Its main process may have moved to one below it. */
    private static Optional<String> group(List<String> lines, String controller, String id) {
        var pattern = Pattern.compile("^\\d+:" + controller + ":(?!/\\.\\.)(/.*?" + id + "[^/]*)");
        return lines.stream()
                .flatMap(line -> pattern.matcher(line).results())
                .map(match -> match.group(1))
                .findFirst();
    }

    /** Takes effect when every process has left its uninterruptible system call. */
    void requestFreeze() throws IOException {
        Files.writeString(file, isV1() ? "FROZEN" : "1", StandardOpenOption.WRITE);
    }

    boolean isFrozen() {
        try {
            return isV1()
                    ? Files.readAllLines(file).contains("FROZEN")
                    : Files.readAllLines(file.resolveSibling("cgroup.events")).contains("frozen 1");
        } catch (IOException _) {
            return false;
        }
    }

    /** Returns false on failure, which is usual after the container has exited. */
    boolean thaw() {
        try {
            Files.writeString(file, thawedValue(), StandardOpenOption.WRITE);
            return true;
        } catch (IOException _) {
            return false;
        }
    }

    String thawedValue() {
        return isV1() ? "THAWED" : "0";
    }

    private boolean isV1() {
        return file.endsWith(V1_FILE);
    }
}
