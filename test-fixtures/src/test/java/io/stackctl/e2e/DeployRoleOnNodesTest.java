package io.stackctl.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cli.CliRun;
import io.stackctl.fixtures.engine.TestEngine;
import io.stackctl.fixtures.engine.TestImages;
import io.stackctl.fixtures.engine.TestRegistry;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the deploy role on a manager and a worker. Only the worker has an engine, so the manager cannot know its volumes and images. */
@Tag("e2e")
@Tag("cluster")
class DeployRoleOnNodesTest {
    private static final String QUICK = "deploy: {restart_policy: {condition: none}, update_config: {monitor: 500ms}}";
    private static final String PROXY = "networks: {proxy: {external: true}}\n";

    @TempDir
    static Path root;

    private static TestEngine engine;
    private static Installation manager;
    private static Installation worker;
    private static Map<String, String> ci = Map.of();

    @BeforeAll
    static void startCluster() throws IOException {
        engine = TestEngine.start();
        manager = Installation.founded(root, "unix://" + root.resolve("no-engine.sock"));
        worker = Installation.alone(root, engine.host());
        succeeds(worker.join(
                manager.query("swarm", "join-token", "-q", "worker").output().strip(), manager.address()));
        var certificate = root.resolve("ci.pem").toString();
        succeeds(manager.query(
                "swarm",
                "client",
                "create",
                "ci",
                "--role",
                "deploy",
                "--stack",
                "shop*",
                "--allow",
                "network=proxy",
                "-o",
                certificate));
        ci = Map.of(
                "STACKCTL_CONFIG",
                root.toString(),
                "STACKCTL_HOST",
                "tcp://" + manager.address(),
                "STACKCTL_CERTIFICATE",
                certificate);
    }

    @AfterAll
    static void stopCluster() {
        try {
            worker.close();
            manager.close();
        } finally {
            engine.close();
        }
    }

    @Test
    void noVolumeNameLeadsToAHostDirectory() throws IOException {
        var host = Files.createDirectory(root.resolve("host"));
        var bind = "{driver_opts: {type: none, o: bind, device: '%s'}}".formatted(host);
        succeeds(deploy(Map.of(), "shop", mounting("agent", "host", bind)));
        engine.client()
                .createVolumeCmd()
                .withName("shop_manual")
                .withDriverOpts(Map.of("type", "none", "o", "bind", "device", host.toString()))
                .exec();

        succeeds(deploy(ci, "shop", mounting("web", "data", "{name: 'shop_data-{{.Task.Slot}}'}")));
        assertThat(engine.client().inspectVolumeCmd("shop_data-1").exec().getDriver())
                .isEqualTo("local");

        fails(
                deploy(ci, "shop", mounting("spelled", "data", "{name: 'shop_h{{\"ost\"}}'}")),
                "nothing was changed",
                "--allow bind=" + host);
        fails(
                deploy(ci, "shop", mounting("manual", "manual", "{external: true, name: shop_manual}")),
                "does not permit this task",
                "--allow bind=" + host);
        assertThat(engine.client().listContainersCmd().withShowAll(true).exec())
                .noneMatch(container -> container.getNames()[0].contains("shop_manual"));

        assertThat(manager.query("doctor").output())
                .contains("service shop_agent uses the host path " + host)
                .doesNotContain("service shop_web uses");
    }

    @Test
    void anImageThatAnotherStackPulledNeedsCredentials() throws IOException {
        try (var registry = TestRegistry.start(Files.createDirectory(root.resolve("registry")), "jane", "password")) {
            var file = service("app", registry.push(engine.client(), TestImages.IDLE_2), "network_mode: none");
            var login = Map.of(
                    "DOCKER_CONFIG", registry.logIn(root.resolve("docker")).toString());
            succeeds(deploy(login, "bank", file, "--with-registry-auth"));

            fails(deploy(ci, "shop-thief", file), "did not confirm that the service may pull it", "--allow image=");

            var both = new HashMap<>(ci);
            both.putAll(login);
            succeeds(deploy(both, "shop-partner", file, "--with-registry-auth"));
        }
        // The node remembers the access, so tasks start while the registry is down.
        succeeds(run(ci, "service", "update", "--force", "shop-partner_app"));
    }

    @Test
    void theNamesOfAnotherStackStayItsOwn() throws IOException {
        succeeds(manager.query("network", "create", "--driver", "overlay", "proxy"));
        succeeds(deploy(Map.of(), "blog", service("web", TestImages.ECHO, "networks: [proxy]") + PROXY));
        var aliased = service("web", TestImages.ECHO_2, "networks: {proxy: {aliases: [blog_web]}}") + PROXY;

        fails(deploy(ci, "shop-alias", aliased), "--allow prefix=blog");
        fails(
                run(ci, "network", "create", "--label", "com.docker.stack.namespace=shop", "wiki_default"),
                "--allow prefix=wiki");

        succeeds(deploy(Map.of(), "mail", aliased));
        var versions = manager.query(
                "exec", "mail_web", "sh", "-c", "for i in 1 2 3 4 5 6; do wget -qO- http://blog_web/version; done");
        assertThat(versions.output().lines()).as(versions.all()).hasSize(6).containsOnly("1");
    }

    private static String service(String name, String image, String more) {
        return "services:\n  %s: {image: '%s', %s, %s}\n".formatted(name, image, more, QUICK);
    }

    private static String mounting(String service, String volume, String definition) {
        return service(service, TestImages.IDLE, "network_mode: none, volumes: ['%s:/data']".formatted(volume))
                + "volumes: {%s: %s}\n".formatted(volume, definition);
    }

    private static Installation.Ended deploy(Map<String, String> variables, String stack, String text, String... flags)
            throws IOException {
        var file = manager.write(stack + ".yml", text).toString();
        var arguments =
                new ArrayList<>(List.of("deploy", "--resolve-image", "never", "--timeout", "90s", "-c", file, stack));
        arguments.addAll(1, List.of(flags));
        return run(variables, arguments.toArray(String[]::new));
    }

    /** The installation's own CLI always uses the local socket, which is an admin's. */
    private static Installation.Ended run(Map<String, String> variables, String... arguments) {
        if (!variables.containsKey("STACKCTL_CERTIFICATE")) {
            return manager.runWith(variables, arguments);
        }
        var run = CliRun.with(variables, arguments);
        return new Installation.Ended(run.code(), run.out(), run.err());
    }

    private static void succeeds(Installation.Ended ended) {
        assertThat(ended.code()).as(ended.all()).isZero();
    }

    private static void fails(Installation.Ended ended, String... messages) {
        assertThat(ended.code()).as(ended.all()).isNotZero();
        assertThat(ended.all()).contains(messages);
    }
}
