package io.stackctl.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cli.client.ClusterClient;
import io.stackctl.fixtures.Await;
import io.stackctl.node.agent.ProcessCluster;
import io.stackctl.node.store.LogFormat;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The gate between the real CLI and a real manager, with one hazard as the example. */
@Tag("slow")
class HazardGateTest {
    private static final String TOKEN = "detach:shop_data";
    private static final String FILE = """
            services:
              db:
                image: db:1
                volumes: ["VOLUME:/data"]
                deploy: {update_config: {monitor: 10ms}, rollback_config: {monitor: 10ms}, labels: {LABELS}}
            volumes: {VOLUME: {}}
            """;

    @TempDir
    private Path directory = Path.of("");

    private ProcessCluster cluster;

    @BeforeEach
    void start() throws Exception {
        cluster = new ProcessCluster(directory);
        cluster.upgradeAgent();
        cluster.engine().addImage("db:1");
        Await.until(
                "the format is raised",
                Duration.ofMinutes(1),
                () -> cluster.state().settings().format() == LogFormat.HIGHEST);
        run(0, "alice", deploy("data", ""));
    }

    @AfterEach
    void stop() {
        cluster.close();
    }

    @Test
    void everyFormOfTheChangeIsRefusedAndChangesNothing() throws IOException {
        String renamed = deploy("other", "");
        String plan = run(0, "bob", renamed.replaceFirst("deploy --timeout 2m", "diff"))
                .out()
                .replaceFirst("(?s).*plan (\\w+)\\n", "$1");
        var before = List.of(cluster.state().specs(), cluster.state().stacks());

        for (String command : List.of(
                renamed,
                renamed + " --detach",
                renamed + " --plan " + plan,
                renamed + " --accept detach:shop_other",
                renamed.replaceFirst("deploy", "up"),
                "service update --mount-rm /data shop_db")) {
            assertThat(run(8, "bob", command).err()).contains("nothing was changed", "--accept " + TOKEN);
        }
        assertThat(List.of(cluster.state().specs(), cluster.state().stacks())).isEqualTo(before);
    }

    @Test
    void aHazardIsAcceptedOnceAndTheWayBackIsOpen() throws IOException {
        run(0, "bob", deploy("other", "") + " --accept " + TOKEN + " --accept empty:UNUSED");
        run(0, "carol", deploy("other", "release: two"));
        run(0, "carol", "rollback --to 1 shop");

        assertThat(run(0, "dave", "history --format {{.Revision}}={{.Accepted}} shop")
                        .out()
                        .lines())
                .containsExactly("4=", "3=", "2=" + TOKEN + " by bob", "1=");
        assertThat(run(0, "dave", "history shop").out()).contains("ACCEPTED", TOKEN + " by bob");
    }

    @Test
    void aLabelAccepts() throws IOException {
        run(0, "bob", deploy("other", "io.stackctl.accept: 'empty:A, " + TOKEN + "'"));
        assertThat(run(0, "dave", "history --changes shop").out()).contains("accepted " + TOKEN + " by bob");
    }

    @Test
    void theHistoryRecordsAChangeToOneServiceThatCreatesNoRevision() {
        run(0, "bob", "service update --mount-rm /data --accept " + TOKEN + " shop_db");
        assertThat(run(0, "dave", "history --format {{.Revision}}={{.Accepted}} shop")
                        .out()
                        .lines())
                .containsExactly("1=" + TOKEN + " by bob");
        run(0, "bob", "service rollback shop_db");
    }

    private String deploy(String volume, String labels) throws IOException {
        Path file = Files.writeString(
                directory.resolve("shop.yml"), FILE.replace("LABELS", labels).replace("VOLUME", volume));
        return "deploy --timeout 2m --resolve-image never -c " + file + " shop";
    }

    private CliRun run(int code, String user, String command) {
        var run = CliRun.run(
                Map.of("USER", user), "", _ -> ClusterClient.over(cluster.channel()), command.split(" ", -1));
        assertThat(run.code()).as(command + "\n" + run.out() + run.err()).isEqualTo(code);
        return run;
    }
}
