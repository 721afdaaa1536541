package io.stackctl.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.contentOf;

import io.stackctl.fixtures.Await;
import io.stackctl.fixtures.Commands;
import io.stackctl.fixtures.engine.TestImages;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.api.TestInstance;

/** Follows the advice for a damaged manager and for removed nodes to its end, and then deploys and sends requests. */
@Tag("cluster")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ClusterRepairAdviceTest {
    private LabCluster cluster;
    private Member manager;

    @BeforeAll
    void start() {
        cluster = LabCluster.found(1, 2);
        manager = cluster.member(1);
    }

    @AfterEach
    void restore(TestInfo test) {
        cluster.keepLogs(test.getTestMethod().orElseThrow().getName());
        cluster.restore();
    }

    @AfterAll
    void stop() {
        if (cluster != null) {
            cluster.close();
        }
    }

    @Test
    void theNodesFollowAManagerWhoseLogWasTruncatedAndKeepTheirData() throws IOException {
        deployWeb("1");
        Path log = newestLog();
        long intact = Files.size(log);
        deployWeb("2");
        deployDatabase();
        manager.good("exec", "shop_db", "sh", "-c", "echo kept > /data/row");
        manager.daemon().kill();
        try (var file = new RandomAccessFile(log.toFile(), "rw")) {
            file.seek((intact / 512 + 1) * 512);
            file.write(new byte[1024]);
        }
        manager.startDaemon();
        Await.until(
                "the manager refuses its log",
                LabCluster.LIMIT,
                () -> !manager.daemon().alive());
        var advice = Pattern.compile("`(truncate .*?)`").matcher(Files.readString(manager.log()));
        assertThat(advice.find()).isTrue();

        manager.host().run(advice.group(1));
        manager.startDaemon();
        manager.awaitDaemon();
        cluster.awaitWhole();
        deployWeb("2");
        deployDatabase();

        assertThat(manager.good("exec", "shop_db", "cat", "/data/row")).isEqualTo("kept\n");
        assertThatEveryNodeServes();
    }

    @Test
    void nodesThatRefuseAnOldCopyOfTheManagerSayWhyAndFollowItAfterARestore() throws IOException {
        deployWeb("1");
        Path copy = manager.host().directory().resolve("copy");
        manager.daemon().kill();
        manager.host().run("cp -a %s %s".formatted(data(manager), copy));
        manager.startDaemon();
        manager.awaitDaemon();
        deployWeb("2");
        for (int i = 0; i < 30; i++) {
            manager.good("node", "update", "--label-add", "round=" + i, manager.name());
        }
        deployWeb("3");
        manager.daemon().kill();
        manager.host().run("rm -r %1$s; mv %2$s %1$s".formatted(data(manager), copy));
        manager.startDaemon();
        manager.awaitDaemon();

        for (Member worker : cluster.workers()) {
            Await.until(
                    worker.name() + " says why it refuses",
                    LabCluster.LIMIT,
                    () -> manager.run("node", "ls")
                            .err()
                            .contains(worker.name() + " receives no updates: it refuses the leader"));
            assertThat(cluster.node(manager, worker).status()).isEqualTo("Unknown");
            assertThat(worker.log()).content().contains("is older than the state this node has applied");
        }

        String passphrase = "--passphrase-file=" + manager.write("passphrase", "correct horse battery staple");
        String backup = manager.host().directory().resolve("state.backup").toString();
        manager.good("cluster", "backup", passphrase, "-o", backup);
        manager.good("swarm", "leave", "--force");
        manager.good("cluster", "restore", passphrase, "--advertise-addr", manager.address(), backup);
        cluster.awaitWhole();
        deployWeb("3");
        assertThatEveryNodeServes();
    }

    @Test
    void nodesThatJoinAgainWithEmptiedDirectoriesRemoveOnlyTheirOwnFormerTables() {
        deployWeb("1");
        for (Member worker : cluster.workers()) {
            worker.host().run("nft list tables | grep stackctl- > " + formerTables(worker));
            worker.daemon().kill();
            worker.host().run("rm -r %s/*".formatted(data(worker)));
            // The table of another daemon on this host, whose bridge exists.
            worker.host()
                    .run(
                            "nft 'add table ip stackctl-other; add set ip stackctl-other bridges { type ifname; elements = { \"lo\" }; }'");
            manager.good("node", "rm", "--force", worker.name());
            worker.startDaemon();
        }
        for (Member worker : cluster.workers().reversed()) {
            worker.awaitDaemon();
            cluster.join(manager, worker);
        }
        cluster.awaitWhole();

        for (Member worker : cluster.workers()) {
            worker.host().run("nft delete table ip stackctl-other");
            worker.host().run("! nft list tables | grep -Fx -f " + formerTables(worker));
            var advice =
                    Pattern.compile("docker rm -f .* label=(\\S+)=(\\S+)\\)").matcher(logOf(worker));
            assertThat(advice.find()).isTrue();
            var engine = worker.host().engine().client();
            var former = engine.listContainersCmd()
                    .withShowAll(true)
                    .withLabelFilter(List.of(advice.group(1) + "=" + advice.group(2)))
                    .exec();
            assertThat(former).isNotEmpty();
            former.forEach(container ->
                    engine.removeContainerCmd(container.getId()).withForce(true).exec());
        }
        deployWeb("2");
        assertThatEveryNodeServes();
    }

    private void deployWeb(String version) {
        cluster.deployed(manager, "site", """
            services:
              web:
                image: %s
                environment: {VERSION: "%s"}
                ports: ["8080:80"]
                x-drain: 0s
                stop_grace_period: 1s
                deploy: {mode: global, update_config: {monitor: 1s, parallelism: 0}}
            """.formatted(TestImages.ECHO, version));
    }

    private void deployDatabase() {
        cluster.deployed(manager, "shop", """
            services:
              db:
                image: %s
                volumes: [data:/data]
                stop_grace_period: 1s
                deploy: {update_config: {monitor: 1s}}
            volumes: {data: {}}
            """.formatted(TestImages.ECHO));
    }

    private void assertThatEveryNodeServes() {
        for (Member member : cluster.members()) {
            String request = "printf 'GET /cgi-bin/client HTTP/1.0\\r\\n\\r\\n' | %s nc -w 4 %s 8080 | head -n 1"
                    .formatted(
                            Commands.path("busybox", "busybox-static"),
                            member.host().address());
            for (int i = 0; i < 6; i++) {
                assertThat(cluster.lab().fabric().outside(request))
                        .as(member.name())
                        .anyMatch(line -> line.contains("200"));
            }
        }
    }

    private Path newestLog() throws IOException {
        try (var files = Files.list(data(manager).resolve("raft/log"))) {
            return files.filter(file -> file.toString().endsWith(".log"))
                    .max(Comparator.naturalOrder())
                    .orElseThrow();
        }
    }

    private static String logOf(Member member) {
        return contentOf(member.log().toFile());
    }

    private static Path formerTables(Member member) {
        return member.host().directory().resolve("former-tables");
    }

    private static Path data(Member member) {
        return member.host().directory().resolve("data");
    }
}
