package io.stackctl.hostile;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;

/**
 * Measures the wall time and peak memory of stackctl's and Docker's {@code config} commands, on a small file and on the
 * hostile files. Run it with {@code docs/benchmarks/run-compose}.
 */
final class ComposeBenchmark {
    private static final String SMALL = "services: {web: {image: nginx, ports: ['80:80'], deploy: {replicas: 2}}}\n";

    private final Path launcher;
    private final Optional<Path> peer;
    private final int runs;
    private final ArrayNode results = JsonNodeFactory.instance.arrayNode();

    private ComposeBenchmark(Path launcher, Optional<Path> peer, int runs) {
        this.launcher = launcher;
        this.peer = peer;
        this.runs = runs;
    }

    /** Arguments: the results file, the stackctl launcher, the number of runs, and optionally the Docker CLI. */
    public static void main(String[] arguments) throws IOException, InterruptedException {
        var peer = arguments.length > 3 ? Optional.of(Path.of(arguments[3])) : Optional.<Path>empty();
        var benchmark =
                new ComposeBenchmark(Path.of(arguments[1]).toAbsolutePath(), peer, Integer.parseInt(arguments[2]));
        benchmark.run();
        String text = JsonMapper.shared().writerWithDefaultPrettyPrinter().writeValueAsString(benchmark.results);
        Files.writeString(Path.of(arguments[0]), text + "\n");
    }

    private void run() throws IOException, InterruptedException {
        Path directory = Files.createTempDirectory("compose-benchmark");
        try {
            Files.writeString(directory.resolve("compose.yaml"), SMALL);
            measure("small file", directory);
            for (HostileFile file : HostileFile.values()) {
                file.write(directory);
                measure(file.name().toLowerCase(Locale.ROOT).replace('_', ' '), directory);
            }
        } finally {
            delete(directory);
        }
    }

    private void measure(String name, Path directory) throws IOException, InterruptedException {
        measure(name, "stackctl", directory, List.of(launcher.toString(), "config", "-c", "compose.yaml"));
        if (peer.isPresent()) {
            measure(name, "docker", directory, List.of(peer.get().toString(), "stack", "config", "-c", "compose.yaml"));
        }
    }

    /** Records the best of several runs, because other processes may load the host. */
    private void measure(String name, String tool, Path directory, List<String> command)
            throws IOException, InterruptedException {
        long time = Long.MAX_VALUE;
        long memory = Long.MAX_VALUE;
        int code = 0;
        for (int run = 0; run < runs; run++) {
            CliProcess.Ended ended = CliProcess.run(directory, new ArrayList<>(command));
            time = Math.min(time, ended.time().toMillis());
            memory = Math.min(memory, ended.peakKilobytes() >> 10);
            code = ended.code();
        }
        System.out.printf("%-28s %-8s exit %d %6d ms %5d MB%n", name, tool, code, time, memory);
        results.addObject()
                .put("file", name)
                .put("tool", tool)
                .put("exit", code)
                .put("milliseconds", time)
                .put("peakMegabytes", memory);
    }

    private static void delete(Path directory) throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            for (Path file : files.toList()) {
                Files.delete(file);
            }
        }
        Files.delete(directory);
    }
}
