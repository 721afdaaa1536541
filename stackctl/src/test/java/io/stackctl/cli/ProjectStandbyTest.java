package io.stackctl.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.wire.SpecCodec;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ProjectStandbyTest {
    @Test
    void aMemberThatWritesOnlyAnAnonymousVolumeGetsALease(@TempDir Path directory) throws Exception {
        Path file = Files.writeString(directory.resolve("compose.yml"), """
                services:
                  db: {image: "app:1", volumes: [data:/data]}
                  indexer: {image: "app:1", volumes: ["data:/in:ro", /index]}
                  web: {image: "app:1", volumes: [/cache]}
                volumes: {data: {x-standby: {}}}
                """);
        try (var cluster = new FakeCluster()) {

            var deploy = CommandRun.of(cluster, "deploy", "--project", "-d", "-c", file.toString(), "demo");

            assertThat(deploy.code()).as(deploy.err()).isZero();
            assertThat(SpecCodec.fromMessage(cluster.deploys.getFirst().getStack())
                            .services())
                    .filteredOn(spec -> spec.timings().lease().isPresent())
                    .map(spec -> spec.name())
                    .containsExactly("demo_db", "demo_indexer");
        }
    }
}
