package io.stackctl.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.fixtures.Await;
import io.stackctl.fixtures.engine.TestImages;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** Tests interactive commands on services whose tasks run on another node, including while the leader fails. */
@Tag("cluster")
@Tag(SharedLab.TAG)
class ClusterTaskAccessTest {
    @RegisterExtension
    private static final SharedLab LAB = new SharedLab();

    private static final String STACK = """
            services:
              web:
                image: %s
                command: ["sleep", "100000"]
                environment: {RELEASE: "%s"}
                stop_grace_period: 1s
                deploy:
                  replicas: 3
                  placement: {constraints: [node.role == worker]}
                  update_config: {monitor: 1s}
            """;

    @TempDir
    private Path directory;

    private LabCluster cluster;
    private Member leader;

    /** A follower, which forwards requests to the leader. */
    private Member other;

    @BeforeEach
    void deploy() {
        cluster = LAB.cluster();
        leader = cluster.leader();
        other = cluster.managersBut(leader).getFirst();
        cluster.deployed(other, "demo", STACK.formatted(TestImages.BOX, "1"));
    }

    @Test
    void commandsFilesAndFiguresReachATaskOnAnotherHost() throws IOException {
        var file = Files.writeString(directory.resolve("greeting"), "hello");
        other.good("cp", file.toString(), "demo_web.2:/tmp/greeting");
        assertThat(other.good("exec", "demo_web.2", "cat", "/tmp/greeting")).isEqualTo("hello");
        assertThat(other.run("exec", "demo_web.2", "sh", "-c", "exit 42").code())
                .isEqualTo(42);
        assertThat(other.good("top", "--no-stream", "--by", "node", "--format", "{{.Name}}"))
                .contains("host4", "host5");
        assertThat(other.run("run", "demo_web", "sh", "-c", "echo migrated; exit 3")
                        .out())
                .isEqualTo("migrated\n");
    }

    /** Neither the manager nor the node buffers output that the client has not read yet. */
    @Test
    void aSlowClientHoldsUpTheCommandAndNobodysMemory() throws Exception {
        long before = memory();
        var line = "'%s' --host 'unix://%s' exec demo_web.1 dd if=/dev/zero bs=1M count=100 2>/dev/null"
                        .formatted(Member.STACKCTL, other.socket())
                + " | { head -c 1000000; read -r _ < '%s'; cat; } | wc -c";
        var gate = directory.resolve("gate");
        var process = new ProcessBuilder("/bin/sh", "-c", "mkfifo '" + gate + "'; " + line.formatted(gate)).start();
        Await.until("the command is blocked", LabCluster.LIMIT, () -> blocked());
        assertThat(memory() - before).as("memory growth in MiB").isLessThan(100);
        Files.writeString(gate, "go\n");
        assertThat(process.inputReader().readLine().strip()).isEqualTo("104857600");
    }

    /** Whether dd in the container has filled all buffers on the path and stopped writing. */
    private boolean blocked() {
        var first = written();
        return first > 0 && first == written() && first == written();
    }

    private long written() {
        var output = other.good("exec", "demo_web.1", "sh", "-c", "cat /proc/$(pidof dd)/io 2>/dev/null || true");
        return output.lines()
                .filter(line -> line.startsWith("wchar: "))
                .mapToLong(line -> Long.parseLong(line.substring("wchar: ".length())))
                .findFirst()
                .orElse(0);
    }

    /** The resident memory of all daemons, in MiB. */
    private long memory() {
        return cluster.members().stream()
                .mapToLong(member -> {
                    try {
                        var pages = Files.readString(
                                Path.of("/proc", "" + member.daemon().pid(), "statm"));
                        return (Long.parseLong(pages.split(" ", -1)[1]) * 4096) >> 20;
                    } catch (IOException e) {
                        throw new AssertionError(e);
                    }
                })
                .sum();
    }

    @Test
    void aClientThatRunsACommandLearnsThatTheLeaderIsLostAndTheCommandEnds() throws Exception {
        var output = directory.resolve("exec.log");
        var process = other.follow(output, "exec", "demo_web.1", "sh", "-c", "echo begun; exec sleep 4242");
        Await.until("the command runs", LabCluster.LIMIT, () -> read(output).contains("begun"));
        leader.daemon().kill();
        assertThat(process.waitFor(60, TimeUnit.SECONDS)).as(read(output)).isTrue();
        assertThat(process.exitValue()).isNotZero();
        assertThat(read(output).lines().toList()).hasSizeGreaterThan(1);
        Await.until("the command has exited", LabCluster.LIMIT, () -> {
            var processes = other.run("exec", "demo_web.1", "ps");
            return processes.code() == 0 && !processes.out().contains("sleep 4242");
        });
    }

    @Test
    void aMigrationRunsToItsEndWhileTheLeaderIsLost() throws Exception {
        var output = directory.resolve("run.log");
        var process = other.follow(output, "run", "demo_web", "sh", "-c", "echo begun; sleep 15; echo done; exit 7");
        Await.until("the command runs", LabCluster.LIMIT, () -> read(output).contains("begun"));
        leader.daemon().kill();
        assertThat(process.waitFor(120, TimeUnit.SECONDS)).as(read(output)).isTrue();
        assertThat(process.exitValue()).as(read(output)).isEqualTo(7);
        assertThat(read(output)).contains("done");
    }

    @Test
    void aCanaryIsHeldByTheNextLeader() {
        var file = other.write("demo.yml", STACK.formatted(TestImages.BOX, "2"));
        other.good("deploy", "--canary", "1", "-c", file.toString(), "demo");
        leader.daemon().kill();
        Await.until(
                "another manager is the leader",
                LabCluster.LIMIT,
                () -> other.run("ps", "demo").code() == 0);
        assertThat(releases()).containsExactlyInAnyOrder("1", "1", "2");
        other.good("promote", "demo");
        assertThat(releases()).containsExactly("2", "2", "2");
    }

    private List<String> releases() {
        return List.of(1, 2, 3).stream()
                .map(slot -> other.good("exec", "demo_web." + slot, "sh", "-c", "echo $RELEASE")
                        .strip())
                .toList();
    }

    @Test
    void aHostThatCameBackGetsTasksOfTheOthers() {
        other.good("node", "update", "--availability", "drain", "host5");
        Await.until("all tasks are on the other worker", LabCluster.LIMIT, () -> {
            var running = cluster.runningByHost(other, "demo");
            return running.size() == 1
                    && running.getOrDefault("host4", List.of()).size() == 3;
        });
        other.good("node", "update", "--availability", "active", "host5");
        assertThat(other.good("rebalance", "--dry-run", "demo")).isEqualTo("demo_web.3: host4 -> host5\n");
        other.good("rebalance", "demo");
        assertThat(cluster.runningByHost(other, "demo")).containsOnlyKeys("host4", "host5");
    }

    /** One run is due while there is no leader. It starts late, and only once. */
    @Test
    void aScheduledRunIsNeitherLeftOutNorBegunTwice() {
        cluster.deployed(other, "night", """
                services:
                  job:
                    image: %s
                    x-schedule: "* * * * *"
                    environment: {CODE: "0"}
                    deploy: {mode: replicated-job}
                """.formatted(TestImages.EXIT));
        awaitRuns(1);
        leader.daemon().kill();
        awaitRuns(2);
        var begun = other.good("service", "ps", "--format", "{{.Name}}", "night_job");
        assertThat(begun.lines().distinct().count()).isEqualTo(begun.lines().count());
    }

    private void awaitRuns(int count) {
        Await.until(
                count + " runs have completed",
                Duration.ofMinutes(4),
                () -> other.run("service", "ps", "--format", "{{.CurrentState}}", "night_job")
                                .out()
                                .lines()
                                .filter(state -> state.startsWith("Complete"))
                                .count()
                        >= count);
    }

    private static String read(Path file) {
        try {
            return Files.readString(file);
        } catch (IOException e) {
            throw new AssertionError(e);
        }
    }
}
