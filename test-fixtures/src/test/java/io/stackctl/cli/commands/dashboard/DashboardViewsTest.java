package io.stackctl.cli.commands.dashboard;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cli.client.ClusterClient;
import io.stackctl.cli.client.ListedProblems;
import io.stackctl.cli.client.Responses;
import io.stackctl.cli.client.state.BackupOverview;
import io.stackctl.cli.commands.doctor.ProblemFindings;
import io.stackctl.cluster.Revision;
import io.stackctl.cluster.Webhook;
import io.stackctl.fixtures.Await;
import io.stackctl.fixtures.node.WebhookReceiver;
import io.stackctl.node.metrics.ScrapedLabels;
import io.stackctl.problem.Problem;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** The data behind the dashboard's views. */
@Tag("slow")
class DashboardViewsTest {
    @TempDir
    private Path directory = Path.of("");

    private Dashboard dashboard;

    @BeforeEach
    void start() throws Exception {
        dashboard = new Dashboard(directory);
    }

    @AfterEach
    void stop() {
        dashboard.close();
    }

    @Test
    void aFailedUpdateShowsBothVersionsItsCauseAndItsLog() throws IOException {
        new ShopStack(dashboard).releaseCrashingVersion();

        var api = awaitState("shop_api", "update failed");
        assertThat(api.path("replicas").asString()).isEqualTo("3/3");
        assertThat(api.path("updated").asInt()).isZero();
        assertThat(api.path("oldImages").toString()).isEqualTo("[\"shop/api:2.0\"]");
        assertThat(api.path("undo").asString()).isEqualTo("release");
        assertThat(api.at("/health/since").asLong())
                .isBetween(api.path("changed").asLong() - 60_000, System.currentTimeMillis());
        var update = get("update?service=shop_api");
        assertThat(update.path("revision").asInt()).isEqualTo(2);
        assertThat(update.path("who").asString()).isNotEmpty();
        assertThat(update.path("changes").toString()).contains("shop/api:2.0 -> shop/api:2.1");
        var task = api.at("/health/task/id").asString();
        assertThat(api.at("/health/reason").asString())
                .contains("(shop/api:2.1) exited with code 1 on fake")
                .doesNotContain(task);
        assertThat(get("excerpt?of=" + task).path("lines").toString()).contains("fatal: PAYMENT_URL is not set");
        assertThat(get("task?service=shop_api&of=" + task).path("image").asString())
                .isEqualTo("shop/api:2.1");
        assertThat(get("service?service=shop_api").at("/ended/0/id").asString()).isEqualTo(task);
        assertThat(awaitEvent("logs?stack=shop", line -> line.path("err").asBoolean(false))
                        .path("name")
                        .asString())
                .startsWith("shop_api.");

        var events = get("events?id=" + task);
        assertThat(events.findValuesAsString("action")).containsExactly("failed");
        assertThat(get("events?id=" + task))
                .as("a second query adds no duplicates")
                .isEqualTo(events);

        act("abort", "shop");
        assertThat(awaitState("shop_api", "running").path("image").asString()).isEqualTo("shop/api:2.0");
    }

    @Test
    void aServiceIsUnschedulableOnlyWhileNoNodeAcceptsItsTask() throws IOException {
        dashboard.deploy("batch", """
                services:
                  worker:
                    image: app:1
                    deploy:
                      placement: {constraints: [node.labels.disk == ssd]}
                      update_config: {monitor: 1ms}
                """, "--detach");
        var pending =
                awaitService("batch_worker", service -> service.path("health").has("unschedulable"));
        assertThat(pending.at("/health/unschedulable").toString()).isEqualTo("true");

        dashboard.good("node", "update", "--label-add", "disk=ssd", "fake");
        assertThat(awaitState("batch_worker", "running").path("health").has("unschedulable"))
                .isFalse();
    }

    @Test
    void webhooksDoctorTheDashboardAndMetricsShowTheSameProblems() throws Exception {
        var cluster = dashboard.cluster();
        dashboard.deploy("shop", "{services: {db: {image: 'app:1', volumes: ['data:/data']}}, volumes: {data: {}}}");
        cluster.loseNode();
        Await.until(
                "the database waits for its volume",
                Dashboard.LIMIT,
                () -> cluster.state()
                        .tasks()
                        .values()
                        .anyMatch(task -> task.volumeWait().isPresent()));
        cluster.skipTime(Duration.ofMinutes(2));

        try (var receiver = new WebhookReceiver();
                var client = ClusterClient.over(cluster.channel())) {
            client.webhooks().add("team", Webhook.Type.JSON, receiver.url());
            List<Problem> problems = client.webhooks().problems().orElseThrow();
            assertThat(problems)
                    .map(ProblemFindings::of)
                    .map(finding -> finding.level() + " " + finding.check())
                    .containsExactlyInAnyOrder(
                            "FAIL node fake", "FAIL volumes", "WARN service shop_db", "WARN service demo_web");

            List<String> keys = problems.stream().map(Problem::key).toList();
            assertThat(awaitEvent("cluster", snapshot -> snapshot.has("problems"))
                            .path("problems")
                            .findValuesAsString("key"))
                    .isEqualTo(keys);
            assertThat(ScrapedLabels.of(cluster.metrics(), "stackctl_problem", "key"))
                    .containsExactlyInAnyOrderElementsOf(keys);
            receiver.await("firing " + keys.getLast());
            assertThat(receiver.summary())
                    .isEqualTo(keys.stream().map("firing "::concat).toList());

            var stacks =
                    client.stacks().stream().map(Responses.StackSummary::stack).toList();
            var tasks = client.tasks(Optional.empty(), List.of());
            assertThat(ListedProblems.of(
                            stacks, tasks, BackupOverview.NONE, cluster.state().at()))
                    .as("with managers of 1.0.0")
                    .isEqualTo(problems);
        }
    }

    @Test
    void aNodeWhoseEngineStopsShowsTheCondition() throws IOException {
        dashboard.cluster().loseEngine();

        var condition = awaitEvent(
                        "cluster",
                        snapshot -> snapshot.at("/nodes/0/conditions/0/kind")
                                .asString("")
                                .equals("engine"))
                .at("/nodes/0/conditions/0");
        assertThat(condition.path("message").asString()).contains("Docker Engine is not responding");
        assertThat(condition.path("since").asLong()).isPositive();
    }

    @Test
    void anUpdateThatMissesItsDeadlineReportsWhatItWaitedFor() throws IOException {
        dashboard.deploy("demo", """
                services:
                  web:
                    image: app:2
                    healthcheck: {test: [CMD, "false"]}
                    x-progress-deadline: 1s
                    deploy: {replicas: 2, update_config: {order: start-first, failure_action: pause}}
                """, "--detach");
        assertThat(awaitState("demo_web", "update failed").at("/health/reason").asString())
                .contains("was not serving within x-progress-deadline");
    }

    @Test
    void anUpdateThatWasRolledBackStillReportsWhatItChanged() throws IOException {
        dashboard.good(
                "service",
                "update",
                "--detach",
                "--update-failure-action",
                "rollback",
                "--rollback-monitor",
                "1ms",
                "--image",
                "missing:1",
                "--env-add",
                "KEY=hunter2",
                "demo_web");
        assertThat(awaitState("demo_web", "rolled back").at("/health/since").isNumber())
                .isTrue();
        assertThat(get("update?service=demo_web").toString())
                .contains("app:1 -> missing:1", "KEY")
                .doesNotContain("hunter2", "revision");
    }

    @Test
    void aTaskThatCannotBePlacedHasAReasonForEachNode() throws IOException {
        dashboard.deploy(
                "gpu",
                "services: {render: {image: 'app:1', deploy: {placement: {constraints: [node.labels.gpu == yes]}}}}",
                "--detach",
                "--allow-pending");
        assertThat(awaitState("gpu_render", "cannot be placed")
                        .at("/health/since")
                        .isNumber())
                .isTrue();
        assertThat(get("placement?service=gpu_render").findValuesAsString("reason"))
                .singleElement()
                .asString()
                .contains("node.labels.gpu", "not set on the node");
    }

    @Test
    void aCanaryWaitsUntilItIsPromoted() throws IOException {
        new ShopStack(dashboard).releaseCanary();
        awaitService(
                "shop_api",
                api -> state(api).equals("canary") && api.path("updated").asInt() == 1);
        act("promote", "shop");
        assertThat(awaitState("shop_api", "running").path("updated").asInt()).isEqualTo(3);
    }

    @Test
    void servicesWithoutRunningTasksReportWhy() throws IOException {
        dashboard.deploy("odd", """
                services:
                  gpu: {image: "app:1", deploy: {placement: {constraints: [node.labels.gpu == yes]}}}
                  migrate: {image: "app:1", deploy: {mode: replicated-job}}
                  report: {image: "app:1", x-schedule: "0 3 1 1 *", deploy: {mode: replicated-job}}
                  spare: {image: "app:1", deploy: {replicas: 0}}
                """, "--detach", "--allow-pending");
        dashboard.cluster().engine().exit(dashboard.runningTask("odd_migrate", "app:1"), 0);
        dashboard.good("stop", "--detach", "demo");

        assertThat(awaitState("odd_gpu", "cannot be placed")
                        .at("/health/reason")
                        .asString())
                .startsWith("no suitable node");
        assertThat(awaitState("odd_migrate", "completed").path("completed").asInt())
                .isOne();
        assertThat(awaitState("odd_report", "scheduled").at("/schedule/cron").asString())
                .isEqualTo("0 3 1 1 *");
        awaitState("odd_spare", "scaled to 0");
        assertThat(awaitState("demo_web", "stopped").path("wanted").asInt()).isZero();
    }

    @Test
    void scalingMakesNoTaskOldAndACrashIsReported() throws IOException {
        dashboard.deploy("demo", """
                services:
                  web:
                    image: app:1
                    deploy: {replicas: 3, update_config: {monitor: 1ms}, restart_policy: {delay: 1h}}
                """);
        assertThat(awaitState("demo_web", "running").path("updated").asInt()).isEqualTo(3);
        dashboard.cluster().engine().exit(dashboard.runningTask("demo_web", "app:1"), 3);
        var health = awaitState("demo_web", "restarting").path("health");
        assertThat(health.path("level").asString()).isEqualTo("warning");
        assertThat(health.path("reason").asString()).contains("exit 3");
    }

    @Test
    void aServiceThatKeepsExitingDoesNotAppearHealthyInBetween() throws IOException {
        dashboard.deploy("loop", """
                services:
                  web: {image: "app:1", deploy: {update_config: {monitor: 1ms}, restart_policy: {delay: 1ms}}}
                """);
        // A task that outlasts its monitor period has recovered. This change starts no rollout.
        dashboard.deploy("loop", """
                services:
                  web: {image: "app:1", deploy: {update_config: {monitor: 5m}, restart_policy: {delay: 1ms}}}
                """);
        for (int round = 0; round < 2; round++) {
            var task = dashboard.runningTask("loop_web", "app:1");
            dashboard.cluster().engine().exit(task, 0);
            Await.until(
                    "the task has ended",
                    Dashboard.LIMIT,
                    () -> !dashboard.running("loop_web", "app:1").contains(task));
        }
        var third = dashboard.runningTask("loop_web", "app:1");
        var snapshot = awaitEvent(
                "cluster",
                cluster -> cluster.path("tasks")
                        .valueStream()
                        .anyMatch(task -> task.path("id").asString().equals(third)
                                && task.path("look").asString().equals("running")));
        var health = snapshot.at("/services/1/health");
        assertThat(health.path("state").asString()).isEqualTo("restarting");
        assertThat(health.path("reason").asString()).contains("exit 0");
    }

    @Test
    void aFailedQueryRespondsWithItsError() throws IOException {
        var connection = open("excerpt?of=none");
        assertThat(connection.getResponseCode()).isEqualTo(502);
        assertThat(connection.getErrorStream()).asString(StandardCharsets.UTF_8).contains("none");
        assertThat(open("service?service=none").getResponseCode()).isEqualTo(404);
    }

    /** The dashboard would hide a failure of this call by polling. */
    @Test
    void theManagerReportsANewRevision() throws Exception {
        try (var client = ClusterClient.over(dashboard.cluster().channel())) {
            Revision known = client.revisions().await(Revision.ZERO);
            dashboard.deploy("shop", "{services: {db: {image: 'app:1', deploy: {update_config: {monitor: 1ms}}}}}");
            assertThat(client.revisions().await(known)).isGreaterThan(known);
        }
    }

    @Test
    void theClusterIsShownEvenIfOtherCallsAreRefused() throws Exception {
        dashboard.close();
        dashboard = new Dashboard(
                Files.createDirectory(directory.resolve("restricted")),
                Set.of("ListStacks", "ListNodes", "AwaitRevision", "ListVolumes"));
        assertThat(awaitState("demo_web", "running").path("stack").asString()).isEqualTo("demo");
        assertThat(open("volumes").getResponseCode()).isEqualTo(502);
        assertThat(get("networks").findValuesAsString("name")).contains("demo_default");
    }

    @Test
    void aVolumeShowsTheStateOfItsStandby() throws IOException {
        dashboard.deploy(
                "shop",
                "{services: {db: {image: 'app:1', volumes: ['data:/data'], deploy: {update_config: {monitor: 1ms}}}},"
                        + " volumes: {data: {x-standby: {lease: false}}}}");

        var standby = get("volumes").at("/volumes/0/standby");

        assertThat(standby.path("state").asString()).isEqualTo("pending");
        assertThat(standby.has("dataAt")).isFalse();
    }

    @Test
    void onlyTheFilesOfThePageAreServed() throws IOException {
        for (var file : List.of("preact.js", "preact-hooks.js", "views/stack.js")) {
            assertThat(open(file).getContentType()).as(file).startsWith("text/javascript");
        }
        for (var file : List.of("Limits.class", "views/none.js", "views/%2e%2e/page.js")) {
            assertThat(open(file).getResponseCode()).as(file).isEqualTo(404);
        }
    }

    private static String state(JsonNode service) {
        return service.at("/health/state").asString();
    }

    private JsonNode awaitState(String name, String state) throws IOException {
        return awaitService(name, service -> state(service).equals(state));
    }

    private JsonNode awaitService(String name, Predicate<JsonNode> wanted) throws IOException {
        Predicate<JsonNode> matches = service -> service.path("name").asString().equals(name) && wanted.test(service);
        return awaitEvent(
                        "cluster",
                        snapshot -> snapshot.path("services").valueStream().anyMatch(matches))
                .path("services")
                .valueStream()
                .filter(matches)
                .findFirst()
                .orElseThrow();
    }

    /** Heartbeats keep a stream alive, so the read timeout alone would not end the wait. */
    private JsonNode awaitEvent(String path, Predicate<JsonNode> wanted) throws IOException {
        long deadline = System.nanoTime() + Dashboard.LIMIT.toNanos();
        var connection = open(path);
        try {
            var lines = new BufferedReader(new InputStreamReader(connection.getInputStream(), StandardCharsets.UTF_8));
            var last = "";
            for (var line = lines.readLine();
                    line != null && System.nanoTime() - deadline < 0;
                    line = lines.readLine()) {
                if (line.startsWith("data: ")) {
                    last = line.substring("data: ".length());
                    var event = JsonMapper.shared().readTree(last);
                    if (wanted.test(event)) {
                        return event;
                    }
                }
            }
            throw new AssertionError("the expected event did not arrive; the last one was " + last);
        } finally {
            connection.disconnect();
        }
    }

    private JsonNode get(String path) throws IOException {
        try (var body = open(path).getInputStream()) {
            return JsonMapper.shared().readTree(body);
        }
    }

    private JsonNode act(String what, String name) throws IOException {
        var connection = open("do?what=" + what + "&name=" + name + dashboard.seen());
        connection.setRequestMethod("POST");
        connection.setRequestProperty("X-Stackctl", "page");
        JsonNode result = JsonMapper.shared().readTree(connection.getInputStream());
        assertThat(result.path("code").asInt()).as("%s", result).isZero();
        return result;
    }

    private HttpURLConnection open(String path) throws IOException {
        var connection =
                (HttpURLConnection) dashboard.address().resolve(path).toURL().openConnection(Proxy.NO_PROXY);
        connection.setReadTimeout((int) Dashboard.LIMIT.toMillis());
        return connection;
    }

    @Test
    void scalingDownIsNotOfferedAsAnUpdateToUndo() throws IOException {
        for (int replicas : List.of(1, 0, 1)) {
            assertThat(scaleWeb(replicas).path("undo").asString())
                    .as("after scaling to %d", replicas)
                    .isEmpty();
        }
    }

    @Test
    void scalingKeepsTheOfferToUndoAReleaseThatReplacedNoTask() throws IOException {
        dashboard.deploy("demo", """
            services:
              web: {image: "app:1", ports: ["8080:80"], deploy: {replicas: 2, update_config: {monitor: 1ms}}}
            """);
        for (int replicas : List.of(3, 1, 0)) {
            assertThat(scaleWeb(replicas).path("undo").asString())
                    .as("after scaling to %d", replicas)
                    .isEqualTo("revision");
            assertThat(get("update?service=demo_web").path("changes").toString())
                    .contains("8080");
        }
        dashboard.good("service", "update", "--label-add", "a=b", "demo_web");
        awaitService("demo_web", web -> web.path("undo").asString().equals("service"));
    }

    private JsonNode scaleWeb(int replicas) throws IOException {
        dashboard.good("scale", "demo_web=" + replicas);
        return awaitService("demo_web", web -> web.path("replicas").asString().equals(replicas + "/" + replicas));
    }

    @Test
    void scalingToTheCurrentCountHasNoEffect() throws IOException {
        assertThat(act("scale&number=2", "demo_web").path("effect").asString()).isEqualTo("none");

        dashboard.good("stop", "demo");
        assertThat(act("scale&number=2", "demo_web").path("effect").asString()).isEqualTo("changed");
        assertThat(act("scale&number=3", "demo_web").path("effect").asString()).isEqualTo("changed");
    }
}
