package io.stackctl.cli.image;

import io.stackctl.cli.client.connection.DockerSsh;
import io.stackctl.cli.client.connection.Programs;
import io.stackctl.wire.ImageConfig;
import io.stackctl.wire.process.BoundedOutput;
import io.stackctl.wire.process.Program;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeoutException;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Runs the docker CLI, which knows how to reach the user's engine through contexts, TLS and SSH. */
public record LocalEngine(Map<String, String> environment) {
    private static final int MAX_ERROR_BYTES = 4 << 10;
    private static final int MAX_OUTPUT_BYTES = 2 * ImageConfig.MAX_BYTES;
    private static final Duration TIMEOUT = Duration.ofMinutes(10);
    private static final String NOT_INSTALLED = "cannot run docker: install the Docker CLI on this host";

    /** Consumes the standard output. */
    public interface Output<T> {
        T read(InputStream output) throws IOException;
    }

    /** Thrown if docker exits with an error. The message is docker's. */
    static final class Failed extends IOException {
        private static final long serialVersionUID = 1;

        Failed(int code, String errors) {
            super(errors.isBlank() ? "docker exited with code " + code : errors.strip());
        }
    }

    /** Runs a short command and returns its output. */
    public String text(List<String> arguments) throws IOException, InterruptedException {
        Program.Result result;
        try {
            result = command(arguments).run(TIMEOUT, MAX_OUTPUT_BYTES);
        } catch (IOException missing) {
            throw new IOException(NOT_INSTALLED, missing);
        } catch (TimeoutException _) {
            throw new IOException("docker did not respond within " + TIMEOUT.toMinutes() + " minutes");
        }
        if (result.code() != 0) {
            throw new Failed(result.code(), result.errors());
        }
        return result.output().text();
    }

    /** Returns what the engine knows about an image, given its name or ID. */
    public JsonNode inspect(String image) throws IOException, InterruptedException {
        return inspect(image, List.of());
    }

    JsonNode inspect(String image, List<String> options) throws IOException, InterruptedException {
        var arguments = new ArrayList<>(List.of("image", "inspect"));
        arguments.addAll(options);
        arguments.addAll(List.of("--", image));
        try {
            return JsonMapper.shared().readTree(text(arguments)).path(0);
        } catch (JacksonException invalid) {
            throw new IOException("docker image inspect did not return valid JSON", invalid);
        }
    }

    public void tag(String id, String name) throws IOException, InterruptedException {
        text(List.of("image", "tag", "--", id, name));
    }

    /** Streams the output. There is no time limit, because an image can have any size. */
    public <T> T run(List<String> arguments, Output<T> output) throws IOException, InterruptedException {
        Process process;
        try {
            process = command(arguments).input("").start();
        } catch (IOException missing) {
            throw new IOException(NOT_INSTALLED, missing);
        }
        try {
            var errors = new BoundedOutput(MAX_ERROR_BYTES);
            var drained = Program.drain(process.getErrorStream(), errors);
            var result = output.read(process.getInputStream());
            if (process.waitFor() != 0) {
                drained.join();
                throw new Failed(process.exitValue(), errors.excerpt());
            }
            return result;
        } finally {
            process.destroyForcibly();
        }
    }

    public Program command(List<String> arguments) throws InterruptedException {
        var command = new ArrayList<>(List.of(Programs.find("docker", environment)));
        command.addAll(arguments);
        var docker = new Program(command);
        docker.environment().putAll(DockerSsh.environment(environment));
        return docker;
    }

    /** Whether the engine responds. */
    public boolean isReachable() throws InterruptedException {
        try {
            text(List.of("version"));
            return true;
        } catch (IOException _) {
            return false;
        }
    }

    /** Returns the directory for large temporary files. Prefers /var/tmp, because /tmp is often in memory. */
    Path temporaryDirectory() {
        var configured = environment.getOrDefault("TMPDIR", "");
        if (!configured.isEmpty()) {
            return Path.of(configured);
        }
        var onDisk = Path.of("/var/tmp");
        return Files.isWritable(onDisk) ? onDisk : Path.of(System.getProperty("java.io.tmpdir"));
    }
}
