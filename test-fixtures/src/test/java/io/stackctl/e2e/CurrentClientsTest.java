package io.stackctl.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.fixtures.Await;
import io.stackctl.fixtures.engine.TestImages;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/** Docker CLI 29, Compose 5 and dockerode against a manager and a worker with real engines. */
@Tag("clients")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class CurrentClientsTest {
    private static final String CREATE = "service create --no-resolve-image ";

    private static final String STACK = """
            services:
              web:
                image: %s
                secrets: [key]
                configs: [page]
                deploy:
                  replicas: 2
                  update_config: {monitor: 100ms, parallelism: 2}
                  rollback_config: {monitor: 100ms, parallelism: 2}
            secrets: {key: {file: content}}
            configs: {page: {file: content}}
            """.formatted(TestImages.ECHO);

    private static final String PROJECT = """
            services:
              app:
                image: %s
                networks: [shared]
            networks:
              shared: {external: true}
            """.formatted(TestImages.IDLE);

    private static final String DOCKERODE = """
            const assert = require("node:assert/strict");
            const { PassThrough } = require("node:stream");
            const { setTimeout: pause } = require("node:timers/promises");
            const docker = new (require("dockerode"))();

            const spec = (word) => ({
              Name: "talker",
              Mode: { Replicated: { Replicas: 2 } },
              UpdateConfig: { Parallelism: 2, Monitor: 1e8 },
              RollbackConfig: { Parallelism: 2, Monitor: 1e8 },
              TaskTemplate: { ContainerSpec: {
                Image: process.argv[2],
                Env: [`WORD=${word}`],
                Command: ["sh", "-c", "trap 'exit 0' TERM; while :; do echo $WORD; sleep 0.2; done"],
              } },
            });

            async function until(condition) {
              while (!(await condition())) await pause(100);
            }

            async function running(word) {
              const tasks = await docker.listTasks({ filters: { service: ["talker"], "desired-state": ["running"] } });
              const ready = tasks.filter((task) => task.Status.State === "running" && task.Spec.ContainerSpec.Env[0] === `WORD=${word}`);
              return new Set(ready.map((task) => task.NodeID)).size === 2;
            }

            async function main() {
              const service = await docker.createService(spec("first"));
              const state = async () => (await service.inspect()).UpdateStatus?.State;
              await until(() => running("first"));

              let logs = "";
              const lines = new PassThrough().on("data", (chunk) => { logs += chunk; });
              const stream = await service.logs({ follow: true, stdout: true, stderr: true });
              docker.modem.demuxStream(stream, lines, lines);
              await until(() => logs.includes("first\\n"));

              await service.update({ ...spec("second"), version: (await service.inspect()).Version.Index });
              await until(async () => (await running("second")) && (await state()) === "completed");
              await until(() => logs.includes("second\\n"));

              const current = await service.inspect();
              await service.update({ _query: { version: current.Version.Index, rollback: "previous" }, _body: current.Spec });
              await until(async () => (await running("first")) && (await state()) === "rollback_completed");

              stream.destroy();
              await service.remove();
              await assert.rejects(service.inspect(), { statusCode: 404 });
              console.log("done");
            }

            main().then(() => process.exit(0), (error) => { console.error(error); process.exit(1); });
            """;

    private LabCluster cluster;
    private Path directory;
    private CurrentClients manager;
    private CurrentClients worker;

    @BeforeAll
    void start() throws IOException {
        cluster = LabCluster.found(1, 1);
        directory = Files.createDirectories(cluster.member(1).host().directory().resolve("clients"));
        manager = new CurrentClients(cluster.member(1), directory);
        worker = new CurrentClients(cluster.member(2), directory);
    }

    @AfterAll
    void stop() {
        cluster.close();
    }

    private static void await(String what, BooleanSupplier condition) {
        Await.until(what, LabCluster.LIMIT, condition);
    }

    private static String read(Path file) {
        try {
            return Files.readString(file);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Test
    void theCliManagesAStack() throws IOException {
        Files.writeString(directory.resolve("stack.yml"), STACK);
        Files.writeString(directory.resolve("content"), "example");
        assertThat(manager.docker("version -f {{.Client.Version}}")).startsWith("29.");
        assertThat(manager.docker("info -f {{.Swarm.Nodes}}")).isEqualTo("2");
        assertThat(manager.docker("node ls --format {{.Hostname}}").lines()).containsExactly("host1", "host2");
        manager.docker("node update --label-add disk=ssd host2");
        assertThat(manager.docker("node inspect --pretty host2")).contains("disk=ssd");

        manager.docker("stack deploy --detach=false --resolve-image never -c stack.yml shop");
        assertThat(manager.docker("stack services --format {{.Replicas}} shop")).isEqualTo("2/2");
        assertThat(manager.docker("stack ps --format {{.Node}} shop").lines())
                .containsExactlyInAnyOrder("host1", "host2");
        assertThat(manager.docker("secret ls --format {{.Name}}")).isEqualTo("shop_key");
        assertThat(manager.docker("config inspect --pretty shop_page")).contains("example");

        var network = manager.docker("network inspect -f {{.Id}} shop_default");
        for (var node : List.of(manager, worker)) {
            var container = node.docker("ps -q --filter network=shop_default");
            assertThat(node.docker("ps -q --filter network=" + network))
                    .isEqualTo(container)
                    .hasSize(12);
            assertThat(node.docker("ps --format {{.Networks}} --filter id=" + container))
                    .isEqualTo("shop_default");
            assertThat(node.docker(
                            "inspect -f {{.NetworkSettings.Networks.shop_default.NetworkID}},{{.NetworkSettings.Networks.shop_default.Gateway}} "
                                    + container))
                    .isEqualTo(node.docker(
                            "network inspect -f {{.Id}},{{range.IPAM.Config}}{{.Gateway}}{{end}} shop_default"));
            assertThat(node.docker("network ls --no-trunc --format {{.ID}},{{.Scope}} --filter name=^shop_default$"))
                    .isEqualTo(network + ",swarm");
            assertThat(node.docker("network inspect " + network)).contains("\"" + container, "\"shop_web.");
            assertThat(node.docker("exec " + container + " cat /run/secrets/key"))
                    .isEqualTo("example");
            assertThat(node.attempt("run --rm --network shop_default " + TestImages.IDLE + " true")
                            .text())
                    .contains("not manually attachable");
        }
        assertThat(manager.docker("network inspect -v -f {{.Peers|len}},{{.Services.shop_web.Tasks|len}} shop_default"))
                .isEqualTo("2,2");
        assertThat(worker.attempt("network rm shop_default").text()).contains("not a swarm manager");

        var image = "service inspect -f {{.Spec.TaskTemplate.ContainerSpec.Image}} shop_web";
        manager.docker("service update --no-resolve-image --image " + TestImages.ECHO_2 + " shop_web");
        assertThat(manager.docker(image)).isEqualTo(TestImages.ECHO_2);
        manager.docker("service rollback --detach shop_web");
        await(
                "the rollback is complete",
                () -> manager.docker("service inspect -f {{.UpdateStatus.State}} shop_web")
                        .equals("rollback_completed"));
        assertThat(manager.docker(image)).isEqualTo(TestImages.ECHO);
        assertThat(manager.docker("service scale shop_web=3")).contains("converged");
        manager.docker("stack rm --detach=false shop");
        assertThat(manager.docker("stack ls --format {{.Name}}")).isEmpty();
    }

    @Test
    void theCliWaitsForJobsAndReadsTheirLogs() {
        var job = " -e CODE=0 " + TestImages.EXIT;
        assertThat(manager.docker(CREATE + "--name batch --mode replicated-job --replicas 3 --max-concurrent 2" + job))
                .contains("job complete");
        assertThat(manager.docker("service logs batch").lines().filter(line -> line.endsWith("this is the output")))
                .hasSize(3);
        assertThat(manager.docker("service update --force batch")).contains("job complete");
        assertThat(manager.docker(CREATE + "--name everywhere --mode global-job" + job))
                .contains("job complete");
        manager.docker("service rm batch everywhere");
    }

    @Test
    void aSecondComposeUpChangesNothing() throws IOException {
        Files.writeString(directory.resolve("compose.yml"), PROJECT);
        manager.docker("network create -d overlay --attachable shared");
        manager.docker(CREATE + "--update-monitor 100ms --name api --network shared " + TestImages.ECHO);
        await(
                "the worker knows the network",
                () -> worker.attempt("network inspect shared").code() == 0);
        for (var node : List.of(manager, worker)) {
            node.docker("compose up -d");
            var container = node.docker("compose ps -q");
            assertThat(node.docker("compose up -d")).doesNotContain("Recreate", "Starting");
            assertThat(node.docker("compose ps -q")).isEqualTo(container).hasSize(64);
            await(
                    "the container reaches the service",
                    () -> node.attempt("compose exec -T app timeout 5 wget -qO- http://api/version")
                            .text()
                            .equals("1"));
            node.docker("compose restart");
            node.docker("compose logs");
            node.docker("compose down");
            assertThat(node.docker("compose ps -aq")).isEmpty();
        }
        manager.docker("service rm api");
        manager.docker("network rm shared");
    }

    @Test
    void containersAndEventsUseTheClustersNetworkId() throws IOException {
        var output = directory.resolve("network-events");
        var id = manager.docker("network create -d overlay --attachable --label prune tools");
        var events = manager.follow(
                output,
                "events --since 1m --filter network=" + id
                        + " --format {{.Action}},{{.Actor.ID}},{{.Actor.Attributes.name}}");
        try {
            var attached = "inspect -f {{.NetworkSettings.Networks.tools.NetworkID}} ";
            manager.docker("run -d --name first --network " + id + " " + TestImages.IDLE);
            assertThat(manager.docker(attached + "first")).isEqualTo(id);
            await("the event has that ID", () -> read(output).contains("connect," + id + ",tools"));

            await(
                    "the worker knows the network",
                    () -> worker.attempt("network inspect tools").code() == 0);
            worker.docker("run -d --name second " + TestImages.IDLE);
            worker.docker("network connect " + id.substring(0, 12) + " second");
            assertThat(worker.docker(attached + "second")).isEqualTo(id);
            worker.docker("network disconnect " + id + " second");
            assertThat(worker.docker("ps -q --filter network=tools")).isEmpty();
            worker.docker("rm -f second");

            manager.docker("network create --label prune unused");
            var prune = "network prune -f --filter label=prune";
            assertThat(manager.docker(prune)).contains("unused").doesNotContain("tools");
            assertThat(worker.docker(prune)).isEmpty();
            manager.docker("rm -f first");
            await("the unused network is pruned", () -> manager.docker(prune).contains("tools"));
            assertThat(manager.docker("network ls --format {{.Name}}")).doesNotContain("tools", "unused");
        } finally {
            events.destroy();
        }
    }

    @Test
    void dockerodeCreatesUpdatesAndRollsBackAServiceAndFollowsItsLogs() throws IOException {
        var run = manager.node(Files.writeString(directory.resolve("service.cjs"), DOCKERODE), TestImages.IDLE);
        assertThat(run.code()).as(run.text()).isZero();
        assertThat(run.text()).endsWith("done");
    }

    @Test
    void theClusterStaysAccessibleAndEventsResumeWhenTheEngineRestarts() throws IOException {
        var output = directory.resolve("engine-events");
        var version = "version -f {{.Server.Version}},{{.Server.APIVersion}}";
        var before = manager.docker(version);
        var engine = cluster.member(1).host().engine();
        var events = manager.follow(
                output, "events --since 1m --format {{.Action}},{{.Actor.ID}},{{.Actor.Attributes.name}}");
        try {
            manager.docker("volume create before");
            await("the engine's event arrives", () -> read(output).contains("create,before"));
            engine.kill();
            try {
                assertThat(manager.docker(version)).isEqualTo(before);
                manager.docker("network create -d overlay during");
                await("the cluster's event arrives", () -> read(output).contains(",during"));
                assertThat(manager.docker("network ls --format {{.Name}}")).contains("during");
                manager.docker("network rm during");
            } finally {
                engine.start();
                engine.awaitResponse();
            }
            manager.docker("volume create after");
            await("the engine's events resume", () -> read(output).contains("create,after"));
            assertThat(read(output)).containsOnlyOnce("create,before");
        } finally {
            events.destroy();
        }
        await(
                "the node has its engine back",
                () -> !manager.docker("node inspect -f {{.Description.Engine.EngineVersion}} host1")
                        .isEmpty());
    }

    @Test
    void networksAndEventsWorkWithoutQuorum() throws IOException {
        var second = cluster.member(2);
        var status = "node inspect -f {{.ManagerStatus.Reachability}} host2";
        manager.docker("network create -d overlay --attachable kept");
        manager.docker("node promote host2");
        await(
                "the second manager serves",
                () -> worker.attempt("service ls").code() == 0
                        && manager.attempt(status).text().equals("reachable"));
        await("both managers vote", () -> read(cluster.member(1).log()).contains("voter change completed: make"));
        second.daemon().kill();
        var output = directory.resolve("quorum-events");
        try {
            await(
                    "the quorum is lost",
                    () -> manager.attempt("service ls").text().contains("does not have a leader"));
            var events = manager.follow(
                    output, "events --since 1m --filter type=network --format {{.Action}},{{.Actor.Attributes.name}}");
            try {
                manager.docker("network create local");
                assertThat(manager.docker("network ls --format {{.Name}}").lines())
                        .contains("bridge", "local", "kept");
                assertThat(manager.docker("network inspect -f {{.Scope}} local kept")
                                .lines())
                        .containsExactly("local", "swarm");
                manager.docker("run --rm --network local " + TestImages.IDLE + " true");
                manager.docker("network rm local");
                await("the engine's events arrive", () -> read(output).contains("destroy,local"));
            } finally {
                events.destroy();
            }
        } finally {
            second.startDaemon();
            second.awaitDaemon();
            await(
                    "the quorum is back",
                    () -> manager.attempt("node demote host2").code() == 0);
            await(
                    "host2 is a worker again",
                    () -> worker.attempt("service ls").text().contains("Worker nodes"));
            cluster.awaitWhole();
        }
        manager.docker("network rm kept");
    }
}
