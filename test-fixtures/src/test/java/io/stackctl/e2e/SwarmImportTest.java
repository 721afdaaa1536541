package io.stackctl.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.fixtures.Await;
import io.stackctl.fixtures.FreePorts;
import io.stackctl.fixtures.PrintedCommand;
import io.stackctl.fixtures.engine.EngineOptions;
import io.stackctl.fixtures.engine.TestEngine;
import io.stackctl.fixtures.engine.TestImages;
import io.stackctl.node.agent.SecretCanary;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Migrates stacks from a real swarm to a stackctl cluster on the same engine. */
@Tag("e2e")
class SwarmImportTest {
    private static final Duration LIMIT = Duration.ofMinutes(2);

    @TempDir
    private Path directory;

    private TestEngine engine;
    private SwarmBaseline swarm;
    private Installation host;
    private final HttpClient http =
            HttpClient.newBuilder().connectTimeout(Duration.ofSeconds(2)).build();

    @BeforeEach
    void start() throws IOException {
        // Swarm mode is incompatible with live-restore.
        engine = TestEngine.start(EngineOptions.plain());
        swarm = new SwarmBaseline(engine);
        host = Installation.founded(directory, engine.host());
    }

    @AfterEach
    void stop() throws IOException {
        host.close();
        swarm.close();
        engine.close();
    }

    private void deployThere(String stack, String text) throws IOException {
        var file = Files.writeString(directory.resolve(stack + "-old.yml"), text);
        swarm.docker("stack", "deploy", "--resolve-image", "never", "-c", file.toString(), stack);
    }

    private String there(String service) throws IOException {
        return swarm.docker("service", "ls", "--format", "{{.Replicas}}", "--filter", "name=" + service)
                .strip();
    }

    private Installation.Ended importing(String... more) {
        var command = new ArrayList<>(List.of(
                "import",
                "--from-swarm",
                engine.host(),
                "--output",
                directory.resolve("out").toString()));
        command.addAll(List.of(more));
        return host.query(command.toArray(String[]::new));
    }

    private Optional<String> get(int port) {
        try {
            var request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + "/"))
                    .timeout(Duration.ofSeconds(2))
                    .build();
            return Optional.of(http.send(request, HttpResponse.BodyHandlers.ofString())
                    .body()
                    .strip());
        } catch (IOException refused) {
            return Optional.empty();
        } catch (InterruptedException e) {
            throw new AssertionError("interrupted", e);
        }
    }

    @Test
    void aStackMovesWithItsPortItsVolumeItsConfigsAndItsSecrets() throws Exception {
        int port = FreePorts.next();
        var canary = SecretCanary.random();
        var secret = Files.write(directory.resolve("key"), canary.bytes());
        Files.writeString(directory.resolve("page"), "hello\n");
        deployThere("shop", """
                version: "3.8"
                services:
                  web:
                    image: %s
                    ports: [{target: 80, published: %d, mode: host}]
                  db:
                    image: %s
                    command: ["/bin/sh", "-c", "date +%%s >> /data/starts; cat /data/starts /page; md5sum < /run/secrets/key; exec sleep 1000000"]
                    stop_grace_period: 1s
                    volumes: ["data:/data"]
                    secrets: [key]
                    configs: [{source: page, target: /page}]
                secrets: {key: {file: key}}
                configs: {page: {file: page}}
                volumes: {data: {}}
                """.formatted(TestImages.ECHO, port, TestImages.BOX));
        Files.delete(secret);
        Await.until("the old stack responds", LIMIT, () -> get(port).isPresent());
        Await.until("the old stack runs", LIMIT, () -> oldStarted("shop_db"));

        var ours = new DockerTool(host.data().resolveSibling("run").resolve("docker.sock"), directory);
        assertThat(ours.good("network", "ls", "--format", "{{.Name}}").lines())
                .as("the old swarm's networks are not listed")
                .contains("host")
                .doesNotContain("shop_default");

        var checked = importing();
        assertThat(checked.code()).as(checked.all()).isZero();
        assertThat(checked.output())
                .contains("(not applied)", "+ service web", "+ service db", "+ secret key", "+ config page");
        assertThat(directory.resolve("out/shop.yml")).content().contains("data", "external: true", "shop_key");
        assertThat(host.query("ls", "--format", "{{.Name}}").output()).isEmpty();
        assertThat(there("shop_web")).isEqualTo("1/1");

        var unrelated = Files.writeString(
                directory.resolve("unrelated.yml"),
                "services: {idle: {image: idle, network_mode: none, deploy: {replicas: 0}}}");
        var deployed = host.query("deploy", "--resolve-image", "never", "-c", unrelated.toString(), "shop");
        assertThat(deployed.code()).as(deployed.all()).isZero();
        assertThat(importing("--back").code()).isZero();
        assertThat(importing("--back", "shop").code()).isOne();
        assertThat(host.query("ls", "--format", "{{.Name}}").output()).contains("shop");
        assertThat(host.query("rm", "shop").code()).isZero();

        var taken = host.firstSubnet();
        swarm.docker("network", "create", "--driver", "overlay", "--subnet", taken, "other");
        // The daemon scans the host's networks at startup.
        host.killDaemon();
        host.restartDaemon();
        host.awaitDaemon();

        var moved = importing("--deploy", "shop");
        assertThat(moved.code()).as(moved.all()).isZero();
        assertThat(host.query("network", "inspect", "shop_default", "--format", "{{json .IPAM.Config}}")
                        .output())
                .as("the engine has no second network with the same addresses")
                .contains("\"Subnet\"")
                .doesNotContain(taken);
        assertThat(there("shop_web")).isEqualTo("0/0");
        Await.until("the new stack responds", LIMIT, () -> get(port).isPresent());
        Await.until(
                "the new stack has the volume, the config and the secret",
                LIMIT,
                () -> host.query("logs", "shop_db").output().contains(canary.md5()));
        var lines = host.query("logs", "shop_db").output().lines().toList();
        assertThat(lines).as("two starts, the page and the digest").hasSize(4);
        assertThat(lines).anyMatch(line -> line.endsWith("hello"));
        var file = directory.resolve("out/shop.yml").toString();
        var diff = host.query("diff", "--exit-code", "--resolve-image", "never", "-c", file, "shop");
        assertThat(diff.code()).as(diff.all()).isZero();
        canary.assertAbsentFrom(directory.resolve("out"));
        canary.assertAbsentFrom(host.data());
        canary.assertAbsentFrom(host.daemonLog());
        Await.until("the old swarm has removed the task that read the secrets", LIMIT, this::readerIsGone);
        canary.assertAbsentFrom(engine.dataRoot());
        canary.assertAbsentFromProcesses();
        assertThat(swarm.docker("service", "ls", "--format", "{{.Name}}")).doesNotContain("stackctl-import");

        var again = importing("--deploy");
        assertThat(again.code()).as(again.all()).isZero();
        assertThat(again.errors()).contains("shop: already migrated");

        var back = importing("--back", "shop");
        assertThat(back.code()).as(back.all()).isZero();
        assertThat(host.query("ls", "--format", "{{.Name}}").output()).isEmpty();
        Await.until("the old stack responds again", LIMIT, () -> get(port).isPresent());
    }

    private boolean readerIsGone() {
        return engine.client()
                .listContainersCmd()
                .withShowAll(true)
                .withNameFilter(List.of("stackctl-import"))
                .exec()
                .isEmpty();
    }

    private boolean oldStarted(String service) {
        try {
            return there(service).equals("1/1");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Test
    void aStackThatFailsHereRunsThereAgain() throws Exception {
        deployThere("once", """
                version: "3.8"
                services:
                  job:
                    image: %s
                    command: ["/bin/sh", "-c", "[ ! -e /data/there ] && touch /data/there && exec sleep 1000000"]
                    stop_grace_period: 1s
                    volumes: ["data:/data"]
                    deploy: {restart_policy: {condition: none}}
                volumes: {data: {}}
                """.formatted(TestImages.BOX));
        Await.until("the old stack runs", LIMIT, () -> oldStarted("once_job"));

        var failed = importing("--deploy");

        assertThat(failed.code()).as(failed.all()).isEqualTo(4);
        assertThat(failed.errors()).contains("once: rolling back to the old stack");
        assertThat(host.query("ls", "--format", "{{.Name}}").output()).isEmpty();
        assertThat(there("once_job")).endsWith("/1");
    }

    @Test
    @Tag("cluster")
    void whatBlocksAnImportIsResolvedAsItsMessagesAdvise() throws Exception {
        String key = Files.writeString(directory.resolve("key"), "value").toString();
        String service =
                "version: '3.8'\nservices: {db: {image: '%s', stop_grace_period: 1s, deploy: {replicas: %d, update_config: {monitor: 1s}}%s}}\n";
        deployThere(
                "shop",
                service.formatted(TestImages.IDLE, 1, ", secrets: [key]")
                        + "secrets: {key: {file: key, template_driver: golang}}");
        swarm.docker("service", "create", "-d", "--no-resolve-image", "--replicas=0", "--name=alone", TestImages.IDLE);
        follow(importing(), "secret create", "shop_key " + key);
        follow(importing(), "service create", "--no-resolve-image --replicas=0 --name=alone " + TestImages.IDLE);

        String namesake = host.write("namesake.yml", service.formatted(TestImages.IDLE, 0, ""))
                .toString();
        assertThat(host.query("deploy", "--resolve-image", "never", "-c", namesake, "shop")
                        .code())
                .isZero();
        follow(importing("--deploy", "shop"), "rm");

        assertThat(importing("--deploy", "shop").all()).startsWith("exit code 0");
        assertThat(host.query("service", "ls", "--format", "{{.Name}}").output().lines())
                .contains("alone", "shop_db");
    }

    private void follow(Installation.Ended advice, String prefix, String... completions) {
        assertThat(host.query(PrintedCommand.in(advice.all(), prefix, completions))
                        .all())
                .startsWith("exit code 0");
    }
}
