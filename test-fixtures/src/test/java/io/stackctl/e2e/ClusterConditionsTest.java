package io.stackctl.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cluster.ClusterSettings;
import io.stackctl.fixtures.Await;
import io.stackctl.fixtures.engine.TestImages;
import io.stackctl.fixtures.lab.Host;
import io.stackctl.fixtures.lab.Lab;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Nodes report real problems of their hosts, and recover from them without help. Each data directory is a small tmpfs. */
@Tag("cluster")
@Tag("exclusive")
class ClusterConditionsTest {
    private static final Duration LIMIT = Duration.ofSeconds(60);
    private static final String STANDBY = "this manager is unavailable because the disk";

    @Test
    void fullDisksAndAClosedPortAreReportedAvoidedAndRecoveredFrom() {
        run(3, 1, cluster -> {
            var full = cluster.leader();
            var healthy = cluster.managersBut(full).getFirst();
            var cutOff = cluster.managersBut(full).getLast();
            var worker = cluster.workers().getFirst();
            cluster.deployed(healthy, "old", stack("{mode: global}"));
            var containers = cluster.containers();

            fill(full);
            worker.host()
                    .run("cd " + data(worker.host())
                            + "; mkdir filler; seq -f filler/%g 3000 | xargs touch 2>&- || true");
            cluster.lab().fabric().closeUdp(cutOff.host(), ClusterSettings.DATA_PATH_PORT);

            awaitConditions(
                    healthy,
                    Map.of(
                            full.name(),
                            "disk-low disk-full",
                            worker.name(),
                            "disk-low disk-full",
                            cutOff.name(),
                            "overlay"));
            awaitStandby(full);
            assertThat(cluster.leader()).isNotSameAs(full);
            // This is too little for the store, but more than the threshold of the condition.
            full.host().run("truncate -s -4M " + data(full.host()).resolve("filler"));
            Await.until(
                    "the disk counts as full during standby",
                    LIMIT,
                    () -> healthy.run("node", "ls")
                            .all()
                            .contains(full.name() + " has a problem: disk-full: " + STANDBY));
            assertThat(full.run("swarm", "leave").code())
                    .as("it is still a manager")
                    .isNotZero();
            assertThat(healthy.run("node", "ls").all())
                    .contains("node " + worker.name() + " has a problem: disk-full: no inodes are left for");

            cluster.deployed(healthy, "new", stack("{replicas: 2}"));
            assertThat(cluster.runningByHost(healthy, "new")).containsOnlyKeys(healthy.name());
            var pinned = cluster.deploy(
                    healthy, "pinned", stack("{placement: {constraints: [node.hostname == " + cutOff.name() + "]}}"));
            assertThat(pinned.code()).as(pinned.all()).isZero();
            assertThat(pinned.all())
                    .contains("node " + cutOff.name() + " has a problem: overlay")
                    .doesNotContain("disk-full");

            List.of(full, worker).forEach(Member::restartDaemon);
            List.of(full, worker).forEach(Member::awaitDaemon);

            List.of(full, worker).forEach(ClusterConditionsTest::free);
            cluster.lab().fabric().heal();
            awaitConditions(full, Map.of());
            assertThat(cluster.node(healthy, full).managerStatus()).isIn("Reachable", "Leader");
            assertThat(List.of(full, worker))
                    .allSatisfy(member -> assertThat(member.tasksRunning()).isEqualTo(containers.get(member.name())));
            cluster.deployed(full, "last", stack("{replicas: 4}"));
            assertThat(cluster.runningByHost(full, "last")).hasSize(4);
        });
    }

    @Test
    void anOnlyManagerSurvivesAFullDiskWithEveryAcknowledgedWrite() {
        run(1, 0, cluster -> {
            var manager = cluster.member(1);
            cluster.deployed(manager, "old", stack("{replicas: 1}"));
            var containers = manager.tasksRunning();
            var content = manager.write("content", "x".repeat(900_000)).toString();

            fill(manager);
            // The log has preallocated some space.
            int written = 0;
            while (manager.run("config", "create", "c" + written, content).code() == 0) {
                assertThat(++written).isLessThan(50);
            }
            awaitStandby(manager);
            assertThat(manager.run("doctor").out()).contains(STANDBY);

            free(manager);
            Await.until(
                    "the manager resumes",
                    LIMIT,
                    () -> manager.run("config", "create", "later", content).code() == 0);

            assertThat(manager.good("config", "ls", "-q").lines().count()).isGreaterThan(written);
            assertThat(manager.tasksRunning()).isEqualTo(containers);
        });
    }

    private static void run(int managers, int workers, Consumer<LabCluster> test) {
        var lab = Lab.start(managers + workers);
        try {
            lab.onEach(host -> host.run("mkdir -p %1$s; mount -t tmpfs -o size=96m,nr_inodes=2000,mode=700 data %1$s"
                    .formatted(data(host))));
        } catch (RuntimeException failure) {
            lab.close();
            throw failure;
        }
        try (var cluster = LabCluster.found(lab, managers)) {
            try {
                test.accept(cluster);
            } finally {
                cluster.keepLogs("conditions-" + managers);
            }
        }
    }

    private static Path data(Host host) {
        return host.directory().resolve("data");
    }

    private static void fill(Member member) {
        member.host().run("cat /dev/zero 2>&- > " + data(member.host()).resolve("filler") + " || true");
    }

    private static void free(Member member) {
        member.host().run("rm -r " + data(member.host()).resolve("filler"));
    }

    private static void awaitStandby(Member manager) {
        Await.until(
                manager.name() + " is on standby",
                LIMIT,
                () -> manager.run("ls").all().contains(STANDBY));
    }

    /** {@code expected} has the kinds of conditions for each node that has any. */
    private static void awaitConditions(Member manager, Map<String, String> expected) {
        Await.until("the conditions are " + expected, LIMIT, () -> {
            var listed = manager.run("node", "ls", "--format", "{{.Hostname}}|{{.Conditions}}");
            var found = new TreeMap<String, String>();
            listed.out()
                    .lines()
                    .map(line -> line.split("\\|", -1))
                    .filter(cells -> !cells[1].isEmpty())
                    .forEach(cells -> found.put(cells[0], cells[1].replace(',', ' ')));
            return listed.code() == 0 && found.equals(expected);
        });
    }

    private static String stack(String deploy) {
        return """
                services:
                  web:
                    image: %s
                    stop_grace_period: 1s
                    deploy: %s
                """.formatted(TestImages.ECHO, deploy);
    }
}
