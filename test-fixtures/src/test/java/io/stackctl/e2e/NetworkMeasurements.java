package io.stackctl.e2e;

import java.nio.file.Path;
import java.util.List;

/**
 * Measures the network over several machines: what the ways to a task cost, how soon all nodes know a new one, and what very many
 * services and nodes cost. {@code docs/benchmarks/run-network} starts it; {@code docs/benchmarks.md} tells what came out.
 */
final class NetworkMeasurements {
    private static final List<String> PARTS = List.of("tables", "sessions", "ways", "news");

    private NetworkMeasurements() {}

    /** Arguments: the file for the results, then which parts; all without. */
    public static void main(String[] arguments) throws Exception {
        var file = Path.of(arguments[0]);
        var parts = arguments.length > 1 ? List.of(arguments).subList(1, arguments.length) : PARTS;
        if (!PARTS.containsAll(parts)) {
            throw new IllegalArgumentException("the parts are " + PARTS + ", and not " + parts);
        }
        var figures = new Figures();
        if (parts.contains("tables")) {
            NodeTables.measure(figures);
            figures.write(file);
        }
        if (parts.contains("sessions")) {
            ManySessions.measure(figures);
            figures.write(file);
        }
        if (parts.contains("ways") || parts.contains("news")) {
            try (var cluster = LabCluster.found(3, 2)) {
                if (parts.contains("ways")) {
                    new WaysToTask(cluster, figures).measure();
                    figures.write(file);
                    cluster.restore();
                }
                if (parts.contains("news")) {
                    new NewsOfTasks(cluster, figures).measure();
                    figures.write(file);
                }
            }
        }
        System.exit(0);
    }
}
