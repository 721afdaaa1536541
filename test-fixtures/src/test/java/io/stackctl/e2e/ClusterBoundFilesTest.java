package io.stackctl.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cli.CliRun;
import io.stackctl.e2e.LabCluster.TaskLine;
import io.stackctl.fixtures.Await;
import io.stackctl.fixtures.engine.TestImages;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** A project's writable files that several tasks mount, on two nodes. */
@Tag("cluster")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Execution(ExecutionMode.SAME_THREAD)
class ClusterBoundFilesTest {
    private static final String COMMON = """
            x-common: &common
              image: %s
              command: [sleep, "100000"]
              restart: always
              stop_signal: SIGKILL
              x-drain: 0s
            """.formatted(TestImages.BOX);

    private LabCluster cluster;
    private Member manager;

    @BeforeAll
    void found() {
        cluster = LabCluster.found(1, 1);
        manager = cluster.member(1);
        // Otherwise a slow reboot would move the worker's replica to the manager.
        manager.good("swarm", "update", "--dispatcher-heartbeat", "1m");
    }

    @AfterAll
    void close() {
        cluster.keepLogs("bound-files");
        cluster.close();
    }

    @Test
    void replicasSpreadAndKeepTheirWrites() {
        var mount = "./app.conf:/etc/app.conf";
        manager.write("app.conf", "one ");
        deployReplicas("{type: bind, source: ./app.conf, target: /etc/app.conf, x-bind: upload}", 1);
        shell("site_web.1", "printf a >> /etc/app.conf");
        shell("site_web.2", "printf b >> /etc/app.conf");

        assertThat(deployReplicas(mount, 1)).contains("different nodes have separate copies");
        assertThat(nodes("site")).doesNotHaveDuplicates();
        assertThat(filesOfReplicas()).as("the uploads are taken over").containsExactly("one a", "one b");

        manager.good("restart", "site");
        deployReplicas(mount, 2);
        assertThat(filesOfReplicas()).containsExactly("one a", "one b");

        manager.write("app.conf", "broken");
        assertThat(deploy("site", replicas(mount, 2)).code()).as("rolled back").isEqualTo(3);
        manager.write("app.conf", "one ");
        shell("site_web.1", "printf c >> /etc/app.conf");
        manager.good("restart", "site");
        assertThat(filesOfReplicas()).containsExactly("one ac", "one b");

        var worker = cluster.member(2);
        worker.restartDaemon();
        Await.until(
                "the worker is connected",
                LabCluster.LIMIT,
                () -> Stream.of("site_web.1", "site_web.2")
                        .allMatch(
                                task -> manager.run("exec", task, "--", "true").code() == 0));
        manager.good("restart", "site");
        assertThat(filesOfReplicas()).as("after a daemon restart").containsExactly("one ac", "one b");

        var canary = manager.write("site.yml", COMMON + replicas(mount, 3)).toString();
        manager.good("deploy", "--project", "--canary", "1", "-c", canary, "site");
        assertThat(filesOfReplicas()).as("during a canary").containsExactly("one ac", "one b");
        manager.good("abort", "site");
        assertThat(filesOfReplicas()).as("after the abort").containsExactly("one ac", "one b");

        var before = cluster.runningByHost(manager, "site").get(worker.name());
        worker.host().powerOff();
        worker.powerOn();
        Await.until("the worker has a new task", LabCluster.LIMIT, () -> {
            var running = cluster.runningByHost(manager, "site").getOrDefault(worker.name(), List.of());
            return !running.isEmpty() && !running.equals(before);
        });
        assertThat(filesOfReplicas()).containsExactly("one ac", "one b");

        manager.write("app.conf", "");
        deployReplicas(mount, 2);
        assertThat(filesOfReplicas()).as("an empty file replaces nothing").containsExactly("one ac", "one b");

        var synced = replicas("{type: bind, source: ./app.conf, target: /etc/app.conf, x-bind: sync}", 2);
        assertThat(deploy("site", synced).err()).contains("volume move --use-existing");
        var volume = manager.good("volume", "ls", "--quiet")
                .lines()
                .filter(name -> name.startsWith("site_"))
                .findFirst()
                .orElseThrow();
        manager.good("volume", "move", "--use-existing", "--from", worker.name(), volume, manager.name());
        deployed("site", synced);
        shell("site_web.1", "printf chosen > /etc/app.conf");
        assertThat(filesOfReplicas()).containsExactly("chosen", "chosen");

        manager.good("rm", "--yes", "site");
        deployed("site", replicas(mount, 2).replace("start-first", "stop-first"));
        assertThat(filesOfReplicas()).containsExactly("chosen", "chosen");

        manager.good("rm", "--volumes", "--yes", "site");
        assertThat(manager.good("volume", "ls")).doesNotContain("site_");
    }

    @Test
    void aDrainMovesThoseWhoShareAnUnwrittenDirectory() throws IOException {
        Files.createDirectories(manager.host().directory().resolve("pages"));
        manager.write("pages/index.html", "page");
        String services = """
                services:
                  web: &service
                    <<: *common
                    volumes: ["./pages:/pages"]
                    deploy: {update_config: {monitor: 100ms}}
                  worker: *service
                """;
        deployed("wiki", services);
        String home = nodes("wiki").getFirst();

        try {
            assertThat(manager.good("node", "update", "--availability", "drain", home))
                    .doesNotContain("only copy");
            Await.until(
                    "both have moved",
                    LabCluster.LIMIT,
                    () -> nodes("wiki").stream()
                                    .filter(node -> !node.equals(home))
                                    .count()
                            == 2);
            assertThat(shell("wiki_worker", "cat /pages/index.html")).isEqualTo("page");
        } finally {
            manager.good("node", "update", "--availability", "active", home);
        }

        manager.good("rm", "--volumes", "--yes", "wiki");
        assertThat(manager.good("volume", "ls")).doesNotContain("wiki_");
    }

    @Test
    void servicesSeeWhatAJobAndTheOthersWrite() {
        manager.write("settings.json", "sent ");
        deployed("shop", """
                services:
                  setup:
                    <<: *common
                    restart: "no"
                    command: [sh, -c, "printf 'key ' >> /settings.json"]
                    volumes: ["./settings.json:/settings.json"]
                  web: &service
                    <<: *common
                    volumes: ["./settings.json:/settings.json"]
                    depends_on: {setup: {condition: service_completed_successfully}}
                    deploy: {update_config: {monitor: 100ms}}
                  worker: *service
                """);

        shell("shop_web", "printf 'web ' >> /settings.json");
        manager.good("run", "--no-deps", "shop_web", "--", "sh", "-c", "printf run >> /settings.json");
        manager.good("restart", "shop_worker");

        assertThat(shell("shop_worker", "cat /settings.json")).isEqualTo("sent key web run");

        manager.write("settings.json", "edited");
        var file = manager.host().directory().resolve("shop.yml").toString();
        manager.good("deploy", "--project", "--service", "web", "--no-deps", "-c", file, "shop");
        assertThat(shell("shop_web", "cat /settings.json")).isEqualTo("edited");
        assertThat(shell("shop_worker", "cat /settings.json")).isEqualTo("sent key web run");
        manager.good("rm", "--volumes", "--yes", "shop");
    }

    private String deployReplicas(String mount, int release) {
        return deployed("site", replicas(mount, release));
    }

    private static String replicas(String mount, int release) {
        return """
                services:
                  web:
                    <<: *common
                    command: [sh, -c, "! grep broken /etc/app.conf && exec sleep 100000"]
                    environment: {RELEASE: "%d"}
                    volumes: [%s]
                    deploy:
                      replicas: 2
                      update_config: {order: start-first, monitor: 1s, failure_action: rollback}
                      rollback_config: {order: start-first, monitor: 100ms}
                """.formatted(release, mount);
    }

    private CliRun deploy(String stack, String services) {
        var file = manager.write(stack + ".yml", COMMON + services);
        return manager.run("deploy", "--project", "--timeout", "2m", "-c", file.toString(), stack);
    }

    private String deployed(String stack, String services) {
        var run = deploy(stack, services);
        assertThat(run.code()).as(run.all()).isZero();
        return run.all();
    }

    private String shell(String task, String script) {
        return manager.good("exec", task, "--", "sh", "-ec", script).strip();
    }

    private List<String> filesOfReplicas() {
        return Stream.of("site_web.1", "site_web.2")
                .map(task -> shell(task, "cat /etc/app.conf"))
                .toList();
    }

    private List<String> nodes(String stack) {
        return cluster.tasks(manager, stack).stream()
                .filter(TaskLine::running)
                .map(TaskLine::node)
                .toList();
    }
}
