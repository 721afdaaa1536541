package io.stackctl.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cli.CliRun;
import io.stackctl.fixtures.Await;
import io.stackctl.fixtures.Commands;
import io.stackctl.fixtures.FreePorts;
import io.stackctl.node.io.Host;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFileAttributes;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** Clients with roles use the CLI through a follower, so that each write is forwarded to the leader. */
@Tag("e2e")
@Tag("cluster")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class RolesTest {
    private static final String ROOT = "unix:root@" + Host.name();

    private final int dockerPort = FreePorts.next();
    private Path directory;
    private LocalDaemon leader;
    private LocalDaemon follower;

    @BeforeAll
    void start(@TempDir Path temporary) throws IOException {
        directory = temporary;
        leader = new LocalDaemon(directory, "leader");
        leader.init();
        follower = LocalDaemon.withPort(directory, "follower", dockerPort);
        follower.join(leader, "manager");
        follower.awaitNodes("{{.Status}} {{.ManagerStatus}}", "Ready Leader", "Ready Reachable");
        Files.writeString(directory.resolve("content"), "text");
        for (var stack : List.of("shop", "blog")) {
            follower.good("deploy", "-c", file("app:1"), stack);
        }
        follower.good("service", "create", "--detach", "--name", "loose", "app:1");
        create("viewer", "--role", "view", "--stack", "shop");
        create("ci", "--role", "deploy", "--stack", "shop*", "--stack", "review-*");
    }

    @AfterAll
    void stop() {
        // With two voters, the leader would lose its quorum when the follower leaves.
        leader.good("node", "demote", follower.id());
        follower.close();
        leader.close();
    }

    private String file(String image) throws IOException {
        return Files.writeString(directory.resolve("stack.yml"), """
                services:
                  web:
                    image: "%s"
                    secrets: [key]
                    configs: [settings]
                    volumes: ["data:/data"]
                    deploy: {update_config: {monitor: 0.1s}, rollback_config: {monitor: 0.1s}}
                secrets: {key: {file: content}}
                configs: {settings: {file: content}}
                volumes: {data: {}}
                """.formatted(image))
                .toString();
    }

    private void create(String name, String... options) {
        var command = Stream.of(
                "swarm",
                "client",
                "create",
                name,
                "-o",
                directory.resolve(name + ".pem").toString());
        follower.good(Stream.concat(command, Stream.of(options)).toArray(String[]::new));
    }

    private CliRun as(String client, String... arguments) {
        var connection = Stream.of(
                "--host",
                "tcp://" + follower.address(),
                "--certificate",
                directory.resolve(client + ".pem").toString());
        return CliRun.configured(
                directory.resolve("contexts"),
                Stream.concat(connection, Stream.of(arguments)).toArray(String[]::new));
    }

    private String good(String client, String... arguments) {
        var run = as(client, arguments);
        assertThat(run.code())
                .as(String.join(" ", arguments) + "\n" + run.all())
                .isZero();
        return run.out().strip();
    }

    private void denied(String client, String why, String... arguments) {
        var run = as(client, arguments);
        assertThat(run.code()).as(run.all()).isNotZero();
        assertThat(run.err()).contains("Permission denied: cert:" + client, why);
    }

    @Test
    void listsShowOnlyThePermittedStacks() {
        for (var command : List.of(
                "ls",
                "service ls",
                "secret ls",
                "config ls",
                "network ls",
                "volume ls",
                "events",
                "ps shop",
                "top --no-stream",
                "export shop")) {
            assertThat(good("viewer", command.split(" ", -1)))
                    .as(command)
                    .contains("shop")
                    .doesNotContain("blog", "loose");
        }
        assertThat(good("viewer", "node", "ls", "-q").lines()).hasSize(2);
        assertThat(good("viewer", "info")).contains("Swarm: active");
        good("viewer", "logs", "shop");
        for (var command : List.of(
                "service inspect blog_web",
                "config inspect blog_settings",
                "service logs blog_web",
                "logs blog",
                "history blog",
                "export blog")) {
            var run = as("viewer", command.split(" ", -1));
            assertThat(run.code()).as(command + "\n" + run.all()).isNotZero();
            assertThat(run.out()).as(command).doesNotContain("blog");
        }
    }

    @Test
    void aViewerPlansButChangesNothing() throws IOException {
        assertThat(as("viewer", "diff", "-c", file("app:2"), "shop").out()).contains("app:2");
        denied("viewer", "needs role deploy", "deploy", "-c", file("app:2"), "shop");
        denied("viewer", "needs role deploy", "exec", "shop_web", "true");
        denied(
                "viewer",
                "needs role deploy",
                "cp",
                "shop_web:/etc/hostname",
                directory.resolve("copied").toString());
    }

    @Test
    void aPipelineManagesItsStacksAndIsRecorded() throws IOException {
        good("ci", "deploy", "-c", file("app:1"), "review-7");
        good("ci", "deploy", "-c", file("app:2"), "review-7");
        good("ci", "rollback", "review-7");
        good("ci", "service", "update", "--force", "review-7_web");
        good("ci", "stop", "review-7");
        good("ci", "start", "review-7");
        good("ci", "service", "rm", good("ci", "run", "--detach", "review-7_web", "true"));
        assertThat(good("ci", "history", "--format", "{{.Author}} {{.Caller}}", "review-7")
                        .lines())
                .hasSize(3)
                .containsOnly("tester cert:ci");
        assertThat(good("ci", "history", "review-7")).containsPattern("(?m) tester .* cert:ci$");
        good("ci", "rm", "review-7");
        assertThat(leader.good("events", "--filter", "caller=cert:ci", "--format", "{{.Type}} {{.Event}} {{.Stack}}")
                        .lines())
                .contains(
                        "stack deploy review-7",
                        "secret create review-7",
                        "service stop review-7",
                        "stack removing review-7")
                .doesNotContain("task running review-7");
    }

    @Test
    void aPipelineReachesNothingElse() throws IOException {
        denied("ci", "excludes stack blog", "deploy", "-c", file("app:2"), "blog");
        denied("ci", "excludes stack blog", "stop", "blog_web");
        denied("ci", "belong to no stack", "service", "rm", "loose");
        denied("ci", "needs role admin", "swarm", "join-token", "manager");
        denied("ci", "needs role admin", "swarm", "client", "update", "ci", "--role", "admin");
    }

    @Test
    void aChangedGrantAppliesToTheNextCall() {
        create("guest", "--role", "view");
        assertThat(good("guest", "service", "ls")).contains("shop_web", "blog_web", "loose");

        leader.good("swarm", "client", "update", "guest", "--role", "view", "--stack", "shop");

        assertThat(good("guest", "ls")).contains("shop").doesNotContain("blog");

        assertThat(leader.good("swarm", "client", "ls", "--format", "{{.Name}} {{.Role}} {{.Stacks}}")
                        .lines())
                .contains("guest view shop", "ci deploy shop*,review-*");
    }

    @Test
    void localUsersAreRecordedThroughBothApis() throws IOException {
        assertThat(leader.good("history", "--format", "{{.Caller}}", "blog")).isEqualTo(ROOT);
        var request = ApiSocket.JSON.readTree("{\"Name\":\"from-docker\",\"Data\":\"eA==\"}");
        assertThat(new ApiSocket(directory.resolve("follower/run/docker.sock"))
                        .post("/configs/create", request)
                        .status())
                .isEqualTo(201);
        assertThat(leader.good("events", "--filter", "name=from-docker")).endsWith("(" + ROOT + ")");
    }

    @Test
    void aMemberOfTheDockerGroupNeedsNoRoot() throws Exception {
        Assumptions.assumeTrue(
                Files.readAllLines(Path.of("/etc/group")).stream().anyMatch(line -> line.startsWith("docker:")),
                "requires the docker group");
        Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString("rwxr-xr-x"));
        var sockets = directory.resolve("follower/run");
        for (var socket : List.of("stackctl.sock", "docker.sock")) {
            var attributes = Files.readAttributes(sockets.resolve(socket), PosixFileAttributes.class);
            assertThat(attributes.group().getName() + " " + PosixFilePermissions.toString(attributes.permissions()))
                    .isEqualTo("docker rw-rw----");
        }
        var process = new ProcessBuilder(
                        "setpriv",
                        "--reuid=nobody",
                        "--regid=docker",
                        "--clear-groups",
                        Commands.path("docker", "docker.io"),
                        "-H",
                        "unix://" + sockets.resolve("docker.sock"),
                        "config",
                        "create",
                        "from-nobody",
                        directory.resolve("content").toString())
                .redirectErrorStream(true)
                .start();
        var output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor()).as(output).isZero();
        assertThat(leader.good("events", "--filter", "name=from-nobody")).endsWith("(unix:nobody@" + Host.name() + ")");
    }

    @Test
    void dockersPortAdmitsOnlyAdmins() throws Exception {
        follower.good(
                "swarm",
                "client",
                "create",
                "laptop",
                "--role",
                "admin",
                "--docker-certs",
                directory.resolve("certificates").toString());
        Await.until(
                "the port responds",
                LocalDaemon.LIMIT,
                () -> docker("service", "ls").contains("shop_web"));
        docker("config", "create", "from-laptop", directory.resolve("content").toString());
        assertThat(leader.good("events", "--filter", "name=from-laptop")).endsWith("(cert:laptop)");

        follower.good("swarm", "client", "update", "laptop", "--role", "deploy", "--stack", "*");

        Await.until(
                "the follower has the grant",
                LocalDaemon.LIMIT,
                () -> docker("service", "ls").contains("the Docker API needs role admin"));
        assertThat(docker("ps")).contains("the Docker API needs role admin");
        assertThat(follower.query(
                                "swarm",
                                "client",
                                "create",
                                "x",
                                "--role",
                                "view",
                                "--docker-certs",
                                directory.resolve("x").toString())
                        .err())
                .contains("--docker-certs needs the admin role");
    }

    private String docker(String... arguments) {
        var connection =
                Stream.of(Commands.path("docker", "docker.io"), "--tlsverify", "-H", "tcp://localhost:" + dockerPort);
        var builder = new ProcessBuilder(
                        Stream.concat(connection, Stream.of(arguments)).toList())
                .redirectErrorStream(true);
        builder.environment().put("DOCKER_CONFIG", directory.resolve("docker").toString());
        builder.environment()
                .put("DOCKER_CERT_PATH", directory.resolve("certificates").toString());
        try (var output = builder.start().getInputStream()) {
            return new String(output.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new IllegalStateException(e);
        }
    }
}
