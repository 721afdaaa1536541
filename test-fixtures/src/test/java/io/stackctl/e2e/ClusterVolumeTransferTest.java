package io.stackctl.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cli.CliRun;
import io.stackctl.fixtures.Await;
import io.stackctl.fixtures.Commands;
import io.stackctl.fixtures.engine.TestImages;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.assertj.core.api.Assertions;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/** The volume commands and their failures, on three managers and a worker that has the data first. */
@Tag("cluster")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ClusterVolumeTransferTest {
    /** Every kind of file and attribute. The two binary attributes are an ACL and a capability. */
    private static final String FILES = """
            head -c 16777216 /dev/urandom > large
            mkdir -p private/empty sticky; echo text > private/file; ln private/file hard
            ln -s private/file relative; ln -s /etc/passwd absolute; ln -s ../gone dangling; chown -h 7:8 relative
            mkfifo fifo; mknod device c 1 3
            echo x > "$(printf 'not\\377utf8')"; echo x > "$(printf 'gr\\303\\274n with space')"; echo x > "$(printf 'n%0200d' 1)"
            truncate -s 1G sparse; echo middle | dd of=sparse bs=1M seek=500 conv=notrunc status=none
            echo x > program; chown 3000000:999 program; chmod 4755 program
            setfattr -n security.capability -v 0x0100000200040000000000000000000000000000 program
            setfattr -n user.note -v hello private/file private; setfattr -n trusted.note -v secret large
            setfattr -n system.posix_acl_access -v 0x0200000001000600ffffffff020004002100000004000400ffffffff10000400ffffffff20000000ffffffff large
            chown -R 999:998 private; chmod 700 private; chmod 1777 sticky; touch -d '2001-02-03 04:05:06.789' hard
            chown 70:70 .; chmod 750 .
            """;

    /** The sparse file is described by the block that has data, and by whether it still has holes. */
    private static final String DESCRIPTION = """
            find . -printf '%p %y %m %U:%G %n %T@ %l\\n' | sort
            find . -type f ! -name sparse -exec md5sum {} + | sort
            find . -print0 | sort -z | xargs -0 getfattr -h -d -m '^(user|trusted|system|security.cap)' -e hex
            stat -c '%t:%T' device; stat -c %s sparse; [ $(stat -c %b sparse) -lt 10000 ]
            dd if=sparse bs=1M skip=500 count=1 status=none | md5sum
            """;

    private LabCluster cluster;
    private Member source;
    private Path hold;
    private Path archive;
    private String original;

    /** The source's tar pauses after 4 MB while a file exists, so that a fault always hits the middle of a copy. */
    @BeforeAll
    void start() throws IOException {
        var _ = Commands.path("setfattr", "attr");
        cluster = LabCluster.found(3, 1);
        source = cluster.member(4);
        var directory = source.host().directory();
        hold = directory.resolve("hold");
        archive = directory.resolve("files.tar");
        var programs = Files.createDirectory(directory.resolve("programs"));
        var tar = Files.writeString(programs.resolve("tar"), """
                #!/bin/sh
                PATH=/usr/bin:/bin
                [ -e '%1$s' ] || exec tar "$@"
                tar "$@" | { head -c 4194304; while [ -e '%1$s' ]; do sleep 0.1; done; cat; }
                """.formatted(hold));
        assertThat(tar.toFile().setExecutable(true)).isTrue();
        // Meanwhile the source has no working rsync, so its moves fall back to tar.
        var rsync = Files.writeString(
                programs.resolve("rsync"), "#!/bin/sh\n[ ! -e '%s' ] && exec /usr/bin/rsync \"$@\"\n".formatted(hold));
        assertThat(rsync.toFile().setExecutable(true)).isTrue();
        source.upgrade(Map.of("PATH", programs + ":" + System.getenv("PATH")));
        var files = Files.createDirectory(directory.resolve("files"));
        source.host().run("cd " + files + "\n" + FILES + "tar --format=posix --sparse --xattrs -cf " + archive + " .");
        original = describe(source, files);
        assertThat(original).contains("security.capability", "system.posix_acl_access", "trusted.note", "user.note");
        cluster.awaitWhole();
    }

    @AfterEach
    void restore() throws IOException {
        Files.deleteIfExists(hold);
        cluster.keepLogs("volume-transfers");
        cluster.restore();
    }

    @AfterAll
    void stop() {
        cluster.close();
    }

    private void deploy(String stack) {
        var leader = cluster.leader();
        leader.good("volume", "import", "--node", source.name(), stack + "_data", archive.toString());
        cluster.deployed(leader, stack, """
                services:
                  app:
                    image: %s
                    x-drain: 0s
                    stop_grace_period: 1s
                    volumes: [data:/data, logs:/logs]
                    deploy: {update_config: {monitor: 1s}}
                volumes: {data: {}, logs: {labels: {kind: logs}}}
                """.formatted(TestImages.IDLE));
    }

    @Test
    void oneCompleteCopyRemainsInUseWhateverFailsDuringAMove() throws Exception {
        deploy("faults");
        var leader = cluster.leader();
        var target = cluster.managersBut(leader).getFirst();
        var requested = cluster.managersBut(leader).getLast();

        interrupt(requested, target, Process::destroyForcibly);
        assertThat(interrupt(requested, target, _ -> source.restartDaemon()))
                .contains("lost the connection to node " + source.name(), "The transfer did not finish");
        assertThat(interrupt(requested, target, _ -> target.restartDaemon()))
                .contains("lost the connection to node " + target.name());
        interrupt(requested, target, client -> {
            Member lost = cluster.leader();
            lost.daemon().kill();
            Await.until(
                    "the client tries to resume",
                    LabCluster.LIMIT,
                    () -> Assertions.contentOf(requested
                                    .host()
                                    .directory()
                                    .resolve("move.log")
                                    .toFile())
                            .contains("resuming the move"));
            client.destroyForcibly();
            lost.startDaemon();
        });

        var volume = data(target, "faults_data").resolveSibling(".").normalize();
        target.host().run("mount -t tmpfs -o size=2m full %1$s; mkdir %1$s/_data".formatted(volume));
        refused(
                requested.run("volume", "move", "--accept", "downtime:faults_data", "faults_data", target.name()),
                "No space left on device");
        target.host().run("umount " + volume);
        assertInUseOn(source, "faults");

        requested.good("volume", "move", "faults_data", target.name());
        assertInUseOn(target, "faults");
        assertThat(describe(source, data(source, "faults_data"))).isEqualTo(original);
        Await.until(
                "the staging directory is gone",
                LabCluster.LIMIT,
                () -> !Files.exists(volume.resolve("stackctl-staging")));
    }

    @Test
    void theLeaderRelaysTheDataIfTheNodesCannotConnect() throws Exception {
        deploy("relay");
        var leader = cluster.leader();
        var target = cluster.managersBut(leader).getFirst();
        target.host()
                .run("nft 'add table ip block; add chain ip block in { type filter hook input priority -10; };"
                        + " add rule ip block in ip saddr %s tcp dport 2377 drop'"
                                .formatted(source.host().address()));
        try {
            var moved = leader.run("volume", "move", "relay_data", target.name());
            assertThat(moved.code()).as(moved.all()).isZero();
            assertThat(moved.all()).contains("Sending relay_data through the leader, because the nodes cannot connect");
        } finally {
            target.host().run("nft delete table ip block");
        }
        assertInUseOn(target, "relay");
    }

    /** Starts a move, causes the fault while a part of the data is written, and returns what the client printed. */
    private String interrupt(Member requested, Member target, Consumer<Process> fault) throws Exception {
        var partial = data(target, "faults_data").resolveSibling("stackctl-staging");
        target.host().run("rm -rf " + partial);
        Files.createFile(hold);
        var output = requested.host().directory().resolve("move.log");
        var client = requested.follow(
                output, "volume", "move", "--accept", "downtime:faults_data", "faults_data", target.name());
        Await.until(
                "the target has a part of the data",
                LabCluster.LIMIT,
                () -> hasFiles(partial.resolve("data")) || !client.isAlive());
        assertThat(client.isAlive()).as(Files.readString(output)).isTrue();
        assertThat(source.tasksRunning()).isEmpty();
        assertThat(output).content().contains("stopped for the whole copy", "rsync");
        fault.accept(client);
        assertThat(client.waitFor(LabCluster.LIMIT.toSeconds(), TimeUnit.SECONDS))
                .isTrue();
        assertThat(client.exitValue()).as(Files.readString(output)).isNotZero();
        cluster.members().forEach(Member::awaitDaemon);
        cluster.awaitWhole();
        assertInUseOn(source, "faults");
        assertThat(data(target, "faults_data")).isEmptyDirectory();
        Files.delete(hold);
        return Files.readString(output);
    }

    @Test
    @Tag("e2e")
    void noCommandOverwritesOrDeletesDataWithoutAnExplicitRequest() throws Exception {
        deploy("care");
        var manager = cluster.managersBut(cluster.leader()).getFirst();
        var target = cluster.leader();

        refused(manager.run("volume", "rm", "care_data"), "in use by care_app");
        refused(manager.run("volume", "forget", "care_data"), "which is up");
        refused(manager.run("volume", "move", "../containers", target.name()), "invalid volume name");
        refused(manager.run("volume", "move", "none", target.name()), "no such volume: none");
        refused(manager.run("volume", "import", "care_data", archive.toString()), "--replace");
        refused(
                manager.runWith("not an archive\n".repeat(100), "volume", "import", "--replace", "care_data"),
                "tar archive");
        refused(manager.runWith("n\n", "rm", "--volumes", "care"), "care_data on " + source.name() + " (current, 16");
        assertInUseOn(source, "care");

        docker(
                source,
                "run",
                "-d",
                "--name",
                "foreign",
                "--network",
                "none",
                "-v",
                "care_logs:/logs:ro",
                TestImages.IDLE);
        refused(manager.run("volume", "move", "care_data", target.name()), "container foreign");
        docker(source, "rm", "-f", "foreign");

        var moved = manager.run("volume", "move", "care_data", target.name());
        assertThat(moved.code()).as(moved.all()).isZero();
        assertThat(moved.all())
                .contains("Copying care_data", "Copying the last changes")
                .doesNotContain("through the leader");
        assertInUseOn(target, "care");
        assertThat(manager.good(
                                "volume",
                                "ls",
                                "--filter",
                                "label=kind=logs",
                                "--filter",
                                "name=care",
                                "--format",
                                "{{.Node}} {{.Status}}")
                        .lines())
                .containsExactlyInAnyOrder(target.name() + " current", source.name() + " old");

        refused(manager.run("volume", "move", "care_data", source.name()), "--use-existing");
        manager.good("volume", "move", "--use-existing", "care_data", source.name());
        assertInUseOn(source, "care");
        Files.writeString(data(target, "care_data").resolve("stale"), "x");
        manager.good("volume", "move", "--replace", "care_data", target.name());
        assertInUseOn(target, "care");

        String kept = manager.good("volume", "ls", "-q", "--filter", "name=care_data.replaced-")
                .strip();
        assertThat(data(target, kept).resolve("stale")).hasContent("x");
        manager.good("volume", "rm", kept);

        refused(manager.run("volume", "rm", "care_data"), "several copies");
        manager.good("volume", "rm", "--node", source.name(), "care_data");
        assertThat(data(source, "care_data")).doesNotExist();

        docker(source, "volume", "create", "care_manual");
        assertThat(manager.good("volume", "inspect", "-f", "{{range .Copies}}{{.Status}}{{end}}", "care_manual"))
                .isEqualTo("untracked\n");
        assertThat(manager.runWith("y\n", "rm", "--volumes", "care").code()).isZero();
        assertThat(manager.good("volume", "ls", "-q", "--filter", "name=care")).isEqualTo("care_manual\n");
        manager.good("volume", "move", "--use-existing", "care_manual", source.name());
        manager.good("volume", "forget", "care_manual");
        assertThat(manager.good("volume", "ls", "-q", "--filter", "status=old", "--filter", "name=care"))
                .isEqualTo("care_manual\n");
    }

    private void assertInUseOn(Member node, String stack) throws IOException {
        var leader = cluster.leader();
        Await.until(
                "the task runs",
                LabCluster.LIMIT,
                () -> !cluster.runningByHost(leader, stack).isEmpty());
        assertThat(cluster.runningByHost(leader, stack)).containsOnlyKeys(node.name());
        assertThat(leader.good(
                                "volume",
                                "ls",
                                "--filter",
                                "name=" + stack + "_",
                                "--filter",
                                "status=current",
                                "--format",
                                "{{.Node}}")
                        .lines())
                .containsExactly(node.name(), node.name());
        assertThat(describe(node, data(node, stack + "_data"))).isEqualTo(original);
    }

    private static boolean hasFiles(Path directory) {
        var names = directory.toFile().list();
        return names != null && names.length > 0;
    }

    private static Path data(Member node, String volume) {
        return node.host().directory().resolve("engine/volumes/" + volume + "/_data");
    }

    private static String describe(Member node, Path directory) throws IOException {
        var output = node.host().directory().resolve("description");
        node.host().run("export LC_ALL=C; cd " + directory + "; {\n" + DESCRIPTION + "} > " + output);
        return Files.readString(output, StandardCharsets.ISO_8859_1);
    }

    private static void docker(Member node, String... arguments) {
        var command = new ArrayList<>(List.of(
                Commands.path("docker", "docker.io"), "-H", node.host().engine().address()));
        command.addAll(List.of(arguments));
        Commands.require(command);
    }

    private static void refused(CliRun run, String reason) {
        assertThat(run.code()).as(run.all()).isEqualTo(1);
        assertThat(run.err()).contains(reason);
    }
}
