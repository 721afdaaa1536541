package io.stackctl.e2e;

import static io.stackctl.e2e.LocalDaemon.LIMIT;
import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cli.CliRun;
import io.stackctl.cluster.Trust;
import io.stackctl.fixtures.Await;
import io.stackctl.node.docker.ContainerRuntime.ContainerSummary;
import io.stackctl.node.trust.Authority;
import io.stackctl.node.trust.CertificateFiles;
import io.stackctl.node.trust.NodeCredentials;
import io.stackctl.node.trust.SigningRequest;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests cluster membership, including changes made while a node is offline. The daemons run in this process. */
@Tag("e2e")
class MembershipTest {
    @TempDir
    private Path root;

    private LocalDaemon daemon(String name) {
        return new LocalDaemon(root, name);
    }

    @Test
    void aManagerThatWasUnreachableTakesTheRoleThatItWasGivenMeanwhile() {
        try (var first = daemon("m1");
                var second = daemon("m2");
                var away = daemon("m3")) {
            first.init();
            second.join(first, "manager");
            away.join(first, "manager");
            awaitManagers(first, "Leader", "Reachable", "Reachable");
            var id = away.id();

            away.stop();
            first.good("node", "demote", id);
            away.start();
            Await.until(
                    "the node is a worker",
                    LIMIT,
                    () -> away.query("node", "ls").err().startsWith("This node is not a swarm manager."));
            first.good("node", "promote", id);
            awaitManagers(first, "Leader", "Reachable", "Reachable");

            away.stop();
            first.good("node", "demote", id);
            first.good("node", "promote", id);
            away.start();
            awaitManagers(first, "Leader", "Reachable", "Reachable");
            // Its vote counts: with another manager stopped, the remaining two have a quorum.
            second.stop();
            first.good("node", "update", "--label-add", "still=deciding", id);
            second.start();
        }
    }

    @Test
    void aClientThatWaitsForAMajorityLearnsWhichManagerIsMissingAndHasTheResponseWhenItIsBack() throws Exception {
        try (var first = daemon("m1");
                var second = daemon("m2");
                var third = daemon("m3")) {
            first.init();
            second.join(first, "manager");
            third.join(first, "manager");
            awaitManagers(first, "Leader", "Reachable", "Reachable");
            var id = first.id();
            third.stop();
            second.stop();
            var err = new ByteArrayOutputStream();
            var requested = first.begin(err, "node", "inspect", "self", "--format", "{{.ID}}");
            Await.until(
                    "the CLI reports the missing quorum",
                    LIMIT,
                    () -> err.toString(StandardCharsets.UTF_8)
                            .contains("only 1 of 3 managers are responding. No response from "));
            second.start();
            var response = requested.get();
            assertThat(response.code()).as(response.all()).isZero();
            assertThat(response.out()).isEqualTo(id + "\n");
            third.start();
        }
    }

    private static void awaitManagers(LocalDaemon requested, String... statuses) {
        requested.awaitNodes("{{.ManagerStatus}}", statuses);
    }

    @Test
    void everyManagerLocksItselfAndOneThatWasUnreachableNeedsTheKeyOfBeforeOnce() {
        try (var first = daemon("m1");
                var second = daemon("m2");
                var away = daemon("m3")) {
            first.init();
            second.join(first, "manager");
            away.join(first, "manager");
            awaitManagers(first, "Leader", "Reachable", "Reachable");

            away.stop();
            first.good("swarm", "update", "--autolock");
            var old = first.good("swarm", "unlock-key", "-q");
            awaitLocked(second);
            away.start();
            awaitLocked(away);

            away.stop();
            List<String> formerKeys = keys(second).lines().toList();
            var next = first.good("swarm", "unlock-key", "--rotate", "-q");
            assertThat(formerKeys)
                    .as("a reachable manager has the new key when the command returns")
                    .doesNotContain(keys(second).lines().toList().getLast());
            var before = keys(away);
            away.start();
            assertThat(away.send(next + "\n", "swarm", "unlock").err()).contains("invalid key provided");
            assertThat(away.send(old + "\n", "swarm", "unlock").code()).isZero();
            Await.until(
                    "the key file has only the new key",
                    LIMIT,
                    () -> !keys(away).equals(before) && keys(away).lines().count() == 3);
            away.stop();
            away.start();
            assertThat(away.send(next + "\n", "swarm", "unlock").code()).isZero();
            awaitManagers(first, "Leader", "Reachable", "Reachable");
        }
    }

    private static void awaitLocked(LocalDaemon daemon) {
        Await.until("the key file is locked", LIMIT, () -> keys(daemon).contains("locked yes"));
    }

    private static String keys(LocalDaemon daemon) {
        try {
            return Files.readString(daemon.data().resolve("raft/key"));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Follows Docker's guide to recovering from a lost quorum, on a node whose address has changed. */
    @Test
    void theManagerThatIsLeftContinuesAtTheAddressThatItsOperatorNames() {
        try (var first = daemon("m1");
                var lost = daemon("m2");
                var late = daemon("m3")) {
            first.init();
            lost.join(first, "manager");
            awaitManagers(first, "Leader", "Reachable");
            lost.stop();
            var moved = first.movedAddress();
            assertThat(first.good(
                            "swarm", "init", "--force-new-cluster", "--advertise-addr", moved, "--listen-addr", moved))
                    .contains(" " + moved + "\n");
            late.join(first, "worker");
            first.awaitNodes("{{.Status}}", "Ready", "Ready");
            lost.start();
        }
    }

    @Test
    void aLockedManagerThatLeavesLeavesNothingBehind() {
        try (var manager = daemon("m")) {
            manager.init("--autolock");
            manager.good("service", "create", "--detach", "--name", "web", "app:1");
            Await.until("the manager runs a task", LIMIT, () -> running(manager).size() == 1);
            manager.stop();
            manager.start();
            assertThat(manager.good("info")).contains("Swarm: locked");
            manager.good("swarm", "leave", "--force");
            assertThat(manager.engine().containers()).isEmpty();
            assertThat(manager.good("info")).contains("Swarm: inactive");
        }
    }

    /** Uses a custom root CA, so that the test can issue an expired certificate. */
    @Test
    void aWorkerWhoseCertificateHasEndedJoinsAgainAndKeepsItsContainers() throws Exception {
        var trust = Authority.create(Instant.now()).trust(Trust.CERTIFICATE_LIFE);
        var certificate = Files.writeString(root.resolve("root.pem"), trust.root());
        var key = Files.writeString(
                root.resolve("root.key"),
                "-----BEGIN PRIVATE KEY-----\n"
                        + Base64.getMimeEncoder(64, new byte[] {'\n'})
                                .encodeToString(trust.rootKey().orElseThrow().toArray())
                        + "\n-----END PRIVATE KEY-----\n");
        try (var manager = daemon("m");
                var worker = daemon("w")) {
            manager.init("--ca-cert", certificate.toString(), "--ca-key", key.toString());
            assertThat(manager.good("swarm", "ca")).isEqualTo(trust.root().strip());
            worker.join(manager, "worker");
            manager.good("service", "create", "--detach", "--mode", "global", "--name", "web", "app:1");
            Await.until("the worker runs a task", LIMIT, () -> running(worker).size() == 1);
            var id = worker.id();
            var containers = running(worker);

            worker.stop();
            end(worker, trust);
            worker.start();
            assertThat(worker.good("info")).contains("Swarm certificates have expired.", "swarm join --token");
            worker.join(manager, "worker");

            manager.awaitNodes("{{.Status}} {{.TLSStatus}}", "Ready Ready", "Ready Ready");
            assertThat(worker.id()).isEqualTo(id);
            assertThat(running(worker)).isEqualTo(containers);
        }
    }

    private static List<String> running(LocalDaemon daemon) {
        return daemon.engine().containers().stream()
                .filter(ContainerSummary::running)
                .map(ContainerSummary::name)
                .toList();
    }

    static void end(LocalDaemon daemon, Trust trust) throws Exception {
        var files = new CertificateFiles(daemon.data().resolve("certificates"));
        var subject = files.read().orElseThrow().certificate().subject();
        var request = SigningRequest.create();
        var ended = request.withCertificate(Authority.of(trust)
                .orElseThrow()
                .issue(
                        request.encoded(),
                        subject,
                        Trust.CERTIFICATE_LIFE_LEAST,
                        Instant.now().minus(Duration.ofMinutes(90))));
        files.write(NodeCredentials.of(ended, trust.root()));
    }

    @Test
    void anExternalAuthoritySignsForNodesThatJoinAndRenew() throws Exception {
        try (var authority = new SigningServer();
                var manager = daemon("m");
                var second = daemon("m2")) {
            var certificate = Files.writeString(root.resolve("root.pem"), authority.root());
            manager.init("--ca-cert", certificate.toString(), "--external-ca", "protocol=cfssl,url=" + authority.url());
            second.join(manager, "manager");
            awaitManagers(manager, "Leader", "Reachable");
            int signed = authority.signed();
            assertThat(signed).isGreaterThanOrEqualTo(2);
            // A key that was stored unencrypted is replaced, along with its certificate.
            manager.good("swarm", "update", "--autolock");
            Await.until("both managers have new certificates", LIMIT, () -> authority.signed() >= signed + 2);
            manager.awaitNodes("{{.Status}}", "Ready", "Ready");
        }
    }

    @Test
    void anExternalAuthoritySignsEvenIfTheClusterHasTheRootKey() throws Exception {
        try (var authority = new SigningServer();
                var manager = daemon("m");
                var worker = daemon("w")) {
            Path certificate = Files.writeString(root.resolve("root.pem"), authority.root());
            Path key = Files.writeString(root.resolve("root.key"), authority.rootKey());
            manager.init(
                    "--ca-cert",
                    certificate.toString(),
                    "--ca-key",
                    key.toString(),
                    "--external-ca",
                    "protocol=cfssl,url=" + authority.url());
            worker.join(manager, "worker");
            assertThat(authority.signed()).isGreaterThanOrEqualTo(2);
        }
    }

    @Test
    void aRotationThatIsRequestedOverTheNetworkReportsItsEndAndTheContextContinues() {
        try (var manager = daemon("m")) {
            manager.init();
            var file = root.resolve("ci.pem").toString();
            var host = "tcp://" + manager.address();
            var before = manager.good("swarm", "ca");
            tool("context", "create", "prod", "--host", host, "--role", "admin", "--certificate-from", manager.host());

            var rotated = tool("--context", "prod", "swarm", "ca", "--rotate");
            assertThat(rotated.out().strip())
                    .isEqualTo(manager.good("swarm", "ca"))
                    .isNotEqualTo(before);
            assertThat(tool("--context", "prod", "node", "ls", "-q").out().strip())
                    .isEqualTo(manager.id());

            manager.good("swarm", "client", "create", "ci", "--role", "admin", "-o", file);
            var byFile = tool("--host", host, "--certificate", file, "swarm", "ca", "--rotate");
            assertThat(byFile.out().strip()).isEqualTo(manager.good("swarm", "ca"));
            assertThat(byFile.err()).contains("the client certificate that this command used is no longer valid");
        }
    }

    /**
     * With few nodes the rotation may finish before the CLI's next request, when the old certificate is no longer
     * valid.
     */
    @Test
    void aContextContinuesAlsoWhenTheRotationIsOverAtOnce() {
        try (var manager = daemon("m")) {
            manager.init();
            var before = manager.good("swarm", "ca");
            tool(
                    "context",
                    "create",
                    "prod",
                    "--host",
                    "tcp://" + manager.address(),
                    "--role",
                    "admin",
                    "--certificate-from",
                    manager.host());
            var connections = new AtomicInteger();

            var rotated = CliRun.configured(
                    root.resolve("config"),
                    () -> {
                        if (connections.getAndIncrement() > 0) {
                            Await.until(
                                    "the rotation is over",
                                    LIMIT,
                                    () -> !manager.good("swarm", "ca").equals(before));
                        }
                    },
                    "--context",
                    "prod",
                    "swarm",
                    "ca",
                    "--rotate");

            assertThat(rotated.code()).as(rotated.all()).isZero();
            assertThat(rotated.out().strip()).isEqualTo(manager.good("swarm", "ca"));
            assertThat(tool("--context", "prod", "node", "ls", "-q").out().strip())
                    .isEqualTo(manager.id());
        }
    }

    private CliRun tool(String... arguments) {
        var run = CliRun.configured(root.resolve("config"), arguments);
        assertThat(run.code()).as(run.all()).isZero();
        return run;
    }
}
