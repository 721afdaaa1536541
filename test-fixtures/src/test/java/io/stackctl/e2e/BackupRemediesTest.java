package io.stackctl.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.fixtures.Await;
import io.stackctl.fixtures.Commands;
import io.stackctl.fixtures.PrintedCommand;
import io.stackctl.node.backup.restic.TestRepository;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Follows the advice about backups, with restic and a fake engine. {@link ClusterRestoreTest} has more cases. */
@Tag("cluster")
class BackupRemediesTest {
    private static final String PASSPHRASE = "correct horse battery staple";
    private static final String SCHEDULED = "x-backup: {schedule: '@yearly'}";

    @TempDir
    private static Path emptyRepository;

    @TempDir
    private Path root;

    private RemedyHost a;
    private RemedyHost b;
    private String passphrase;

    @BeforeAll
    static void createRepository() throws Exception {
        TestRepository.createForCluster(emptyRepository, PASSPHRASE);
    }

    @BeforeEach
    void start() throws Exception {
        a = new RemedyHost(root, "a");
        b = new RemedyHost(root, "b");
        a.init();
        passphrase = "--passphrase-file " + a.write("passphrase", PASSPHRASE);
        Commands.require(List.of(
                "cp", "-r", emptyRepository.toString(), root.resolve("nas").toString()));
    }

    @AfterEach
    void stop() {
        Stream.of(b, a).filter(Objects::nonNull).forEach(RemedyHost::close);
    }

    private String repository() {
        return passphrase + " nas " + root.resolve("nas");
    }

    private String shop(String settings, String data, String logs) throws IOException {
        return a.deployment(
                "shop",
                "services: {db: {<<: *app, volumes: [data:/data, logs:/logs], %s}}\nvolumes: {data: {%s}, logs: {%s}}"
                        .formatted(settings, data, logs));
    }

    /** Backs up {@code shop_data} on the host, but not {@code shop_logs}. */
    private void backUpOn(RemedyHost host) throws IOException {
        a.good("backup repository add " + repository());
        host.volumes.write("shop_data", "saved");
        a.good(shop("", SCHEDULED, "x-backup: false"));
        a.good("backup now shop");
        host.volumes.write("shop_data", "unsaved");
    }

    @Test
    void aRestoreToANodeWithoutTheImageNeedsAStoppedService() throws IOException {
        backUpOn(a);
        b.join(a, "worker");
        a.good(shop("", SCHEDULED, SCHEDULED));
        a.good("backup now shop");
        b.daemon.engine().removeImage("app:1");
        b.daemon.engine().failPulls();

        assertThat(a.refused("backup restore --node b shop")).contains("lacks an image", "stopped no service");
        a.unblock("backup restore --node b shop", "stop");

        assertThat(b.volumes.read("shop_data")).isEqualTo("unsaved");
    }

    @Test
    void aRepositoryIsAddedMadeWritableAndGivenASchedule() throws IOException {
        String deploy = shop("", SCHEDULED, "");
        String add = "backup repository add";
        List<String> commands = List.of(deploy, "backup status", "backup ls", "doctor");
        List<String> advice =
                commands.stream().map(command -> a.await(command, add)).toList();
        assertThat(advice)
                .allSatisfy(
                        message -> assertThat(PrintedCommand.in(message, add)).hasSize(3));
        a.follow(advice.getFirst(), add, repository());
        commands.forEach(command -> a.awaitAbsent(command, add));

        assertThat(a.follow(a.refused("backup ls --repository san"), "backup repository ls"))
                .contains("nas");
        a.good("backup repository update --read-only nas");
        a.unblock("backup now shop", "backup repository update", "REPOSITORY -> nas");

        a.good(a.deployment("blog", "services: {db: {<<: *app, volumes: [data:/data]}}\nvolumes: {data: {}}"));
        a.follow(a.await("doctor", "--schedule"), "backup repository update");
        a.awaitAbsent("doctor", "--schedule");

        for (String command : List.of("backup restore shp", "backup inspect shp", "backup export shop_db")) {
            assertThat(a.follow(a.refused(command), "backup ls")).contains("shop_data");
        }
        assertThat(a.follow(a.refused("backup restore --cancel shop"), "backup status"))
                .contains("shop_data");
    }

    @Test
    void aDeadRepositoryBlocksNoOtherAndItsRemovalEndsItsJobs() throws Exception {
        backUpOn(a);
        a.good("backup repository add " + passphrase + " dead " + root.resolve("dead"));
        // Restic blocks when it opens a pipe.
        Commands.require(List.of(
                "sh", "-c", "for key in \"$0\"/dead/keys/*; do rm -f $key; mkfifo $key; done", root.toString()));
        var stalled = CompletableFuture.supplyAsync(
                () -> a.refused("backup now --repository dead shop"), Thread::startVirtualThread);
        Await.until("the node uploads", Duration.ofSeconds(30), () -> resticBacksUp("shop_data"));

        assertThat(a.output("backup now --repository nas shop"))
                .contains("Waiting for a backup of shop_data (repository dead)");
        a.volumes.write("shop_data", "later");
        a.good("backup restore --repository nas shop");
        assertThat(a.dataOf("shop_db")).isEqualTo("unsaved");
        assertThat(stalled).isNotDone();

        a.good("backup repository rm dead");
        assertThat(stalled)
                .succeedsWithin(Duration.ofSeconds(30))
                .asString()
                .contains("has not advanced", "repository dead was removed", "no backup was completed");
        Await.until("restic has ended", Duration.ofSeconds(30), () -> !resticBacksUp("shop_data"));
    }

    private static boolean resticBacksUp(String volume) {
        return ProcessHandle.current()
                .descendants()
                .flatMap(process -> process.info().commandLine().stream())
                .anyMatch(line -> line.contains("restic") && line.endsWith("-- " + volume));
    }

    @Test
    void failedBackupsPrunesAndChecksAreRepeated() throws IOException {
        backUpOn(a);
        Files.move(root.resolve("nas"), root.resolve("unmounted"));
        a.refused("backup now shop");
        a.refused("backup prune");
        Files.move(root.resolve("unmounted"), root.resolve("nas"));
        String findings = a.output("doctor");
        a.follow(findings, "backup now shop_data");
        a.follow(findings, "backup prune");

        Commands.require(List.of("cp", "-r", root + "/nas/data", root + "/packs"));
        TestRepository.damageLargestPack(root.resolve("nas"));
        assertThat(a.refused("backup verify")).contains("damaged");
        Commands.require(List.of("cp", "-rfT", root + "/packs", root + "/nas/data"));
        a.follow(a.output("doctor"), "backup verify");

        assertThat(a.output("doctor")).doesNotContain("stackctl backup");
    }

    @Test
    void theStandbyOfAVolumeThatDisappearedFromAStoppedStackIsNotOverwritten() throws IOException {
        backUpOn(a);
        b.join(a, "worker");
        a.good(shop("", SCHEDULED + ", x-standby: {interval: 1h, lease: false}", "x-backup: false"));
        a.await("volume inspect -f {{.Standby.State}} shop_data", "ready");
        a.good("stop shop");
        a.good("volume export -o " + a.path("data.tar") + " shop_data");
        a.volumes.remove("shop_data");

        assertThat(a.refused("volume import shop_data " + a.path("data.tar"))).contains("newest remaining data");
        a.follow(a.refused("backup restore shop_data"), "volume promote");
        a.good("start shop");
        assertThat(b.dataOf("shop_db")).isEqualTo("unsaved");
    }

    @Test
    void anOldCopyDoesNotReplaceTheStandbyOfAStoppedStack() throws IOException {
        a.volumes.write("shop_data", "old");
        a.good(shop("", "", ""));
        b.join(a, "worker");
        a.good("volume move shop_data b");
        b.volumes.write("shop_data", "new");
        a.good(shop("", "x-standby: {interval: 1h, lease: false}", ""));
        a.await("volume inspect -f {{.Standby.State}} shop_data", "ready");
        a.good("stop shop");
        b.volumes.remove("shop_data");

        String refusal = a.refused("volume move --use-existing shop_data a");
        a.follow(refusal, "volume export", "FILE -> " + a.path("old.tar"));
        a.follow(refusal, "volume promote");
        a.good("start shop");
        assertThat(a.dataOf("shop_db")).isEqualTo("new");
    }

    @Test
    void aMissingVolumeAndTheDataFromBeforeAReleaseAreRestored() throws IOException {
        backUpOn(a);
        a.good("stop shop");
        a.volumes.remove("shop_data");
        a.good("start --detach shop");
        a.follow(a.await("doctor", "has disappeared"), "backup restore");
        assertThat(a.dataOf("shop_db")).isEqualTo("saved");

        a.volumes.write("shop_data", "before");
        a.good(shop("image: 'app:2'", SCHEDULED, "x-backup: false") + " --backup");
        a.volumes.write("shop_data", "migrated");
        String rolledBack = a.good("rollback shop");
        a.good("stop shop");
        a.follow(a.follow(rolledBack, "backup restore"), "start");
        assertThat(a.dataOf("shop_db")).isEqualTo("before");

        for (int copy = 1; copy < 10; copy++) {
            a.volumes.write("shop_data.replaced-" + copy, "old");
        }
        a.unblock("backup restore shop", "volume rm", "shop_data.replaced-1");
    }

    @Test
    void aVolumeWithoutABackupIsMovedAlongOrAbandoned() throws IOException {
        b.join(a, "worker");
        backUpOn(a);
        String refusal = a.refused("backup restore --node b shop");
        a.good("backup restore shop");
        a.follow(refusal, "volume move", "NODE -> b");
        assertThat(b.dataOf("shop_db")).isEqualTo("saved");

        a.volumes.write("shop_data", "stale");
        b.good("swarm leave");
        String restored = a.follow(a.await("ps --no-trunc shop", "which is down"), "backup restore", "--detach");
        a.follow(restored, "volume forget");
        assertThat(a.dataOf("shop_db")).isEqualTo("saved");
    }

    private String recovery() {
        a.good("swarm leave --force");
        return "cluster restore --repository " + root.resolve("nas") + " " + passphrase + " " + b.addresses();
    }

    @Test
    void aRecoveredClusterAbandonsTheVolumesThatHaveNoBackup() throws IOException {
        a.good("backup repository add " + repository());
        a.good(a.deployment(
                "all",
                "services: {db: {<<: *app, volumes: [data:/data], deploy: {mode: global, %s}}}\nvolumes: {data: {x-backup: false}}"
                        .formatted(RemedyHost.QUICK)));

        a.good("backup now");
        String recovered = b.refused(recovery() + " --timeout 1m");

        assertThat(b.consult(recovered, "doctor")).contains("all_data");
        b.follow(recovered, "backup restore --cancel");

        assertThat(b.dataOf("all_db")).isEmpty();
        a.follow(b.follow(recovered, "swarm join-token"), "swarm join", a.addresses());
        b.awaitReady(a);
    }

    /** Runs a global service on worker b, loses the manager, and returns the command that restores it from a file. */
    private String fileRecovery() throws IOException {
        b.join(a, "worker");
        b.volumes.write("all_data", "saved");
        a.good("backup repository add --schedule @yearly " + repository());
        a.good(a.deployment("all", """
        services:
          db: {<<: *app, volumes: [data:/data], deploy: {mode: global, %s, placement: {constraints: [node.role == worker]}}}
        volumes: {data: {}}
        """.formatted(RemedyHost.QUICK)));
        a.good("backup now all");
        String backup = a.path("cluster.backup") + " " + passphrase;
        a.good("cluster backup -o " + backup);
        a.good("swarm leave --force");
        return "cluster restore " + backup + " " + a.addresses();
    }

    @Test
    void aWorkersReplacementWaitsForTheDataOfAGlobalService() throws IOException {
        String restore = fileRecovery();
        b.good("swarm leave --force");
        assertThat(a.good(restore)).contains("tasks on new nodes wait");
        try (var c = new RemedyHost(root, "c")) {
            c.join(a, "worker");
            String reason = a.await("ps --no-trunc all", "has not reconnected");
            assertThat(c.containers("all_db")).isEmpty();
            a.good("node rm --force b");
            a.follow(reason, "backup restore --from", "NODE -> c");
            assertThat(c.dataOf("all_db")).isEqualTo("saved");
        }
    }

    @Test
    void aWorkerThatReconnectsKeepsItsTaskAndHoldsBackNoNewNode() throws IOException {
        String restore = fileRecovery();
        var before = b.containers("all_db");
        a.good(restore);
        try (var c = new RemedyHost(root, "c")) {
            c.join(a, "worker");
            assertThat(c.dataOf("all_db")).isEmpty();
            assertThat(b.containers("all_db")).hasSize(1).isEqualTo(before);
        }
    }

    @Test
    void nestedHostDirectoriesAreRestoredTogether() throws IOException {
        List<String> files = List.of("site/row", "site/uploads/row");
        for (String file : files) {
            a.write(file, "saved");
        }
        a.good("backup repository add " + repository());
        String bind = "{type: bind, source: '%s', target: %s, " + SCHEDULED + "}";
        a.good(a.deployment(
                "shop",
                "services: {db: {<<: *app, volumes: [%s, %s]}}"
                        .formatted(
                                bind.formatted(a.path("site"), "/a"), bind.formatted(a.path("site/uploads"), "/b"))));
        a.good("backup now shop");
        for (String file : files) {
            a.write(file, "unsaved");
        }

        String restored = a.good("backup restore shop");

        assertThat(files).allSatisfy(file -> assertThat(Path.of(a.path(file))).hasContent("saved"));
        Path kept = Path.of(restored.replaceFirst("(?s).*kept in (\\S+/site\\.replaced\\S+).*", "$1"));
        assertThat(kept.resolve("uploads/row")).hasContent("unsaved");
        assertThat(kept.toFile().list()).containsExactlyInAnyOrder("row", "uploads");
    }

    @Test
    void missingPacksAreRecordedAsDamage() throws IOException {
        backUpOn(a);
        Commands.require(List.of("find", root + "/nas/data", "-type", "f", "-delete"));
        assertThat(a.refused("backup verify")).contains("damaged");
        assertThat(a.output("doctor")).contains("repository nas is damaged");
        assertThat(a.refused("backup verify shop")).contains("damaged");
    }

    @Test
    void aStalledRestoreIsShownAndCanceled() throws IOException {
        backUpOn(a);

        String timeout = b.refused(recovery() + " --nodes 2 --timeout 1s");

        String finding = b.await("doctor", "to give up the restore");
        assertThat(b.consult(timeout, "backup status")).contains("1 of 2 nodes");
        assertThat(b.follow(timeout, "service ls")).contains("0/1");
        b.follow(finding, "backup restore --cancel");
        b.follow(timeout, "volume forget shop_logs");
        b.follow(b.await("doctor", "volume forget shop_data"), "volume forget");
        assertThat(b.dataOf("shop_db")).isEmpty();
    }

    @Test
    void aDumpIsExportedInsteadOfRestored() throws IOException {
        a.good("backup repository add " + repository());
        a.daemon.engine().useCommandOutput("dumped rows");
        a.good(a.deployment("shop", "services: {db: {<<: *app, x-backup: {schedule: '@yearly', command: [dump]}}}"));
        a.good("backup now shop");
        String refusal = a.refused("backup restore shop_db");
        assertThat(a.follow(refusal, "backup ls")).contains("shop_db");
        assertThat(a.follow(refusal, "backup export", "shop_db")).contains("dumped rows");
    }

    @Test
    void oneVolumeOfALostNodeIsRestoredWhenAnotherFitsNowhere() throws IOException {
        b.join(a, "worker");
        a.good("backup repository add --schedule @yearly " + repository());
        b.volumes.write("shop_data", "saved");
        b.volumes.write("shop_logs", "logs");
        a.good(a.deployment("shop", """
        services:
          db: {<<: *app, volumes: [data:/data]}
          web: {<<: *app, volumes: [logs:/logs], deploy: {%s, placement: {constraints: [node.hostname == b]}}}
        volumes: {data: {}, logs: {}}
        """.formatted(RemedyHost.QUICK)));
        a.good("backup now shop");
        b.good("swarm leave");
        a.daemon.awaitNodes("{{.Status}}", "Down", "Ready");
        a.follow(a.refused("backup restore shop"), "backup restore --from", "VOLUME -> shop_data");
        assertThat(a.dataOf("shop_db")).isEqualTo("saved");
    }

    @Test
    void anInterruptedRestoreIsFollowedToItsEnd() throws Exception {
        backUpOn(a);
        a.daemon.engine().refuseStops(true);
        try {
            String notice = a.interrupt(
                    "backup restore shop", "Stopping the services", _ -> a.await("backup status", "in progress"));
            assertThat(a.consult(notice, "backup status")).containsPattern("shop_data +restore ");
        } finally {
            a.daemon.engine().refuseStops(false);
        }
        a.awaitAbsent("backup status --format {{.Kind}}", "restore");
        assertThat(a.dataOf("shop_db")).isEqualTo("saved");
    }
}
