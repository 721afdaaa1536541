package io.stackctl.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.fixtures.Await;
import io.stackctl.fixtures.Commands;
import io.stackctl.fixtures.engine.TestImages;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.assertj.core.api.Assertions;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("cluster")
class ClusterDisturbanceTest {
    private static Disturbances faults;
    private static LabCluster cluster;

    @BeforeAll
    static void start() {
        faults = Disturbances.found(3, 0);
        cluster = faults.cluster();
    }

    @AfterAll
    static void stop() {
        cluster.keepLogs("disturbances");
        faults.close();
    }

    @Test
    void aDiskStallThatOutlastsALeaseRestartsNoTask() {
        Member leader = cluster.leader();
        cluster.deployed(
                leader,
                "leased",
                "services: {app: {image: '%s', x-lease: 15s, stop_grace_period: 1s, deploy: {replicas: 3}}}"
                        .formatted(TestImages.IDLE));
        var before = cluster.containers();

        for (Member member : List.of(cluster.managersBut(leader).getFirst(), leader)) {
            var stall = CompletableFuture.runAsync(() -> faults.stallDisk(member, 20));
            // Gives the log and the node something to write.
            for (int change = 0; change < 3; change++) {
                leader.good("node", "update", "--label-add", "change=" + change, member.name());
            }
            stall.join();

            assertThat(cluster.containers())
                    .as("after the stall of " + member.name())
                    .isEqualTo(before);
        }
        leader.good("rm", "leased");
    }

    @ParameterizedTest(name = "the leader loses its packets: {0}")
    @ValueSource(booleans = {false, true})
    void commandsAndAMoveSurviveTenSecondsWithoutPackets(boolean ofLeader, @TempDir Path directory) throws Exception {
        Member source = cluster.managersBut(cluster.leader()).getFirst();
        Member target = cluster.managersBut(cluster.leader()).getLast();
        String name = ofLeader ? "leader" : "follower";
        String app = name + "_app";
        String stack = """
                services:
                  app:
                    image: %s
                    command: [sh, -c, 'i=0; while :; do echo line $$((i+=1)).; sleep 1; done']
                    stop_grace_period: 0s
                    volumes: [data:/data]
                volumes: {data: {}}
                """.formatted(TestImages.BOX);
        cluster.managersBut(source)
                .forEach(other -> target.good("node", "update", "--availability=pause", other.name()));
        cluster.deployed(target, name, stack);
        cluster.managersBut(source)
                .forEach(other -> target.good("node", "update", "--availability=active", other.name()));
        String checksum =
                target.good("exec", app, "sh", "-c", "head -c 200000000 /dev/urandom >/data/file; md5sum /data/file");

        Path logs = directory.resolve("logs");
        Path rows = directory.resolve("rows");
        Path archive = directory.resolve("archive");
        Process follower = target.follow(logs, "logs", "-f", app);
        try {
            Process exec =
                    target.follow(rows, "exec", app, "sh", "-c", "for i in $(seq 15); do echo row; sleep 1; done");
            awaitText(rows, "row");
            awaitText(logs, "line");
            Process copy = target.follow(archive, "cp", app + ":/data/file", "-");
            Await.until(
                    "the copy has begun",
                    LabCluster.LIMIT,
                    () -> archive.toFile().length() > 0);
            faults.dropPackets(ofLeader ? cluster.leader() : source, 10);
            assertThat(exec.waitFor()).as(Files.readString(rows)).isZero();
            assertThat(rows).hasContent("row\n".repeat(15));
            assertThat(copy.waitFor()).isZero();
            assertThat(Commands.output("sh", "-c", "tar -xOf \"$0\" | md5sum", archive.toString())
                            .getFirst())
                    .startsWith(checksum.substring(0, 32));
            awaitText(logs, "line 40.");
            IntStream.range(1, 40).forEach(line -> assertThat(logs).content().containsOnlyOnce("line " + line + "."));
        } finally {
            follower.destroy();
        }

        cluster.awaitWhole();
        Member silent = ofLeader ? cluster.leader() : source;
        Path progress = directory.resolve("move");
        Process move = target.follow(
                progress, "volume", "move", name + "_data", target.name(), "--accept", "downtime:" + name + "_data");
        awaitText(progress, "Copying");
        faults.dropPackets(silent, 10);
        assertThat(move.waitFor()).as(Files.readString(progress)).isZero();
        assertThat(target.good("exec", app, "md5sum", "/data/file")).isEqualTo(checksum);
        cluster.awaitWhole();
        target.good("rm", name);
    }

    private static void awaitText(Path file, String text) {
        Await.until(
                file + " contains " + text,
                LabCluster.LIMIT,
                () -> Assertions.contentOf(file.toFile()).contains(text));
    }
}
