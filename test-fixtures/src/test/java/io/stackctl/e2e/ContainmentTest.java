package io.stackctl.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.e2e.BugPlanter.Site;
import io.stackctl.e2e.Installation.Ended;
import io.stackctl.fixtures.Await;
import io.stackctl.fixtures.FreePorts;
import io.stackctl.fixtures.engine.TestEngine;
import io.stackctl.fixtures.engine.TestImages;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Three manager processes with planted bugs. The first has a Docker Engine and runs all tasks. */
@Tag("cluster")
class ContainmentTest {
    private static final Duration LIMIT = Duration.ofSeconds(60);
    private static final String GOOD = "harmless";
    private static final String POISON = "poisonous";

    private static final List<Installation> MANAGERS = new ArrayList<>();
    private static final List<Integer> METRICS = new ArrayList<>();

    @TempDir
    private static Path root;

    private static TestEngine engine;

    @BeforeAll
    static void startCluster() throws Exception {
        engine = TestEngine.start();
        MANAGERS.add(Installation.founded(root, engine.host(), BugPlanter.environment(root, armed(0)))
                .expectingBugs());
        for (int index = 1; index < 3; index++) {
            var manager = Installation.alone(
                    root, "unix://" + root.resolve("no-engine.sock"), BugPlanter.environment(root, armed(index)));
            MANAGERS.add(manager.expectingBugs());
            ManagersTest.join(MANAGERS.getFirst(), manager);
        }
        ManagersTest.awaitManagers(MANAGERS.getFirst(), 1, 2);
        MANAGERS.forEach(_ -> METRICS.add(FreePorts.next()));
        restartAll();
        succeeds(deploy("bystander", GOOD));
    }

    @AfterEach
    void nothingLeakedAndNoManagerEnded() throws IOException {
        plant(Map.of());
        for (var manager : MANAGERS) {
            assertThat(Files.readString(manager.daemonLog())).doesNotContain(BugPlanter.SECRET);
            assertThat(manager.daemonRuns()).isTrue();
        }
    }

    @AfterAll
    static void stopCluster() {
        try {
            MANAGERS.reversed().forEach(Installation::close);
        } finally {
            engine.close();
        }
    }

    @Test
    void aBugInAPlannerFailsTheRequestThroughBothApis() throws Exception {
        plant(Map.of(Site.PLAN, POISON, Site.PREVIEW, POISON, Site.PLAN_CONTENT, POISON));

        for (var manager : MANAGERS) {
            for (var command : List.of("deploy", "diff")) {
                var failed = manager.query(command, "-c", file("plan", POISON), "plan");
                assertThat(failed.code()).as(failed.all()).isEqualTo(1);
                assertThat(failed.errors())
                        .contains("internal error: IllegalStateException")
                        .doesNotContain(BugPlanter.SECRET);
            }
            var config = ApiSocket.JSON.createObjectNode().put("Name", POISON).put("Data", "eA==");
            var response = new ApiSocket(manager.dockerSocket()).post("/v1.41/configs/create", config);
            assertThat(response.status()).isEqualTo(500);
            assertThat(response.body().toString()).contains("nothing was changed: internal error");
        }

        assertThat(succeeds(query("ls")).output()).doesNotContain("plan");
    }

    @ParameterizedTest
    @CsvSource({
        "STAGE, reconciling",
        "ASSIGNMENT, computing the desired node state",
        "ENCODING, sending assignments to a node",
        "OPEN_SECRET, sending assignments to a node"
    })
    void aBugQuarantinesOneStackUntilItIsRolledBackDeployedOrRemoved(Site site, String activity) throws Exception {
        var stack = site.name().toLowerCase(Locale.ROOT);
        succeeds(deploy(stack, GOOD));
        var containers = containers(stack);
        plant(Map.of(site, POISON));

        quarantines(stack, activity);

        isShownByEveryManager(stack, activity);
        succeeds(deploy("bystander", stack));
        assertThat(containers(stack)).isEqualTo(containers);

        succeeds(query("rollback", "--timeout", "40s", stack));
        quarantines(stack, activity);
        succeeds(deploy(stack, "fixed"));
        assertThat(succeeds(query("ps", stack)).errors()).doesNotContain("quarantined");

        quarantines(stack, activity);
        // If not even a task's name can be encoded, rm takes the teardown's timeout of five minutes.
        var persistent = site == Site.ENCODING ? "marker" : stack + "_web";
        plant(Map.of(site, site == Site.OPEN_SECRET ? "value" : persistent));
        isRemoved(stack);
    }

    @Test
    void containersSurviveWhenManagersStartWithStateThatTriggersBugs() throws Exception {
        succeeds(deploy("assigned", "first-marker"));
        succeeds(deploy("encoded", "second-marker"));
        succeeds(deploy("sealed", "third-marker"));
        var containers = containers("");
        plant(Map.of(
                Site.ASSIGNMENT, "first-marker", Site.ENCODING, "second-marker", Site.OPEN_SECRET, "third-marker"));

        restartAll();

        isShownByEveryManager("assigned", "computing the desired node state");
        isShownByEveryManager("encoded", "sending assignments to a node");
        isShownByEveryManager("sealed", "sending assignments to a node");
        succeeds(deploy("later", GOOD));
        assertThat(containers("")).containsAll(containers);
        for (var stack : List.of("assigned", "encoded", "sealed")) {
            assertThat(succeeds(query("exec", stack + "_web", "cat", "/run/secrets/key"))
                            .output())
                    .contains("-marker");
            isRemoved(stack);
        }
        isRemoved("later");
    }

    @Test
    void aBugInASharedViewOrInEventsQuarantinesOnlyTheStackThatTriggersIt() throws Exception {
        plant(Map.of(Site.SHARED_VIEW, "published_web", Site.EVENTS, "eventful_web"));

        quarantines("eventful", "deriving events");
        var published =
                query("service", "create", "--name", "published_web", "-p", FreePorts.next() + ":80", TestImages.IDLE);

        assertThat(published.code()).as(published.all()).isEqualTo(4);
        assertThat(published.errors()).contains("service published_web is quarantined");
        succeeds(deploy("bystander", "beside-shared"));
        isRemoved("eventful");
        succeeds(query("service", "rm", "published_web"));
        Await.until(
                "no quarantine is left", LIMIT, () -> !query("doctor").output().contains("quarantined"));
    }

    @Test
    void safeModeRemovesAStackThatStopsTheManagers() throws Exception {
        succeeds(deploy("fatal", GOOD));
        var bystanders = containers("bystander");
        plant(Map.of(Site.WHOLE_TICK, "fatal_web"));
        var leader = leader();
        var update = leader.start("service", "update", "-d", "--label-add", "a=b", "fatal_web");
        Await.until("the leader stops", LIMIT, () -> !leader.daemonRuns());
        update.process().destroyForcibly().waitFor();
        assertThat(Files.readString(leader.daemonLog())).contains("start the managers with stackd --safe-mode");

        restartAll("--safe-mode");

        for (var manager : MANAGERS) {
            assertThat(succeeds(manager.query("ls")).output()).contains("fatal", "bystander");
        }
        var passphrase = Files.writeString(root.resolve("passphrase"), "a long enough passphrase");
        succeeds(query(
                "cluster",
                "backup",
                "-o",
                root.resolve("backup").toString(),
                "--passphrase-file",
                passphrase.toString()));
        assertThat(deploy("bystander", "refused").errors()).contains("safe mode");
        assertThat(query("doctor").output()).contains("safe mode of");
        succeeds(query("rm", "fatal"));
        assertThat(containers("fatal")).hasSize(1);

        restartAll();

        Await.until(
                "the removed stack's container is gone",
                LIMIT,
                () -> containers("fatal").isEmpty());
        assertThat(containers("bystander")).isEqualTo(bystanders);
        succeeds(deploy("bystander", "after-safe-mode"));
    }

    @Test
    void aCommittedEntryThatCannotBeAppliedStopsTheDaemon() throws Exception {
        var leader = leader();
        var follower = MANAGERS.getLast().equals(leader) ? MANAGERS.get(1) : MANAGERS.getLast();
        BugPlanter.arm(armed(MANAGERS.indexOf(follower)), Map.of(Site.APPLY, "unappliable"));

        succeeds(leader.query(new byte[] {1}, "config", "create", "unappliable", "-"));

        Await.until("the follower stops", LIMIT, () -> !follower.daemonRuns());
        assertThat(Files.readString(follower.daemonLog())).contains("cannot apply Raft log entry ");
        plant(Map.of());
        // That error is printed in full, because the daemon cannot continue without an operator.
        Files.writeString(follower.daemonLog(), "");
        follower.restartDaemon();
        ManagersTest.awaitManagers(follower, 1, 2);
    }

    private static void quarantines(String stack, String activity) throws IOException {
        var failed = deploy(stack, POISON);
        assertThat(failed.code()).as(failed.all()).isEqualTo(4);
        assertThat(failed.errors()).contains(summary(stack, activity)).doesNotContain(BugPlanter.SECRET);
    }

    private static void isShownByEveryManager(String stack, String activity) throws IOException {
        for (int index = 0; index < MANAGERS.size(); index++) {
            var manager = MANAGERS.get(index);
            Await.until(
                    "ps shows the quarantine",
                    LIMIT,
                    () -> manager.query("ps", stack).errors().contains(summary(stack, activity)));
            assertThat(metrics(index)).contains("stackctl_quarantined{kind=\"stack\",name=\"" + stack + "\"} 1.0");
        }
        var follower = MANAGERS.getLast().equals(leader()) ? MANAGERS.get(1) : MANAGERS.getLast();
        var doctor = follower.query("doctor");
        assertThat(doctor.code()).isEqualTo(1);
        assertThat(doctor.output()).contains("stack " + stack, "quarantined: internal error while " + activity);
        assertThat(follower.query("events", "--format", "{{.Type}} {{.Event}} {{.Name}}")
                        .output())
                .contains("stack quarantine " + stack);
        assertThat(Files.readString(leader().daemonLog())).contains(summary(stack, activity));
    }

    private static void isRemoved(String stack) {
        succeeds(query("rm", "--timeout", "40s", stack));
        Await.until("no container is left", LIMIT, () -> containers(stack).isEmpty());
        assertThat(query("ls").output()
                        + query("network", "ls").output()
                        + query("secret", "ls").output())
                .doesNotContain(stack);
    }

    private static String summary(String stack, String activity) {
        return "stack " + stack + " is quarantined: internal error while " + activity;
    }

    private static String metrics(int manager) throws IOException {
        try (var in = URI.create("http://127.0.0.1:" + METRICS.get(manager) + "/metrics")
                .toURL()
                .openStream()) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    private static Set<String> containers(String stack) {
        return engine.client().listContainersCmd().exec().stream()
                .filter(container -> container.getNames()[0].startsWith("/" + stack))
                .map(container -> container.getId())
                .collect(Collectors.toSet());
    }

    private static Installation leader() {
        return Await.value(
                "a leader",
                LIMIT,
                () -> MANAGERS.stream()
                        .filter(manager -> manager.query("node", "ls", "--format", "{{.Self}} {{.ManagerStatus}}")
                                .output()
                                .contains("true Leader"))
                        .findFirst());
    }

    private static void restartAll(String... options) throws Exception {
        for (var manager : MANAGERS) {
            manager.killDaemon();
        }
        for (int index = 0; index < MANAGERS.size(); index++) {
            var metrics = Stream.of("--metrics-addr", METRICS.get(index).toString());
            MANAGERS.get(index)
                    .options(Stream.concat(Stream.of(options), metrics).toArray(String[]::new));
            MANAGERS.get(index).restartDaemon();
        }
        MANAGERS.forEach(manager -> ManagersTest.awaitManagers(manager, 1, 2));
    }

    private static Path armed(int manager) {
        return root.resolve("armed-" + manager);
    }

    private static void plant(Map<Site, String> triggers) throws IOException {
        for (int index = 0; index < MANAGERS.size(); index++) {
            BugPlanter.arm(armed(index), triggers);
        }
    }

    private static Ended deploy(String stack, String marker) throws IOException {
        return query("deploy", "--resolve-image", "never", "--timeout", "40s", "-c", file(stack, marker), stack);
    }

    /** The marker is in the service's spec and in its secret. */
    private static String file(String stack, String marker) throws IOException {
        var secret = Files.writeString(root.resolve(stack + ".secret"), "value " + marker);
        return Files.writeString(root.resolve(stack + ".yml"), """
                services:
                  web:
                    image: %s
                    labels: {marker: %s}
                    secrets: [key]
                    deploy:
                      update_config: {monitor: 100ms}
                      rollback_config: {monitor: 100ms}
                secrets:
                  key: {file: %s}
                """.formatted(TestImages.IDLE, marker, secret))
                .toString();
    }

    private static Ended query(String... arguments) {
        return MANAGERS.getFirst().query(arguments);
    }

    private static Ended succeeds(Ended command) {
        assertThat(command.code()).as(command.all()).isZero();
        return command;
    }
}
