package io.stackctl.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.fixtures.node.AllocatedBytes;
import io.stackctl.node.agent.ProcessCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks that the work of printing a result grows linearly with its size. */
@Tag("slow")
class PrintingCostTest {
    private static final int SMALL = 40;
    private static final String FILE = " --resolve-image never -c FILE shop";
    private static final List<String> COMMANDS = List.of("diff" + FILE, "status shop", "history --changes shop");

    @TempDir
    private Path directory = Path.of("");

    private interface ComposeFiles {
        String of(int size, int version);
    }

    @Test
    void portsAreLinear() throws Exception {
        assertLinear((size, version) ->
                "services: {turn: {image: 'app:1', deploy: {replicas: 0}, ports: ['30001-%d:%d-%d/udp']}}"
                        .formatted(30_000 + size, 1000 * version + 1, 1000 * version + size));
    }

    @Test
    void servicesAreLinear() throws Exception {
        assertLinear((size, version) -> IntStream.range(0, size)
                .mapToObj(number -> "  web%d: {image: 'app:%d', deploy: {replicas: 0}}\n".formatted(number, version))
                .collect(Collectors.joining("", "services:\n", "")));
    }

    private void assertLinear(ComposeFiles files) throws Exception {
        var small = allocatedByCommand(files, SMALL);

        assertThat(allocatedByCommand(files, 4 * SMALL))
                .allSatisfy((command, bytes) ->
                        assertThat(bytes).as(command).isLessThan(5 * small.getOrDefault(command, 0L)));
    }

    private Map<String, Long> allocatedByCommand(ComposeFiles files, int size) throws Exception {
        try (var cluster = new ProcessCluster(directory.resolve("cluster-" + size))) {
            for (int version = 1; version <= 2; version++) {
                write(files.of(size, version));
                run(cluster, "deploy --quiet" + FILE);
            }
            write(files.of(size, 3));
            var allocated = new TreeMap<String, Long>();
            COMMANDS.forEach(command -> allocated.put(command, AllocatedBytes.of(() -> run(cluster, command))));
            return allocated;
        }
    }

    private void write(String compose) throws IOException {
        Files.writeString(directory.resolve("shop.yml"), compose);
    }

    private void run(ProcessCluster cluster, String line) {
        var words =
                line.replace("FILE", directory.resolve("shop.yml").toString()).split(" ");
        var run = ProcessRun.onTerminal(cluster, Map.of("COLUMNS", "100"), words);
        assertThat(run.code()).as("%s: %s", line, run).isZero();
    }
}
