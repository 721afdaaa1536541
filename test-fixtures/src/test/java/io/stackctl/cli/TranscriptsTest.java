package io.stackctl.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cli.client.ClusterClient;
import io.stackctl.cli.framework.CommandContext;
import io.stackctl.cli.framework.GlobalOptions;
import io.stackctl.cli.framework.Terminal;
import io.stackctl.cluster.Change;
import io.stackctl.cluster.Node;
import io.stackctl.cluster.NodeId;
import io.stackctl.fixtures.NodeBuilder;
import io.stackctl.node.control.api.SimulatedManager;
import io.stackctl.simulation.engine.Coverage;
import io.stackctl.simulation.engine.World;
import io.stackctl.simulation.operator.OperatorScenario;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Compares the whole output of commands against a simulated cluster with the files in {@code transcripts}, so that a change
 * of wording shows in review. {@code -Dgolden.update=true} regenerates them.
 */
@Timeout(60)
@Tag("slow")
class TranscriptsTest {
    private static final Path TRANSCRIPTS = Path.of("src", "test", "resources", "transcripts");
    private static final String PAUSE = "--on-failure=pause";
    private static final String ROLL_BACK = "--on-failure=rollback";

    @TempDir
    private Path directory = Path.of("");

    private final World world = new World(1, new Coverage(), List.of(), false);
    private SimulatedManager manager;

    @BeforeEach
    void start() throws IOException {
        world.calm = true;
        OperatorScenario.formCluster(world, 0, world.state.settings().taskHistory());
        for (String name : List.of("m1", "m2")) {
            world.add(OperatorScenario.upgraded(NodeBuilder.node(name, 1L << 34, Instant.EPOCH)));
        }
        world.settle(Duration.ofSeconds(5));
        manager = new SimulatedManager(world);
        manager.writeLog("cannot read /etc/app.conf");
    }

    @AfterEach
    void stop() {
        manager.close();
    }

    @Test
    void aFirstDeploy() throws IOException {
        assertTranscript("first-deploy", deploy(0, web(1, "good", 3)));
    }

    @Test
    void anUpdate() throws IOException {
        deploy(0, web(1, "good", 3));
        assertTranscript("update", deploy(0, web(2, "good", 3)));
    }

    @Test
    void noChange() throws IOException {
        deploy(0, web(1, "good", 3));
        assertTranscript("no-change", deploy(0, web(1, "good", 3)));
    }

    @Test
    void aCrashIsRolledBack() throws IOException {
        deploy(0, web(1, "good", 3));
        deploy(0, web(2, "good", 3));
        assertTranscript("crash-rolled-back", deploy(3, web(3, "broken", 3)));
    }

    @Test
    void aCrashPausesTheUpdateWhileOtherReplicasServe() throws IOException {
        deploy(0, web(1, "good", 3));
        assertTranscript("crash-paused", deploy(4, web(2, "broken", 3), PAUSE));
    }

    @Test
    void aCrashOfTheOnlyReplicaLeavesTheServiceDown() throws IOException {
        deploy(0, web(1, "good", 1));
        assertTranscript("crash-down", deploy(4, web(2, "broken", 1), PAUSE));
    }

    @Test
    void aFailedDatabaseKeepsItsNewImage() throws IOException {
        String db =
                "  db: {image: 'shop/db:%d', command: [behave, %s], volumes: ['data:/data']}\nvolumes: {data: {}}\n";
        deploy(0, web(1, "good", 1) + db.formatted(1, "good"));
        assertTranscript("database-kept", deploy(4, web(2, "good", 1) + db.formatted(2, "broken")));
    }

    @Test
    void aFailingHealthCheck() throws IOException {
        String check = "    healthcheck: {test: curl -f localhost}\n";
        deploy(0, web(1, "good", 2) + check);
        manager.writeLog("listening on port 80");
        assertTranscript("failing-health-check", deploy(3, web(2, SimulatedManager.UNHEALTHY, 2) + check, ROLL_BACK));
    }

    @Test
    void aMissingImageInAFirstDeploy() throws IOException {
        assertTranscript("missing-image", deploy(4, web(1, "missing", 1)));
    }

    @Test
    void aFailedMigration() throws IOException {
        deploy(0, web(1, "good", 3));
        manager.writeLog("applying 0042_orders.sql", "ERROR: column \"total\" does not exist");
        assertTranscript("failed-migration", deploy(3, web(2, "good", 3) + "    x-pre-deploy: [behave, broken]\n"));
    }

    @Test
    void aFailedRollback() throws IOException {
        deploy(0, web(1, "good", 1));
        world.agents.keySet().forEach(node -> world.nodeBehaviors.put(node, "broken"));
        assertTranscript("failed-rollback", deploy(4, web(2, "good", 1), ROLL_BACK));
    }

    @Test
    void aTimeout() throws IOException {
        deploy(0, web(1, "good", 3));
        manager.sendOnlyLastStatus();
        String transcript = deploy(5, web(2, "hanging", 3), "--timeout=1ms");
        // These durations include the real time that the command has taken.
        assertTranscript("timeout", transcript.replaceAll("(fails in|timeout after) \\d[\\w.]*", "$1 TIME"));
    }

    @Test
    void aServiceKeepsCrashingBesideAnUpdate() throws IOException {
        String worker =
                "  worker: {image: 'shop/worker:1', command: [behave, late], deploy: {update_config: {monitor: 1ms}}}\n";
        deploy(0, web(1, "good", 1) + worker, "--detach");
        world.settle(Duration.ofMinutes(3));
        assertTranscript("crash-loop", deploy(4, web(2, "good", 1) + worker));
    }

    @Test
    void aServiceThatWasNotChangedHasNoNode() throws IOException {
        String db =
                "  db: {image: 'shop/db:1', command: [behave, good], deploy: {placement: {constraints: [node.hostname==m2]}}}\n";
        deploy(0, web(1, "good", 1) + db);
        Node node = world.state.nodes().get(new NodeId("m2")).orElseThrow();
        world.leader.request(new Change.PutNode(node.with(Node.Availability.DRAIN, world.now)));
        world.settle(Duration.ofMinutes(10));
        assertTranscript("degraded", deploy(4, web(2, "good", 1) + db));
    }

    @Test
    void aRollback() throws IOException {
        deploy(0, web(1, "good", 3));
        deploy(0, web(2, "good", 3));
        assertTranscript("rollback", run(0, List.of("rollback", "shop")));
    }

    @Test
    void aRollbackAnnouncesItsScalingAndItsDowntime() throws IOException {
        String others = """
                  db:
                    image: shop/db:%d
                    command: [behave, good]
                    volumes: [data:/data]
                  spare:
                    image: shop/web:%1$d
                    deploy: {replicas: 0}
                volumes: {data: {}}
                """;
        deploy(0, web(1, "good", 4) + others.formatted(1));
        deploy(0, web(2, "good", 2) + others.formatted(2));

        assertThat(run(0, List.of("rollback", "shop")))
                .containsPattern("service web +2 tasks added, 2 replaced, stop-first, 1 at a time")
                .containsPattern("service spare +no task replaced")
                .contains("! downtime: db is down until its new task is ready\n")
                .doesNotContain("web is down", "0 tasks", "not checked");
    }

    @Test
    void theStatusOfAPausedUpdate() throws IOException {
        deploy(0, web(1, "good", 3));
        deploy(4, web(2, "broken", 3), PAUSE);
        assertTranscript("status-paused", run(4, List.of("status", "shop")));
    }

    @Test
    void aRollbackWhoseOldMigrationFails() throws IOException {
        deploy(0, withMigration(1, "good"));
        deploy(0, withMigration(2, "good"));
        world.nodeBehaviors.put(new NodeId("m2"), "broken");
        manager.writeLog("unknown schema version");

        String rollback = run(0, List.of("rollback", "shop"));
        world.settle(Duration.ofMinutes(30));

        assertTranscript("rollback-old-migration", rollback + run(0, List.of("status", "shop")));
    }

    @Test
    void aFailedMigrationServiceIsNotDown() throws IOException {
        deploy(0, withMigration(1, "good"));
        String deploy = deploy(4, withMigration(2, "broken"));
        world.settle(Duration.ofMinutes(30));

        // The announcement comes before the migration, and says what would happen if it worked.
        assertThat(deploy.replaceAll(".*! downtime: .*\n", "") + run(4, List.of("status", "shop")))
                .contains("Serving:  web 1 of 1")
                .doesNotContainIgnoringCase("down");
    }

    @Test
    void aDetachedUpFailsWithItsMigration() throws IOException {
        deploy(0, withMigration(1, "good"), "--project");
        Path file = Files.writeString(directory.resolve("shop.yml"), withMigration(2, "broken"));

        var run = run(4, List.of("up", "-d", "--project", "--resolve-image=never", "-c", file.toString(), "shop"));

        assertThat(run).containsPattern("Cause: +migrate").doesNotContain("stopped waiting");
    }

    @Test
    void anUnchangedProjectRunsItsMigrationWithoutScaling() throws IOException {
        deploy(0, withMigration(1, "good"), "--project");

        assertThat(deploy(0, withMigration(1, "good"), "--project"))
                .contains("ended tasks start again")
                .doesNotContain("replicas 0 -> 1");
    }

    @Test
    void aWrongPortAfterACrash() throws IOException {
        world.observePorts();
        deploy(0, web(1, "listens-on:80", 1) + "    ports: ['8080:80']\n");
        deploy(3, web(2, "broken", 1) + "    ports: ['8080:80']\n", ROLL_BACK);

        String transcript = deploy(3, web(1, "listens-on:80", 1) + "    ports: ['8080:88']\n", ROLL_BACK)
                + run(3, List.of("status", "shop"));

        assertThat(transcript).contains("target port 88").doesNotContain("exit 3", "with code 3", "stackctl logs");
        assertTranscript("second-failure-port", transcript);
    }

    @Test
    void aFailedMigrationAfterACrash() throws IOException {
        deploy(0, web(1, "good", 1));
        deploy(3, web(2, "broken", 1), ROLL_BACK);
        manager.writeLog("ERROR: column \"total\" does not exist");

        String transcript = deploy(3, web(3, "good", 1) + "    x-pre-deploy: [behave, broken]\n")
                + run(3, List.of("status", "shop"));

        assertThat(transcript).doesNotContain("rolled back: task", "failed to start", "fix:");
        assertTranscript("second-failure-migration", transcript);
    }

    @Test
    void aMissingImageAfterACrashOfAnotherService() throws IOException {
        String worker = "  worker: {image: 'shop/worker:1', command: [behave, %s]}\n";
        deploy(0, web(1, "good", 1) + worker.formatted("good"));
        deploy(3, web(2, "broken", 1) + worker.formatted("good"), ROLL_BACK);

        String transcript =
                deploy(4, web(1, "good", 1) + worker.formatted("missing"), PAUSE) + run(4, List.of("status", "shop"));

        assertThat(transcript).doesNotContain("exit 3", "with code 3", "stackctl logs");
        assertTranscript("second-failure-other-service", transcript);
    }

    private static String withMigration(int version, String behavior) {
        return """
                services:
                  migrate:
                    image: shop/web:%d
                    command: [behave, %s]
                    labels: {exits: "true"}
                    deploy: {placement: {constraints: [node.hostname==m2]}}
                  web:
                    image: shop/web:%1$d
                    command: [behave, good]
                    depends_on: {migrate: {condition: service_completed_successfully}}
                    deploy: {placement: {constraints: [node.hostname==m1]}}
                """.formatted(version, behavior);
    }

    private static String web(int version, String behavior, int replicas) {
        return """
                services:
                  web:
                    image: shop/web:%d
                    command: [behave, %s]
                    deploy: {replicas: %d}
                """.formatted(version, behavior, replicas);
    }

    private String deploy(int expectedCode, String file, String... options) throws IOException {
        Path path = Files.writeString(directory.resolve("shop.yml"), file);
        var arguments = new ArrayList<>(List.of("deploy", "--resolve-image=never", "-c", path.toString()));
        arguments.addAll(List.of(options));
        arguments.add("shop");
        return run(expectedCode, arguments).replace(path.toString(), "shop.yml");
    }

    private String run(int expectedCode, List<String> arguments) {
        var output = new ByteArrayOutputStream();
        var stream = new PrintStream(output, true, StandardCharsets.UTF_8);
        var context = new CommandContext(
                new Terminal(stream, stream, InputStream.nullInputStream(), false, false),
                Map.of(
                        "USER",
                        "tester",
                        "STACKCTL_CONFIG",
                        directory.resolve("config").toString()),
                InstantSource.fixed(Instant.EPOCH),
                _ -> ClusterClient.over(manager.channel()),
                new GlobalOptions());
        int code = Stackctl.run(context, arguments.toArray(String[]::new));
        String transcript =
                "$ stackctl " + String.join(" ", arguments) + "\n" + output.toString(StandardCharsets.UTF_8);
        assertThat(code).as(transcript).isEqualTo(expectedCode);
        // These durations depend on the speed of the machine.
        return transcript.replaceAll("(converged in|waiting up to|  timeout) \\d[\\w.]*", "$1 TIME") + "(exit code "
                + code + ")\n";
    }

    private static void assertTranscript(String name, String transcript) throws IOException {
        Path file = TRANSCRIPTS.resolve(name + ".txt");
        if (Boolean.getBoolean("golden.update")) {
            Files.createDirectories(TRANSCRIPTS);
            Files.writeString(file, transcript);
        }
        assertThat(transcript).isEqualTo(Files.readString(file));
    }
}
