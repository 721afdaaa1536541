package io.stackctl.benchmark;

import static io.stackctl.benchmark.ShopFiles.STACK;
import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.e2e.LabCluster;
import io.stackctl.e2e.Member;
import java.io.IOException;
import java.util.List;
import java.util.Map;

/** Deploys and rolls back ordinary edits on three nodes, while a client sends requests. */
record EditMeasurements(ResultTable table, Member manager, ShopClient client) {
    static void measure(ResultTable table, List<ShopEdit> edits) throws IOException {
        try (var cluster = LabCluster.found(3, 0)) {
            ShopFiles.loadImages(cluster.lab());
            var manager = cluster.leader();
            manager.good(deploy(manager, Map.of()));
            try (var client = new ShopClient(cluster.lab())) {
                client.countOnceSteady();
                var measurements = new EditMeasurements(table, manager, client);
                for (var edit : edits) {
                    measurements.run(edit.title, edit.updateSeconds, edit.mustFail(), deploy(manager, edit.settings));
                    measurements.run(edit.title + ": rollback", edit.rollbackSeconds, false, "rollback", STACK);
                }
            }
        }
    }

    private static String[] deploy(Member manager, Map<String, String> settings) throws IOException {
        var file = ShopFiles.write(manager.host().directory(), settings);
        return new String[] {"deploy", "--resolve-image", "never", "--timeout", "2m", "-c", file.toString(), STACK};
    }

    private void run(String row, int minimumSeconds, boolean mustFail, String... command) {
        long begin = System.nanoTime();
        var result = manager.run(command);
        double seconds = (System.nanoTime() - begin) / 1e9;
        System.out.print(result.err());
        assertThat(result.code() != 0).as("whether it failed: %s", row).isEqualTo(mustFail);

        var counts = client.countOnceSteady();
        table.add(row, "Requests", "", counts.sent());
        table.add(row, "Failed", "", counts.failed());
        table.add(row, "Duration", "s", seconds);
        if (minimumSeconds > 0) {
            table.add(row, "Minimum", "s", minimumSeconds);
            table.add(row, "Ratio", "", seconds / minimumSeconds);
        }
    }
}
