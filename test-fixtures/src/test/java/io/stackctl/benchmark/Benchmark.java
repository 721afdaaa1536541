package io.stackctl.benchmark;

import io.stackctl.e2e.SiteOptions;
import io.stackctl.e2e.SiteScenario;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Runs one benchmark for {@code docs/benchmarks/run}. */
final class Benchmark {
    static final String STACKCTL = "stackctl";
    static final String SWARM = "Swarm mode";

    private Benchmark() {}

    /** Arguments: the commit, or an empty string to store no results; the benchmark's name; its parts or sizes. */
    public static void main(String[] arguments) {
        var table = new ResultTable(arguments[0]);
        var name = arguments[1];
        var parts = List.of(arguments).subList(2, arguments.length);
        int exitCode = 0;
        try {
            switch (name) {
                case "engine" -> EngineComparison.measure(table, parts);
                case "cluster" -> {
                    ClusterMeasurements.measure(table);
                    SwarmClusterMeasurements.measure(table);
                }
                case "writes" -> WriteMeasurements.measure(table, parts);
                case "requests" -> RequestMeasurements.measure(table);
                case "releases" -> ReleaseMeasurements.measure(table);
                case "edits" -> EditMeasurements.measure(table, ShopEdit.named(parts));
                case "swarm-edits" -> SwarmEditMeasurements.measure(table, ShopEdit.named(parts));
                case "ssh" -> SshMeasurements.measure(table);
                case "scale" -> ScaleMeasurements.measure(table, parts);
                case "volumes" -> VolumeMeasurements.measure(table);
                case "backups" -> BackupMeasurements.measure(table);
                case "incremental" -> IncrementalMeasurements.measure(table, parts);
                case "site" -> SiteScenario.run(SiteOptions.parse(parts), table::add);
                default -> throw new IllegalArgumentException("no such benchmark: " + name);
            }
            // The sizes of the scale benchmark are its columns, so any selection is a complete table.
            boolean isComplete =
                    name.equals("scale") || (name.equals("engine") ? EngineComparison.parts(parts) : parts).isEmpty();
            if (!table.commit().isEmpty() && isComplete) {
                table.withoutColumn(WriteMeasurements.BASELINE).write(ResultPages.file(name));
            }
        } catch (Exception | AssertionError failure) {
            failure.printStackTrace();
            exitCode = 1;
        }
        System.out.print("\n" + table.markdown());
        // The fixtures leave threads running, and clean up in shutdown hooks.
        System.exit(exitCode);
    }

    /** Reads a memory figure of a process, such as {@code VmRSS}. */
    static double mebibytes(long pid, String field) throws IOException {
        var line = Files.readAllLines(Path.of("/proc/" + pid + "/status")).stream()
                .filter(entry -> entry.startsWith(field + ":"))
                .findFirst()
                .orElseThrow();
        return Long.parseLong(line.replaceAll("\\D", "")) / 1024.0;
    }
}
