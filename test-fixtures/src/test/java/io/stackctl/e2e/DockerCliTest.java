package io.stackctl.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.fixtures.Await;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** The unmodified Docker CLI works against a stackctl cluster. */
@Tag("e2e")
class DockerCliTest {
    private static final String STACK = """
            version: "3.8"
            services:
              web:
                image: shop/web:1
                environment: {MODE: test}
                deploy:
                  replicas: 2
                  labels: {traefik.enable: "true"}
                  update_config: {monitor: 100ms}
                secrets: [key]
                configs: [page]
              cache:
                image: shop/cache:1
                deploy: {mode: global}
            secrets: {key: {file: key}}
            configs: {page: {file: page}}
            """;

    @TempDir
    private Path directory;

    private LocalDaemon daemon;

    @BeforeEach
    void start() throws IOException {
        daemon = new LocalDaemon(directory, "m");
        daemon.init();
        Files.writeString(directory.resolve("stack.yml"), STACK);
        Files.writeString(directory.resolve("key"), "secret");
        Files.writeString(directory.resolve("page"), "hello");
    }

    @AfterEach
    void stop() {
        daemon.close();
    }

    private Path socket() {
        return directory.resolve("m").resolve("run").resolve("docker.sock");
    }

    private DockerTool.Run run(String... arguments) {
        return new DockerTool(socket(), directory).run(arguments);
    }

    private String docker(String... arguments) {
        return new DockerTool(socket(), directory).good(arguments);
    }

    private void deploy() {
        docker("stack", "deploy", "--resolve-image", "never", "-c", "stack.yml", "shop");
    }

    private void awaitServices(String wanted) {
        Await.until(
                wanted,
                LocalDaemon.LIMIT,
                () -> wanted.equals(docker("stack", "services", "--format", "{{.Name}} {{.Replicas}}", "shop")
                        .lines()
                        .sorted()
                        .reduce((one, other) -> one + ", " + other)
                        .orElse("")));
    }

    @Test
    void aStackIsDeployedChangedAndRemoved() throws Exception {
        deploy();
        awaitServices("shop_cache 1/1, shop_web 2/2");
        var tasks = docker("stack", "ps", "-q", "shop");
        deploy();
        assertThat(docker("stack", "ps", "-q", "shop")).isEqualTo(tasks);

        docker("service", "update", "--detach", "--image", "shop/web:2", "--env-add", "MORE=1", "shop_web");
        docker("service", "scale", "--detach", "shop_web=3");
        awaitServices("shop_cache 1/1, shop_web 3/3");
        assertThat(environment("shop_web")).containsExactlyInAnyOrder("MODE=test", "MORE=1");
        assertThat(docker("secret", "ls", "--format", "{{.Name}}")).isEqualTo("shop_key");

        docker("stack", "rm", "shop");
        assertThat(docker("stack", "ls", "--format", "{{.Name}}")).isEmpty();
        assertThat(docker("network", "ls", "-q", "--filter", "name=shop")).isEmpty();
    }

    private void awaitHistory(String... wanted) {
        Await.until(
                String.join(", ", wanted),
                LocalDaemon.LIMIT,
                () -> daemon.good("history", "--format", "{{.Revision}} {{.Result}} {{.Message}}", "shop")
                        .lines()
                        .toList()
                        .equals(List.of(wanted)));
    }

    @Test
    void aStackOfDockersCliIsOneOfOurs() throws Exception {
        deploy();
        awaitServices("shop_cache 1/1, shop_web 2/2");
        awaitHistory("1 settled docker stack deploy");
        assertThat(daemon.good("ls", "--format", "{{.Name}} {{.Services}}")).isEqualTo("shop 2");
        assertThat(daemon.good("ps", "-q", "shop").lines()).hasSize(3);
        assertThat(daemon.good("services", "--format", "{{.Name}}", "shop").lines())
                .containsExactly("shop_cache", "shop_web");
        var diff = daemon.query(
                "diff",
                "--exit-code",
                "--resolve-image",
                "never",
                "-c",
                directory.resolve("stack.yml").toString(),
                "shop");
        assertThat(diff.code()).as(diff.all()).isZero();

        // Neither an identical deploy nor a manual change creates a revision.
        deploy();
        docker("service", "scale", "--detach", "shop_web=3");
        assertThat(daemon.good("history", "-q", "shop")).isEqualTo("1");

        Files.writeString(directory.resolve("stack.yml"), STACK.replace("shop/web:1", "shop/web:2"));
        deploy();
        awaitHistory("2 settled docker stack deploy", "1 settled docker stack deploy");
        daemon.good("rollback", "shop");
        assertThat(docker("service", "inspect", "--format", "{{.Spec.TaskTemplate.ContainerSpec.Image}}", "shop_web"))
                .isEqualTo("shop/web:1");

        docker("stack", "rm", "shop");
        assertThat(daemon.good("ls", "--format", "{{.Name}}")).isEmpty();
        assertThat(docker("secret", "ls", "-q") + docker("config", "ls", "-q")).isEmpty();
        deploy();
        awaitServices("shop_cache 1/1, shop_web 2/2");
    }

    @Test
    void labelsOfSecretsAndConfigsChange() throws Exception {
        deploy();
        var labeled = STACK.replace("{file: key}", "{file: key, labels: {team: a}}")
                .replace("{file: page}", "{file: page, labels: {team: b}}");
        Files.writeString(directory.resolve("stack.yml"), labeled);
        deploy();
        assertThat(docker("secret", "inspect", "--format", "{{.Spec.Labels.team}}", "shop_key"))
                .isEqualTo("a");
        assertThat(docker("config", "inspect", "--format", "{{.Spec.Labels.team}}", "shop_page"))
                .isEqualTo("b");
    }

    @Test
    void anotherNumberOfTasksIsWaitedFor() {
        deploy();
        awaitServices("shop_cache 1/1, shop_web 2/2");
        assertThat(docker("service", "scale", "shop_web=3"))
                .contains("overall progress: 3 out of 3 tasks", " converged");
        assertThat(docker("service", "update", "--label-add", "team=a", "shop_web"))
                .contains(" converged");
    }

    @Test
    void addedReplicasAreMonitoredWithoutAnUpdateStatus() {
        daemon.good(
                "service",
                "create",
                "--no-resolve-image",
                "--replicas",
                "0",
                "--update-monitor",
                "1h",
                "--name",
                "web",
                "a:1");

        docker("service", "scale", "--detach", "web=1");

        assertThat(daemon.good("service", "inspect", "--format", "{{.UpdateStatus.State}}", "web"))
                .isEqualTo("updating");
        assertThat(docker("service", "inspect", "web")).doesNotContain("UpdateStatus");
    }

    @Test
    void quickUpdatesFollowEachOtherAndOneOfAnOldSpecIsRefused() throws IOException {
        docker("service", "create", "--detach", "--no-resolve-image", "--name", "web", "a:1");
        docker("service", "update", "--detach", "--env-add", "A=1", "web");
        docker("service", "update", "--detach", "--env-add", "B=2", "web");
        var read = get("/services/web");
        docker("service", "update", "--detach", "--env-add", "C=3", "web");
        var late = new ApiSocket(socket())
                .post(
                        "/services/web/update?version="
                                + read.at("/Version/Index").asLong(),
                        read.path("Spec"));
        assertThat(late.status()).isEqualTo(500);
        assertThat(late.body().path("message").asString(""))
                .isEqualTo("rpc error: code = Unknown desc = update out of sequence");
        assertThat(environment("web")).containsExactlyInAnyOrder("A=1", "B=2", "C=3");
    }

    /** Inspect returns the order that was sent, and Docker's CLI sends a random one after {@code --env-add}. */
    private List<String> environment(String service) {
        var format = "{{join .Spec.TaskTemplate.ContainerSpec.Env \"\\n\"}}";
        return docker("service", "inspect", "--format", format, service).lines().toList();
    }

    @Test
    void aWorkerSendsTheCallerToAManagerAndEachManagerServes() {
        try (var worker = new LocalDaemon(directory, "w");
                var other = new LocalDaemon(directory, "o")) {
            worker.join(daemon, "worker");
            other.join(daemon, "manager");
            var refused = new DockerTool(directory.resolve("w/run/docker.sock"), directory).run("service", "ls");
            assertThat(refused.code()).isEqualTo(1);
            assertThat(refused.text())
                    .contains(
                            "This node is not a swarm manager. Worker nodes can't be used to view or modify cluster state.");
            var follower = new DockerTool(directory.resolve("o/run/docker.sock"), directory);
            Await.until(
                    "the other manager serves requests",
                    LocalDaemon.LIMIT,
                    () -> follower.run("service", "ls").code() == 0);
            follower.good("service", "create", "--detach", "--no-resolve-image", "--name", "web", "a:1");
            assertThat(docker("service", "ls", "--format", "{{.Name}}")).isEqualTo("web");
            other.query("swarm", "leave", "--force");
        }
    }

    @Test
    void refusalsAreDockersOwn() throws Exception {
        docker("service", "create", "--detach", "--no-resolve-image", "--name", "web", "shop/web:1");
        assertThat(run("service", "create", "--detach", "--no-resolve-image", "--name", "web", "shop/web:1")
                        .text())
                .contains("Error response from daemon: rpc error: code = AlreadyExists desc = ")
                .contains("service web already exists");
        assertThat(run("service", "inspect", "nosuch").text()).contains("no such service: nosuch");
        assertThat(run("node", "update", "--availability", "drain", "nosuch").text())
                .contains("Error response from daemon: node nosuch not found");
        daemon.good("swarm", "leave", "--force");
        assertThat(run("service", "ls").text())
                .contains("This node is not a swarm manager. Use \"docker swarm init\" or \"docker swarm join\"");
    }

    private JsonNode get(String target) throws IOException {
        var response = new ApiSocket(socket()).get(target);
        assertThat(response.status()).as(target).isEqualTo(200);
        return response.body();
    }

    @Test
    void responsesHaveTheFieldsThatDockersHave() throws Exception {
        deploy();
        docker(
                "service",
                "create",
                "--detach",
                "--no-resolve-image",
                "--name",
                "job",
                "--mode",
                "replicated-job",
                "a:1");
        awaitServices("shop_cache 1/1, shop_web 2/2");
        docker("service", "update", "--detach", "--env-add", "MORE=1", "shop_web");
        var recorded = new DockerResponseShapes();
        var different = new ArrayList<String>();
        for (var path : List.of("/services", "/tasks", "/nodes", "/secrets", "/configs", "/swarm")) {
            different.addAll(
                    recorded.differences(path, get("/v1.41" + path + (path.equals("/services") ? "?status=1" : ""))));
        }
        different.addAll(recorded.differences("/networks", get("/networks/shop_default")));
        assertThat(different).isEmpty();
    }
}
