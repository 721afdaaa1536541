package io.stackctl.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.fixtures.Await;
import io.stackctl.fixtures.Commands;
import io.stackctl.fixtures.engine.TestEngine;
import io.stackctl.fixtures.engine.TestImages;
import io.stackctl.fixtures.node.WebhookReceiver;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Three manager daemons on this host, and webhooks on the loopback interface. */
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
            var added = second.query(
                    (receiver.url() + "\n").getBytes(StandardCharsets.UTF_8), "notify", "add", "team", "-");
            assertThat(added.code()).as(added.all()).isZero();
            assertThat(third.query("notify", "test", "team").code()).isZero();
            var problem = "node-down/" + id(first);
            // The nodes have no engine, which is a condition. Wait for those, so that the kill interrupts no delivery.
            for (var node : List.of(first, second, third)) {
                receiver.await("firing node-condition/" + id(node) + "/engine");
            }
            awaitDelivered(second);

            first.killDaemon();
            receiver.await("firing " + problem);
            for (var manager : List.of(second, third)) {
                assertThat(manager.query("doctor").output()).containsPattern("(?m)^fail +node .* down since ");
            }
            byte[] heartbeatUrl = receiver.url("/ping/" + WebhookReceiver.TOKEN).getBytes(StandardCharsets.UTF_8);
            assertThat(second.query(heartbeatUrl, "notify", "add", "--type", "heartbeat", "alive", "-")
                            .code())
                    .isZero();
            Await.until("a heartbeat arrives", LIMIT, () -> !receiver.others.isEmpty());
            assertThat(second.query("notify", "rm", "alive").code()).isZero();
            first.restartDaemon();
            receiver.await("resolved " + problem);
            awaitDelivered(second);

            // A demoted leader hands over, and the next leader must repeat nothing.
            ManagersTest.awaitManagers(second, 1, 2);
            var leader = isLeader(second) ? second : isLeader(third) ? third : first;
            var others = List.of(first, second, third).stream()
                    .filter(node -> !node.equals(leader))
                    .toList();
            var demoted = leader.query("node", "demote", id(leader));
            assertThat(demoted.code()).as(demoted.all()).isZero();
            ManagersTest.awaitManagers(others.getFirst(), 1, 1);

            var follower = isLeader(others.getFirst()) ? others.getLast() : others.getFirst();
            var last = follower.equals(others.getFirst()) ? others.getLast() : others.getFirst();
            demoted = follower.query("node", "demote", id(follower));
            assertThat(demoted.code()).as(demoted.all()).isZero();
            ManagersTest.awaitManagers(last, 1, 0);
            awaitDelivered(last);
            assertThat(receiver.summary())
                    .doesNotHaveDuplicates()
                    .containsSubsequence("test test", "firing " + problem, "resolved " + problem);

            receiver.status = 404;
            var failed = last.query("notify", "test", "team");
            assertThat(failed.errors()).contains("the leader cannot post to webhook team: HTTP status 404");
            var misplaced = last.query("notify", "rm", receiver.url());
            var argument = last.query("notify", "add", "other", receiver.url());
            assertThat(List.of(failed, misplaced, argument)).allMatch(run -> run.code() == 1);
            assertThat(List.of(added, failed, misplaced, argument, last.query("notify", "ls", "-o", "json")))
                    .noneMatch(run -> run.all().contains(WebhookReceiver.TOKEN));
            assertNoFileContainsTheUrl();
            assertThat(last.query("notify", "rm", "team").output()).contains("team");
            assertThat(last.query("notify", "ls", "-q").output()).isEmpty();
        }
    }

    @Test
    void problemsOfServicesBeginUnderOneLeaderAndEndUnderTheNext() throws Exception {
        var none = "unix://" + root.resolve("no-engine.sock");
        try (var engine = TestEngine.start();
                var receiver = new WebhookReceiver();
                var first = Installation.founded(root, none);
                var second = Installation.alone(root, none);
                var third = Installation.alone(root, engine.host())) {
            ManagersTest.join(first, second);
            ManagersTest.join(first, third);
            ManagersTest.awaitManagers(second, 1, 2);
            first.query(receiver.url().getBytes(StandardCharsets.UTF_8), "notify", "add", "team", "-");
            var failing = deploy(third, "shop", """
                    services:
                      web:
                        image: %1$s
                        deploy: {restart_policy: {delay: 100ms}}
                      backup:
                        image: %1$s
                        x-schedule: "* * * * *"
                        deploy: {mode: replicated-job, restart_policy: {condition: none}}
                    """.formatted(TestImages.EXIT), "--detach");
            assertThat(failing.code()).as(failing.all()).isZero();
            var site = """
                    services:
                      web:
                        image: %s
                        deploy: {update_config: {monitor: 2s, failure_action: rollback}, rollback_config: {monitor: 1s}}
                    """;
            assertThat(deploy(third, "site", site.formatted(TestImages.IDLE)).code())
                    .isZero();
            assertThat(deploy(third, "site", site.formatted(TestImages.EXIT)).code())
                    .isNotZero();
            var problems = List.of("crash-loop shop_web", "deploy-failed site", "job-failed shop_backup");
            awaitStatuses(receiver, problems, "firing");
            awaitDelivered(second);

            assertThat(isLeader(first)).isTrue();
            var lost = id(first);
            first.killDaemon();
            receiver.await("firing node-down/" + lost);
            assertThat(deploy(third, "site", site.formatted(TestImages.IDLE_2)).code())
                    .isZero();
            assertThat(third.query("rm", "shop").code()).isZero();
            first.restartDaemon();
            receiver.await("resolved node-down/" + lost);
            awaitStatuses(receiver, problems, "firing", "resolved");
        }
    }

    private Installation.Ended deploy(Installation manager, String stack, String compose, String... options)
            throws IOException {
        var file = Files.writeString(root.resolve(stack + ".yml"), compose);
        var line = new ArrayList<>(List.of("deploy", "--resolve-image", "never", "-c", file.toString(), stack));
        line.addAll(1, List.of(options));
        return manager.query(line.toArray(String[]::new));
    }

    /** Waits until each problem, given as {@code KIND SUBJECT}, has been posted with exactly these statuses. */
    private static void awaitStatuses(WebhookReceiver receiver, List<String> problems, String... statuses) {
        for (var problem : problems) {
            // A scheduled run can be a minute away.
            Await.until(
                    problem + " is " + List.of(statuses),
                    LIMIT.multipliedBy(2),
                    () -> receiver.accepted.stream()
                            .filter(body -> problem.equals(body.path("kind").asString() + " "
                                    + body.path("subject").asString()))
                            .map(body -> body.path("status").asString())
                            .toList()
                            .equals(List.of(statuses)));
        }
    }

    private static void awaitDelivered(Installation manager) {
        Await.until(
                "the queue is empty",
                LIMIT,
                () -> manager.query("notify", "ls", "--format", "{{.Queued}}")
                        .output()
                        .strip()
                        .equals("0"));
    }

    private static String id(Installation node) {
        return node.query("info", "--format", "{{.Swarm.NodeID}}").output().strip();
    }

    private static boolean isLeader(Installation manager) {
        return manager.query("node", "ls", "--format", "{{.ID}} {{.ManagerStatus}}")
                .output()
                .contains(id(manager) + " Leader");
    }

    /** Covers the daemons' data, logs and audit records. */
    private void assertNoFileContainsTheUrl() {
        assertThat(Commands.output("grep", "-rlsF", "-D", "skip", WebhookReceiver.TOKEN, root.toString()))
                .isEmpty();
    }
}
