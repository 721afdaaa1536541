package io.stackctl.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import com.github.dockerjava.api.model.Container;
import io.stackctl.fixtures.Await;
import io.stackctl.fixtures.FreePorts;
import io.stackctl.fixtures.engine.EngineOptions;
import io.stackctl.fixtures.engine.TestEngine;
import io.stackctl.fixtures.engine.TestImages;
import io.stackctl.node.agent.SecretCanary;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("e2e")
class SingleNodeTest {
    private static final Duration LIMIT = Duration.ofMinutes(2);

    private static TestEngine engine;

    @TempDir
    static Path root;

    private final HttpClient http = HttpClient.newHttpClient();
    private Installation host;
    private int port;

    @BeforeAll
    static void boot() {
        engine = TestEngine.start(EngineOptions.withLiveRestore());
    }

    @AfterAll
    static void stop() {
        engine.close();
    }

    @BeforeEach
    void init() throws IOException {
        host = Installation.founded(root, engine.host());
        port = FreePorts.next();
    }

    @AfterEach
    void leave() {
        host.close();
        engine.clear();
    }

    private String stack(String image) {
        return """
                services:
                  web:
                    image: %s
                    ports: ["127.0.0.1:%d:80"]
                    deploy:
                      replicas: 2
                      update_config: {monitor: 1s}
                  client:
                    image: %s
                    command: ["/bin/sh", "-c", "until wget -q -O - http://web/ && wget -q -O - http://tasks.demo_web/version; do sleep 0.2; done"]
                    deploy:
                      restart_policy:
                        condition: on-failure
                        delay: 0.5s
                      update_config: {monitor: 1s}
                """.formatted(image, port, TestImages.BOX);
    }

    private Installation.Ended deploy(String text) throws IOException {
        host.write("stack.yml", text);
        return host.run("deploy", "-c", "stack.yml", "demo");
    }

    @Test
    void theDoctorFindsADaemonOfTheClisOwnVersion() throws Exception {
        var doctor = host.run("doctor");
        assertThat(doctor.output()).as(doctor.all()).containsPattern("(?m)^ok +daemon +version ");
    }

    @Test
    void aStackConvergesServesChangesAndLeavesNothingBehind() throws Exception {
        var first = deploy(stack(TestImages.ECHO));
        assertThat(first.code()).as(first.all()).isZero();
        awaitVersion("1");
        awaitEndOfClient();
        assertThat(host.query("ps", "demo").output()).contains("demo_web.1", "demo_web.2", "demo_client.1");
        var before = containers("web");

        var again = deploy(stack(TestImages.ECHO));
        assertThat(again.code()).as(again.all()).isZero();
        assertThat(containers("web")).isEqualTo(before);

        var changed = deploy(stack(TestImages.ECHO_2));
        assertThat(changed.code()).as(changed.all()).isZero();
        assertThat(get("/version", LIMIT)).contains("2");

        assertThat(host.query("events", "--filter", "stack=demo", "--format", "{{.Type}} {{.Event}} {{.Name}}")
                        .output()
                        .lines())
                .contains(
                        "stack deploy demo",
                        "task running demo_web.1",
                        "service update demo_web",
                        "stack settled demo");

        var removed = host.run("rm", "demo");
        assertThat(removed.code()).as(removed.all()).isZero();
        assertThat(host.query("ls", "--format", "{{.Name}}").output()).isEmpty();
        Await.until("no container is left", LIMIT, () -> containers("").isEmpty());
        assertThat(get("/")).isEmpty();

        var anew = deploy(stack(TestImages.ECHO));
        assertThat(anew.code()).as(anew.all()).isZero();
        assertThat(host.daemonRuns()).isTrue();
    }

    @Test
    void afterAKillTheDaemonFindsItsContainersAndServesPortsAgain() throws Exception {
        var first = deploy(stack(TestImages.ECHO));
        assertThat(first.code()).as(first.all()).isZero();
        awaitEndOfClient();
        var before = containers("");

        host.killDaemon();
        assertThat(get("/")).isEmpty();
        long killed = System.nanoTime();
        host.restartDaemon();

        Await.until("the port is served again", LIMIT, () -> get("/version").isPresent());
        System.out.printf(
                "after kill -9: the port is served again after %d ms%n",
                Duration.ofNanos(System.nanoTime() - killed).toMillis());
        host.awaitDaemon();
        var again = deploy(stack(TestImages.ECHO));
        assertThat(again.code()).as(again.all()).isZero();
        assertThat(containers("")).isEqualTo(before);
    }

    @Test
    void aSecretReachesItsTaskAndNothingElse() throws Exception {
        var canary = SecretCanary.random();
        var created = host.run(canary.bytes(), "secret", "create", "password", "-");
        assertThat(created.code()).as(created.all()).isZero();
        var deployed = deploy("""
                services:
                  reader:
                    image: %s
                    command: ["/bin/sh", "-c", "md5sum < /run/secrets/password; exec sleep 1000000"]
                    secrets: [password]
                    stop_grace_period: 0s
                    deploy: {update_config: {monitor: 1s}}
                secrets:
                  password:
                    external: true
                """.formatted(TestImages.BOX));
        assertThat(deployed.code()).as(deployed.all()).isZero();

        Await.until(
                "the task has read it",
                LIMIT,
                () -> host.query("logs", "demo_reader").output().contains(canary.md5()));
        canary.assertAbsentFrom(host.data());
        canary.assertAbsentFrom(engine.dataRoot());
        canary.assertAbsentFrom(host.daemonLog());
        canary.assertAbsentFromProcesses();
    }

    @Test
    void anImageThatIsNotThereFailsTheDeployWithTheEnginesOwnMessage() throws Exception {
        var failed = deploy("""
                services:
                  web:
                    image: registry.invalid/nothing:1
                    deploy:
                      restart_policy: {condition: none}
                """);
        assertThat(failed.code()).as(failed.all()).isEqualTo(4);
        assertThat(failed.errors()).contains("demo/web", "registry.invalid/nothing:1");
        var ps = host.query("ps", "--no-trunc", "demo");
        assertThat(ps.output()).contains("registry.invalid");
    }

    @Test
    void aPortOfAnotherProcessIsNamedAndServedOnceThatProcessHasLetGoOfIt() throws Exception {
        try (var unknown = new ServerSocket(port, 1, InetAddress.getLoopbackAddress())) {
            var holder = "port " + unknown.getLocalPort() + "/tcp is in use (127.0.0.1) by java (pid ";
            var refused = deploy(stack(TestImages.ECHO));
            assertThat(refused.code()).as(refused.all()).isEqualTo(1);
            assertThat(refused.errors()).contains(holder);
            assertThat(host.query("ls").output()).doesNotContain("demo");

            // Without tasks it is only a warning. After that the port is no longer new, just as if it had been taken
            // later.
            var idle = host.write("stack.yml", stack(TestImages.ECHO).replace("replicas: 2", "replicas: 0"));
            assertThat(host.query("deploy", "--detach", "-c", idle.toString(), "demo")
                            .errors())
                    .contains("WARNING: service demo_web", holder);
            var file = host.write("stack.yml", stack(TestImages.ECHO)).toString();
            assertThat(host.query("deploy", "--detach", "-c", file, "demo").code())
                    .isZero();
            Await.until(
                    "the tasks report which process has their port",
                    LIMIT,
                    () -> host.query("ps", "--no-trunc", "demo").output().contains(holder));
            var waited = host.run("deploy", "--timeout", "3s", "-c", file, "demo");
            assertThat(waited.code()).as(waited.all()).isEqualTo(5);
            assertThat(waited.all()).contains(holder);
            assertThat(containers("web")).isEmpty();
        }

        Await.until(
                "the rejected tasks are retried", LIMIT, () -> get("/version").isPresent());
    }

    @Test
    void anInitWhileTheDaemonComesBackLeavesTheNodeWhoItIs() throws Exception {
        var identity = Files.readString(host.data().resolve("node.properties"));
        host.killDaemon();
        host.restartDaemon();

        Await.until("the daemon listens", LIMIT, host::listens);
        var init = host.run("swarm", "init");

        assertThat(init.code()).as(init.all()).isEqualTo(1);
        assertThat(init.errors()).contains("already part of a swarm");
        assertThat(host.data().resolve("node.properties")).hasContent(identity);
    }

    @Test
    void aSecondDaemonLeavesTheSocketOfTheFirstAlone() throws Exception {
        var second = host.runSecondDaemon();
        assertThat(second.code()).as(second.all()).isEqualTo(1);
        assertThat(second.errors()).contains("another stackctl daemon (process ", "--run-dir");
        var info = host.query("info");
        assertThat(info.code()).as(info.all()).isZero();
    }

    @Test
    void aDaemonThatCannotTakeItsPlaceInItsClusterReportsWhy() throws Exception {
        var properties = host.data().resolve("node.properties");
        var right = Files.readString(properties);
        host.killDaemon();
        Files.writeString(properties, right.replaceFirst("node=.*", "node=someone"));

        var init = host.run("swarm", "init", "--data-dir", host.data().toString(), "--docker-host", engine.host());

        assertThat(init.code()).as(init.all()).isEqualTo(1);
        assertThat(init.errors()).contains("the daemon exited with code 1", "belongs to", "not to someone");
        Files.writeString(properties, right);
        host.restartDaemon();
        host.awaitDaemon();
    }

    @Test
    void errorsAreNamedWhereTheyAreAndChangeNothing() throws Exception {
        var bad = deploy("services:\n  web:\n    imagee: a\n    image: b\n    ports: [\"99999:80\"]\n");
        assertThat(bad.code()).as(bad.all()).isEqualTo(1);
        assertThat(bad.errors()).contains("stack.yml:3", "stack.yml:5");
        assertThat(host.query("ls", "--format", "{{.Name}}").output()).isEmpty();

        var missing = deploy(
                "services:\n  web:\n    image: a\n    secrets: [pasword]\nsecrets:\n  pasword: {external: true}\n");
        assertThat(missing.code()).as(missing.all()).isEqualTo(1);
        assertThat(missing.errors()).contains("pasword");

        var unknown = host.query("ps", "nothing");
        assertThat(unknown.code()).as(unknown.all()).isEqualTo(1);
        assertThat(unknown.all()).contains("nothing");
    }

    private void awaitEndOfClient() {
        Await.until(
                "the client has completed",
                LIMIT,
                () -> host.query("ps", "demo").output().contains("Complete"));
    }

    private void awaitVersion(String version) {
        Await.until(
                "version " + version + " responds",
                LIMIT,
                () -> get("/version").filter(version::equals).isPresent());
    }

    /** The response body, or empty if the request fails. */
    private Optional<String> get(String path) {
        return get(path, Duration.ofSeconds(2));
    }

    private Optional<String> get(String path, Duration timeout) {
        try {
            var request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path))
                    .timeout(timeout)
                    .build();
            var response = http.send(request, HttpResponse.BodyHandlers.ofString());
            return Optional.of(response.body().strip());
        } catch (IOException refused) {
            return Optional.empty();
        } catch (InterruptedException e) {
            throw new AssertionError("interrupted", e);
        }
    }

    /** The IDs of the running containers of one service, or of all. */
    private static Set<String> containers(String service) {
        List<Container> running = engine.client().listContainersCmd().exec();
        return running.stream()
                .filter(container -> container.getNames()[0].startsWith("/demo_" + service))
                .map(Container::getId)
                .collect(Collectors.toSet());
    }
}
