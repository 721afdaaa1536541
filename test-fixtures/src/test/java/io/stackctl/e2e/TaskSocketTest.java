package io.stackctl.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.fixtures.Await;
import io.stackctl.fixtures.Commands;
import io.stackctl.fixtures.engine.TestImages;
import io.stackctl.fixtures.lab.Lab;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/**
 * Tasks that mount a Docker socket or the daemon's run directory. The worker's mounts are shared, as under systemd, and
 * the manager's are not.
 */
@Tag("cluster")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class TaskSocketTest {
    private static final String SOCKET = "/var/run/docker.sock";

    private LabCluster cluster;
    private Member manager;

    @BeforeAll
    void start() {
        var lab = Lab.start(2);
        lab.hosts().getLast().run("mount --make-rshared /");
        cluster = LabCluster.found(lab, 1);
        manager = cluster.member(1);
    }

    @AfterEach
    void empty() {
        cluster.restore();
    }

    @AfterAll
    void stop() {
        cluster.close();
    }

    @Test
    void theEnginesSocketRoutesToTheClusterAndSurvivesDaemonRestarts() {
        var compose = """
                services:
                  proxy:
                    image: test/idle:1
                    read_only: true
                    volumes: ["/var/run/docker.sock:/var/run/docker.sock:ro"]
                    deploy: {mode: global}
                  direct:
                    image: test/idle:1
                    volumes: [{type: bind, source: "%s", target: /var/run/docker.sock}]
                    deploy: {placement: {constraints: [node.role == manager]}}
                  plain:
                    image: test/idle:1
                    x-docker-socket: engine
                    volumes: ["%s:/var/run/docker.sock"]
                    deploy: {placement: {constraints: [node.role == manager]}}
                """.formatted(run(manager).resolve("docker.sock"), engineSocket(manager));
        var file = manager.write("plan.yml", compose).toString();
        assertThat(manager.good("diff", "--resolve-image", "never", "-c", file, "a"))
                .contains("Socket: a_proxy gets the cluster's Docker API at " + SOCKET);
        cluster.deployed(manager, "a", compose);
        var containers = cluster.containers();

        assertThat(get(LabTask.of(manager, "a_proxy"), SOCKET, "/services")).contains("\"a_proxy\"");
        assertThat(inSwarm(LabTask.of(manager, "a_plain"))).isFalse();
        for (var member : cluster.members()) {
            var proxy = LabTask.of(member, "a_proxy");
            assertThat(inSwarm(proxy)).isTrue();
            member.restartDaemonWith();
            assertThat(inSwarm(proxy)).as("after a stop").isTrue();
            int mounts = socketMounts(member);
            for (int i = 0; i < 2; i++) {
                member.restartDaemon();
                member.awaitDaemon();
                assertThat(inSwarm(proxy)).as("after kill -9").isTrue();
            }
            assertThat(socketMounts(member))
                    .as("restarts do not pile up mounts")
                    .isEqualTo(mounts);
        }
        assertThat(inSwarm(LabTask.of(manager, "a_direct"))).isTrue();
        assertThat(cluster.containers()).isEqualTo(containers);

        // Containers that were started under different daemon processes all follow the next one.
        cluster.awaitWhole();
        cluster.deployed(manager, "b", """
                services:
                  proxy:
                    image: test/idle:1
                    volumes: ["/run/docker.sock:/var/run/docker.sock"]
                    deploy: {mode: global}
                """);
        for (var member : cluster.members()) {
            member.restartDaemon();
            member.awaitDaemon();
            assertThat(inSwarm(LabTask.of(member, "a_proxy"))).isTrue();
            assertThat(inSwarm(LabTask.of(member, "b_proxy"))).isTrue();
        }
    }

    @Test
    void doctorNamesAContainerThatStillHasThePlainEngine() throws IOException {
        // A daemon that knows the engine by another path creates the container as an earlier version did.
        var alias = Files.createSymbolicLink(manager.host().directory().resolve("alias.sock"), engineSocket(manager));
        manager.restartDaemonWith("--docker-host", "unix://" + alias);
        cluster.awaitWhole();
        cluster.deployed(manager, "old", """
                services:
                  proxy:
                    image: test/idle:1
                    volumes: ["%s:/var/run/docker.sock"]
                    deploy: {placement: {constraints: [node.role == manager]}}
                """.formatted(engineSocket(manager)));
        var before = LabTask.of(manager, "old_proxy");

        manager.restartDaemonWith();

        Await.until(
                "doctor names the task",
                LabCluster.LIMIT,
                () -> manager.run("doctor").out().contains("stackctl service update --force old_proxy"));
        assertThat(LabTask.of(manager, "old_proxy")).isEqualTo(before);
        assertThat(inSwarm(before)).isFalse();

        manager.good("service", "update", "--force", "old_proxy");

        assertThat(inSwarm(LabTask.of(manager, "old_proxy"))).isTrue();
        assertThat(manager.run("doctor").out()).doesNotContain("old_proxy");
    }

    @Test
    void theRunDirectoryHasNoSecretsEvenOnAnUpgradedNode() {
        manager.write("key", "made-up-value");
        cluster.deployed(manager, "s", """
                services:
                  db:
                    image: test/idle:1
                    secrets: [key]
                    deploy: {mode: global}
                  tool:
                    image: test/idle:1
                    volumes: ["%s:/run/stackctl:ro"]
                    deploy: {placement: {constraints: [node.role == manager]}}
                secrets:
                  key: {file: ./key}
                """.formatted(run(manager)));
        var containers = cluster.containers();
        var tool = LabTask.of(manager, "s_tool");
        assertThat(secretsSeenBy(tool)).isEmpty();

        for (var member : cluster.members()) {
            member.daemon().stop();
            // The layout of an earlier version, with a container that has a secret and one that has the directory.
            member.host().run("""
                    rm %1$s/secrets
                    mkdir %1$s/secrets
                    mount --bind %1$s-private/secrets %1$s/secrets
                    umount --recursive %1$s-private/secrets
                    rm -r %1$s-private
                    %2$s -H %3$s run -d --name reader -v %1$s:/run/stackctl:ro %4$s
                    %2$s -H %3$s run -d --name owner --mount type=bind,src=$(grep -rl made-up %1$s/secrets),dst=/key %4$s
                    """.formatted(
                            run(member), docker(), member.host().engine().address(), TestImages.IDLE));
            var reader = new LabTask(member, "reader");
            var owner = new LabTask(member, "owner");
            assertThat(secretsSeenBy(reader)).hasSize(1);

            member.startDaemon();
            member.awaitDaemon();
            member.good("info");

            assertThat(secretsSeenBy(reader)).isEmpty();
            assertThat(LabTask.of(member, "s_db").run("cat /run/secrets/key")).containsExactly("made-up-value");
            assertThat(owner.run("cat /key")).containsExactly("made-up-value");
            member.host().run(docker() + " -H " + member.host().engine().address() + " restart owner");
            assertThat(owner.run("cat /key")).as("the old path still resolves").containsExactly("made-up-value");
            member.host().run(docker() + " -H " + member.host().engine().address() + " rm -f reader owner");
        }
        assertThat(get(tool, "/run/stackctl/docker.sock", "/services")).contains("\"s_db\"");
        assertThat(cluster.containers()).isEqualTo(containers);
    }

    @Test
    void aNodeThatLeavesKeepsNoMounts() {
        var worker = cluster.member(2);
        cluster.deployed(manager, "gone", """
                services:
                  proxy:
                    image: test/idle:1
                    volumes: ["/var/run/docker.sock:/var/run/docker.sock"]
                    deploy: {placement: {constraints: [node.role == worker]}}
                """);
        worker.restartDaemonWith();
        var id = cluster.node(manager, worker).id();
        assertThat(socketMounts(worker)).isGreaterThan(1);

        worker.good("swarm", "leave");

        assertThat(mounts(worker)).noneMatch(line -> line.contains(" " + run(worker)));
        manager.good("node", "rm", "--force", id);
        cluster.join(manager, worker);
    }

    private static List<String> secretsSeenBy(LabTask task) {
        return task.run(
                "find /run/stackctl/ /run/stackctl/secrets/ -type f -exec grep -l made-up {} + 2>/dev/null | sort -u");
    }

    private static boolean inSwarm(LabTask task) {
        var state = ApiSocket.JSON
                .readTree(get(task, SOCKET, "/info"))
                .path("Swarm")
                .path("LocalNodeState")
                .asString();
        assertThat(state).isIn("active", "inactive");
        return state.equals("active");
    }

    /** Sends a request to a socket in the container's file system, because busybox cannot. */
    private static String get(LabTask task, String socket, String target) {
        var member = task.member();
        var pid = member.host()
                .engine()
                .client()
                .inspectContainerCmd(task.container())
                .exec()
                .getState()
                .getPidLong();
        var path = Path.of(
                "/proc", Long.toString(member.daemon().pid()), "root", "proc", String.valueOf(pid), "root", socket);
        try {
            return new ApiSocket(path).get(target).body().toString();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static int socketMounts(Member member) {
        return (int) mounts(member).stream()
                .filter(line -> line.contains(" " + run(member).resolve("tasks")))
                .count();
    }

    private static List<String> mounts(Member member) {
        try {
            return Files.readAllLines(
                    Path.of("/proc", Long.toString(member.daemon().pid()), "mounts"));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static Path run(Member member) {
        return member.host().directory().resolve("run");
    }

    private static Path engineSocket(Member member) {
        return Path.of(member.host().engine().address().substring("unix://".length()));
    }

    private static String docker() {
        return Commands.path("docker", "docker.io");
    }
}
