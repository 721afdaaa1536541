package io.stackctl.benchmark;

import static io.stackctl.benchmark.ShopFiles.STACK;
import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.e2e.LabCluster;
import io.stackctl.e2e.Member;
import io.stackctl.fixtures.Await;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Deploys and rolls back ordinary edits on three nodes, while a client sends requests. Each deploy must agree with its plan. */
record EditMeasurements(ResultTable table, Member manager, ShopClient client) {
    static void measure(ResultTable table, List<ShopEdit> edits) throws IOException {
        try (var cluster = LabCluster.found(3, 0)) {
            ShopFiles.loadImages(cluster.lab());
            var manager = cluster.leader();
            manager.good(deploy(write(manager, Map.of())));
            try (var client = new ShopClient(cluster.lab())) {
                client.countOnceSteady();
                var measurements = new EditMeasurements(table, manager, client);
                var differences = new ArrayList<String>();
                for (var edit : edits) {
                    measurements.deploy(edit).forEach(difference -> differences.add(edit.title + ": " + difference));
                    measurements.run(edit.title + ": rollback", edit.rollbackSeconds, false, "rollback", STACK);
                }
                assertThat(differences).as("differences from the plans").isEmpty();
            }
        }
    }

    /** Returns how the deploy differed from its plan. A plan assumes that the release works, so a mistake is only recorded. */
    private List<String> deploy(ShopEdit edit) throws IOException {
        String file = write(manager, edit.settings);
        awaitStoppedTasks();
        var plan = PlanComparison.begin(manager, file);
        client.countOnceSteady();
        int failed = run(edit.title, edit.updateSeconds, edit.mustFail(), deploy(file));
        table.add(edit.title, "Announced outages", "", plan.announcedOutages());
        if (edit.mustFail()) {
            return List.of();
        }
        awaitStoppedTasks();
        var differences = new ArrayList<>(plan.downtimeDifferences(failed));
        differences.addAll(plan.taskDifferences());
        table.add(edit.title, "Differences from the plan", "", differences.size());
        return List.copyOf(differences);
    }

    private static String write(Member manager, Map<String, String> settings) throws IOException {
        return ShopFiles.write(manager.host().directory(), settings).toString();
    }

    /** An old task may still be draining when a deploy or a rollback converges. */
    private void awaitStoppedTasks() {
        Await.until(
                "every service has exactly its replicas",
                LabCluster.LIMIT,
                () -> manager.good("services", STACK, "--format", "{{.Replicas}}")
                        .lines()
                        .allMatch(replicas -> replicas.matches("(\\d+)/\\1( .*)?")));
    }

    private static String[] deploy(String file) {
        return new String[] {"deploy", "--resolve-image", "never", "--timeout", "2m", "-c", file, STACK};
    }

    /** Returns the number of failed requests. */
    private int run(String row, int minimumSeconds, boolean mustFail, String... command) {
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
        return counts.failed();
    }
}
