package io.stackctl.cli.image;

import io.stackctl.cli.client.connection.DockerSsh;
import io.stackctl.cli.client.connection.Programs;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;

/** Runs the docker CLI, which knows how to reach the user's engine through contexts, TLS and SSH. */
public record LocalEngine(Map<String, String> environment) {
    private static final int MAX_ERROR_BYTES = 4 << 10;

    /** Consumes the standard output. */
    public interface Output<T> {
        T read(InputStream output) throws IOException;
    }

    /** Thrown if docker exits with an error. The message is docker's. */
    static final class Failed extends IOException {
        private static final long serialVersionUID = 1;

        Failed(String message) {
            super(message);
        }
    }

    public <T> T run(List<String> arguments, Output<T> output) throws IOException, InterruptedException {
        var command = new ArrayList<>(List.of(program()));
        command.addAll(arguments);
        var builder = new ProcessBuilder(command);
        builder.environment().putAll(DockerSsh.environment(environment));
        Process process;
        try {
            process = builder.start();
        } catch (IOException missing) {
            throw new IOException("cannot run docker: install the Docker CLI on this host", missing);
        }
        try {
            process.getOutputStream().close();
            var errors = new FutureTask<>(() -> {
                var text = process.getErrorStream().readNBytes(MAX_ERROR_BYTES);
                process.getErrorStream().transferTo(OutputStream.nullOutputStream());
                return new String(text, StandardCharsets.UTF_8).strip();
            });
            Thread.ofPlatform().daemon().name("docker-errors").start(errors);
            var result = output.read(process.getInputStream());
            int code = process.waitFor();
            if (code != 0) {
                throw new Failed(errors.get().isEmpty() ? "docker exited with code " + code : errors.get());
            }
            return result;
        } catch (ExecutionException failure) {
            throw new IOException("cannot read the error message of docker", failure);
        } finally {
            process.destroyForcibly();
        }
    }

    public String program() {
        return Programs.find("docker", environment);
    }

    /** Whether the engine responds. */
    public boolean isReachable() throws InterruptedException {
        try {
            run(List.of("version"), InputStream::readAllBytes);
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
