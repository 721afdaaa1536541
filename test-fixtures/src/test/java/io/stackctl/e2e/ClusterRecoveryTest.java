package io.stackctl.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cli.CliRun;
import io.stackctl.fixtures.Await;
import io.stackctl.fixtures.Commands;
import io.stackctl.fixtures.engine.TestImages;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** Follows docs/reference/backups.md with the sample and PostgreSQL, on three managers and an S3 server, and interrupts each step. */
@Tag("cluster")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ClusterRecoveryTest {

    /** While the file {@code hold-STEP} exists, restic waits before or after that command, or the service before it stops. */
    private static final String HOLD =
            "hold() { [ ! -e $0/hold-$1 ] || touch $0/reached; while [ -e $0/hold-$1 ]; do sleep 0.1; done; }";

    private static final String UPLOAD = "/usr/share/nginx/html/uploads/a/photo";

    private Path directory;
    private LabCluster cluster;
    private S3Server s3;
    private int round;

    @BeforeAll
    void start(@TempDir Path temporary) throws IOException {
        var _ = S3Server.program();
        directory = temporary;
        var restic = Files.writeString(directory.resolve("restic"), """
                #!/bin/sh
                PATH=/usr/bin:/bin
                %s
                step=other
                case " $* " in *subject=cluster*) ;; *" backup "*) step=backup ;; *" restore "*) step=restore ;; esac
                hold before-$step
                [ -e %2$s/hold-after-$step ] || exec '%3$s' "$@"
                '%3$s' "$@" && hold after-$step
                """.formatted(
                        HOLD.replace("$0", directory.toString()), directory, Commands.path("restic", "restic")));
        assertThat(restic.toFile().setExecutable(true)).isTrue();
        Files.writeString(directory.resolve("credentials"), S3Server.CREDENTIALS);
        Files.writeString(directory.resolve("passphrase"), "correct horse battery staple");
        cluster = LabCluster.found(3, 0);
        s3 = new S3Server(cluster.lab().fabric(), directory);
        cluster.leader().good(withAccess("backup", "repository", "add", "offsite", S3Server.location("backups")));
    }

    @AfterEach
    void restore(TestInfo test) {
        cluster.keepLogs(test.getTestMethod().orElseThrow().getName());
        cluster.members().forEach(member -> assertThat(member.log()).content().doesNotContain(S3Server.SECRET));
        cluster.restore();
    }

    @AfterAll
    void stop() {
        if (s3 != null) {
            s3.close();
        }
        if (cluster != null) {
            cluster.close();
        }
    }

    @Test
    void theSampleReturnsAfterTheLossOfOneNodeAndOfAllNodes() {
        var manager = cluster.managersBut(cluster.leader()).getFirst();
        SoakImages.loadPostgres(cluster.lab());
        SoakImages.buildFiles(manager, 1);
        var image = SoakCluster.cli(manager, "image", "push", SoakImages.FILES)
                .out()
                .strip();
        manager.runWith("unused", "secret", "create", "db_password", "-");
        deploy(manager, image, "shop", "* * * * *");
        sql(manager, "shop", "create table item (id int); insert into item values (42)");
        manager.good("exec", "shop_web", "sh", "-c", "mkdir ${0%/*}; echo pixels > $0; busybox chown 33:33 $0", UPLOAD);
        Await.until(
                "the schedule has taken a backup",
                LabCluster.LIMIT,
                () -> manager.good("backup", "status", "shop_uploads").contains(" ago"));

        deploy(manager, image, "shop", "@yearly", "--backup");
        var id = manager.good("backup", "ls", "-q", "shop_data").strip();
        assertThat(manager.good("history", "--format", "{{.Message}}", "shop")).contains("(backup " + id + ")");
        manager.good("backup", "verify", "shop");
        sql(manager, "shop", "delete from item");
        Commands.require(List.of(
                "bash",
                "-eo",
                "pipefail",
                "-c",
                "$0 -H $1 backup export shop_db | $0 -H $1 exec -i shop_db pg_restore -U postgres -d postgres --clean --if-exists",
                Member.STACKCTL.toString(),
                "unix://" + manager.socket()));
        assertData(manager, "shop");

        manager.good("backup", "restore", "--id", id, "--as", "staging", "shop");
        deploy(manager, image, "staging", "@yearly");
        assertData(manager, "staging");
        manager.good("rm", "--volumes", "--yes", "staging");

        var lost = nodeOf("shop", "shop_db");
        var survivor = cluster.managersBut(lost).getFirst();
        lost.host().powerOff();
        Await.until(
                "the node is down",
                LabCluster.LIMIT,
                () -> cluster.nodes(survivor).values().stream()
                        .anyMatch(node -> node.status().equals("Down")));
        report("one node", () -> survivor.good("backup", "restore", "shop"));
        assertData(survivor, "shop");
        survivor.good("backup", "now");

        cluster.members().forEach(member -> member.host().powerOff());
        cluster.members().forEach(Member::replace);
        var first = cluster.member(1);
        report("all nodes", () -> {
            var progress = new ByteArrayOutputStream();
            var recovery = CliRun.begun(
                    first.socket(),
                    progress,
                    withAccess(
                            "cluster",
                            "restore",
                            "--repository",
                            S3Server.location("backups"),
                            "--nodes=3",
                            "--timeout=5m",
                            "--advertise-addr",
                            first.address()));
            Await.until(
                    "the recovery waits for nodes",
                    LabCluster.LIMIT,
                    () -> recovery.isDone()
                            || progress.toString(StandardCharsets.UTF_8).contains("only 1 of 3 nodes"));
            assertThat(first.tasksRunning()).isEmpty();
            cluster.managersBut(first).forEach(member -> cluster.join(first, member));
            assertThat(recovery.join().code()).as(recovery.join().all()).isZero();
        });
        assertData(first, "shop");
        assertThat(first.good("exec", "shop_db", "cat", "/run/secrets/db_password"))
                .isEqualTo("unused");
        assertThat(nodeOf("shop", "shop_db")).isNotSameAs(nodeOf("shop", "shop_web"));
        first.good("backup", "now", "shop_uploads");
        first.good("backup", "prune");
        first.good("backup", "verify");
    }

    @Test
    void theVolumesShowOneInstantWhateverFailsAtAnyStep() throws IOException {
        cluster.members().forEach(member -> member.upgrade(Map.of("PATH", directory + ":" + System.getenv("PATH"))));
        cluster.awaitWhole();
        cluster.deployed(cluster.leader(), "faults", """
                services:
                  app:
                    image: %s
                    entrypoint: [sh, -c, '%s; cmp /a/row /b/row || [ ! -e /a/row ] || touch /test/mixed; trap "hold stop; exit" TERM; sleep 100000 & wait', /test]
                    stop_grace_period: 2m
                    x-drain: 0s
                    volumes: [first:/a, second:/b, "%s:/test"]
                    deploy: {update_config: {monitor: 1s}, restart_policy: {delay: 1s}}
                volumes: {first: {}, second: {}}
                """.formatted(TestImages.BOX, HOLD.replace("$", "$$"), directory));
        var node = nodeOf("faults", "faults_app");
        for (Runnable fault :
                List.<Runnable>of(node::restartDaemon, () -> cluster.leader().restartDaemon(), s3::close)) {
            for (var step : List.of("before-backup", "after-backup")) {
                var written = write();
                var _ = interrupt(step, fault, "now");
                assertThat(read()).isEqualTo(written);
            }
            var saved = write();
            cluster.leader().good("backup", "now", "faults");
            for (var step : List.of("before-restore", "stop")) {
                var written = write();
                var run = interrupt(step, fault, "restore");
                // Once the services are told to stop, the leader completes the restore without the client.
                assertThat(read())
                        .as("%s: %s", step, run.all())
                        .isEqualTo(run.code() == 0 || step.equals("stop") ? saved : written);
            }
        }
        assertThat(directory.resolve("mixed")).doesNotExist();
        cluster.leader().good("backup", "verify");
    }

    private CliRun interrupt(String step, Runnable fault, String command) throws IOException {
        var hold = Files.createFile(directory.resolve("hold-" + step));
        var running = CliRun.begun(
                cluster.managersBut(cluster.leader()).getFirst().socket(),
                new ByteArrayOutputStream(),
                "backup",
                command,
                "faults");
        try {
            Await.until(
                    "the command is at " + step,
                    LabCluster.LIMIT,
                    () -> running.isDone() || Files.exists(directory.resolve("reached")));
            assertThat(running).isNotDone();
            fault.run();
        } finally {
            Files.delete(hold);
            Files.deleteIfExists(directory.resolve("reached"));
        }
        s3.startIfStopped();
        var result = running.join();
        cluster.members().forEach(Member::awaitDaemon);
        cluster.awaitWhole();
        return result;
    }

    private String write() {
        cluster.leader().good("exec", "faults_app", "sh", "-c", "echo $0 >/a/row; echo $0 >/b/row", "" + ++round);
        return round + "\n" + round + "\n";
    }

    private String read() {
        cluster.awaitRunning(cluster.leader(), "faults", 1);
        return Await.value(
                        "the service responds",
                        LabCluster.LIMIT,
                        () -> Optional.of(cluster.leader().run("exec", "faults_app", "cat", "/a/row", "/b/row"))
                                .filter(run -> run.code() == 0))
                .out();
    }

    private static void report(String loss, Runnable recovery) {
        var began = Instant.now();
        recovery.run();
        System.out.println("recovered from the loss of " + loss + " in "
                + Duration.between(began, Instant.now()).toMillis() + " ms");
    }

    private Member nodeOf(String stack, String service) {
        var name = cluster.tasks(cluster.leader(), stack).stream()
                .filter(task -> task.running() && task.name().startsWith(service))
                .findFirst()
                .orElseThrow()
                .node();
        return cluster.members().stream()
                .filter(member -> member.name().equals(name))
                .findFirst()
                .orElseThrow();
    }

    private String[] withAccess(String... command) {
        return Stream.concat(
                        Stream.of(command),
                        Stream.of(
                                "--credentials-file=" + directory.resolve("credentials"),
                                "--passphrase-file=" + directory.resolve("passphrase")))
                .toArray(String[]::new);
    }

    private static void deploy(Member manager, String image, String stack, String schedule, String... options) {
        var local = manager.write("local.yml", overrides(image, schedule));
        manager.good(Stream.concat(
                        Stream.of(
                                "deploy",
                                "--resolve-image=never",
                                "-c",
                                "../samples/backup/docker-compose.yml",
                                "-c",
                                local.toString(),
                                stack),
                        Stream.of(options))
                .toArray(String[]::new));
    }

    private static void assertData(Member manager, String stack) {
        assertThat(sql(manager, stack, "select id from item")).isEqualTo("42");
        assertThat(manager.good("exec", stack + "_web", "sh", "-c", "cat $0; busybox stat -c %u $0", UPLOAD))
                .isEqualTo("pixels\n33\n");
    }

    private static String sql(Member manager, String stack, String statement) {
        return manager.good("exec", stack + "_db", "psql", "-Atc", statement).strip();
    }

    private static String overrides(String image, String schedule) {
        return """
                services:
                  db:
                    image: %s
                    command:
                      - sh
                      - -ec
                      - |
                        mkdir -p $$PGDATA /var/run/postgresql; chown postgres $$PGDATA /var/run/postgresql
                        [ -f $$PGDATA/PG_VERSION ] || su postgres -c 'initdb --no-sync --wal-segsize 1'
                        exec su postgres -c 'exec postgres -h "*"'
                    environment: {PATH: "/bin:/postgres/bin", PGDATA: /var/lib/postgresql/data/pg, PGUSER: postgres}
                    stop_signal: SIGINT
                    x-drain: 0s
                    healthcheck: {interval: 1s}
                    deploy: {update_config: {monitor: 1s}}
                  web: {image: "%s", init: true, command: [sleep, "100000"], x-drain: 0s, deploy: {update_config: {monitor: 1s}}}
                volumes:
                  data: {x-backup: {schedule: "@yearly"}}
                  uploads: {x-backup: {schedule: "%s"}}
                """.formatted(SoakImages.POSTGRES, image, schedule);
    }
}
