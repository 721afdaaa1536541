package io.stackctl.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.fixtures.Await;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Backups to a directory that all hosts share, from a worker that is then lost, and then with the manager lost too. */
@Tag("cluster")
class ClusterBackupTest {
    private static final String PASSPHRASE = "correct horse battery staple";

    @Test
    @Tag("e2e")
    void theDataSurvivesTheLossOfANodeAndOfTheWholeCluster(@TempDir Path directory) throws IOException {
        try (var cluster = LabCluster.found(1, 1)) {
            try {
                var manager = cluster.member(1);
                var worker = cluster.member(2);
                var repository = directory.resolve("repository").toString();
                var passphrase = Files.writeString(directory.resolve("passphrase"), PASSPHRASE)
                        .toString();
                manager.good("backup", "repository", "add", "--passphrase-file", passphrase, "nas", repository);
                deployOnWorker(cluster);

                write(manager, "saved");
                manager.good("backup", "now", "shop");
                assertThat(manager.good("backup", "status", "--format={{.Kind}}")
                                .lines())
                        .contains("volume", "dump", "check")
                        .doesNotContain("uncovered");
                write(manager, "unsaved");
                assertOnlyTheOwnersPipelineRestores(manager, directory);
                assertThat(read(manager)).isEqualTo("saved\nsaved\nsecret");
                assertThat(manager.good("volume", "ls", "-q")
                                .lines()
                                .filter(name -> name.startsWith("shop_data.replaced-")))
                        .singleElement()
                        .satisfies(kept -> assertThat(manager.good("volume", "export", kept))
                                .contains("unsaved"));

                worker.host().powerOff();
                Await.until(
                        "the task suggests a restore",
                        LabCluster.LIMIT,
                        () -> cluster.tasks(manager, "shop").stream()
                                .anyMatch(task -> task.error().contains("stackctl backup restore shop_data")));
                assertThat(manager.good("backup", "restore", "--dry-run", "shop_data"))
                        .contains("old, taken on " + worker.name() + " by this cluster");
                manager.good("backup", "restore", "shop_data");
                assertThat(read(manager)).isEqualTo("saved\nsaved\nsecret");

                manager.replace();
                manager.good(
                        "cluster",
                        "restore",
                        "--repository",
                        repository,
                        "--passphrase-file",
                        passphrase,
                        "--advertise-addr",
                        manager.address(),
                        "--timeout=2m");
                assertThat(read(manager)).isEqualTo("saved\nsaved\nsecret");
                assertThat(manager.run("ps", "shop").err()).doesNotContain("is still on");
                assertThat(cluster.nodes(manager)).containsOnlyKeys(manager.name());
                cluster.members()
                        .forEach(member -> assertThat(member.log()).content().doesNotContain(PASSPHRASE));
            } finally {
                cluster.keepLogs("backup");
            }
        }
    }

    @Test
    void aSurvivingWorkerKeepsItsNewerDataAndADrillWritesNothing(@TempDir Path directory) throws IOException {
        try (var cluster = LabCluster.found(1, 1)) {
            try {
                var manager = cluster.member(1);
                var worker = cluster.member(2);
                var repository = directory.resolve("repository");
                var passphrase = "--passphrase-file=" + Files.writeString(directory.resolve("passphrase"), PASSPHRASE);
                manager.good("backup", "repository", "add", "--append-only", passphrase, "nas", repository.toString());
                deployOnWorker(cluster);
                assertThat(manager.run("backup", "prune").err()).contains("deletes nothing");
                assertThat(manager.run("backup", "now", "shop").err()).contains("the dump command exited with code 1");
                assertThat(manager.run("doctor").out())
                        .contains("the dump of service shop_app")
                        .doesNotContain("/data/row");
                write(manager, "saved");
                manager.good("backup", "now", "shop");
                write(manager, "newer");
                var tasks = worker.tasksRunning();
                Consumer<String> recover = option -> {
                    manager.replace();
                    manager.good(
                            "cluster",
                            "restore",
                            option,
                            "--repository=" + repository,
                            passphrase,
                            "--advertise-addr",
                            manager.address(),
                            "--timeout=2m");
                };

                recover.accept("--keep-workers");
                assertThat(read(manager)).isEqualTo("newer\nnewer\nsecret");
                assertThat(worker.tasksRunning()).isEqualTo(tasks);

                cluster.members().forEach(member -> member.host().powerOff());
                var snapshots = repository.resolve("snapshots").toFile().list();
                recover.accept("--read-only");
                assertThat(manager.good("services", "shop")).contains("stopped");
                assertThat(manager.tasksRunning()).isEmpty();
                manager.good("start", "shop");
                assertThat(read(manager)).isEqualTo("saved\nsaved\nsecret");
                assertThat(manager.run("backup", "now").err()).contains("read-only");
                assertThat(repository.resolve("snapshots").toFile().list()).containsExactlyInAnyOrder(snapshots);
            } finally {
                cluster.keepLogs("backup-drill");
            }
        }
    }

    private static void deployOnWorker(LabCluster cluster) {
        var manager = cluster.member(1);
        SoakImages.buildFiles(manager, 1);
        manager.write("key", "secret");
        manager.good("node", "update", "--availability=pause", manager.name());
        cluster.deployed(
                manager,
                "shop",
                stack(SoakCluster.cli(manager, "image", "push", SoakImages.FILES)
                        .out()
                        .strip()));
        manager.good("node", "update", "--availability=active", manager.name());
    }

    private static void assertOnlyTheOwnersPipelineRestores(Member manager, Path directory) {
        var other = manager.pipeline(directory, "blog");
        assertThat(other.apply("backup ls -q").out()).isEmpty();
        assertThat(other.apply("backup status").all()).doesNotContain("shop");
        assertThat(other.apply("backup now shop").err()).contains("found no volume");
        assertThat(other.apply("backup export shop_app").err()).contains("no matching backup");
        assertThat(other.apply("backup restore --as blog shop").err()).contains("no matching backup");
        assertThat(other.apply("backup verify").err()).contains("needs role admin");

        var owner = manager.pipeline(directory, "shop");
        assertThat(owner.apply("backup restore --as blog shop").err()).contains("Permission denied");
        assertThat(owner.apply("backup export shop_app").out()).isEqualTo("saved\n");
        var restore = owner.apply("backup restore shop");
        assertThat(restore.code()).as(restore.all()).isZero();
    }

    private static void write(Member manager, String text) {
        manager.good("exec", "shop_app", "sh", "-c", "echo $0 >/data/row; echo $0 >/logs/row", text);
    }

    private static String read(Member manager) {
        return manager.good("exec", "shop_app", "cat", "/data/row", "/logs/row", "/run/secrets/key");
    }

    private static String stack(String image) {
        return """
                services:
                  app:
                    image: %s
                    command: [sleep, "100000"]
                    init: true
                    x-drain: 0s
                    x-backup: {schedule: "@yearly", command: cat /data/row}
                    secrets: [key]
                    volumes: [data:/data, logs:/logs]
                    deploy: {update_config: {monitor: 1s}}
                volumes:
                  data: {x-backup: {schedule: "@yearly"}}
                  logs: {}
                secrets: {key: {file: key}}
                """.formatted(image);
    }
}
