package io.stackctl.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.fixtures.Await;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests autolock and root rotation while daemons are killed and restarted. The daemons need no engine. */
@Tag("cluster")
class TrustTest {
    private static final Duration LIMIT = Duration.ofSeconds(90);
    private static final String LOCKED = "Swarm is encrypted and needs to be unlocked before it can be used. Please use"
            + " \"stackctl swarm unlock\" to unlock it.";

    @TempDir
    private Path root;

    private String engine() {
        return "unix://" + root.resolve("no-engine.sock");
    }

    @Test
    void aLockedManagerThatIsKilledKnowsNothingUntilItReceivesItsKey() throws Exception {
        try (var host = Installation.alone(root, engine())) {
            assertThat(host.query("swarm", "unlock").errors()).contains("Error: This node is not part of a swarm");
            var made = good(host.query("swarm", "init", "--autolock", "--listen-addr", host.address()));
            var key = key(made);
            assertThat(made.output())
                    .contains("To unlock a swarm manager after it restarts, run the `stackctl swarm unlock`\n")
                    .contains("A restarted manager starts no tasks until it is unlocked");
            assertThat(host.query("swarm", "unlock").errors()).contains("Error: swarm is not locked");
            good(host.query("kept".getBytes(StandardCharsets.UTF_8), "config", "create", "kept", "-"));
            assertThat(Files.readString(host.data().resolve("raft/key"))).contains("locked yes");
            Await.until("the certificate's key is encrypted", LIMIT, () -> sealed(host));

            kill(host);
            awaitLocked(host);
            assertThat(host.query("config", "ls").errors()).contains(LOCKED);
            assertThat(host.query("swarm", "init").errors()).contains(LOCKED);
            assertThat(host.query("swarm", "leave").errors()).contains("Swarm is encrypted and locked.");
            assertThat(unlock(host, "SWMKEY-1-wrong").errors())
                    .contains("swarm could not be unlocked: invalid key provided");
            good(unlock(host, key));
            awaitConfig(host);

            var before = text(host.data().resolve("raft/key"));
            var rotated = good(host.query("swarm", "unlock-key", "--rotate", "-q"))
                    .output()
                    .strip();
            assertThat(rotated).isNotEqualTo(key);
            Await.until("the key file has only the new key", LIMIT, () -> locksWithOneKeyBut(before, host));
            kill(host);
            awaitLocked(host);
            assertThat(unlock(host, key).code()).isNotZero();
            var file = host.write("unlock-key", rotated + "\n");
            good(host.query("swarm", "unlock", "--key-file", file.toString()));
            awaitConfig(host);

            assertThat(good(host.query("swarm", "update", "--autolock=false")).output())
                    .isEqualTo("Swarm updated.\n");
            assertThat(host.query("swarm", "unlock-key").errors()).contains("no unlock key is set");
            assertThat(host.query("swarm", "unlock-key", "--rotate").errors())
                    .contains("cannot rotate because autolock is not turned on");
            Await.until(
                    "the key file is unlocked",
                    LIMIT,
                    () -> text(host.data().resolve("raft/key")).contains("locked no"));
            kill(host);
            host.awaitDaemon();
            awaitConfig(host);
        }
    }

    @Test
    void theKeyThatASupervisorLaysDownUnlocksAtTheStart() throws Exception {
        var credentials = Files.createDirectory(root.resolve("credentials"));
        try (var host =
                Installation.alone(root, engine(), java.util.Map.of("CREDENTIALS_DIRECTORY", credentials.toString()))) {
            var made = good(host.query("swarm", "init", "--autolock", "--listen-addr", host.address()));
            good(host.query("kept".getBytes(StandardCharsets.UTF_8), "config", "create", "kept", "-"));
            Files.writeString(credentials.resolve("stackctl-unlock-key"), key(made) + "\n");
            kill(host);
            host.awaitDaemon();
            awaitConfig(host);
        }
    }

    @Test
    void aRootIsRotatedWhenTheNodeThatWasUnreachableIsBack() throws Exception {
        try (var first = Installation.founded(root, engine());
                var second = Installation.alone(root, engine());
                var worker = Installation.alone(root, engine())) {
            join(first, second, "manager");
            var oldToken = join(first, worker, "worker");
            var before = good(first.query("swarm", "ca")).output();
            awaitReady(first, 3);
            worker.killDaemon();

            assertThat(first.query("swarm", "ca", "--ca-cert", "x").errors()).contains("requires the `--rotate` flag");
            var rotation = second.start("swarm", "ca", "--rotate");
            Await.until(
                    "both managers have certificates from the new root",
                    LIMIT,
                    () -> rotation.errorsSoFar().contains("rotated TLS certificates:  2/3 nodes; waiting for "));
            assertThat(rotation.errorsSoFar()).contains("desired root digest: sha256:");
            // The rotation continues without the waiting CLI.
            rotation.process().destroyForcibly().waitFor();
            assertThat(first.query("info").output()).contains(" Root Rotation In Progress: true\n");
            assertThat(first.query("swarm", "ca").output()).isEqualTo(before);
            first.killDaemon();
            first.restartDaemon();
            first.awaitDaemon();

            worker.restartDaemon();
            Await.until("the root is rotated", LIMIT, () -> {
                var now = first.query("swarm", "ca");
                return now.code() == 0 && !now.output().equals(before);
            });
            awaitReady(first, 3);
            try (var late = Installation.alone(root, engine())) {
                assertThat(late.join(oldToken, first.address()).errors())
                        .contains("remote CA does not match fingerprint");
                join(first, late, "worker");
                awaitReady(first, 4);
            }
            for (var host : new Installation[] {first, second, worker}) {
                kill(host);
                host.awaitDaemon();
            }
            awaitReady(first, 3);
        }
    }

    @Test
    void aPipelineWithACertificateDeploysByAnyManagerUntilItIsRevoked() throws Exception {
        try (var first = Installation.founded(root, engine());
                var second = Installation.alone(root, engine());
                var worker = Installation.alone(root, engine())) {
            join(first, second, "manager");
            join(first, worker, "worker");
            awaitReady(first, 3);
            var file = root.resolve("ci.pem").toString();
            good(first.query("swarm", "client", "create", "ci", "--role", "admin", "-o", file));
            var compose = first.write(
                    "docker-compose.yml", "services:\n  web:\n    image: demo:1\n    deploy: {replicas: 0}\n");
            for (var manager : new Installation[] {first, second}) {
                good(remote(
                        manager,
                        file,
                        "deploy",
                        "-c",
                        compose.toString(),
                        "--resolve-image",
                        "never",
                        "--detach",
                        "demo"));
                assertThat(good(remote(manager, file, "ls", "--format", "{{.Name}}"))
                                .output())
                        .isEqualTo("demo\n");
                assertThat(good(remote(manager, file, "info")).output())
                        .contains(" Host: tcp://" + manager.address() + "\n", " Is Manager: true\n");
                assertThat(remote(manager, file, "swarm", "leave", "--force").errors())
                        .contains("this command acts on the daemon's host");
            }
            assertThat(remote(second, file, "doctor").output())
                    .contains("all 2 managers can reach each other", "no manager lags behind the leader")
                    .contains("clocks differ by less than 5 s");
            assertThat(remote(worker, file, "ls").errors()).startsWith("This node is not a swarm manager.");
            good(first.query("swarm", "client", "rm", "ci"));
            Await.until(
                    "the other manager rejects the certificate",
                    LIMIT,
                    () -> remote(second, file, "ls").errors().contains(" was revoked"));
        }
    }

    private static Installation.Ended remote(Installation host, String certificate, String... arguments) {
        var words = new ArrayList<>(List.of("--host", "tcp://" + host.address(), "--certificate", certificate));
        words.addAll(List.of(arguments));
        return host.query(words.toArray(String[]::new));
    }

    private static Installation.Ended good(Installation.Ended ended) {
        assertThat(ended.code()).as(ended.all()).isZero();
        return ended;
    }

    private static String key(Installation.Ended made) {
        var matcher = Pattern.compile("SWMKEY-1-\\S+").matcher(made.output());
        assertThat(matcher.find()).as(made.all()).isTrue();
        return matcher.group();
    }

    private static void kill(Installation host) throws Exception {
        host.killDaemon();
        host.restartDaemon();
    }

    private static void awaitLocked(Installation host) {
        Await.until(
                "the manager is locked",
                LIMIT,
                () -> host.query("info").output().contains("Swarm: locked\n"));
    }

    private static Installation.Ended unlock(Installation host, String key) {
        return host.query((key + "\n").getBytes(StandardCharsets.UTF_8), "swarm", "unlock");
    }

    private static void awaitConfig(Installation host) {
        Await.until(
                "the config still exists",
                LIMIT,
                () -> host.query("config", "ls", "--format", "{{.Name}}")
                        .output()
                        .equals("kept\n"));
    }

    private static String text(Path file) {
        try {
            return Files.readString(file);
        } catch (java.io.IOException e) {
            return "";
        }
    }

    private static boolean sealed(Installation host) {
        return text(host.data().resolve("certificates/swarm-node.pem")).contains("SEALED PRIVATE KEY");
    }

    /**
     * Whether only the newest key remains; older keys are dropped with the data that they encrypted. {@code before} is
     * the previous key file.
     */
    private static boolean locksWithOneKeyBut(String before, Installation host) {
        var now = text(host.data().resolve("raft/key"));
        return !now.equals(before) && now.lines().count() == 3;
    }

    private static String join(Installation founder, Installation newcomer, String role) {
        var token =
                good(founder.query("swarm", "join-token", "-q", role)).output().strip();
        good(newcomer.join(token, founder.address()));
        return token;
    }

    private static void awaitReady(Installation requested, int nodes) {
        Await.until(
                nodes + " nodes are ready",
                LIMIT,
                () -> requested
                                .query("node", "ls", "--format", "{{.Status}}")
                                .output()
                                .lines()
                                .filter("Ready"::equals)
                                .count()
                        == nodes);
    }
}
