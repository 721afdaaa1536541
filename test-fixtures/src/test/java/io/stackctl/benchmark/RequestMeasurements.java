package io.stackctl.benchmark;

import io.stackctl.e2e.Installation;
import io.stackctl.e2e.LoadStack;
import io.stackctl.fixtures.FreePorts;
import io.stackctl.fixtures.engine.EngineOptions;
import io.stackctl.fixtures.engine.TestEngine;
import io.stackctl.fixtures.engine.TestImages;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;

/** Counts the requests that fail while a service on one node is updated, rolled back and scaled. */
final class RequestMeasurements {
    private static final int UPDATES_PER_ORDER = 2;
    private static final int REPLICAS = 6;

    private RequestMeasurements() {}

    static void measure(ResultTable table) throws IOException {
        var root = Files.createTempDirectory("requests");
        try (var engine = TestEngine.start(EngineOptions.withLiveRestore());
                var host = Installation.founded(root, engine.host())) {
            var graceful = shape(TestImages.POLITE, TestImages.POLITE_2);
            count(table, "Server that finishes its requests on SIGTERM", new LoadStack(host, root, "polite", graceful));
            var abrupt = shape(TestImages.ABRUPT, TestImages.ABRUPT_2);
            count(table, "Server that exits immediately on SIGTERM", new LoadStack(host, root, "abrupt", abrupt));
        }
    }

    private static LoadStack.Shape shape(String... images) {
        return new LoadStack.Shape(FreePorts.next(), REPLICAS, 2, List.of(images));
    }

    private static void count(ResultTable table, String row, LoadStack stack) throws IOException {
        for (var order : LoadStack.Order.values()) {
            for (int update = 0; update < UPDATES_PER_ORDER; update++) {
                stack.update(order);
            }
        }
        stack.rollback();
        stack.scale(2);
        stack.scale(REPLICAS);
        var counts = stack.end();
        table.add(row, "Requests", "", (double) (counts.good() + counts.failed()));
        table.add(row, "Failed", "", (double) counts.failed());
    }
}
