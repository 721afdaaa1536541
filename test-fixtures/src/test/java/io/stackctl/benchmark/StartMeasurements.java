package io.stackctl.benchmark;

import io.stackctl.e2e.Installation;
import io.stackctl.fixtures.engine.EngineOptions;
import io.stackctl.fixtures.engine.TestEngine;
import io.stackctl.fixtures.engine.TestImages;
import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.ServerSocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Measures the total run time of the installed CLI for frequently used commands. Run it with {@code
 * docs/benchmarks/run-startup}; the results are in {@code docs/benchmarks.md}.
 */
final class StartMeasurements {
    private static final String STACK = """
            services:
              web: {image: %1$s, deploy: {replicas: 3}}
              db: {image: %1$s}
            """.formatted(TestImages.IDLE);

    /** Matches the second line of the shell's {@code times} output: the user and system time of its children. */
    private static final Pattern TIMES = Pattern.compile("(\\d+)m([\\d.]+)s (\\d+)m([\\d.]+)s\\s*$");

    private final Figures figures = new Figures();
    private final Path directory;
    private final Path installed;
    private final int runs;

    private StartMeasurements(Path directory, Path installed, int runs) {
        this.directory = directory;
        this.installed = installed;
        this.runs = runs;
    }

    /** Arguments: the results file, the directory of an installed tree, and the number of runs per command. */
    public static void main(String[] arguments) throws Exception {
        var directory = Files.createTempDirectory("start");
        var measurements = new StartMeasurements(directory, Path.of(arguments[1]), Integer.parseInt(arguments[2]));
        try (var engine = TestEngine.start(EngineOptions.plain());
                var host = Installation.founded(directory, engine.host())) {
            var stack = Files.writeString(directory.resolve("stack.yml"), STACK).toString();
            var deployed = host.run("deploy", "-c", stack, "demo");
            if (deployed.code() != 0) {
                throw new IllegalStateException(deployed.all());
            }
            measurements.commands(host.host(), stack);
            measurements.firstRequest(stack);
        }
        measurements.figures.write(Path.of(arguments[0]));
        System.exit(0);
    }

    private String tool() {
        return installed.resolve("bin/stackctl").toString();
    }

    /** Interleaves the commands, so that load on the host affects all of them. */
    private void commands(String host, String stack) throws IOException, InterruptedException {
        var commands = new LinkedHashMap<String, List<String>>();
        commands.put(
                "a Java that does nothing",
                List.of(
                        installed.resolve("runtime/bin/java").toString(),
                        "-XX:+UseSerialGC",
                        "-XX:TieredStopAtLevel=1",
                        "-version"));
        for (var line : List.of("--version", "--help", "config -c " + stack, "ls", "ps demo", "services demo")) {
            commands.put(
                    "stackctl " + line.replace(stack, "FILE"),
                    Stream.concat(Stream.of(tool()), Stream.of(line.split(" ", -1)))
                            .toList());
        }
        commands.put("stackctl __complete -- ps d", List.of(tool(), "__complete", "--", "ps", "d"));
        for (int run = 0; run <= runs; run++) {
            for (var command : commands.entrySet()) {
                // The first run warms the page cache.
                count(run > 0, command.getKey(), command.getValue(), Map.of("STACKCTL_HOST", host));
            }
        }
    }

    private void count(boolean counted, String name, List<String> command, Map<String, String> variables)
            throws IOException, InterruptedException {
        var shell = new ArrayList<>(List.of("/bin/sh", "-c", "\"$@\" >/dev/null 2>&1 && times", "sh"));
        shell.addAll(command);
        var builder = new ProcessBuilder(shell).redirectErrorStream(true);
        builder.environment().putAll(variables);
        long begin = System.nanoTime();
        var process = builder.start();
        var output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        int code = process.waitFor();
        var took = Duration.ofNanos(System.nanoTime() - begin);
        var times = TIMES.matcher(output);
        if (code != 0 || !times.find()) {
            throw new IllegalStateException(name + " exited with code " + code + ": " + output);
        }
        if (counted) {
            figures.add(name, took);
            figures.add(
                    name + ", processor",
                    "ms",
                    60_000.0 * (Integer.parseInt(times.group(1)) + Integer.parseInt(times.group(3)))
                            + 1_000 * (Double.parseDouble(times.group(2)) + Double.parseDouble(times.group(4))));
        }
    }

    /** Measures a deploy's local work, from startup to its first request. The stub daemon only listens. */
    private void firstRequest(String stack) throws IOException, InterruptedException {
        var socket = directory.resolve("listening.sock");
        try (var server = ServerSocketChannel.open(StandardProtocolFamily.UNIX)) {
            server.bind(UnixDomainSocketAddress.of(socket));
            for (int run = 0; run <= runs; run++) {
                var builder = new ProcessBuilder(tool(), "deploy", "--detach", "-c", stack, "demo")
                        .redirectErrorStream(true)
                        .redirectOutput(ProcessBuilder.Redirect.DISCARD);
                builder.environment().put("STACKCTL_HOST", "unix://" + socket);
                long begin = System.nanoTime();
                var deploy = builder.start();
                awaitRequest(server);
                var took = Duration.ofNanos(System.nanoTime() - begin);
                deploy.destroyForcibly().waitFor();
                if (run > 0) {
                    figures.add("stackctl deploy, to its first request", took);
                }
            }
        }
    }

    /** The CLI first probes the socket without sending anything. */
    private static void awaitRequest(ServerSocketChannel server) throws IOException {
        int received = -1;
        while (received < 0) {
            try (var connection = server.accept()) {
                received = connection.read(ByteBuffer.allocate(1));
            }
        }
    }
}
