package io.stackctl.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cli.CliRun;
import io.stackctl.fixtures.FreePorts;
import io.stackctl.fixtures.LoopbackProxy;
import io.stackctl.fixtures.PrivateCertificate;
import io.stackctl.fixtures.node.LoopbackIssuer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the token exchange from the CLI to the cluster state, with an issuer on the loopback interface. */
class OidcLoginTest {
    @TempDir
    private Path root;

    /** The variables of a job that has not logged in yet. */
    private Map<String, String> job(LocalDaemon manager, Map<String, String> more) {
        var variables = new HashMap<>(Map.of(
                "STACKCTL_CONFIG", root.resolve("config").toString(),
                "STACKCTL_HOST", "tcp://" + manager.address(),
                "STACKCTL_CA_DIGEST", manager.good("swarm", "ca", "--digest"),
                "STACKCTL_CERTIFICATE", root.resolve(UUID.randomUUID() + ".pem").toString()));
        variables.putAll(more);
        return variables;
    }

    private static CliRun login(Map<String, String> job) {
        return CliRun.with(job, "swarm", "trust", "login");
    }

    private void assertRefused(LocalDaemon manager, Map<String, String> variables, String message) {
        var job = job(manager, variables);
        var run = login(job);
        assertThat(run.code()).isOne();
        assertThat(run.err()).contains(message).doesNotContain("eyJ");
        assertThat(Path.of(job.getOrDefault("STACKCTL_CERTIFICATE", ""))).doesNotExist();
    }

    private static Map<String, String> token(String token) {
        return Map.of("STACKCTL_ID_TOKEN", token);
    }

    private static void trust(LocalDaemon manager, LoopbackIssuer issuer, String name, String provider) {
        manager.good(
                "swarm",
                "trust",
                "add",
                name,
                "--provider",
                provider,
                "--issuer",
                issuer.url(),
                "--repository-id",
                "42",
                "--ref",
                "refs/heads/main",
                "--role",
                "deploy",
                "--stack",
                "shop");
    }

    @Test
    @Tag("slow")
    void aJobSkipsHostsThatAreDownOrInAnotherCluster() throws Exception {
        try (var issuer = new LoopbackIssuer();
                var manager = new LocalDaemon(root, "m1");
                var foreign = new LocalDaemon(root, "m2")) {
            manager.init();
            foreign.init();
            trust(manager, issuer, "hub", "github");
            var job = job(manager, issuer.githubRunner(Map.of()));
            job.put(
                    "STACKCTL_HOST",
                    "tcp://127.0.0.1:%d,tcp://%s,tcp://%s"
                            .formatted(FreePorts.next(), foreign.address(), manager.address()));
            assertThat(login(job).all()).contains("Logged in as hub");
            assertThat(CliRun.with(job, "node", "ls", "-q").out()).isEqualTo(manager.id() + "\n");
        }
    }

    @Test
    @Tag("slow")
    void aJobGetsTheRightsOfItsRuleUntilTheRuleIsRemoved() throws Exception {
        try (var issuer = new LoopbackIssuer();
                var manager = new LocalDaemon(root, "m1")) {
            manager.init();
            trust(manager, issuer, "hub", "github");
            trust(manager, issuer, "lab", "gitlab");
            assertThat(manager.good(
                            "swarm", "trust", "ls", "--format", "{{.Name}} {{.RepositoryID}} {{.Role}} {{.Valid}}"))
                    .isEqualTo("hub 42 deploy 60m\nlab 42 deploy 60m");
            var audience = "stackctl:" + manager.good("swarm", "ca", "--digest");
            var file = Files.writeString(root.resolve("compose.yml"), "services:\n  web:\n    image: nginx:1\n")
                    .toString();

            var job = job(manager, issuer.githubRunner(Map.of()));
            assertThat(login(job).err()).contains("Logged in as hub+1001 with the role deploy");
            assertThat(CliRun.with(job, "deploy", "-d", "--resolve-image", "never", "-c", file, "shop")
                            .code())
                    .isZero();
            assertThat(CliRun.with(job, "deploy", "-d", "--resolve-image", "never", "-c", file, "bank")
                            .err())
                    .containsIgnoringCase("permission denied");
            assertThat(CliRun.with(job, "swarm", "trust", "rm", "lab").err()).containsIgnoringCase("permission denied");
            assertThat(manager.good("history", "shop")).contains("hub+1001");

            issuer.rotate();
            var used = token(issuer.sign(issuer.gitlab(audience)));
            assertRefused(
                    manager,
                    Map.of(
                            "STACKCTL_ID_TOKEN",
                            used.getOrDefault("STACKCTL_ID_TOKEN", ""),
                            "STACKCTL_CA_DIGEST",
                            "sha256:" + "0".repeat(64)),
                    "the token was not sent");
            assertThat(login(job(manager, used)).err()).contains("Logged in as lab+302");
            assertRefused(manager, used, "already used");
            assertRefused(
                    manager,
                    token(issuer.sign(
                            issuer.gitlab(audience).claim("exp", Instant.now().getEpochSecond() - 120))),
                    "expired");
            assertRefused(manager, token(issuer.sign(issuer.gitlab("https://gitlab.example"))), "wrong audience");
            assertRefused(
                    manager,
                    issuer.githubRunner(Map.of("repository_id", "43")),
                    "no rule accepts this job (repository ID 43");
            assertRefused(manager, Map.of(), "id-token: write");

            assertThat(manager.query("swarm", "trust", "rm", "hub", "other").all())
                    .contains("exit code 1\nhub\n", "no such trust rule: other");
            assertThat(CliRun.with(job, "ls").code()).isOne();
            assertThat(manager.good("swarm", "client", "ls", "--format", "{{.Name}}"))
                    .isEqualTo("lab+302");
        }
    }

    @Test
    @Tag("slow")
    void aRuleWithoutEventAndWorkflowIsReportedAndOneWithThemIsEnforced() throws Exception {
        try (var issuer = new LoopbackIssuer();
                var manager = new LocalDaemon(root, "m1")) {
            manager.init();
            var add = "swarm trust add --provider github --issuer " + issuer.url()
                    + " --repository-id 42 --ref refs/heads/main --stack shop ";
            assertThat(manager.query((add + "loose --role deploy").split(" ", -1))
                            .all())
                    .contains("exit code 0", "Warning: without --workflow")
                    .doesNotContain("without --event");
            for (String event : List.of("issue_comment", "workflow_run")) {
                assertRefused(manager, issuer.githubRunner(Map.of("event_name", event)), "event " + event);
            }
            assertThat(manager.query((add.replace("github", "gitlab") + "lab --role deploy").split(" ", -1))
                            .all())
                    .contains("exit code 0", "Warning: without --event");
            assertThat(manager.query((add + "review --role view").split(" ", -1))
                            .all())
                    .startsWith("exit code 0")
                    .doesNotContain("Warning");
            var strict = add + "--role deploy --workflow .github/workflows/deploy.yml --event push,schedule ";
            assertThat(manager.query((strict + "strict").split(" ", -1)).all())
                    .startsWith("exit code 0")
                    .doesNotContain("Warning");
            assertThat(manager.query((strict + "bot --event issue_comment").split(" ", -1))
                            .err())
                    .contains("outsiders can trigger issue_comment");
            assertThat(manager.query("doctor").out())
                    .containsPattern("warn +trust rule loose +without --workflow")
                    .containsPattern("warn +trust rule lab +without --event")
                    .contains("trust rule bot")
                    .doesNotContain("rule strict", "rule review");

            manager.good("swarm", "trust", "rm", "loose", "lab", "review", "bot");
            assertThat(manager.good("swarm", "trust", "ls", "--format", "{{.Events}} {{.Workflow}}"))
                    .isEqualTo("push,schedule .github/workflows/deploy.yml");
            assertRefused(manager, issuer.githubRunner(Map.of("event_name", "workflow_run")), "event workflow_run");
            assertRefused(
                    manager,
                    issuer.githubRunner(Map.of("workflow_ref", "acme/shop/.github/workflows/bot.yml@refs/heads/main")),
                    "bot.yml");
            var job = job(manager, issuer.githubRunner(Map.of()));
            assertThat(login(job).err()).contains("Logged in as strict+1001");

            assertThat(CliRun.with(job, "doctor").all())
                    .contains("not checked: this certificate has role deploy")
                    .doesNotContain("cluster recover", "upgrade the managers");
            manager.good("swarm", "trust", "rm", "strict");
            assertThat(CliRun.with(job, "doctor").all())
                    .contains("exit code 1", "not an outage")
                    .doesNotContain("cluster recover");
        }
    }

    @Test
    @Tag("e2e")
    void theCliAndTheDaemonReachAPrivateIssuerThroughTheirProxiesDespiteFailures() throws Exception {
        var certificate = PrivateCertificate.in(root);
        try (var issuer = LoopbackIssuer.secure(certificate.server());
                var ofJob = new LoopbackProxy("");
                var ofManager = new LoopbackProxy("stackd:password");
                var manager = Installation.founded(
                        root,
                        "unix://" + root.resolve("no-engine.sock"),
                        Map.of(
                                "https_proxy",
                                "http://stackd:password@" + ofManager.address(),
                                "no_proxy",
                                "other.test",
                                "SSL_CERT_FILE",
                                certificate.pem().toString()))) {
            var rule = "swarm trust add hub --provider github --repository-id 42 --role view --issuer " + issuer.url();
            assertThat(manager.query(rule.split(" ", -1)).all()).startsWith("exit code 0");
            var job = new HashMap<>(issuer.githubRunner(Map.of()));
            job.putAll(Map.of(
                    "STACKCTL_CONFIG",
                    root.resolve("config").toString(),
                    "STACKCTL_HOST",
                    "tcp://" + manager.address(),
                    "STACKCTL_CA_DIGEST",
                    manager.query("swarm", "ca", "--digest").output().strip(),
                    "STACKCTL_CERTIFICATE",
                    root.resolve("job.pem").toString(),
                    "HTTPS_PROXY",
                    ofJob.address(),
                    "SSL_CERT_FILE",
                    certificate.pem().toString()));
            issuer.failOnce("/token", "/keys");

            assertThat(CliRun.with(job, "swarm", "trust", "login").all()).contains("Logged in as hub");
            assertThat(ofJob.tunnels()).hasSize(2);
            assertThat(ofManager.tunnels()).hasSize(3);
        }
    }

    @Test
    @Tag("slow")
    void anInvalidRuleIsRefusedBeforeConnecting() {
        var valid = "--provider github --repository-id 42 --role deploy --stack shop";
        Map.of(
                        "--provider github --repository-id acme/shop --role view",
                        "expected the numeric ID",
                        "--provider github --repository-id 42",
                        "--role",
                        valid + " --ref main",
                        "refs/heads/main",
                        valid + " --issuer http://gitlab.example",
                        "https://",
                        valid + " --event Push",
                        "invalid --event",
                        valid + " --workflow deploy.yml",
                        ".github/workflows/deploy.yml",
                        valid + " --valid 24h",
                        "12 hours",
                        valid + " --allow root",
                        "KIND=VALUE")
                .forEach((options, message) -> assertThat(CliRun.of(
                                        root.resolve("none.sock"), "", ("swarm trust add ci " + options).split(" ", -1))
                                .err())
                        .contains(message));
    }

    @Test
    @Tag("cluster")
    void aFollowerForwardsTheExchangeAndARestartForgetsNoToken() throws Exception {
        try (var issuer = new LoopbackIssuer();
                var leader = new LocalDaemon(root, "m1");
                var follower = new LocalDaemon(root, "m2")) {
            leader.init();
            follower.join(leader, "manager");
            leader.awaitNodes("{{.ManagerStatus}}", "Leader", "Reachable");
            trust(follower, issuer, "lab", "gitlab");
            var used = token(issuer.sign(issuer.gitlab("stackctl:" + leader.good("swarm", "ca", "--digest"))));

            var job = job(follower, used);
            assertThat(login(job).err()).contains("Logged in");
            assertThat(CliRun.with(job, "ls").code()).isZero();
            leader.stop();
            leader.start();

            leader.awaitNodes("{{.ManagerStatus}}", "Leader", "Reachable");
            assertRefused(leader, used, "already used");
            assertRefused(follower, used, "already used");
        }
    }

    @Test
    @Tag("slow")
    void aLoginAtAWorkerAsksForAManager() {
        try (var manager = new LocalDaemon(root, "m1");
                var worker = new LocalDaemon(root, "w1")) {
            manager.init();
            worker.join(manager, "worker");
            assertRefused(
                    manager,
                    Map.of("STACKCTL_HOST", "tcp://" + worker.address(), "STACKCTL_ID_TOKEN", "a.b.c"),
                    "is not a swarm manager; specify a manager's address");
        }
    }
}
