package io.stackctl.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.fixtures.Commands;
import io.stackctl.fixtures.engine.EngineOptions;
import io.stackctl.fixtures.engine.TestEngine;
import io.stackctl.node.store.ReleasedSamples;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;

/** Records what a release stores for each kind of mount. The README of the samples has the command. */
@Tag("cluster")
@EnabledIfSystemProperty(named = "record.release", matches = ".+")
class StorageRecorder {
    /** Records the engine's side, and what the release prints. */
    private static String saveScript(Path release, String engine, Path sample) {
        return """
            set -eu
            PATH='%s/bin':$PATH sample='%3$s'
            export DOCKER_HOST='%2$s'
            for command in ls 'volume ls' 'export shop' 'export notes'; do
              echo "== $command"
              stackctl $command
            done >"$sample/expected.txt"
            printf test-passphrase >passphrase
            stackctl cluster backup --passphrase-file passphrase -o "$sample/cluster.backup"
            docker volume inspect $(docker volume ls --quiet) >"$sample/volumes.json"
            docker inspect $(docker ps --all --quiet) | gzip -9n >"$sample/containers.json.gz"
            tar --format=pax --xattrs --numeric-owner -czf "$sample/volumes.tar.gz" \\
              -C "$(docker info --format '{{.DockerRootDir}}')/volumes" $(docker volume ls --quiet)
            """.formatted(release, engine, sample);
    }

    @Test
    void record(@TempDir Path root) throws Exception {
        Path release = Path.of(System.getProperty("record.release"));
        Path sample = Files.createDirectories(ReleasedSamples.DIRECTORY.resolve(System.getProperty("record.sample")));
        try (var engine = TestEngine.start(EngineOptions.withLiveRestore());
                var storage = new FilledStorage(release, engine, root)) {
            storage.fill();
            Installation node = storage.node();
            var saved = node.shell(saveScript(release, engine.host(), sample));
            assertThat(saved.code()).as(saved.all()).isZero();
            Files.writeString(sample.resolve("host-directory.txt"), storage.hostDirectory() + "\n");
            archive(storage.hostDirectory(), sample.resolve("host-directory.tar.gz"));

            node.stopDaemon();
            archive(node.data(), sample.resolve("node.tar.gz"));
            node.restartDaemon();
            node.awaitDaemon();
        }
    }

    private static void archive(Path directory, Path archive) {
        Commands.require(List.of(
                "tar",
                "--format=pax",
                "--exclude=LOG*",
                "--exclude=*/logs",
                "--exclude=./stackd.log*",
                "-czf",
                archive.toString(),
                "-C",
                directory.toString(),
                "."));
    }
}
