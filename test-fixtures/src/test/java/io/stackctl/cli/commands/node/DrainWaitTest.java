package io.stackctl.cli.commands.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cli.ProcessRun;
import io.stackctl.fixtures.Await;
import io.stackctl.fixtures.PrintedCommand;
import io.stackctl.node.agent.ProcessCluster;
import io.stackctl.node.docker.ContainerState;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code node update --availability drain --wait}. */
@Tag("slow")
class DrainWaitTest {
    @TempDir
    private Path directory = Path.of("");

    private ProcessCluster cluster;

    @BeforeEach
    void start() throws Exception {
        cluster = new ProcessCluster(directory);
        cluster.engine().addImage("alpine:latest");
    }

    @AfterEach
    void stop() {
        cluster.close();
    }

    private ProcessRun run(String line) {
        return ProcessRun.of(cluster, line.split(" "));
    }

    private void becomeHealthy(String service) throws Exception {
        Await.until(
                service + " has started",
                () -> run("service ps --format {{.CurrentState}} " + service)
                        .out()
                        .startsWith("Starting"));
        String task = run("service ps -q --no-trunc " + service).out().strip();
        cluster.engine().health(task, ContainerState.Health.HEALTHY, "");
    }

    private String node() {
        return run("node ls -q").out().strip();
    }

    @Test
    void aNodeWithoutTasksIsDrainedAtOnce() {
        var drained = run("node update --availability drain --wait " + node());
        assertThat(drained.code()).as(drained.err()).isZero();
        assertThat(run("node ls --format {{.Availability}}").out()).isEqualTo("Drain\n");
    }

    @Test
    void whatFitsNowhereElseIsNamedWhenTheTimeIsOver() {
        var created = run("service create --update-monitor 1ms --replicas 2 --name web alpine sleep 100");
        assertThat(created.code()).as(created.err()).isZero();
        var drained = run("node update --availability drain --wait --timeout 1s " + node());
        assertThat(drained.code()).as(drained.err()).isEqualTo(5);
        assertThat(drained.err())
                .contains("timeout after 1s: " + node() + " is still running web (2); the cluster continues");
        assertThat(ProcessRun.of(cluster, PrintedCommand.in(drained.err(), "node ps"))
                        .out())
                .contains("web.1", "web.2");
    }

    @Test
    void aNodeThatIsDownIsNotWaitedFor() {
        var created = run("service create --update-monitor 1ms --replicas 2 --name web alpine sleep 100");
        assertThat(created.code()).as(created.err()).isZero();
        cluster.loseNode();
        var drained = run("node update --availability drain --wait " + node());
        assertThat(drained.code()).as(drained.err()).isZero();
        assertThat(drained.err()).contains("is down, so stackctl is not waiting for it", "web (2)");
    }

    @Test
    void aDrainNamesTheServicesThatStayDownAndHowToStartThem() throws Exception {
        for (var options : List.of(
                "--name web",
                "--name once --restart-condition none",
                "--name app --restart-condition none --label io.stackctl.lifecycle=compose")) {
            var created = run("service create --update-monitor 1ms " + options + " alpine sleep 100");
            assertThat(created.code()).as(created.err()).isZero();
        }

        var drained = run("node update --availability drain " + node());

        assertThat(drained.code()).as(drained.err()).isZero();
        assertThat(drained.err())
                .contains("stops the tasks of once", "stops the tasks of app")
                .doesNotContain("web");
        Await.until(
                "both have stopped",
                () -> run("service ps --format {{.CurrentState}} once app")
                        .out()
                        .lines()
                        .allMatch(state -> state.startsWith("Shutdown")));
        run("node update --availability active " + node());
        for (var remedy : List.of("service update", "start")) {
            var started = ProcessRun.of(cluster, PrintedCommand.in(drained.err(), remedy));
            assertThat(started.code()).as(started.err()).isZero();
        }
        assertThat(run("service ls --format {{.Replicas}}").out().lines()).containsOnly("1/1");
    }

    @Test
    void aDrainWarnsOnlyAboutTheProjectServicesThatItStops(@TempDir Path project) throws Exception {
        cluster.upgradeAgent();
        Path file = project.resolve("compose.yml");
        String services = """
                x-app: &app {image: alpine, deploy: {update_config: {monitor: 1ms}}}
                services:
                  server: {<<: *app, healthcheck: {test: [CMD, 'true'], interval: 100ms}}
                  refuses: {<<: *app, healthcheck: {test: [CMD, 'true'], interval: 100ms}%s}
                  worker: {<<: *app}
                """;
        String arguments = "--project --resolve-image never -c " + file + " shop";
        Files.writeString(file, services.formatted(""));
        var deployed = run("deploy --detach " + arguments);
        assertThat(deployed.code()).as(deployed.err()).isZero();
        becomeHealthy("shop_server");
        becomeHealthy("shop_refuses");
        assertThat(run("deploy --timeout 30s " + arguments).code()).isZero();
        assertThat(run("diff --exit-code " + arguments).code()).isZero();
        String tasks = run("ps -q shop").out();

        Files.writeString(file, services.formatted(", restart: 'no'"));
        assertThat(run("diff " + arguments).out()).contains("restart");
        assertThat(run("deploy --timeout 30s " + arguments).code()).isZero();
        assertThat(run("ps -q shop").out()).isEqualTo(tasks);

        assertThat(run("node update --availability drain " + node()).err())
                .contains("stops the tasks of shop_refuses", "stops the tasks of shop_worker")
                .doesNotContain("shop_server");
    }

    @Test
    void aTaskThatPassesTheCheckOfItsImageIsAServer(@TempDir Path project) throws Exception {
        deployProject(project);
        String task = run("service ps -q --no-trunc shop_app").out().strip();
        cluster.engine().health(task, ContainerState.Health.HEALTHY, "");
        Await.until(
                "the check is recorded",
                () -> cluster.state()
                        .tasks()
                        .values()
                        .anyMatch(found -> found.status().health().passed()));

        assertThat(run("node update --availability drain " + node()).err()).doesNotContain("stops the tasks");
    }

    @Test
    void statusExplainsATaskThatADrainStoppedAndRepeatsTheAdviceOfTheDrain(@TempDir Path project) throws Exception {
        deployProject(project);
        assertThat(run("node update --availability drain " + node()).err()).contains("stackctl start shop_app");
        Await.until("the problem is listed", () -> run("status shop").out().contains("not-replaced shop_app"));

        var status = run("status shop");
        assertThat(status.code()).isEqualTo(4);
        assertThat(status.out())
                .contains("drain")
                .containsOnlyOnce("stackctl start shop_app")
                .doesNotContain("crash-loop", "x-progress-deadline", "stackctl restart", "cannot start");
        assertThat(run("status --format json shop").out()).contains("\"crash-loop\"", "\"blocked\"");

        run("node update --availability active " + node());
        assertThat(run("start shop_app").code()).isZero();
        assertThat(run("status shop").out()).contains("shop: converged");
    }

    private void deployProject(Path project) throws Exception {
        cluster.upgradeAgent();
        Path file = Files.writeString(
                project.resolve("compose.yml"),
                "services: {app: {image: alpine, deploy: {update_config: {monitor: 1ms}}}}");
        var deployed = run("deploy --timeout 30s --project --resolve-image never -c " + file + " shop");
        assertThat(deployed.code()).as(deployed.err()).isZero();
    }

    @Test
    void onlyADrainIsWaitedFor() {
        var paused = run("node update --availability pause --wait self");
        assertThat(paused.code()).isEqualTo(1);
        assertThat(paused.err()).contains("--wait requires --availability drain");
    }

    @Test
    void aTimeToWaitWithoutAWaitIsRefused() {
        var drained = run("node update --availability drain --timeout 1s self");
        assertThat(drained.code()).isEqualTo(1);
        assertThat(drained.err()).contains("--timeout requires --wait");
    }
}
