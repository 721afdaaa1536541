package io.stackctl.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.fixtures.Await;
import io.stackctl.fixtures.Commands;
import io.stackctl.fixtures.lab.Lab;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

/** Records what a release stores in a cluster of three managers. The README of the samples has the command. */
@Tag("cluster")
@EnabledIfSystemProperty(named = "record.release", matches = ".+")
class ClusterRecorder {
    private static final Path RELEASED = Path.of("..", "cluster-node", "src", "test", "resources", "released")
            .toAbsolutePath()
            .normalize();

    @Test
    void record() throws IOException {
        Path tree = Path.of(System.getProperty("record.release"));
        Path sample = RELEASED.resolve(System.getProperty("record.sample"));
        try (var cluster = LabCluster.found(Lab.start(3), 3, tree)) {
            Member first = cluster.member(1);
            Path log = Path.of("target", "record-cluster.log").toAbsolutePath();
            Files.deleteIfExists(log);
            Files.deleteIfExists(sample.resolve("config.tar.gz"));
            var command = List.of(
                    RELEASED.resolve("record-cluster").toString(),
                    tree.toString(),
                    first.socket().toString(),
                    first.address(),
                    sample.toString());
            var script = first.host().start(command, Map.of(), log);
            Await.until("the script has ended", Duration.ofMinutes(10), () -> !script.alive());
            assertThat(sample.resolve("config.tar.gz"))
                    .as(Files.readString(log))
                    .exists();

            // Stopping them together leaves no quorum that could record a node as lost.
            cluster.lab().onEach(host -> cluster.member(host.number()).daemon().stop());
            for (Member member : cluster.members()) {
                Commands.require(List.of(
                        "tar",
                        "--exclude=LOG*",
                        "--exclude=*/logs",
                        "--exclude=./stackd.log*",
                        "-czf",
                        sample.resolve(member.name() + ".tar.gz").toString(),
                        "-C",
                        member.host().directory().resolve("data").toString(),
                        "."));
            }
        }
    }
}
