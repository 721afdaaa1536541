package io.stackctl.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertAll;

import io.stackctl.fixtures.Await;
import io.stackctl.fixtures.Commands;
import io.stackctl.fixtures.engine.EngineOptions;
import io.stackctl.fixtures.engine.TestEngine;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Each kind of mount that the previous release stored keeps its files, on a real engine. */
@Tag("cluster")
class StorageUpgradeTest {
    private static final Duration LIMIT = Duration.ofMinutes(2);

    @TempDir
    private Path root;

    @Test
    void anUpgradeRestartsNothingAndTheNextReleaseKeepsEveryFile() throws Exception {
        try (var engine = TestEngine.start(EngineOptions.withLiveRestore());
                var storage = new FilledStorage(FormerBuild.of(FormerBuild.PREVIOUS), engine, root)) {
            storage.fill();
            Installation node = storage.node();
            List<String> containers = containers(storage);
            List<String> files = filesInVolumes(storage);
            List<String> oldCopies =
                    files.stream().filter(file -> file.contains("/_data/old:")).toList();
            assertThat(oldCopies)
                    .anyMatch(file -> file.endsWith(":previous") && file.contains("/shop_renewed.1-r"))
                    .anyMatch(
                            file -> file.endsWith(":displaced") && file.contains("/shop_displaced.1-previous.store/"));
            assertThat(storage.docker(
                            "inspect",
                            "--format",
                            "{{range .Mounts}}{{.Name}}{{end}}",
                            container(storage, "shop_overlap")))
                    .as("the engine has named this volume")
                    .singleElement()
                    .asString()
                    .matches("[0-9a-f]{64}");
            assertServicesSeeTheirFiles(storage);

            node.upgrade();
            Await.until(
                    "the node has reconnected",
                    LIMIT,
                    () -> node.query("exec", "shop_db", "true").code() == 0);
            assertThat(containers(storage)).isEqualTo(containers);
            deploy(storage, 2);

            assertThat(containers(storage))
                    .as("only the uploads of two owners are replaced, by a volume")
                    .hasSameSizeAs(containers)
                    .containsAll(containers.stream()
                            .filter(name -> !name.contains("owner.1."))
                            .toList());
            assertThat(filesInVolumes(storage)).containsAll(files);
            assertServicesSeeTheirFiles(storage);

            deploy(storage, 3);

            assertThat(containers(storage)).hasSameSizeAs(containers).doesNotContainAnyElementsOf(containers);
            assertAll(
                    () -> assertThat(oldCopies).allMatch(filesInVolumes(storage)::contains, "still exists"),
                    () -> assertServicesSeeTheirFiles(storage));
        }
    }

    private static void deploy(FilledStorage storage, int release) {
        var variables = Map.of(
                "RELEASE", Integer.toString(release),
                "HOST_DIRECTORY", storage.hostDirectory().toString(),
                "DOCKER_HOST", "unix://" + storage.files().resolve("no-engine.sock"));
        for (String stack : List.of("-c %s/shop.yml shop", "--project -c %s/notes/compose.yaml notes")) {
            String command = "deploy --resolve-image never " + stack.formatted(storage.files());
            var ended = storage.node().runWith(variables, command.split(" ", -1));
            assertThat(ended.code()).as(ended.all()).isZero();
        }
    }

    private static void assertServicesSeeTheirFiles(FilledStorage storage) throws IOException {
        var softly = new SoftAssertions();
        for (String line : Files.readAllLines(storage.files().resolve("written.txt"))) {
            String[] fields = line.split(" ", 2);
            softly.assertThat(read(storage, fields[0], fields[1])).as(line).contains("written by " + fields[0]);
        }
        softly.assertThat(read(storage, "shop_renewed", "/modules/library")).containsExactly("from the image");
        for (String service : List.of("notes_copies", "notes_sync", "notes_owner", "notes_other-owner")) {
            softly.assertThat(read(storage, service, "/files/unwritten"))
                    .as(service)
                    .containsExactly("from the project");
        }
        softly.assertAll();
    }

    private static List<String> read(FilledStorage storage, String service, String path) {
        return storage.docker("exec", container(storage, service), "sh", "-c", "cat " + path + " 2>&1 || true");
    }

    private static String container(FilledStorage storage, String service) {
        return storage.docker("ps", "--quiet", "--filter", "name=^" + service + "\\.1\\.")
                .getFirst();
    }

    /** The running containers, with the times at which they started. */
    private static List<String> containers(FilledStorage storage) {
        var inspect = Stream.of("inspect", "--format", "{{.Name}} {{.State.StartedAt}}");
        return storage.docker(
                Stream.concat(inspect, storage.docker("ps", "--quiet").stream()).toArray(String[]::new));
    }

    /** Each line of each file in the engine's volumes, as {@code PATH:LINE}. */
    private static List<String> filesInVolumes(FilledStorage storage) {
        String volumes =
                storage.docker("info", "--format", "{{.DockerRootDir}}").getFirst() + "/volumes";
        return Commands.output("sh", "-c", "grep -r '' \"$0\"/*/_data", volumes);
    }
}
