package io.stackctl.cli.client.training;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** A temporary home for the CLI in training, with a stack, a project and a context that lead only to the {@link TrainingDaemon}. */
record TrainingDirectory(Path path) implements AutoCloseable {
    private static final List<String> COMMANDS = List.of(
            "config -c stack.yml",
            "deploy --detach -c stack.yml train",
            "ps train",
            "services train",
            "ls",
            "node ls",
            "service ls",
            "diff -c stack.yml train",
            "__complete -- d",
            "__complete -- ps t",
            // FastParser leaves this form to picocli.
            "ps --no-trunc=true train",
            "--help",
            "info",
            "config --project",
            "deploy --project",
            "diff",
            "ps",
            "status",
            "history",
            "logs --tail 5",
            "exec web true",
            "down --yes");

    /** The second command reuses the connection of the first. */
    private static final List<String> SSH_COMMANDS = List.of("ls --context train", "ls --context train");

    /** Not in the user's temporary directory, whose path on macOS leaves too little room for the name of a socket. */
    static TrainingDirectory create() throws IOException {
        return new TrainingDirectory(Files.createTempDirectory(Path.of("/tmp"), "stackctl-"));
    }

    Path socket() {
        return path.resolve("daemon.sock");
    }

    /** Writes the inputs of the training, and returns its command lines. */
    List<String> prepare() throws IOException {
        copyResource("stack.yml", path);
        copyResource("compose.yaml", path);
        var ssh = copyResource("ssh", Files.createDirectory(path.resolve("bin")));
        Files.setPosixFilePermissions(ssh, PosixFilePermissions.fromString("rwx------"));
        Files.write(
                Files.createDirectories(path.resolve("config/contexts")).resolve("train.properties"),
                List.of("host=ssh://a.invalid", "hosts=ssh://a.invalid,ssh://b.invalid"));
        var commands = new ArrayList<>(COMMANDS);
        // On a file system that is mounted with noexec, the real ssh would run instead.
        if (Files.isExecutable(ssh)) {
            // Last, because global options stay in effect for the following lines.
            commands.addAll(SSH_COMMANDS);
        }
        return commands;
    }

    /** The whole environment of the CLI. {@code programs} is the search path for the launcher's tools. */
    Map<String, String> environment(String programs) {
        return Map.of(
                "PATH",
                path.resolve("bin") + ":" + programs,
                "HOME",
                path.toString(),
                "XDG_RUNTIME_DIR",
                path.toString(),
                "DOCKER_CONFIG",
                path.resolve("docker").toString(),
                "DOCKER_HOST",
                "unix://" + path.resolve("no-engine.sock"),
                "STACKCTL_CONFIG",
                path.resolve("config").toString(),
                "STACKCTL_HOST",
                "unix://" + socket());
    }

    private static Path copyResource(String name, Path directory) throws IOException {
        var file = directory.resolve(name);
        try (var content = Objects.requireNonNull(TrainingDirectory.class.getResourceAsStream(name))) {
            Files.copy(content, file);
        }
        return file;
    }

    @Override
    public void close() throws IOException {
        try (var files = Files.walk(path)) {
            for (var file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.deleteIfExists(file);
            }
        }
    }
}
