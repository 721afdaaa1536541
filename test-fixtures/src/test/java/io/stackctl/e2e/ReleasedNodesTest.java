package io.stackctl.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.fixtures.Await;
import io.stackctl.fixtures.Commands;
import io.stackctl.fixtures.lab.Lab;
import io.stackctl.spec.StoredReference;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Starts this version on the data directories that released versions wrote, next to an engine that has their volumes.
 * Each runs on a lab host, because the stored address is a fixed port on the loopback interface.
 */
@Tag("cluster")
class ReleasedNodesTest {
    private static final Path RELEASED = Path.of("..", "cluster-node", "src", "test", "resources", "released")
            .toAbsolutePath()
            .normalize();

    private static final Pattern STORED_IMAGE = Pattern.compile(Pattern.quote(StoredReference.PREFIX) + "[^\"]+");

    private static final String START_FIRST = "        order: \"start-first\"\n";

    /** Releases before 1.4.0 stored this default, and left it out of an export. A file without it rolls back start-first. */
    private static final String STORED_ROLLBACK = """
            rollback_config:
              parallelism: 1
              delay: "0s"
              failure_action: "pause"
              monitor: "5s"
              max_failure_ratio: 0.0
              order: "stop-first"
            """.indent(6);

    private static final String SCHEDULED_JOB = "      mode: \"replicated-job\"\n      replicas: 1\n";

    /** Releases before 2.0.0 stored this default of a scheduled job. A file without it retries no run. */
    private static final String STORED_RETRIES = """
            restart_policy:
              condition: "any"
              delay: "5s"
            """.indent(6);

    /** Creates the image that the stacks name, and their volumes with a file that holds the volume's name. */
    private static final String ENGINE = """
            docker create --name template test/idle:1 sh -c 'mkdir -p /site; echo ok > /site/index.html; exec httpd -f -p 8080 -h /site'
            docker commit template bb:1
            docker rm template
            for volume in shop_data demo_dir.data; do
              docker volume create --label "com.docker.stack.namespace=${volume%%_*}" $volume
              echo $volume > "$(docker volume inspect -f '{{.Mountpoint}}' $volume)/marker"
            done
            """;

    @ParameterizedTest
    @CsvSource({
        "57e800e, shop_web, false",
        "b0a0f09, shop_db, false",
        "36f2c95, shop_db, true",
        "32895a6, shop_db, true",
        "34f3b21, shop_db, true",
        "15e10af, shop_db, true",
        "636efe1, shop_db, true",
        "2f5b746, shop_db, true",
        "a3896ce, shop_db, true",
        "bc34167, shop_db, true"
    })
    void theStacksAreUnchangedAndTheirServicesFindTheirVolumes(String commit, String service, boolean hasProject)
            throws IOException {
        var printed = Files.readString(RELEASED.resolve(commit).resolve("expected.txt"));
        var recorded =
                commit.equals("bc34167") ? printed : printed.replace(SCHEDULED_JOB, SCHEDULED_JOB + STORED_RETRIES);
        var expected = recorded.contains("rollback_config:")
                ? recorded
                : recorded.replace(START_FIRST, START_FIRST + STORED_ROLLBACK);
        try (var cluster = new LabCluster(Lab.start(1), 1)) {
            var node = cluster.member(1);
            var host = node.host();
            host.run("export DOCKER_HOST=" + host.engine().address() + "\n" + ENGINE + tagStoredImage(expected));
            var data = Files.createDirectory(host.directory().resolve("data"));
            var archive = RELEASED.resolve(commit).resolve("node.tar.gz");
            Commands.require(List.of("tar", "-xzf", archive.toString(), "-C", data.toString()));
            markVolumesAsOriginal(node, data);
            confineRestic(node, host.directory());
            try {
                node.startDaemon();
                node.awaitDaemon();
                cluster.leader();

                assertThat(expected)
                        .contains("== ls\n" + node.good("ls"), "== export shop\n" + node.good("export", "shop"));
                assertThat(read(node, service, "/data/marker")).isEqualTo("shop_data\n");
                assertThat(read(node, "shop_web", "/run/secrets/db_pw").strip()).isEqualTo("second-password");
                assertThat(node.good("volume", "ls", "--format", "{{.Name}} {{.Status}} {{.Services}}"))
                        .contains("shop_data current " + service + "\n");
                if (hasProject) {
                    // The recording has "." in place of the temporary directory that the project was deployed from.
                    var project = node.good("export", "demo").replaceFirst("(?<=origin: \")/tmp/tmp\\.\\w+", ".");
                    assertThat(expected).contains("== export demo\n" + project);
                    node.good("start", "demo");
                    assertThat(read(node, "demo_idle", "/data/marker")).isEqualTo("demo_dir.data\n");
                    assertThat(node.good("exec", "demo_idle", "ls", "/www")).isNotBlank();
                    assertLoadsStoredImage(node);
                }
            } finally {
                cluster.keepLogs("released-" + commit);
            }
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"32895a6", "34f3b21", "15e10af", "636efe1", "2f5b746", "a3896ce", "bc34167"})
    void aBackupFileAndARepositoryBringBackTheData(String commit, @TempDir Path repository) throws IOException {
        var release = RELEASED.resolve(commit);
        Commands.require(
                List.of("tar", "-xzf", release.resolve("repository.tar.gz").toString(), "-C", repository.toString()));
        try (var cluster = new LabCluster(Lab.start(1), 1)) {
            var node = cluster.member(1);
            node.host()
                    .run("export DOCKER_HOST=" + node.host().engine().address() + "\n" + ENGINE
                            + "docker volume rm shop_data");
            var passphrase = "--passphrase-file=" + node.write("passphrase", "test-passphrase");
            confineRestic(node, repository);
            try {
                node.startDaemon();
                node.awaitDaemon();

                var restored = node.run(
                        "cluster",
                        "restore",
                        passphrase,
                        "--advertise-addr",
                        node.address(),
                        release.resolve("cluster.backup").toString());
                assertThat(restored.code()).as(restored.all()).isEqualTo(4);
                Await.until(
                        "the database waits for its data",
                        LabCluster.LIMIT,
                        () -> cluster.tasks(node, "shop").stream()
                                .anyMatch(task -> task.error().contains("shop_data has disappeared")));
                node.good(
                        "backup",
                        "repository",
                        "add",
                        "--replace",
                        "--read-only",
                        passphrase,
                        "main",
                        repository.toString());
                node.good(ClusterRestoreTest.recommended(restored, "backup restore .* shop_data"));

                assertThat(node.good("exec", "shop_db", "cat", "/data/row")).isEqualTo("kept\n");

                var file = node.host().directory().resolve("again.backup").toString();
                node.good("cluster", "backup", "-o", file, passphrase);
                node.comeBackWithoutData();
                node.prune();
                node.good("cluster", "restore", passphrase, "--advertise-addr", node.address(), file);
                assertThat(node.good("exec", "shop_db", "cat", "/data/row"))
                        .as("with its data on the host, the service runs when the command ends")
                        .isEqualTo("kept\n");
            } finally {
                cluster.keepLogs("released-repository-" + commit);
            }
        }
    }

    /** The stored state schedules backups to a directory of the machine that wrote it, which this test does not own. */
    private static void confineRestic(Member node, Path repository) throws IOException {
        var programs = Files.createDirectory(node.host().directory().resolve("programs"));
        var restic = Files.writeString(
                programs.resolve("restic"), """
                #!/bin/sh
                case $RESTIC_REPOSITORY in '' | '%s') exec '%s' "$@" ;; esac
                echo 'the repository is outside the test' >&2
                exit 1
                """.formatted(repository, Commands.path("restic", "restic")));
        assertThat(restic.toFile().setExecutable(true)).isTrue();
        node.setVariables(Map.of("PATH", programs + ":" + System.getenv("PATH")));
    }

    /** Since 1.0.0, a node leaves a marker in each volume that it uses, and starts no task on a volume without it. */
    private static void markVolumesAsOriginal(Member node, Path data) throws IOException {
        var engine = node.host().engine().client();
        for (var volume : engine.listVolumesCmd().exec().getVolumes()) {
            if (Files.exists(data.resolve("agent/volumes/" + volume.getName()))) {
                Files.createFile(Path.of(volume.getMountpoint()).resolveSibling("stackctl-used"));
            }
        }
    }

    /** The archives omit the layer of the project's stored image, so the engine gets a substitute under that name. */
    private static String tagStoredImage(String exports) {
        var image = STORED_IMAGE.matcher(exports);
        return image.find() ? "docker tag bb:1 " + StoredReference.inEngine(image.group()) : "";
    }

    /** The image is complete in the archive. It contains no program, so its task never runs. */
    private static void assertLoadsStoredImage(Member node) {
        node.good("service", "create", "--detach", "--name", "tiny", "tiny:1", "/marker");
        var docker = Commands.path("docker", "docker.io");
        var engine = node.host().engine().address();
        Await.until(
                "the engine has the stored image",
                LabCluster.LIMIT,
                () -> Commands.output(docker, "-H", engine, "image", "ls", "--format", "{{.Repository}}")
                        .contains(StoredReference.PREFIX + "tiny"));
    }

    /** The stored tasks have no containers on this engine, so the node replaces them first. */
    private static String read(Member node, String service, String path) {
        return Await.value(
                        service + " can read " + path,
                        LabCluster.LIMIT,
                        () -> Optional.of(node.run("exec", service, "cat", path))
                                .filter(run -> run.code() == 0))
                .out();
    }
}
