package io.stackctl.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import com.github.dockerjava.api.model.Container;
import io.stackctl.fixtures.Await;
import io.stackctl.fixtures.Commands;
import io.stackctl.fixtures.engine.EngineOptions;
import io.stackctl.fixtures.engine.TestEngine;
import io.stackctl.fixtures.engine.TestImages;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests the guarantees of a deploy: accurate results, all-or-nothing changes, exactly the reviewed plan, and one change
 * at a time.
 */
@Tag("e2e")
class DeployGuaranteesTest {
    private static final Duration LIMIT = Duration.ofMinutes(2);

    private static Installation host;
    private static TestEngine engine;

    @TempDir
    static Path root;

    /** Uses a dedicated daemon, because one test kills it. */
    @BeforeAll
    static void start() throws IOException {
        engine = TestEngine.start(EngineOptions.withLiveRestore());
        host = Installation.founded(root, engine.host());
    }

    @AfterAll
    static void stop() {
        host.close();
        engine.close();
    }

    @Test
    void aServiceThatTurnsUnhealthyTakesItsWholeStackBackAlsoWhenTheLeaderDiesMeanwhile() throws Exception {
        deployed("whole", fiveServices(TestImages.IDLE, "true"), "one");
        var before = containers("whole");

        host.write("settings.txt", "two");
        host.write("whole.yml", fiveServices(TestImages.IDLE_2, "echo the well is dry; exit 1"));
        var running = host.start("deploy", "-c", "whole.yml", "whole");
        Await.until(
                "the rollback has started", LIMIT, () -> running.errorsSoFar().contains("rolling back"));
        host.killDaemon();
        host.restartDaemon();
        var ended = host.end(running);

        assertThat(ended.code()).as(ended.all()).isEqualTo(3);
        assertThat(ended.errors()).contains("whole/s4", "FAILED task 1", "the well is dry", "was rolled back");
        Await.until(
                "each service has one container",
                LIMIT,
                () -> containers("whole").size() == 5);
        assertThat(images("whole").values()).containsOnly(TestImages.IDLE);
        assertThat(settings("whole_s5")).isEqualTo("one");
        assertThat(containers("whole")).containsEntry("whole_s4.1", before.get("whole_s4.1"));
        var history = host.query("history", "whole").output();
        assertThat(history).containsPattern("(?m)^3 .*settled").containsPattern("(?m)^2 .*failed");
    }

    @Test
    void aHealthyReplacementThatDoesNotListenIsRolledBackUnlessItsPortIsRemoved() throws Exception {
        String file = """
            services:
              web:
                image: %s
                init: true
                command: httpd -f -p %s
                ports: [%s]
                healthcheck: {test: ["CMD", "/bin/sh", "-c", "true"], interval: 500ms}
                x-drain: 0s
                x-progress-deadline: %s
                deploy:
                  resources: {limits: {cpus: "9999"}}
                  update_config: {order: start-first, failure_action: rollback, monitor: 1s}
            """;
        String port = "{target: 8080, mode: host}";
        deployed("deaf", file.formatted(TestImages.BOX, "8080", port, "1m"), "");
        var before = containers("deaf");

        var ended = deploy("deaf", file.formatted(TestImages.BOX, "127.0.0.1:8080", port, "20s"), "");

        assertThat(ended.code()).as(ended.all()).isEqualTo(3);
        assertThat(ended.errors()).contains("not listening on port 8080");
        Await.until("only the old task runs", LIMIT, () -> running("deaf").size() == 1);
        assertThat(containers("deaf")).isEqualTo(before);
        deployed("deaf", file.formatted(TestImages.BOX, "127.0.0.1:8080", "", "1m"), "");
    }

    @Test
    void aMistypedTargetPortIsRolledBackWithoutARestart() throws Exception {
        String file = """
            services:
              web:
                image: %s
                init: true
                command: httpd -f -p 8080
                ports: [{target: %d}]
                x-drain: 0s
                deploy:
                  update_config: {failure_action: rollback, monitor: 1s}
            """;
        deployed("typo", file.formatted(TestImages.BOX, 8080), "");
        var before = containers("typo");

        var ended = deploy("typo", file.formatted(TestImages.BOX, 8008), "");

        assertThat(ended.code()).as(ended.all()).isEqualTo(3);
        assertThat(ended.errors()).contains("not on the new target port 8008");
        assertThat(containers("typo")).isEqualTo(before);
    }

    private static String fiveServices(String image, String probe) {
        var services = new StringBuilder("services:\n");
        for (int i = 1; i <= 5; i++) {
            services.append("""
                      s%d:
                        image: %s
                        stop_grace_period: 1s
                        configs: [{source: settings, target: /settings}]
                        healthcheck: {test: ["CMD", "/bin/sh", "-c", "%s"], interval: 1s, retries: 1}
                        x-drain: 0s
                        deploy:
                          update_config: {failure_action: rollback, order: start-first, parallelism: 0, monitor: 1s}
                          rollback_config: {parallelism: 0, monitor: 0s}
                    """.formatted(i, image, i == 4 ? probe : "true"));
        }
        return services + "configs:\n  settings:\n    file: settings.txt\n";
    }

    @Test
    void whatHasDoneItsWorkAndWhatShallNotRunCountsAsDone() throws Exception {
        deployed("done", """
                services:
                  migrate:
                    image: %s
                    environment: {CODE: "0"}
                    deploy: {restart_policy: {condition: on-failure}, update_config: {monitor: 1s}}
                  later:
                    image: %s
                    deploy: {replicas: 0}
                """.formatted(TestImages.EXIT, TestImages.IDLE), "");
        assertThat(host.query("ps", "done").output()).contains("done_migrate.1", "Complete");
    }

    @Test
    void whatNoNodeCanRunIsRefusedAtOnceWithAReasonForEachNode() throws Exception {
        var refused = deploy("nowhere", """
                services:
                  web:
                    image: %s
                    deploy: {placement: {constraints: ["node.labels.disk == ssd"]}}
                """.formatted(TestImages.IDLE), "");
        assertThat(refused.code()).as(refused.all()).isEqualTo(6);
        assertThat(refused.errors()).contains("nowhere_web", "node.labels.disk", hostname());
        assertThat(host.query("ls", "--format", "{{.Name}}").output()).doesNotContain("nowhere");
    }

    @Test
    void aChangeOfLabelsRestartsNothingAndAPlanIsCarriedOutAsReviewedOrNotAtAll() throws Exception {
        deployed("plan", web("labels: {color: blue}"), "");
        var before = containers("plan");
        deployed("plan", web("labels: {color: green}"), "");
        assertThat(containers("plan")).isEqualTo(before);

        host.write(
                "plan.yml",
                "services:\n  web:\n    x-drain: 0s\n    deploy: {labels: {color: green}, update_config: {monitor: 500ms}}\n"
                        + "    stop_grace_period: 1s\n    image: " + TestImages.IDLE + "\n");
        var reordered = host.run("diff", "--exit-code", "-c", "plan.yml", "plan");
        assertThat(reordered.code()).as(reordered.all()).isZero();
        host.write("exported.yml", host.query("export", "plan").output());
        var exported = host.run("diff", "--exit-code", "-c", "exported.yml", "plan");
        assertThat(exported.code()).as(exported.all()).isZero();

        host.write("plan.yml", web("labels: {color: red}"));
        var reviewed = host.run("diff", "-o", "json", "-c", "plan.yml", "plan");
        var id = Pattern.compile("\"plan\":\\s*\"([0-9a-f]+)\"").matcher(reviewed.output());
        assertThat(id.find()).as(reviewed.all()).isTrue();
        deployed("plan", web("labels: {color: black}"), "");
        host.write("plan.yml", web("labels: {color: red}"));
        var stale = host.run("deploy", "--plan", id.group(1), "-c", "plan.yml", "plan");
        assertThat(stale.code()).as(stale.all()).isEqualTo(7);
        assertThat(host.query("history", "plan").output()).doesNotContainPattern("(?m)^4 ");
        assertThat(containers("plan")).isEqualTo(before);
    }

    private static String web(String labels) {
        return "services:\n  web:\n    image: " + TestImages.IDLE + "\n    stop_grace_period: 1s\n    x-drain: 0s\n"
                + "    deploy: {update_config: {monitor: 500ms}, " + labels + "}\n";
    }

    @Test
    void aClientThatEditsAConfigAndDeploysHasItInTheServicesThatUseItAndOnlyTheyRoll() throws Exception {
        var file = """
                services:
                  reader:
                    image: %s
                    configs: [{source: settings, target: /settings}]
                    deploy: {update_config: {monitor: 500ms}}
                  other:
                    image: %s
                    deploy: {update_config: {monitor: 500ms}}
                configs:
                  settings: {file: settings.txt}
                """.formatted(TestImages.IDLE, TestImages.IDLE);
        deployed("edit", file, "first");
        var before = containers("edit");
        deployed("edit", file, "second");
        assertThat(settings("edit_reader")).isEqualTo("second");
        var after = containers("edit");
        assertThat(after.get("edit_other.1")).isEqualTo(before.get("edit_other.1"));
        assertThat(after.get("edit_reader.1")).isNotEqualTo(before.get("edit_reader.1"));
        deployed("edit", file, "first");
        assertThat(settings("edit_reader")).isEqualTo("first");
    }

    @Test
    void ofTwoClientsAtOneStackTheSecondWaitsAndADeadOneHoldsNothing() throws Exception {
        host.write("locked.yml", """
                services:
                  web:
                    image: %s
                    healthcheck: {test: ["CMD", "false"], interval: 1s, retries: 1000}
                """.formatted(TestImages.IDLE));
        var first = host.start("deploy", "-c", "locked.yml", "locked");
        Await.until(
                "the first deploy is in progress",
                LIMIT,
                () -> first.errorsSoFar().contains("revision 1"));

        var impatient = host.run("deploy", "--lock-wait", "0", "-c", "locked.yml", "locked");
        assertThat(impatient.code()).as(impatient.all()).isEqualTo(7);
        assertThat(impatient.errors()).contains("stack locked is locked by ", " (deploy) since ");

        host.write("locked.yml", web("labels: {}"));
        var second = host.start("deploy", "-c", "locked.yml", "locked");
        Await.until(
                "the second deploy is waiting",
                LIMIT,
                () -> second.errorsSoFar().contains("waiting: stack locked"));
        first.process().destroyForcibly().waitFor();
        var ended = host.end(second);
        assertThat(ended.code()).as(ended.all()).isZero();
    }

    @Test
    void anInterruptedDeployReportsHowToFollowItAndLeavesItsReport() throws Exception {
        host.write("long.yml", """
                services:
                  web:
                    image: %s
                    stop_grace_period: 1s
                    healthcheck: {test: ["CMD", "false"], interval: 1s, retries: 1000}
                """.formatted(TestImages.IDLE));
        var report = root.resolve("report.xml");
        var running = host.start("deploy", "--report", "junit=" + report, "-c", "long.yml", "long");
        Await.until(
                "the deploy is in progress", LIMIT, () -> running.errorsSoFar().contains("revision 1"));
        var waiting = root.resolve("waiting.xml");
        var second = host.start("deploy", "--report", "junit=" + waiting, "-c", "long.yml", "long");
        Await.until(
                "the second deploy is waiting",
                LIMIT,
                () -> second.errorsSoFar().contains("waiting: stack long"));

        var ended = interrupted(second);
        assertThat(ended.code()).as(ended.all()).isEqualTo(130);
        assertThat(ended.errors()).contains("interrupted: nothing was changed");
        assertThat(waiting)
                .content()
                .contains("name=\"web\"", "<failure message=\"interrupted: nothing was changed\">");

        ended = interrupted(running);
        assertThat(ended.code()).as(ended.all()).isEqualTo(130);
        assertThat(ended.errors()).contains("stackctl status --wait long");
        assertThat(report).content().contains("tests=\"1\" failures=\"1\"", "name=\"web\"", "<failure message=\"");
    }

    private static Installation.Ended interrupted(Installation.Running running) throws Exception {
        // Uses the shell's built-in kill, because the host may lack the program.
        Commands.run("/bin/sh", "-c", "kill -INT " + running.pid());
        return host.end(running);
    }

    private static void deployed(String stack, String text, String settings) throws IOException {
        var ended = deploy(stack, text, settings);
        assertThat(ended.code()).as(ended.all()).isZero();
    }

    private static Installation.Ended deploy(String stack, String text, String settings) throws IOException {
        host.write("settings.txt", settings);
        host.write(stack + ".yml", text);
        return host.run("deploy", "-c", stack + ".yml", stack);
    }

    /** The IDs of a stack's running containers, by task name. */
    private static Map<String, String> containers(String stack) {
        var found = new TreeMap<String, String>();
        running(stack).forEach(container -> found.put(task(container), container.getId()));
        return found;
    }

    private static Map<String, String> images(String stack) {
        var found = new TreeMap<String, String>();
        running(stack).forEach(container -> found.put(task(container), container.getImage()));
        return found;
    }

    private static List<Container> running(String stack) {
        return engine.client().listContainersCmd().exec().stream()
                .filter(container -> container.getNames()[0].startsWith("/" + stack + "_"))
                .toList();
    }

    /** The task name without the trailing ID. */
    private static String task(Container container) {
        var name = container.getNames()[0].substring(1);
        return name.substring(0, name.lastIndexOf('.'));
    }

    /** The content of /settings in the service's running container. */
    private static String settings(String service) throws IOException {
        var id = Objects.requireNonNull(
                containers(service.substring(0, service.indexOf('_'))).get(service + ".1"));
        var mounts = engine.client().inspectContainerCmd(id).exec().getMounts();
        for (var mount : Objects.requireNonNull(mounts)) {
            if (Objects.requireNonNull(mount.getDestination()).getPath().equals("/settings")) {
                return Files.readString(Path.of(Objects.requireNonNull(mount.getSource())));
            }
        }
        throw new AssertionError(service + " has no /settings");
    }

    private static String hostname() {
        return host.query("node", "ls", "--format", "{{.Hostname}}").output().strip();
    }
}
