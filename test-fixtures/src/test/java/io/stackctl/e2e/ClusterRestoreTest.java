package io.stackctl.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cli.CliRun;
import io.stackctl.fixtures.Await;
import io.stackctl.fixtures.Commands;
import io.stackctl.fixtures.engine.TestImages;
import io.stackctl.fixtures.lab.Lab;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Restores on real nodes, and the commands that their messages recommend. */
@Tag("cluster")
class ClusterRestoreTest {
    /** The service does not stop while the file {@code hold} exists. */
    private static final String STACK = """
            services:
              app:
                image: %s
                entrypoint: [sh, -c, 'trap "touch /test/stopping; while [ -e /test/hold ]; do sleep 0.1; done; exit" TERM; sleep 100000 & wait']
                stop_grace_period: 2m
                x-drain: 0s
                volumes: ["%s:/test", %s]
                deploy: {update_config: {monitor: 1s}, restart_policy: {delay: 1s}}
            volumes: {data: {}, logs: {}, cache: {}, renamed: {}}
            """;

    @TempDir
    private Path directory;

    @Test
    void aRestoreSucceedsAcrossALeaderChange() throws IOException {
        try (var cluster = LabCluster.found(3, 0)) {
            try {
                var leader = cluster.leader();
                var node = cluster.managersBut(leader).getFirst();
                addRepository(node);
                cluster.managersBut(node)
                        .forEach(other -> node.good("node", "update", "--availability=pause", other.name()));
                deploy(cluster, node, "data:/data");
                write(node, "saved");
                node.good("backup", "now", "shop");
                write(node, "unsaved");

                var hold = Files.createFile(directory.resolve("hold"));
                var running = CliRun.begun(node.socket(), new ByteArrayOutputStream(), "backup", "restore", "shop");
                Await.until(
                        "the service is stopping",
                        LabCluster.LIMIT,
                        () -> running.isDone() || Files.exists(directory.resolve("stopping")));
                leader.daemon().kill();
                Files.delete(hold);
                var restored = succeeded(running.join());
                assertThat(restored.err())
                        .contains("old, taken on " + node.name() + " by this cluster", "Lost the leader");
                assertThat(read(node)).isEqualTo("saved\n");
                node.good(recommended(restored, "volume rm .*"));
                assertThat(node.good("volume", "ls", "-q")).isEqualTo("shop_data\n");

                var target = cluster.managersBut(leader).getLast();
                node.good("node", "update", "--availability=active", target.name());
                node.good("volume", "move", "shop_data", target.name());
                assertThat(read(node)).isEqualTo("saved\n");

                cluster.deployed(
                        node,
                        "shop",
                        "x-accept: ['detach:shop_data']\n"
                                + STACK.formatted(TestImages.BOX, directory, "renamed:/data"));
                write(node, "other");
                var incomplete = node.run("backup", "restore", "shop");
                assertThat(incomplete.code()).as(incomplete.all()).isOne();
                var pipeline = String.join(" ", recommended(incomplete, "volume export .*"));
                Commands.require(List.of(
                        "bash",
                        "-eo",
                        "pipefail",
                        "-c",
                        ("stackctl " + pipeline).replace("stackctl", "$0 -H $1").replace("NEW_NAME", "shop_renamed"),
                        Member.STACKCTL.toString(),
                        "unix://" + node.socket()));
                assertThat(read(node)).isEqualTo("saved\n");
            } finally {
                cluster.keepLogs("restore-leader");
            }
        }
    }

    @Test
    void aDrillAndARecreatedVolumeHaveTheirOwnBackups() throws IOException {
        try (var cluster = new LabCluster(Lab.start(2), 1)) {
            try {
                cluster.members().forEach(Member::startDaemon);
                cluster.members().forEach(Member::awaitDaemon);
                var production = cluster.member(1);
                var drill = cluster.member(2);
                production.good("swarm", "init", "--advertise-addr", production.address());
                addRepository(production);
                deploy(cluster, production, "data:/data");
                write(production, "deleted");
                production.good("backup", "now", "shop");
                production.good("rm", "--volumes", "--yes", "shop");
                deploy(cluster, production, "data:/data");
                cluster.deployed(production, "other", STACK.formatted(TestImages.BOX, directory, "data:/data"));
                production.good("backup", "now", "other");

                var recovered = succeeded(drill.run(
                        "cluster",
                        "restore",
                        "-d",
                        "--repository=" + repository(),
                        passphrase(),
                        "--advertise-addr",
                        drill.address()));
                assertThat(recovered.err())
                        .contains(
                                "Restoring other_data from backup",
                                "at " + production.host().address())
                        .doesNotContain("Restoring shop_data");
                cluster.awaitRunning(drill, "other", 1);
                drill.good(recommended(recovered, "backup restore --id .*"));
                assertThat(read(drill)).isEqualTo("deleted\n");
                write(drill, "drill");
                drill.good("backup", "now", "shop");

                assertThat(succeeded(production.run("backup", "restore", "shop"))
                                .err())
                        .contains("before volume shop_data was deleted");
                assertThat(read(production)).isEqualTo("deleted\n");
                var newest = production
                        .good(recommended(production.run("backup", "ls"), "backup ls .*"))
                        .lines()
                        .filter(row -> row.contains("shop_data"))
                        .toList()
                        .getLast()
                        .strip();
                var origin = newest.substring(newest.lastIndexOf(' ') + 1);
                assertThat(production.good("backup", "restore", "--dry-run", "--cluster", origin, "shop"))
                        .contains("by cluster " + origin);

                production.replace();
                var recover = new String[] {
                    "cluster",
                    "restore",
                    "-d",
                    "--repository=" + repository(),
                    passphrase(),
                    "--advertise-addr=" + production.address(),
                    "--nodes=1"
                };
                var refused = production.run(recover);
                var original = origin.replaceFirst("/.*", "/original");
                assertThat(refused.code()).as(refused.all()).isOne();
                assertThat(refused.err()).contains("select one with --cluster", origin, original);
                assertThat(succeeded(production.run(withLast(recover, "--cluster=" + original)))
                                .err())
                        .contains("Restoring other_data from backup")
                        .doesNotContain("Restoring shop_data");
            } finally {
                cluster.keepLogs("restore-lines");
            }
        }
    }

    @Test
    void afterAFileRestoreTheServiceWaitsForEachVolumeAndHostDirectory() throws IOException {
        try (var cluster = LabCluster.found(1, 0)) {
            try {
                var node = cluster.member(1);
                var files = Files.createDirectory(directory.resolve("files"));
                var spool = Files.createDirectory(directory.resolve("spool"));
                var bind = "{type: bind, source: '%s', target: %s, x-backup: {schedule: '@yearly'}}";
                addRepository(node);
                deploy(cluster, node, bind.formatted(files, "/data"));
                write(node, "saved");
                node.good("backup", "now", "shop");
                write(node, "unsaved");
                var restored = succeeded(node.run("backup", "restore", "--skip-space-check", "shop"));
                assertThat(read(node)).isEqualTo("saved\n");
                assertThat(Path.of(restored.err().replaceFirst("(?s).*kept in (\\S+).*", "$1"), "row"))
                        .hasContent("unsaved");
                assertThat(node.run("backup", "restore", "--as", "copy", "shop").err())
                        .contains("host directory " + files);

                deploy(
                        cluster,
                        node,
                        bind.formatted(files, "/data") + ", " + bind.formatted(spool, "/spool")
                                + ", data:/a, logs:/b, cache:/c");
                var archive = directory.resolve("data.tar").toString();
                var file = directory.resolve("cluster.backup").toString();
                Commands.require(List.of("tar", "-C", files.toString(), "-cf", archive, "."));
                node.good("cluster", "backup", "-o", file, passphrase());
                node.comeBackWithoutData();
                node.prune();
                var engine = node.host().engine().client();
                List.of("shop_data", "shop_logs", "shop_cache")
                        .forEach(name -> engine.removeVolumeCmd(name).exec());
                engine.createVolumeCmd().withName("shop_logs").exec();
                Files.move(files, directory.resolve("lost"));

                var recovered = node.run("cluster", "restore", passphrase(), "--advertise-addr", node.address(), file);
                assertThat(recovered.code()).as(recovered.all()).isEqualTo(4);
                cluster.awaitWhole();
                node.good(recommended(recovered, "backup restore --cancel .*spool"));
                var partial = node.run(recommended(recovered, "backup restore \\S*files"));
                assertThat(partial.code()).as(partial.all()).isOne();
                assertThat(partial.err()).contains("the data is restored, but service shop_app is not running");
                node.good(recommended(partial, "service ps .*"));
                node.good(recommended(recovered, "volume forget .* shop_cache"));
                node.good(withLast(recommended(recovered, "volume move .* shop_logs NODE"), node.name()));
                assertThat(node.tasksRunning()).isEmpty();
                node.good(withLast(recommended(recovered, "volume import .* shop_data FILE"), archive));
                cluster.awaitRunning(node, "shop", 1);
                assertThat(node.good("exec", "shop_app", "cat", "/data/row", "/a/row"))
                        .isEqualTo("saved\nsaved\n");

                node.host().run("find '%s/data' -type f -exec shred --exact -n 1 {} +".formatted(repository()));
                assertThat(node.run("backup", "restore", "shop").err()).contains("is damaged");
                assertThat(node.run("doctor").out()).contains("repository nas is damaged");
                assertThat(read(node)).isEqualTo("saved\n");
            } finally {
                cluster.keepLogs("restore-file");
            }
        }
    }

    /** The arguments of the first command in the run's messages that matches the pattern. */
    static String[] recommended(CliRun run, String pattern) {
        var command = Pattern.compile("stackctl ([^`\n]+)")
                .matcher(run.err())
                .results()
                .map(match -> match.group(1))
                .filter(line -> line.matches(pattern))
                .findFirst()
                .orElseThrow(() -> new AssertionError("no command matches " + pattern + ": " + run.all()));
        return Pattern.compile("'[^']*'|\\S+")
                .matcher(command)
                .results()
                .map(word -> word.group().replace("'", ""))
                .toArray(String[]::new);
    }

    private static String[] withLast(String[] arguments, String value) {
        arguments[arguments.length - 1] = value;
        return arguments;
    }

    private static CliRun succeeded(CliRun run) {
        assertThat(run.code()).as(run.all()).isZero();
        return run;
    }

    private String repository() {
        return directory.resolve("repository").toString();
    }

    private String passphrase() throws IOException {
        return "--passphrase-file="
                + Files.writeString(directory.resolve("passphrase"), "correct horse battery staple");
    }

    private void addRepository(Member node) throws IOException {
        node.good("backup", "repository", "add", passphrase(), "nas", repository());
    }

    private void deploy(LabCluster cluster, Member node, String mounts) {
        cluster.deployed(node, "shop", STACK.formatted(TestImages.BOX, directory, mounts));
    }

    private static void write(Member node, String text) {
        node.good("exec", "shop_app", "sh", "-c", "echo $0 >/data/row", text);
    }

    private static String read(Member node) {
        return node.good("exec", "shop_app", "cat", "/data/row");
    }
}
