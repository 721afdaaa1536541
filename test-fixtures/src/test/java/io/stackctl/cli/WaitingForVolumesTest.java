package io.stackctl.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cli.client.ClusterClient;
import io.stackctl.cli.commands.doctor.Finding;
import io.stackctl.cli.commands.doctor.ProblemFindings;
import io.stackctl.cli.commands.doctor.VolumeChecks;
import io.stackctl.node.agent.ProcessCluster;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What the commands show of a service whose volume ties it to a node. */
class WaitingForVolumesTest {
    private static final String FILE = """
            services:
              db:
                image: alpine
                volumes: [data:/data, cache:/cache]
                deploy:
                  update_config: {monitor: 1ms}
            volumes:
              data:
              cache:
                x-disposable: true
            """;

    @TempDir
    private Path directory = Path.of("");

    private ProcessCluster cluster;
    private String file = "";

    @BeforeEach
    void start() throws Exception {
        cluster = new ProcessCluster(directory);
        cluster.engine().addImage("alpine:latest");
        file = Files.writeString(directory.resolve("shop.yml"), FILE).toString();
    }

    @AfterEach
    void stop() {
        cluster.close();
    }

    private ProcessRun run(String line) {
        return ProcessRun.of(cluster, line.split(" ", -1));
    }

    private void deploy() {
        var deployed = run("deploy --resolve-image never -c " + file + " shop");
        assertThat(deployed.code()).as(deployed.err()).isZero();
    }

    @Test
    void diffShowsWhereAVolumeWillBeAndThenWhereItIs() {
        var node = run("node ls --format {{.Hostname}}").out().strip();
        var diff = "diff --resolve-image never -c " + file + " shop";

        assertThat(run(diff).out())
                .contains("Volume shop_data: will be created on " + node)
                .doesNotContain("Volume shop_cache");
        deploy();
        assertThat(run(diff).out()).contains("Volume shop_data: on " + node);
        assertThat(run(diff + " -o json").out())
                .containsIgnoringWhitespaces("\"name\": \"shop_data\", \"nodes\": [\"" + node + "\"]");
    }

    @Test
    void aDrainListsTheTaskInsteadOfWaitingAndOtherCommandsExplainIt() throws Exception {
        deploy();

        var drained = run("node update --availability drain --wait "
                + run("node ls -q").out().strip());

        assertThat(drained.code()).as(drained.err()).isEqualTo(6);
        assertThat(drained.err())
                .contains("shop_db.1: volume shop_data is on node", "stackctl node update --availability active");
        assertThat(run("ps --no-trunc shop").out()).contains("volume shop_data is on node", "which is drained");
        assertThat(findings(false)).singleElement().satisfies(finding -> {
            assertThat(finding.level()).isEqualTo(Finding.Level.FAIL);
            assertThat(finding.text()).startsWith("shop_db cannot be placed: volume shop_data is on node");
            // The cluster has no other node, so it would refuse a move.
            assertThat(finding.remedy()).contains("--availability active").doesNotContain("volume move");
        });
    }

    @Test
    void aDrainWithoutWaitingNamesTheOnlyCopyAndSuggestsNoImpossibleMove() {
        String drain =
                "node update --availability drain " + run("node ls -q").out().strip();
        assertThat(run(drain).err()).isEqualTo(ProcessRun.CLUSTER_LINE);
        assertThat(run(drain.replace("drain", "active")).code()).isZero();
        deploy();

        var drained = run(drain);

        assertThat(drained.code()).isZero();
        assertThat(drained.err())
                .contains("has the only copy of volume shop_data.")
                .doesNotContain("volume move");
    }

    @Test
    void aPromptNamesTheClusterAndAnEmptySelectionIsRefused() {
        deploy();

        assertThat(run("rm --volumes shop").err()).contains("This affects the cluster at unix://");
        assertThat(ProcessRun.of(cluster, "--context", "", "ls").err()).contains("--context is empty");
        assertThat(run("ls").err()).isEmpty();
    }

    @Test
    void failoverIsOffUntilItIsSwitchedOnAndDoctorAdvisesAgainstIt() throws Exception {
        assertThat(waitsForVolumes()).isTrue();
        assertThat(run("swarm update --volume-failover=true").code()).isZero();
        assertThat(waitsForVolumes()).isFalse();
        assertThat(run("swarm update --volume-failover=false").code()).isZero();
        assertThat(waitsForVolumes()).isTrue();

        assertThat(findings(false)).isEmpty();
        assertThat(findings(true))
                .singleElement()
                .extracting(Finding::remedy)
                .asString()
                .contains("stackctl swarm update --volume-failover=false");
    }

    private boolean waitsForVolumes() {
        return cluster.state().settings().waitsForVolumes();
    }

    private List<Finding> findings(boolean failover) throws Exception {
        try (var client = ClusterClient.over(cluster.channel())) {
            var findings =
                    new ArrayList<>(VolumeChecks.of(client.tasks(Optional.empty(), List.of()), Optional.of(failover)));
            client.webhooks().problems().orElseThrow().stream()
                    .map(ProblemFindings::of)
                    .filter(finding -> finding.check().equals("volumes"))
                    .forEach(findings::add);
            return findings;
        }
    }
}
