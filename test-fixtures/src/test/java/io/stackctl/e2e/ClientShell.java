package io.stackctl.e2e;

import io.stackctl.cli.CliRun;
import io.stackctl.fixtures.lab.Host;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** A user's shell, with the pinned Docker CLI, Compose and buildx, connected to the engine of a lab host. */
record ClientShell(Path home, Map<String, String> environment) {
    private static final int LIMIT_SECONDS = ProjectRunner.UP_TIMEOUT_SECONDS + 60;

    static ClientShell of(Host host, Map<String, String> moreVariables) throws IOException {
        var home = host.directory().resolve("home");
        var plugins = Files.createDirectories(home.resolve(".docker/cli-plugins"));
        Files.createSymbolicLink(plugins.resolve("docker-compose"), ClientPrograms.compose());
        Files.createSymbolicLink(plugins.resolve("docker-buildx"), ClientPrograms.buildx());
        var environment = new HashMap<>(moreVariables);
        environment.putAll(Map.of(
                "PATH",
                ClientPrograms.docker().getParent() + ":" + System.getenv("PATH"),
                "USER",
                "tester",
                "HOME",
                home.toString(),
                "DOCKER_CONFIG",
                home.resolve(".docker").toString(),
                "DOCKER_HOST",
                host.engine().address(),
                "DOCKER_CLI_HINTS",
                "false",
                "OTEL_SDK_DISABLED",
                "true"));
        return new ClientShell(home, Map.copyOf(environment));
    }

    CliRun run(Path directory, String command) {
        try {
            var out = Files.createTempFile(home, "command", ".out");
            var err = Files.createTempFile(home, "command", ".err");
            var builder = new ProcessBuilder("/bin/sh", "-c", "exec " + command)
                    .directory(directory.toFile())
                    .redirectInput(new File("/dev/null"))
                    .redirectOutput(out.toFile())
                    .redirectError(err.toFile());
            builder.environment().putAll(environment);
            var process = builder.start();
            if (!process.waitFor(LIMIT_SECONDS, TimeUnit.SECONDS)) {
                process.descendants().forEach(ProcessHandle::destroyForcibly);
                process.destroyForcibly();
                throw new IllegalStateException("timed out: " + command + "\n" + Files.readString(err));
            }
            return new CliRun(process.exitValue(), Files.readString(out), Files.readString(err));
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted while running " + command, interrupted);
        }
    }
}
