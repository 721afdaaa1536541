package io.stackctl.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.fixtures.Await;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Three manager daemons on this host. They have no engine, which the control plane does not need. */
@Tag("cluster")
class ManagersTest {
    private static final Duration LIMIT = Duration.ofSeconds(90);

    @TempDir
    private Path root;

    @Test
    void threeManagersSurviveTheLossOfTheirLeaderAndChangeTheirRolesAtRunTime() throws Exception {
        var engine = "unix://" + root.resolve("no-engine.sock");
        try (var first = Installation.founded(root, engine);
                var second = Installation.alone(root, engine);
                var third = Installation.alone(root, engine)) {
            join(first, second);
            join(first, third);
            awaitManagers(second, 1, 2);

            create(third, "before");
            assertThat(first.query("config", "ls", "-q").output().lines()).hasSize(1);

            first.killDaemon();
            create(second, "without-the-leader");
            awaitManagers(third, 1, 1);
            assertThat(third.query("config", "ls", "--format", "{{.Name}}")
                            .output()
                            .lines())
                    .containsExactlyInAnyOrder("before", "without-the-leader");

            first.restartDaemon();
            awaitManagers(first, 1, 2);

            demote(first, id(third));
            Await.until(
                    "the third node is a worker",
                    LIMIT,
                    () -> third.query("node", "ls").errors().contains("This node is not a swarm manager."));
            awaitManagers(second, 1, 1);
            create(first, "with-two");

            assertThat(second.query("node", "promote", id(third)).code()).isZero();
            awaitManagers(third, 1, 2);
            assertThat(third.query("config", "ls", "-q").output().lines()).hasSize(3);
        }
    }

    /** Moves the follower first, then the leader. */
    @Test
    void managersMoveToOtherAddresses() throws Exception {
        var engine = "unix://" + root.resolve("no-engine.sock");
        try (var first = Installation.founded(root, engine);
                var second = Installation.alone(root, engine);
                var worker = Installation.alone(root, engine)) {
            join(first, second);
            join(first, worker, "worker");
            awaitManagers(first, 1, 1);
            for (var moving : List.of(second, first)) {
                var moved = moving.move();
                assertThat(moved.output()).as(moved.all()).contains("reachable at " + moving.address());
                awaitManagers(second, 1, 1);
                create(first, "after-" + moving.address().replace(':', '-'));
                Await.until(
                        "the other managers know the new address",
                        LIMIT,
                        () -> second.query("node", "inspect", id(moving))
                                .output()
                                .contains(moving.address()));
                // A worker that knows no current manager address would need swarm update --manager-addr.
                Await.until("the worker knows the new address", LIMIT, () -> knows(worker, moving.address()));
            }
            Await.until(
                    "the worker reaches the managers",
                    LIMIT,
                    () -> first.query("node", "inspect", id(worker)).output().contains("\"ready\""));
        }
    }

    private static boolean knows(Installation worker, String manager) {
        try {
            return Files.readString(worker.data().resolve("managers")).contains(manager);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    static void join(Installation founder, Installation newcomer) {
        join(founder, newcomer, "manager");
    }

    private static void join(Installation founder, Installation newcomer, String role) {
        var token = founder.query("swarm", "join-token", "-q", role).output().strip();
        var joined = newcomer.join(token, founder.address());
        assertThat(joined.code()).as(joined.all()).isZero();
        assertThat(joined.output()).contains("This node joined a swarm as a " + role + ".");
    }

    private static void create(Installation host, String name) {
        var created = host.query(name.getBytes(StandardCharsets.UTF_8), "config", "create", name, "-");
        assertThat(created.code()).as(created.all()).isZero();
    }

    private static void demote(Installation host, String node) {
        var demoted = host.query("node", "demote", node);
        assertThat(demoted.code()).as(demoted.all()).isZero();
    }

    private static String id(Installation host) {
        var matcher =
                Pattern.compile("NodeID: (\\S+)").matcher(host.query("info").output());
        assertThat(matcher.find()).isTrue();
        return matcher.group(1);
    }

    static void awaitManagers(Installation requested, int leaders, int reachable) {
        Await.until(leaders + " leader and " + reachable + " reachable managers", LIMIT, () -> {
            List<String> status = requested
                    .query("node", "ls", "--format", "{{.ManagerStatus}}")
                    .output()
                    .lines()
                    .toList();
            return status.stream().filter("Leader"::equals).count() == leaders
                    && status.stream().filter("Reachable"::equals).count() == reachable;
        });
    }
}
