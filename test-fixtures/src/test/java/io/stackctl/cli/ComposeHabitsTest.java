package io.stackctl.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cluster.Phase;
import io.stackctl.cluster.Task;
import io.stackctl.fixtures.Await;
import io.stackctl.fixtures.node.FakeRuntime.Verb;
import io.stackctl.node.agent.ProcessCluster;
import io.stackctl.node.docker.EngineEvent;
import io.stackctl.spec.Command;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What users of Compose do out of habit, against a real manager and agent. */
@Tag("slow")
class ComposeHabitsTest {
    private static final Duration LIMIT = Duration.ofSeconds(20);

    @TempDir
    private Path directory = Path.of("");

    private ProcessCluster cluster;

    @BeforeEach
    void start() throws Exception {
        cluster = new ProcessCluster(directory.resolve("cluster"));
        cluster.engine().addImage("app:1");
    }

    @AfterEach
    void stop() {
        cluster.close();
    }

    @Test
    void psAndTheEndOfTheLogsShowWhatRunsNow() throws Exception {
        deploy("web: {<<: *app}", "first");
        String crashed = task("demo_web");
        cluster.engine().write(crashed, "old line\n", false);
        cluster.engine().exit(crashed, 3);
        Await.until(
                "the replica is down",
                Duration.ofMinutes(1),
                () -> cluster.state().tasks().values().noneMatch(Task::alive));
        assertThat(ProcessRun.of(cluster, "ps", "--no-trunc", "demo").out()).contains(crashed);
        assertThat(ProcessRun.of(cluster, "logs", "--tail", "5", "demo").out()).contains("old line");

        deploy("web: {<<: *app, environment: {FIXED: 1}}", "second");
        cluster.engine().write(task("demo_web"), "new line\n", false);

        assertThat(ProcessRun.of(cluster, "ps", "--no-trunc", "demo").out())
                .contains(task("demo_web"))
                .doesNotContain(crashed);
        for (String line : List.of(
                "ps -a demo", "ps -q demo", "ps -o json demo", "ps -f name=demo_web demo", "service ps demo_web")) {
            assertThat(ProcessRun.of(cluster, line.split(" ", -1)).out())
                    .as(line)
                    .contains(crashed);
        }
        for (String line : List.of("logs --tail 5 demo", "logs --tail 5 demo_web")) {
            assertThat(ProcessRun.of(cluster, line.split(" ", -1)).out())
                    .as(line)
                    .contains("new line")
                    .doesNotContain("old line");
        }
        for (String line : List.of(
                "logs demo",
                "logs --since 1970-01-01T00:00:00Z --tail 5 demo",
                "logs --tail 5 --all demo",
                "logs --tail 5 demo_web.1",
                "logs --tail 5 demo_web " + crashed)) {
            assertThat(ProcessRun.of(cluster, line.split(" ", -1)).out())
                    .as(line)
                    .contains("old line");
        }
    }

    @Test
    void psShowsTheLastFailureOfARunningReplicaOnlyIfItKeepsCrashing() throws Exception {
        deploy("web: {<<: *app, restart: always}", "first");
        // A task that outlives this period would count as recovered.
        deploy("web: {<<: *app, restart: always, deploy: {update_config: {monitor: 9m}}}", "second");

        String first = crashAndAwaitRestart();
        assertThat(ProcessRun.of(cluster, "ps", "demo").out()).doesNotContain(first);

        String second = crashAndAwaitRestart();
        assertThat(ProcessRun.of(cluster, "ps", "demo").out()).contains(second).doesNotContain(first);
    }

    private String crashAndAwaitRestart() throws InterruptedException {
        String crashed = task("demo_web");
        cluster.engine().exit(crashed, 3);
        Await.until(
                "another task runs",
                Duration.ofMinutes(1),
                () -> cluster.state()
                        .tasks()
                        .values()
                        .anyMatch(task -> task.phase() == Phase.RUNNING
                                && !task.id().value().equals(crashed)));
        return crashed;
    }

    private void deploy(String services, String message) throws IOException {
        var file = Files.writeString(
                directory.resolve("compose.yaml"),
                "x-app: &app {image: 'app:1', deploy: {update_config: {monitor: 1ms}}}\nservices: {" + services + "}");
        var run = ProcessRun.of(
                cluster,
                "deploy",
                "--project",
                "--resolve-image",
                "never",
                "--timeout",
                "20s",
                "-c",
                file.toString(),
                "-m",
                message,
                "demo");
        assertThat(run.code()).as(run.err()).isZero();
    }

    private String task(String service) {
        var state = cluster.state();
        return state.tasks()
                .values()
                .filter(Task::alive)
                .map(task -> task.id().value())
                .filter(id -> cluster.engine().of(id).isPresent()
                        && cluster.engine().orderOf(id).spec().name().equals(service))
                .findFirst()
                .orElseThrow();
    }

    private int status() {
        return ProcessRun.of(cluster, "status", "demo").code();
    }

    @ParameterizedTest
    @ValueSource(strings = {"network_mode", "ipc", "pid"})
    void aSidecarIsRestartedAfterItsOwnerAndIsReportedUntilThen(String key) throws Exception {
        deploy("vpn: *app, side: {<<: *app, restart: 'no', " + key + ": 'service:vpn'}", "first");
        var engine = cluster.engine();
        String vpn = task("demo_vpn");
        String side = task("demo_side");
        String owner = engine.of(vpn).orElseThrow().container();
        String sidecar = engine.of(side).orElseThrow().container();

        if (key.equals("pid")) {
            engine.exit(side, 137);
        }
        engine.stop(owner, Duration.ZERO);
        engine.hold(Verb.START);
        engine.startWithoutEvent(vpn);
        engine.emit(new EngineEvent.OfContainer(vpn, "start"));
        Await.until("the sidecar is being started", LIMIT, () -> engine.held(Verb.START) == 1);
        Await.until(
                "only the sidecar is reported",
                LIMIT,
                () -> cluster.state()
                        .tasks()
                        .values()
                        .allMatch(task -> task.status().processExited()
                                == task.id().value().equals(side)));
        assertThat(status()).isNotZero();

        if (key.equals("ipc")) {
            // The repair survives a restart of the daemon.
            cluster.restartAgent();
        }
        engine.release(Verb.START);
        Await.until("the stack is healthy", LIMIT, () -> status() == 0);
        assertThat(task("demo_side")).isEqualTo(side);
        assertThat(engine.of(side).orElseThrow().container()).isEqualTo(sidecar);
        assertThat(engine.starts(side)).isEqualTo(2);
    }

    @Test
    void aSidecarThatCrashesAfterItsRestartFollowsItsRestartPolicy() throws Exception {
        deploy("vpn: *app, side: {<<: *app, restart: 'no', network_mode: 'service:vpn'}", "first");
        var engine = cluster.engine();
        String vpn = task("demo_vpn");
        String side = task("demo_side");
        engine.stop(engine.of(vpn).orElseThrow().container(), Duration.ZERO);
        engine.hold(Verb.START);
        engine.startWithoutEvent(vpn);
        engine.emit(new EngineEvent.OfContainer(vpn, "start"));
        Await.until("the sidecar is being started", LIMIT, () -> engine.held(Verb.START) == 1);

        // The agent never sees the new process run.
        engine.hold(Verb.INSPECT);
        engine.release(Verb.START);
        Await.until("the sidecar has started", LIMIT, () -> engine.starts(side) == 2);
        engine.exit(side, 1);
        engine.release(Verb.INSPECT);

        Await.until(
                "the sidecar has failed",
                LIMIT,
                () -> cluster.state()
                        .tasks()
                        .values()
                        .anyMatch(task ->
                                task.id().value().equals(side) && task.phase().failure()));
        assertThat(engine.starts(side)).isEqualTo(2);
    }

    private Command run(String name, String... arguments) {
        var line = new ArrayList<>(List.of("run", "-d", "--name", name));
        line.addAll(List.of(arguments));
        var run = ProcessRun.of(cluster, line.toArray(String[]::new));
        assertThat(run.code()).as(run.err()).isZero();
        return cluster.state()
                .services()
                .values()
                .map(service -> cluster.state().spec(service))
                .filter(spec -> spec.name().equals(name))
                .findFirst()
                .orElseThrow()
                .container()
                .command();
    }

    @Test
    void anotherEntrypointDropsTheCommandOfTheService() throws Exception {
        deploy("web: {<<: *app, entrypoint: [init], command: [serve]}", "first");

        Command replaced = run("one", "--entrypoint", "sh -c 'echo a'", "demo_web");
        assertThat(replaced.entrypoint()).containsExactly("sh", "-c", "echo a");
        assertThat(replaced.arguments()).isEmpty();
        Command removed = run("two", "--entrypoint", "", "demo_web", "ls", "-l");
        assertThat(removed.entrypoint()).containsExactly("");
        assertThat(removed.arguments()).containsExactly("ls", "-l");
        assertThat(run("three", "--entrypoint=", "demo_web", "ls").entrypoint()).containsExactly("");
        assertThat(run("four", "demo_web").arguments()).containsExactly("serve");
        assertThat(ProcessRun.of(cluster, "run", "--entrypoint", "sh '", "demo_web")
                        .err())
                .contains("unterminated quote");
    }

    @Test
    void theTextOfUsersAffectsNoOtherLine() throws Exception {
        String override = Character.toString(0x202e);
        deploy("web: *app", "fix" + override + "\nrevision 9  settled" + "\033[8m");
        for (var shown : List.of(
                ProcessRun.of(cluster, "history", "--changes", "demo"),
                ProcessRun.of(cluster, "history", "demo"),
                ProcessRun.of(cluster, "status", "demo"),
                ProcessRun.of(cluster, "events"))) {
            assertThat(shown.out()).contains("fix").doesNotContain("\nrevision 9", override, "\033");
        }
        assertThat(ProcessRun.of(cluster, "history", "--changes", "-o", "json", "demo")
                        .out())
                .contains("\\nrevision 9");

        cluster.engine().write(task("demo_web"), "\033[8mhidden", false);
        cluster.engine().write(task("demo_web"), "\033[31mred\033[0m plain", false);
        assertThat(ProcessRun.of(cluster, "logs", "demo_web").out())
                .contains("\033[8mhidden\033[0m\n", "\033[31mred\033[0m plain\n");
        assertThat(ProcessRun.of(cluster, "logs", "--raw", "demo_web").out()).contains("\033[8mhidden\n");
    }
}
