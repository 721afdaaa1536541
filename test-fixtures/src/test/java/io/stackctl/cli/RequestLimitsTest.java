package io.stackctl.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.stackctl.fixtures.HangLimits;
import io.stackctl.node.agent.ProcessCluster;
import io.stackctl.node.engineapi.calls.ControlChanges;
import io.stackctl.spec.Mode;
import io.stackctl.spec.NewService;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Counts above their limits are refused by the manager, whichever API sends them, and nothing is stored. */
class RequestLimitsTest {
    @TempDir
    private Path directory = Path.of("");

    private ProcessCluster cluster;

    @BeforeEach
    void start() throws Exception {
        cluster = new ProcessCluster(directory);
    }

    @AfterEach
    void stop() {
        cluster.close();
    }

    private ProcessRun run(String line) {
        return ProcessRun.of(cluster, line.split(" "));
    }

    @Test
    void scalingBeyondTheLimitIsRefused() {
        assertThat(run("service create -d --no-resolve-image --name web --replicas 0 app:1")
                        .code())
                .isZero();

        var run = run("service scale -d web=900000000");

        assertThat(run.code()).isEqualTo(1);
        assertThat(run.err()).contains("service web has too many replicas: the limit is 50000");
        assertThat(cluster.state().tasks().values()).isEmpty();
    }

    @Test
    void theEngineApiRefusesWithStatus400() {
        var channel = cluster.channel();
        try {
            var job = NewService.of("many", "app:1").withMode(new Mode.ReplicatedJob(1, 2_000_000_000));

            assertThatThrownBy(() -> new ControlChanges(channel).createService(job, Optional.empty(), Optional.empty()))
                    .hasMessageContainingAll("InvalidArgument", "too many replicas");
            assertThat(cluster.state().services().values()).isEmpty();
        } finally {
            channel.shutdownNow();
        }
    }

    @Test
    void theReplicasOfAllServicesCountTogether() throws Exception {
        var file = Files.writeString(directory.resolve("many.yml"), """
                services:
                  a: &many {image: "app:1", scale: 50000}
                  b: *many
                  c: *many
                  d: *many
                """);

        for (var command : List.of("diff", "deploy -d")) {
            assertThat(run(command + " --resolve-image never -c " + file + " many")
                            .err())
                    .contains("the cluster would have 200000 replicas: the limit is 150000");
        }
        assertThat(cluster.state().services().values()).isEmpty();
    }

    @Test
    void theIngressPortsOfAllServicesCountTogether() throws Exception {
        var file = Files.writeString(directory.resolve("ports.yml"), """
                services:
                  a: {image: "app:1", ports: ["10001-15000:10001-15000"]}
                  b: {image: "app:1", ports: ["20001-25000:20001-25000"]}
                """);

        assertThat(run("deploy -d --resolve-image never -c " + file + " ports").err())
                .contains("the cluster would have 10000 ports in ingress mode: the limit is 8000");
    }

    @Test
    void aRangeOfAllPortsIsRefusedQuickly() {
        var before = cpuTime();
        assertThat(run("service create -d --name web -p 1-65535:1-65535 app:1").err())
                .contains("too many published ports: the limit is 5000");
        assertThat(cpuTime().minus(before)).isLessThan(HangLimits.scaled(Duration.ofSeconds(15)));
    }

    /** Covers the CLI and the manager. Unlike elapsed time, it does not grow when other processes are busy. */
    private static Duration cpuTime() {
        return ProcessHandle.current().info().totalCpuDuration().orElseThrow();
    }
}
