package io.stackctl.benchmark;

import io.stackctl.e2e.LabCluster;
import java.nio.file.Path;
import java.util.List;

/**
 * Measures multi-node networking: the cost of each network path to a task, how soon all nodes learn of a new task, and
 * the cost of many services and nodes. Run it with {@code docs/benchmarks/run-network}; the results are in {@code
 * docs/benchmarks.md}.
 */
final class NetworkMeasurements {
    private static final List<String> PARTS = List.of("tables", "sessions", "ways", "news");

    private NetworkMeasurements() {}

    /** Arguments: the results file, then the parts to run (default: all). */
    public static void main(String[] arguments) throws Exception {
        var file = Path.of(arguments[0]);
        var parts = arguments.length > 1 ? List.of(arguments).subList(1, arguments.length) : PARTS;
        if (!PARTS.containsAll(parts)) {
            throw new IllegalArgumentException("expected parts from " + PARTS + ", but got " + parts);
        }
        var figures = new Figures();
        if (parts.contains("tables")) {
            NodeTableMeasurements.measure(figures);
            figures.write(file);
        }
        if (parts.contains("sessions")) {
            SessionMeasurements.measure(figures);
            figures.write(file);
        }
        if (parts.contains("ways") || parts.contains("news")) {
            try (var cluster = LabCluster.found(3, 2)) {
                if (parts.contains("ways")) {
                    new NetworkPathMeasurements(cluster, figures).measure();
                    figures.write(file);
                    cluster.restore();
                }
                if (parts.contains("news")) {
                    new TaskPropagationMeasurements(cluster, figures).measure();
                    figures.write(file);
                }
            }
        }
        System.exit(0);
    }
}
