package io.stackctl.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.fixtures.Await;
import io.stackctl.fixtures.Commands;
import io.stackctl.fixtures.node.WebhookReceiver;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Three manager daemons on this host, without an engine, and webhooks on the loopback interface. */
@Tag("cluster")
class NotificationsTest {
    private static final Duration LIMIT = Duration.ofSeconds(60);

    @TempDir
    private Path root;

    @Test
    void problemsArePostedOnceAcrossLeaderChangesAndManagersDemoteThemselves() throws Exception {
        var engine = "unix://" + root.resolve("no-engine.sock");
        try (var receiver = new WebhookReceiver();
                var first = Installation.founded(root, engine);
                var second = Installation.alone(root, engine);
                var third = Installation.alone(root, engine)) {
            ManagersTest.join(first, second);
            ManagersTest.join(first, third);
            ManagersTest.awaitManagers(second, 1, 2);
            var added =
                    second.ask((receiver.url() + "\n").getBytes(StandardCharsets.UTF_8), "notify", "add", "team", "-");
            assertThat(added.code()).as(added.all()).isZero();
            assertThat(third.ask("notify", "test", "team").code()).isZero();
            var problem = "node-down/" + id(first);
            // The nodes have no engine, which is a condition. Wait for those, so that the kill interrupts no delivery.
            for (var node : List.of(first, second, third)) {
                receiver.await("firing node-condition/" + id(node) + "/engine");
            }
            awaitDelivered(second);

            first.killDaemon();
            receiver.await("firing " + problem);
            first.restartDaemon();
            receiver.await("resolved " + problem);
            awaitDelivered(second);

            // A demoted leader hands over, and the next leader must repeat nothing.
            ManagersTest.awaitManagers(second, 1, 2);
            var leader = isLeader(second) ? second : isLeader(third) ? third : first;
            var others = List.of(first, second, third).stream()
                    .filter(node -> !node.equals(leader))
                    .toList();
            var demoted = leader.ask("node", "demote", id(leader));
            assertThat(demoted.code()).as(demoted.all()).isZero();
            ManagersTest.awaitManagers(others.getFirst(), 1, 1);

            var follower = isLeader(others.getFirst()) ? others.getLast() : others.getFirst();
            var last = follower.equals(others.getFirst()) ? others.getLast() : others.getFirst();
            demoted = follower.ask("node", "demote", id(follower));
            assertThat(demoted.code()).as(demoted.all()).isZero();
            ManagersTest.awaitManagers(last, 1, 0);
            awaitDelivered(last);
            assertThat(receiver.summary())
                    .doesNotHaveDuplicates()
                    .containsSubsequence("test test", "firing " + problem, "resolved " + problem);

            receiver.status = 404;
            var failed = last.ask("notify", "test", "team");
            assertThat(failed.errors()).contains("the leader cannot post to webhook team: HTTP status 404");
            var misplaced = last.ask("notify", "rm", receiver.url());
            var argument = last.ask("notify", "add", "other", receiver.url());
            assertThat(List.of(failed, misplaced, argument)).allMatch(run -> run.code() == 1);
            assertThat(List.of(added, failed, misplaced, argument, last.ask("notify", "ls", "-o", "json")))
                    .noneMatch(run -> run.all().contains(WebhookReceiver.TOKEN));
            assertNoFileContainsTheUrl();
            assertThat(last.ask("notify", "rm", "team").output()).contains("team");
            assertThat(last.ask("notify", "ls", "-q").output()).isEmpty();
        }
    }

    private static void awaitDelivered(Installation manager) {
        Await.until(
                "the queue is empty",
                LIMIT,
                () -> manager.ask("notify", "ls", "--format", "{{.Queued}}")
                        .output()
                        .strip()
                        .equals("0"));
    }

    private static String id(Installation node) {
        return node.ask("info", "--format", "{{.Swarm.NodeID}}").output().strip();
    }

    private static boolean isLeader(Installation manager) {
        return manager.ask("node", "ls", "--format", "{{.ID}} {{.ManagerStatus}}")
                .output()
                .contains(id(manager) + " Leader");
    }

    /** Covers the daemons' data, logs and audit records. */
    private void assertNoFileContainsTheUrl() {
        assertThat(Commands.output("grep", "-rlsF", "-D", "skip", WebhookReceiver.TOKEN, root.toString()))
                .isEmpty();
    }
}
