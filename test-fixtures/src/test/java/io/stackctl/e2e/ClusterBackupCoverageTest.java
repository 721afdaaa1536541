package io.stackctl.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.fixtures.Await;
import io.stackctl.fixtures.Commands;
import io.stackctl.fixtures.engine.TestImages;
import io.stackctl.node.backup.restic.TestRepository;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Follows the remedies for uncovered data, and the manual's repair of a damaged repository. */
@Tag("cluster")
@Tag("e2e")
class ClusterBackupCoverageTest {
    private static final String PASSPHRASE = "correct horse battery staple";

    private final Path directory;
    private final Path repository;

    ClusterBackupCoverageTest(@TempDir Path directory) {
        this.directory = directory;
        this.repository = directory.resolve("repository");
    }

    @Test
    void allDataIsSavedOrReportedAndDamageIsRepaired() throws Exception {
        TestRepository.createForCluster(repository, PASSPHRASE);
        var passphrase = Files.writeString(directory.resolve("passphrase"), PASSPHRASE);
        try (var cluster = LabCluster.found(1, 1)) {
            try {
                var manager = cluster.member(1);
                manager.good(
                        "backup", "repository", "add", "--passphrase-file=" + passphrase, "nas", repository.toString());
                coverEverything(cluster, manager);
                repairDamage(manager);
                deployAfterRemoval(manager);
                restoreHostDirectory(manager);
            } finally {
                cluster.keepLogs("backup-coverage");
            }
        }
    }

    private void coverEverything(LabCluster cluster, Member manager) throws IOException {
        var host = Files.createDirectory(directory.resolve("host"));
        manager.good("node", "update", "--availability=pause", manager.name());
        cluster.deployed(manager, "shop", stack(""));
        assertThat(manager.run("backup", "status", "--format={{.Name}} {{.Reason}}", "shop")
                        .out())
                .contains(host + " host-path", "shop_data no-schedule");
        var remedy = "backup repository update --schedule @daily nas";
        assertThat(manager.run("doctor").out()).contains(host + " of service shop_app is not backed up", remedy);
        manager.good(remedy.split(" "));
        assertThat(manager.run("backup", "now", "shop").err())
                .contains("the dump command exited with code 1", "the rest was saved as backup");

        manager.good(
                "exec",
                "shop_app",
                "sh",
                "-c",
                "echo saved | tee /data/row /host/row /data/gone; date >>/data/gone; head -c 1000000 /dev/urandom >/data/photo");
        manager.good("node", "update", "--availability=active", manager.name());
        assertThat(deployWithBackup(manager)).contains("shop_path.");
        assertThat(manager.run("doctor").out()).doesNotContain("not backed up");
        assertThat(cluster.tasks(manager, "shop"))
                .filteredOn(task -> task.name().contains("shop_app"))
                .isNotEmpty()
                .allMatch(task -> task.node().equals(cluster.member(2).name()));
        assertThat(manager.good("volume", "ls")).containsPattern("shop_logs .* (ago|never)");
    }

    private void repairDamage(Member manager) throws Exception {
        var pack = TestRepository.damageLargestPack(repository);
        manager.good("exec", "shop_app", "rm", "/data/gone");
        assertThat(manager.run("backup", "verify", "shop_data").err()).contains("nas is damaged");
        assertThat(manager.run("backup", "now", "shop_data").err()).contains("nas is damaged");
        assertThat(manager.run("backup", "prune").err()).contains("nas is damaged");
        var remedy = "backup verify --repository nas";
        assertThat(manager.run("doctor").out()).contains(remedy);

        assertThat(restic("check --no-lock --read-data")).isNotZero();
        assertThat(directory.resolve("restic.log")).content().contains(pack.substring(0, 8));
        Files.move(repository.resolve("data/" + pack.substring(0, 2) + "/" + pack), directory.resolve(pack));
        awaitRestic("rebuild-index");
        manager.good("backup", "now");
        assertThat(manager.good("backup", "status")).contains("nas is damaged");
        assertThat(restic("check --no-lock")).isNotZero();
        var unreadable = manager.good("backup", "ls", "--format={{.Snapshot}}", "shop_data")
                .lines()
                .filter(snapshot ->
                        manager.run("backup", "verify", "--id", snapshot).code() != 0)
                .toList();
        assertThat(unreadable).as("the snapshots with the deleted file").hasSize(1);
        awaitRestic("forget " + unreadable.getFirst());
        manager.good(remedy.split(" "));
        assertThat(manager.good("backup", "status")).doesNotContain("damaged");
    }

    private void deployAfterRemoval(Member manager) {
        manager.good("rm", "shop");
        assertThat(deployWithBackup(manager))
                .contains("Saving shop_data, shop_path.", "Saving shop_logs", "saved backup");
    }

    private void restoreHostDirectory(Member manager) {
        manager.good("exec", "shop_app", "rm", "/data/row", "/host/row");
        var refused = manager.pipeline(directory, "shop").apply("backup restore shop_data");
        assertThat(refused.code()).isNotZero();
        assertThat(refused.err()).contains(directory.resolve("host").toString());
        manager.good("backup", "restore", "shop_data");
        assertThat(manager.good("exec", "shop_app", "cat", "/data/row", "/host/row"))
                .isEqualTo("saved\nsaved\n");
    }

    private String deployWithBackup(Member manager) {
        var file = manager.write("shop.yml", stack(", x-backup: {schedule: '@yearly'}"));
        var run = manager.run("deploy", "--backup", "--timeout=2m", "-c", file.toString(), "shop");
        assertThat(run.code()).as(run.all()).isZero();
        return run.all();
    }

    /** A retry of a failed backup may hold the repository's lock. */
    private void awaitRestic(String command) {
        Await.until("restic " + command + " succeeds", LabCluster.LIMIT, () -> restic(command) == 0);
    }

    private int restic(String command) {
        return Commands.run(
                "sh",
                "-c",
                "cd \"$0\"; restic --no-cache -r repository -p passphrase " + command + " >restic.log 2>&1",
                directory.toString());
    }

    private String stack(String bindOptions) {
        return """
                x-common: &common {image: "%s", init: true, x-drain: 0s}
                services:
                  app:
                    <<: *common
                    command: [sleep, "100000"]
                    x-backup: {schedule: "@yearly", command: "cat /etc/hostname /data/row | gzip"}
                    volumes: ["data:/data", {type: bind, source: "%s", target: /host%s}]
                    deploy: {update_config: {monitor: 1s}}
                  agent:
                    <<: *common
                    command: [sh, -c, "hostname >/logs/row; exec sleep 100000"]
                    volumes: ["logs:/logs"]
                    deploy: {mode: global, update_config: {monitor: 1s}, placement: {constraints: [node.role==worker]}}
                volumes: {data: {}, logs: {}}
                """.formatted(TestImages.BOX, directory.resolve("host"), bindOptions);
    }
}
