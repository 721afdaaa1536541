package io.stackctl.cli.commands.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cli.ProcessRun;
import io.stackctl.fixtures.PrintedCommand;
import io.stackctl.node.agent.ProcessCluster;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code node update --availability drain --wait}. */
class DrainWaitTest {
    @TempDir
    private Path directory = Path.of("");

    private ProcessCluster cluster;

    @BeforeEach
    void start() throws Exception {
        cluster = new ProcessCluster(directory);
        cluster.engine().addImage("alpine:latest");
    }

    @AfterEach
    void stop() {
        cluster.close();
    }

    private ProcessRun run(String line) {
        return ProcessRun.of(cluster, line.split(" "));
    }

    private String node() {
        return run("node ls -q").out().strip();
    }

    @Test
    void aNodeWithoutTasksIsDrainedAtOnce() {
        var drained = run("node update --availability drain --wait " + node());
        assertThat(drained.code()).as(drained.err()).isZero();
        assertThat(run("node ls --format {{.Availability}}").out()).isEqualTo("Drain\n");
    }

    @Test
    void whatFitsNowhereElseIsNamedWhenTheTimeIsOver() {
        var created = run("service create --update-monitor 1ms --replicas 2 --name web alpine sleep 100");
        assertThat(created.code()).as(created.err()).isZero();
        var drained = run("node update --availability drain --wait --timeout 1s " + node());
        assertThat(drained.code()).as(drained.err()).isEqualTo(5);
        assertThat(drained.err())
                .contains("timeout after 1s: " + node() + " is still running web (2); the cluster continues");
        assertThat(ProcessRun.of(cluster, PrintedCommand.in(drained.err(), "node ps"))
                        .out())
                .contains("web.1", "web.2");
    }

    @Test
    void aNodeThatIsDownIsNotWaitedFor() {
        var created = run("service create --update-monitor 1ms --replicas 2 --name web alpine sleep 100");
        assertThat(created.code()).as(created.err()).isZero();
        cluster.loseNode();
        var drained = run("node update --availability drain --wait " + node());
        assertThat(drained.code()).as(drained.err()).isZero();
        assertThat(drained.err()).contains("is down, so stackctl is not waiting for it", "web (2)");
    }

    @Test
    void onlyADrainIsWaitedFor() {
        var paused = run("node update --availability pause --wait self");
        assertThat(paused.code()).isEqualTo(1);
        assertThat(paused.err()).contains("--wait requires --availability drain");
    }

    @Test
    void aTimeToWaitWithoutAWaitIsRefused() {
        var drained = run("node update --availability drain --timeout 1s self");
        assertThat(drained.code()).isEqualTo(1);
        assertThat(drained.err()).contains("--timeout requires --wait");
    }
}
