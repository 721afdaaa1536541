package io.stackctl.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cli.client.ClusterClient;
import io.stackctl.node.agent.ProcessCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The downtime that the real CLI announces when a real manager accepts a deploy. */
@Tag("slow")
class DeployDowntimeTest {
    private static final String FILE = """
            services:
              db:
                image: db:1
                environment: {VERSION: "RELEASE"}
                volumes: ["data:/data"]
                deploy: {update_config: {monitor: 10ms}}
            volumes: {data: {}}
            """;
    private static final String ANNOUNCEMENT = "! downtime: db is down until its new task is ready";

    @TempDir
    private Path directory = Path.of("");

    private ProcessCluster cluster;

    @BeforeEach
    void start() throws Exception {
        cluster = new ProcessCluster(directory);
        cluster.engine().addImage("db:1");
    }

    @AfterEach
    void stop() {
        cluster.close();
    }

    @Test
    void onlyADeployThatInterruptsAServiceAnnouncesDowntime() throws IOException {
        assertThat(run(1, "deploy")).doesNotContain("downtime");
        assertThat(run(1, "deploy")).doesNotContain("downtime");
        assertThat(run(2, "deploy")).containsSubsequence(ANNOUNCEMENT, "converged");
        assertThat(run(3, "deploy --progress json")).contains('"' + ANNOUNCEMENT + '"');
        assertThat(run(4, "deploy --quiet")).doesNotContain("downtime");
        assertThat(run(5, "up --detach")).containsOnlyOnce(ANNOUNCEMENT);
    }

    /** Returns what the command prints on stderr. */
    private String run(int version, String command) throws IOException {
        Path file =
                Files.writeString(directory.resolve("shop.yml"), FILE.replace("RELEASE", Integer.toString(version)));
        String line = command + " --timeout 1m --resolve-image never -c " + file + " shop";
        var run = CliRun.run(Map.of(), "", _ -> ClusterClient.over(cluster.channel()), line.split(" ", -1));
        assertThat(run.code()).as(line + "\n" + run.out() + run.err()).isZero();
        return run.err();
    }
}
