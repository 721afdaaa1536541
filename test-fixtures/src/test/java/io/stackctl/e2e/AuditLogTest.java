package io.stackctl.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cli.CliRun;
import io.stackctl.fixtures.node.LoopbackIssuer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Reads the audit lines from the log of a real daemon. It needs no engine, because no task has to start. */
@Tag("e2e")
class AuditLogTest {
    @TempDir
    private Path root;

    @Test
    void changesAndRefusalsAreLoggedWithTheirCaller() throws Exception {
        try (var issuer = new LoopbackIssuer();
                var manager = Installation.founded(root, "unix://" + root.resolve("no-engine.sock"))) {
            var rule =
                    "swarm trust add hub --provider github --repository-id 42 --role deploy --stack shop --ref refs/heads/main --issuer "
                            + issuer.url();
            assertThat(manager.query(rule.split(" ", -1)).all()).startsWith("exit code 0");
            var job = new HashMap<>(issuer.githubRunner(Map.of()));
            job.put("STACKCTL_CONFIG", root.resolve("config").toString());
            job.put("STACKCTL_HOST", "tcp://" + manager.address());
            job.put(
                    "STACKCTL_CA_DIGEST",
                    manager.query("swarm", "ca", "--digest").output().strip());
            job.put("STACKCTL_CERTIFICATE", root.resolve("job.pem").toString());
            var plain = manager.write("plain.yml", "services: {web: {image: 'app:1'}}")
                    .toString();
            var privileged = manager.write(
                            "privileged.yml",
                            "services: {web: {image: 'app:1', privileged: true, volumes: ['/srv/hunter2:/data']}}")
                    .toString();

            assertThat(CliRun.with(job, "swarm", "trust", "login").all()).startsWith("exit code 0");
            assertThat(deploy(job, plain, "shop").all()).startsWith("exit code 0");
            assertThat(deploy(job, plain, "bank").code()).isOne();
            assertThat(deploy(job, privileged, "shop").code()).isOne();
            assertThat(CliRun.with(job, "diff", "--resolve-image", "never", "-c", privileged, "shop")
                            .code())
                    .isOne();

            assertThat(Files.readString(manager.daemonLog()))
                    .containsPattern("unix:root@\\S+ changed the cluster at revision \\d+: .*hub")
                    .containsPattern("oidc:hub\\+1001 changed the cluster")
                    .containsPattern("hub\\+1001 changed the cluster at revision \\d+: deploy shop")
                    .containsPattern("hub\\+1001 was refused: .*bank")
                    .containsPattern(
                            "hub\\+1001 was refused: deploy shop: .*does not permit.*services.shop_web.privileged")
                    .containsPattern(
                            "hub\\+1001 was refused: plan shop: .*does not permit.*shop_web.volumes \\(bind\\)")
                    .doesNotContain("eyJ", "hunter2");

            manager.query("doctor");
            assertThat(manager.daemonLog())
                    .content()
                    .contains("called NodeProbes/ProbeHosts")
                    .doesNotContain("Diagnose");

            int known = Files.readString(manager.daemonLog()).length();
            CliRun.with(job, "doctor");
            assertThat(CliRun.with(job, "swarm", "trust", "ls").code()).isOne();
            assertThat(Files.readString(manager.daemonLog())
                            .substring(known)
                            .lines()
                            .filter(line -> line.contains("AuditLog")))
                    .singleElement()
                    .asString()
                    .contains("was refused: TrustRules/ListTrustRules");
        }
    }

    private static CliRun deploy(Map<String, String> job, String file, String stack) {
        return CliRun.with(job, "deploy", "-d", "--allow-pending", "--resolve-image", "never", "-c", file, stack);
    }
}
