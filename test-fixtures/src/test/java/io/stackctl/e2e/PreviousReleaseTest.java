package io.stackctl.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cli.CliRun;
import io.stackctl.fixtures.Await;
import io.stackctl.fixtures.node.LoopbackIssuer;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Upgrades three managers of the previous release one at a time, and uses the mixed cluster with both CLIs. No task has to start. */
@Tag("cluster")
class PreviousReleaseTest {
    private static final Duration LIMIT = Duration.ofSeconds(60);

    @TempDir
    private Path root;

    @Test
    void aManagerCanGoBackWhileAnotherIsNotUpgraded() throws Exception {
        var previous = FormerBuild.of(FormerBuild.PREVIOUS);
        var engine = "unix://" + root.resolve("no-engine.sock");
        try (var first = Installation.ofBuild(previous, root, engine, true);
                var second = Installation.ofBuild(previous, root, engine, false);
                var third = Installation.ofBuild(previous, root, engine, false)) {
            ManagersTest.join(first, second);
            ManagersTest.join(first, third);
            ManagersTest.awaitManagers(first, 1, 2);
            assertThat(previousCli(previous, first, deploy(first, 1)).all()).startsWith("exit code 0");

            // When it starts, the new version's RocksDB writes the log to table files.
            third.upgrade();
            ManagersTest.awaitManagers(third, 1, 2);
            assertThat(previousCli(previous, first, deploy(first, 2)).all()).startsWith("exit code 0");
            third.downgrade(previous);

            ManagersTest.awaitManagers(third, 1, 2);
            assertThat(previousCli(previous, third, "ps shop").all()).contains("exit code 0", "app:2");
        }
    }

    @Test
    void bothVersionsWorkTogether() throws Exception {
        var previous = FormerBuild.of(FormerBuild.PREVIOUS);
        var engine = "unix://" + root.resolve("no-engine.sock");
        try (var issuer = new LoopbackIssuer();
                var first = Installation.ofBuild(previous, root, engine, true);
                var second = Installation.ofBuild(previous, root, engine, false);
                var third = Installation.ofBuild(previous, root, engine, false)) {
            ManagersTest.join(first, second);
            ManagersTest.join(first, third);
            ManagersTest.awaitManagers(first, 1, 2);
            var rule = "swarm trust add --provider github --repository-id 42 --role deploy --stack shop --issuer "
                    + issuer.url();
            var strict = (rule + " strict --event push --ref refs/heads/main").split(" ", -1);
            Await.until(
                    "the rule is added",
                    LIMIT,
                    () -> first.query((rule + " loose --accept expose:trust/loose").split(" ", -1))
                                    .code()
                            == 0);
            var job = new HashMap<>(issuer.githubRunner(Map.of()));
            job.putAll(Map.of(
                    "STACKCTL_CONFIG",
                    root.resolve("config").toString(),
                    "STACKCTL_HOST",
                    "tcp://" + first.address(),
                    "STACKCTL_CA_DIGEST",
                    first.query("swarm", "ca", "--digest").output().strip(),
                    "STACKCTL_CERTIFICATE",
                    root.resolve("job.pem").toString()));
            assertThat(CliRun.with(job, "swarm", "trust", "login").all()).startsWith("exit code 0");
            var findings = CliRun.with(job, "doctor").out();
            assertThat(findings).contains("0 of 3 nodes are down").doesNotContain("cluster recover");

            int version = 0;
            for (var next : List.of(third, first, second)) {
                assertThat(next.query("swarm", "trust", "ls", "-q").output()).isEqualTo("loose\n");
                assertThat(CliRun.with(job, deploy(first, ++version).split(" ", -1))
                                .all())
                        .startsWith("exit code 0");
                assertThat(previousCli(previous, third, deploy(first, ++version))
                                .all())
                        .startsWith("exit code 0");

                next.upgrade();
                ManagersTest.awaitManagers(next, 1, 2);
                for (var manager : List.of(first, second, third)) {
                    assertThat(manager.query("services", "--format", "{{.Image}}", "shop")
                                    .all())
                            .contains("app:" + version);
                }
            }

            Await.until(
                    "the upgraded cluster accepts a rule",
                    LIMIT,
                    () -> first.query(strict).code() == 0);
            assertThat(first.query("history", "-q", "shop").output().lines()).hasSize(version);
            assertThat(previousCli(previous, second, "swarm trust ls -q").all())
                    .contains("exit code 0", "loose\nstrict");
            assertThat(previousCli(previous, second, "ps shop").all()).contains("exit code 0", "app:" + version);
            assertThat(first.shell(previous.resolve("bin/stackctl") + " -H tcp://" + first.address() + " --certificate "
                                    + root.resolve("job.pem") + " node ls")
                            .all())
                    .contains("exit code 0", "Leader");
        }
    }

    private static String deploy(Installation host, int version) throws IOException {
        return "deploy -d --allow-pending --resolve-image never -c "
                + host.write("shop.yml", "services: {web: {image: 'app:" + version + "'}}") + " shop";
    }

    private static Installation.Ended previousCli(Path previous, Installation host, String arguments)
            throws IOException {
        return host.shell(previous.resolve("bin/stackctl") + " " + arguments);
    }
}
