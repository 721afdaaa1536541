package io.stackctl.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cli.CliRun;
import io.stackctl.fixtures.Await;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that every command of the deploy role passes through the spec policy. */
@Tag("slow")
class DeployRoleTest {
    private static final String PLAIN = """
            services:
              web:
                image: nginx:1
            """;
    private static final String GREEDY = """
            services:
              web:
                image: nginx:1
                privileged: true
                x-pre-deploy: [migrate]
                cap_add:
                  - NET_ADMIN
                  - sys_admin
                volumes:
                  - own:/own
                  - /etc:/host
                  - loot:/loot
                  - disguised:/disguised
                secrets:
                  - key
                networks:
                  - proxy
                  - inner
                  - lan
            volumes:
              own:
              loot:
                name: bank_data
              disguised:
                driver_opts: {type: none, o: bind, device: /var}
            secrets:
              key:
                external: true
                name: bank_key
            networks:
              proxy:
                external: true
              inner:
                external: true
                name: bank_default
              lan:
                driver_opts:
                  com.docker.network.bridge.name: docker0
            """;

    private static final String ORDINARY = """
            services:
              web:
                image: nginx:1
                ports: ["80"]
                volumes: ["./site:/site:ro", "./data:/data", "cache:/cache"]
                secrets: [key]
            volumes:
              cache:
            secrets:
              key:
                file: site/index.html
            """;

    @TempDir
    private Path root;

    private String file(String text) throws IOException {
        return Files.writeString(root.resolve("compose.yml"), text).toString();
    }

    private String[] deploy(String text, String stack) throws IOException {
        return new String[] {"deploy", "-d", "--resolve-image", "never", "-c", file(text), stack};
    }

    private static void assertNeeds(CliRun run, String permission) {
        assertThat(run.code()).as(run.all()).isOne();
        assertThat(run.err()).contains("--allow " + permission);
    }

    @Test
    void aRefusalDoesNotRevealWhetherAHostPathExists() throws Exception {
        try (var manager = new LocalDaemon(root, "m1")) {
            manager.init();
            var certificate = root.resolve("ci.pem").toString();
            manager.good("swarm", "client", "create", "ci", "--role", "deploy", "--stack", "shop", "-o", certificate);
            var ci = Map.of(
                    "STACKCTL_CONFIG",
                    root.toString(),
                    "STACKCTL_HOST",
                    "tcp://" + manager.address(),
                    "STACKCTL_CERTIFICATE",
                    certificate);
            var missing = root.resolve("missing");
            var binding = PLAIN + "    volumes: [{type: bind, source: '%s', target: /data}]\n".formatted(missing);
            var path = file(binding);

            // Not detached, because --detach skips the check.
            for (var name : List.of("diff", "deploy")) {
                var command = new String[] {name, "--resolve-image", "never", "-c", path, "shop"};
                Await.until(
                        "an admin is told",
                        LocalDaemon.LIMIT,
                        () -> manager.query(command).err().contains("does not exist"));
                var refused = CliRun.with(ci, command);
                assertNeeds(refused, "bind=" + missing);
                assertThat(refused.all()).doesNotContain("does not exist");
            }
        }
    }

    @Test
    void everyCommandIsCheckedAndARefusalNamesItsLine() throws Exception {
        try (var manager = new LocalDaemon(root, "m1")) {
            manager.init();
            manager.good(deploy(PLAIN, "bank"));
            manager.good("network", "create", "--driver", "overlay", "proxy");
            assertThat(manager.send("x", "secret", "create", "bank_key", "-").code())
                    .isZero();
            var certificate = root.resolve("ci.pem").toString();
            manager.good(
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
                    "--allow",
                    "capability=NET_ADMIN",
                    "-o",
                    certificate);
            var ci = Map.of(
                    "STACKCTL_CONFIG",
                    root.toString(),
                    "STACKCTL_HOST",
                    "tcp://" + manager.address(),
                    "STACKCTL_CERTIFICATE",
                    certificate);

            for (var command : new String[][] {
                deploy(GREEDY, "shop"), {"diff", "--resolve-image", "never", "-c", file(GREEDY), "shop"}
            }) {
                var refused = CliRun.with(ci, command);
                assertThat(refused.err()
                                .lines()
                                .filter(line -> line.contains("--allow"))
                                .map(line -> line.replaceAll(".*compose.yml:(\\d+):.* --allow", "$1")))
                        .as(refused.all())
                        .containsExactlyInAnyOrder(
                                "4 privileged",
                                "8 capability=SYS_ADMIN",
                                "11 bind=/etc",
                                "12 volume=bank_data",
                                "13 bind=/var",
                                "15 secret=bank_key",
                                "18 network=bank_default",
                                "38 network-option=com.docker.network.bridge.name=docker0");
            }
            assertThat(manager.good("ls", "--format", "{{.Name}}")).isEqualTo("bank");

            manager.good(deploy(PLAIN + "    privileged: true\n", "shop"));
            assertThat(CliRun.with(ci, "service", "scale", "-d", "shop_web=2").all())
                    .startsWith("exit code 0");
            Await.until(
                    "a running task",
                    LocalDaemon.LIMIT,
                    () -> manager.good("ps", "shop").contains("Running"));
            assertNeeds(CliRun.with(ci, "exec", "shop_web", "id"), "privileged");
            assertNeeds(CliRun.with(ci, "run", "shop_web", "id"), "privileged");
            assertNeeds(CliRun.with(ci, "service", "update", "-d", "--env-add", "A=b", "shop_web"), "privileged");

            var allowed = PLAIN
                    + "    cap_add: [NET_ADMIN]\n    networks: [proxy]\nnetworks:\n  proxy:\n    external: true\n";
            assertThat(CliRun.with(ci, deploy(allowed, "shop")).all()).startsWith("exit code 0");
            assertNeeds(CliRun.with(ci, "rollback", "-d", "--to", "1", "shop"), "privileged");
            assertNeeds(CliRun.with(ci, "service", "rollback", "-d", "shop_web"), "privileged");
            assertNeeds(
                    CliRun.with(
                            ci,
                            "service",
                            "create",
                            "-d",
                            "--no-resolve-image",
                            "--name",
                            "shop_extra",
                            "--label",
                            "com.docker.stack.namespace=shop",
                            "--mount",
                            "type=bind,source=/,target=/host",
                            "nginx:1"),
                    "bind=/");

            var ordinary = new ArrayList<>(List.of(deploy(ORDINARY, "shop2")));
            ordinary.add(1, "--project");
            Files.writeString(Files.createDirectory(root.resolve("site")).resolve("index.html"), "hello");
            assertThat(CliRun.with(ci, ordinary.toArray(String[]::new)).all()).startsWith("exit code 0");
            manager.good(deploy(PLAIN + "    privileged: true\n", "shop"));
            assertThat(CliRun.with(ci, "rm", "-d", "shop", "shop2").all()).startsWith("exit code 0");
        }
    }
}
