package io.stackctl.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The results of commands that move tasks to the node named {@code 2}, where a fragile service crashes. */
@Tag("slow")
class MoveResultsTest {
    private static final String DRAIN = "node update --availability drain --wait --timeout 20s first";
    private static final String FRAGILE = "<<: *app, environment: {CRASH_IF_2: '{{.Node.Hostname}}'}";
    private static final String MONITORED = "update_config: {monitor: 500ms}, restart_policy: {delay: 10ms}";

    private static RemedyHost first;
    private static RemedyHost second;
    private static int stacks;

    private final String stack = "s" + ++stacks;

    @BeforeAll
    static void start(@TempDir Path root) throws IOException {
        first = new RemedyHost(root, "first");
        second = new RemedyHost(root, "2");
        first.init();
        second.join(first, "worker");
    }

    @AfterAll
    static void stop() {
        Stream.of(second, first).filter(Objects::nonNull).forEach(RemedyHost::close);
    }

    @AfterEach
    void reset() {
        first.good("rm " + stack);
        first.good("node update --availability active first");
    }

    private void deployOnFirst(String yaml) throws IOException {
        first.good("node update --availability pause " + second.daemon.id());
        first.good(first.deployment(stack, yaml));
        first.good("node update --availability active " + second.daemon.id());
    }

    @Test
    void aDrainThatIsHeldBackNamesTheWayToForceIt() throws IOException {
        deployOnFirst("services: {web: {%s, deploy: {replicas: 3, %s}}}".formatted(FRAGILE, MONITORED));

        String held = first.refused(DRAIN);
        assertThat(held).contains("are held back", "exit 1", "give up").doesNotContain("timeout");
        assertThat(first.containers(stack + "_web")).isNotEmpty();
        assertThat(first.output("doctor")).contains("times in a row");

        first.follow(held, "service update");
        first.awaitAbsent("ps --format {{.Node}}:{{.CurrentState}} " + stack, "first:Running");
    }

    @Test
    void aDrainFailsIfAMovedTaskCrashes() throws IOException {
        deployOnFirst("services: {web: {%s, deploy: {%s}}}".formatted(FRAGILE, MONITORED));

        assertThat(first.refused(DRAIN)).contains("task 1 failed: exit 1").doesNotContain("timeout");
    }

    @Test
    void aDrainWaitsOnlyForTheTasksThatItMoves() throws IOException {
        deployOnFirst("""
                services:
                  web: {<<: *app}
                  once: {<<: *app, deploy: {update_config: {monitor: 1ms}, restart_policy: {condition: none}}}
                  agent: {<<: *app, deploy: {mode: global, update_config: {monitor: 1ms}}}
                """);
        first.good("service create -d --name broken --constraint node.hostname==2 crash");
        first.good("service create -d --name job --mode replicated-job --constraint node.hostname==first"
                + " --restart-condition none app");
        first.await("service ps job", "Running");

        first.good(DRAIN);

        assertThat(second.containers(stack + "_web")).hasSize(1);
        first.good("service rm broken job");
    }

    @Test
    void aRebalanceFailsIfAMovedTaskCrashes() throws IOException {
        deployOnFirst("""
                services:
                  web: {%s, deploy: {replicas: 2, update_config: {monitor: 500ms}, restart_policy: {delay: 1s}}}
                """.formatted(FRAGILE));

        assertThat(first.refused("rebalance --timeout 20s " + stack))
                .contains("failed: exit 1")
                .doesNotContain("timeout");
    }

    @Test
    void aVolumeMoveFailsIfItsServiceCrashesAndMovingBackRepairsIt() throws IOException {
        deployOnFirst("services: {db: {%s, volumes: ['data:/data'], deploy: {%s}}}\nvolumes: {data: {}}"
                .formatted(FRAGILE, MONITORED));

        assertThat(first.refused("volume move " + stack + "_data " + second.daemon.id()))
                .contains("the data is on node 2, but service", "exit 1");

        first.good("volume move --replace " + stack + "_data first");
        assertThat(first.containers(stack + "_db")).hasSize(1);
    }
}
