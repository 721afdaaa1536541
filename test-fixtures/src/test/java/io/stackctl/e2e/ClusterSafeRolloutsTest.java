package io.stackctl.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.fixtures.Await;
import io.stackctl.fixtures.PrintedCommand;
import io.stackctl.fixtures.engine.TestImages;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Each kind of change sends tasks to a node where their program fails, and no request may fail. */
@Tag("cluster")
class ClusterSafeRolloutsTest {
    /** Each change has its own service and node label, so that it need not wait for the backoff of the previous one. */
    private static final List<String> SERVICES =
            List.of("constraint", "scale", "label", "rebalance", "drain", "forced");

    @AutoClose
    private final LabCluster cluster = LabCluster.found(1, 2);

    private final Member manager = cluster.member(1);
    private final Member working = cluster.member(2);
    private final Member broken = cluster.member(3);

    @Test
    void aReplicaKeepsServingAndEveryExitCodeIsTrue() throws IOException {
        String labels =
                SERVICES.stream().map(name -> "--label-add " + name + "=yes ").collect(Collectors.joining());
        expect(0, "node update " + labels + working.name());
        cluster.deployed(
                manager,
                "s",
                "services:\n" + SERVICES.stream().map(this::service).collect(Collectors.joining()));
        expect(0, "node update " + labels + broken.name());

        underRequests(
                "constraint",
                () -> expect(
                        3,
                        "service update --timeout 2m --constraint-add node.hostname==" + broken.name()
                                + " s_constraint"));
        underRequests("scale", () -> expect(3, "service scale --timeout 2m s_scale=3"));
        underRequests("label", this::removeLabel);
        underRequests(
                "rebalance",
                () -> assertThat(expect(4, "rebalance --timeout 2m s_rebalance"))
                        .contains("exit 7"));
        underRequests("drain", this::drainAndForceAnotherService);
    }

    private void removeLabel() {
        expect(0, "node update --label-rm label " + working.name());
        Await.until(
                "the failing task is listed",
                LabCluster.LIMIT,
                () -> manager.run("doctor")
                        .all()
                        .lines()
                        .anyMatch(line -> line.contains("s_label") && line.contains("times in a row")));
    }

    private void drainAndForceAnotherService() {
        String drain = "node update --availability drain --wait --timeout 2m " + working.name();
        assertThat(expect(4, drain)).contains("are held back", "exit 7");
        // The command ends as soon as either service has failed often enough.
        String remedy = Await.value(
                "the remedy for s_forced",
                LabCluster.LIMIT,
                () -> expect(4, drain)
                        .lines()
                        .filter(line -> line.contains("continue s_forced"))
                        .findFirst());
        assertThat(runningOnWorkingNode("forced")).isPositive();

        manager.good(PrintedCommand.in(remedy, "service update"));

        Await.until("s_forced has left", LabCluster.LIMIT, () -> runningOnWorkingNode("forced") == 0);
        assertThat(expect(4, drain)).contains("continue s_drain").doesNotContain("continue s_forced");
    }

    private void underRequests(String service, Runnable change) throws IOException {
        var root = Files.createDirectories(manager.host().directory().resolve("loads"));
        Load load = Load.outside(cluster.lab().fabric(), root, manager.host().address(), port(service), Load.STREAMS);
        try {
            load.begin(1);
            change.run();
            long responded = load.counts().good();
            Await.until(
                    service + " still responds",
                    LabCluster.LIMIT,
                    () -> load.counts().good() > responded);
            Load.Counts counts = load.end();
            assertThat(counts.failed()).as("%s: %s", service, counts.failures()).isZero();
        } finally {
            load.stop();
        }
        assertThat(runningOnWorkingNode(service)).as(service).isPositive();
        expect(0, "service rm s_" + service);
    }

    private long runningOnWorkingNode(String service) {
        return manager.good("service", "ps", "--format", "{{.Node}} {{.CurrentState}}", "s_" + service)
                .lines()
                .filter(line -> line.startsWith(working.name() + " Running"))
                .count();
    }

    private String expect(int code, String line) {
        var run = manager.run(line.split(" ", -1));
        assertThat(run.code()).as("%s: %s", line, run.all()).isEqualTo(code);
        return run.all();
    }

    private static int port(String service) {
        return 8090 + SERVICES.indexOf(service);
    }

    private String service(String name) {
        return """
                  %1$s:
                    image: %2$s
                    command: [sh, -c, '[ $$NODE = %3$s ] && exit 7; exec %4$s serve 80']
                    environment: {NODE: "{{.Node.Hostname}}"}
                    healthcheck: {test: '[ $$NODE != %3$s ]', interval: 3s}
                    volumes: ["%5$s"]
                    ports: ["%6$d:80"]
                    deploy:
                      replicas: 2
                      placement: {constraints: [node.labels.%1$s == yes]}
                      restart_policy: {delay: 1s}
                      update_config: {monitor: 2s, order: stop-first, failure_action: rollback}
                      rollback_config: {monitor: 1s}
                """.formatted(name, TestImages.BOX, broken.name(), LoadProgram.INSIDE, LoadProgram.mount(), port(name));
    }
}
