package io.stackctl.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cli.client.ClusterClient;
import io.stackctl.cluster.Phase;
import io.stackctl.cluster.Webhook;
import io.stackctl.fixtures.Await;
import io.stackctl.fixtures.node.WebhookReceiver;
import io.stackctl.node.agent.ProcessCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A log can hold passwords, so its excerpt is shown to whoever waits for the release, and is not stored or sent. */
@Tag("slow")
class LoggedPasswordTest {
    private static final String PASSWORD = "hunter2";
    private static final Duration LIMIT = Duration.ofMinutes(1);

    @TempDir
    private Path directory = Path.of("");

    @Test
    void theErrorOfACrashEntersNoNotificationHistoryStatusOrEvent() throws Exception {
        try (var cluster = new ProcessCluster(directory);
                var receiver = new WebhookReceiver();
                var client = ClusterClient.over(cluster.channel())) {
            cluster.upgradeAgent();
            client.webhooks().add("team", Webhook.Type.JSON, receiver.url());
            deploy(cluster, "app:1", "{disable: true}");
            assertThat(ProcessRun.of(cluster, "status", "--wait", "shop").code())
                    .isZero();
            deploy(cluster, "app:2", "{test: [CMD, ready]}");
            crashStartingTask(cluster);

            assertThat(ProcessRun.of(cluster, "status", "--wait", "shop").err())
                    .contains("| Error: cannot connect with " + PASSWORD);
            Await.until(
                    "the failure is sent",
                    LIMIT,
                    () -> receiver.accepted.toString().contains("deploy-failed"));
            assertThat(receiver.attempts.toString()).doesNotContain(PASSWORD);
            for (String line : List.of(
                    "history shop",
                    "history -o json shop",
                    "status shop",
                    "status -o json shop",
                    "ps --no-trunc shop",
                    "events")) {
                var run = ProcessRun.of(cluster, line.split(" "));
                assertThat(run.out()).as(line).isNotBlank();
                assertThat(run.out() + run.err()).as(line).doesNotContain(PASSWORD);
            }
        }
    }

    private void deploy(ProcessCluster cluster, String image, String healthcheck) throws IOException {
        cluster.engine().addImage(image);
        Path file = Files.writeString(directory.resolve("shop.yml"), """
                services:
                  web:
                    image: %s
                    healthcheck: %s
                    deploy:
                      restart_policy: {delay: 1h}
                      update_config: {order: start-first, monitor: 1ms, failure_action: pause}
                """.formatted(image, healthcheck));
        var run = ProcessRun.of(cluster, "deploy", "-d", "--resolve-image", "never", "-c", file.toString(), "shop");
        assertThat(run.code()).as(run.err()).isZero();
    }

    private static void crashStartingTask(ProcessCluster cluster) {
        var engine = cluster.engine();
        String task = Await.value(
                "the new task starts",
                LIMIT,
                () -> cluster.state()
                        .tasks()
                        .values()
                        .filter(it -> it.phase() == Phase.STARTING)
                        .map(it -> it.id().value())
                        .filter(id -> engine.starts(id) > 0)
                        .findFirst());
        engine.write(task, "Error: cannot connect with " + PASSWORD, true);
        for (int frame = 1; frame <= 12; frame++) {
            engine.write(task, "    at connect (/srv/pool.js:" + frame + ":1)", true);
        }
        engine.exit(task, 1);
    }
}
