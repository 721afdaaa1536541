package io.stackctl.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cluster.Node;
import io.stackctl.cluster.Trust;
import io.stackctl.fixtures.Await;
import io.stackctl.fixtures.PrintedCommand;
import io.stackctl.node.member.DataFiles;
import io.stackctl.node.trust.Authority;
import io.stackctl.node.trust.CertificateFiles;
import io.stackctl.node.trust.CertificateKeeper;
import io.stackctl.node.trust.NodeCredentials;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Follows the advice about lost, removed and locked nodes. Some tests wait for elections and heartbeat timeouts. */
@Tag("cluster")
class NodeRemediesTest {
    private static final String DOCTOR = "doctor -o table";

    private RemedyHost a;
    private RemedyHost b;
    private RemedyHost c;

    @BeforeEach
    void start(@TempDir Path root) throws IOException {
        a = new RemedyHost(root, "a");
        b = new RemedyHost(root, "b");
        c = new RemedyHost(root, "c");
    }

    @AfterEach
    void stop() {
        Stream.of(c, b, a).filter(Objects::nonNull).forEach(RemedyHost::close);
    }

    private void rejoin(RemedyHost node, String message) {
        node.follow(message, "swarm join", "--token " + token("worker"), node.addresses(), a.daemon.address());
        a.awaitReady(node);
    }

    private String token(String role) {
        return a.good("swarm join-token -q " + role);
    }

    private void addManager(RemedyHost node, String message) {
        assertThat(node.follow(a.follow(message, "swarm join-token manager"), "swarm join", node.addresses()))
                .contains("as a manager");
        a.await("node ls --format {{.ID}}={{.ManagerStatus}}", node.daemon.id() + "=Reachable");
        a.awaitReady(node);
    }

    @Test
    void aClusterIsFormedAndShrunkByFollowingItsMessages() {
        String created = a.follow(a.refused("node ls"), "swarm init", a.addresses());
        String alone = a.await(DOCTOR, "only one manager");
        addManager(b, created);
        addManager(c, alone);
        assertThat(a.output(DOCTOR)).contains("3 of 3 managers are reachable");

        c.follow(c.refused("swarm leave"), "node demote");
        c.await("info", "Is Manager: false");
        assertThat(a.consult(c.await(DOCTOR, "is a worker"), "doctor")).contains("2 of 2 managers");
        c.unblock("swarm init " + c.addresses(), "swarm leave");

        a.follow(a.refused("node rm b"), "node demote");
        b.await("info", "Is Manager: false");
        a.follow(a.refused("node rm b"), "node rm --force");
        rejoin(b, b.await("info", "was removed"));
    }

    @Test
    void aLiveWorkerIsDrainedAndRemoved() throws IOException {
        a.follow(a.await(DOCTOR, "not part of a swarm"), "swarm init", a.addresses());
        rejoin(b, b.refused("node ls"));
        a.good(a.deployment("shop", "services: {web: *app, db: *app}"));
        String refusal = a.refused("node rm b");

        a.follow(refusal, "node update");
        b.follow(refusal, "swarm leave");

        a.daemon.awaitNodes("{{.Status}}", "Down", "Ready");
        a.good("node rm b");
        assertThat(a.daemon.engine().running()).hasSize(2);
    }

    @Test
    void aDeadManagerIsRemovedAndRejoinsWhenItReturns() {
        a.init();
        b.join(a, "manager");
        c.join(a, "manager");
        a.daemon.awaitNodes("{{.ManagerStatus}}", "Leader", "Reachable", "Reachable");
        c.daemon.stop();
        // The leader gives a daemon that was stopped a minute to restart.
        Await.until(
                "the node is down",
                Duration.ofMinutes(3),
                () -> a.output("node ls").contains("Down"));
        String finding = a.await(DOCTOR, "node demote");

        a.follow(a.refused("cluster recover"), "node demote", "c");
        a.follow(finding, "node demote");
        a.follow(finding, "node rm");
        a.daemon.awaitNodes("{{.Status}}", "Ready", "Ready");

        c.daemon.start();
        String removed = c.await("info", "still has its Raft log");
        c.follow(removed, "swarm leave");
        rejoin(c, removed);
    }

    @Test
    void aLostQuorumIsRecoveredAndTheLostManagerRejoins() {
        a.init();
        b.join(a, "manager");
        a.daemon.awaitNodes("{{.ManagerStatus}}", "Leader", "Reachable");
        a.good("network create kept");
        b.daemon.stop();

        String help = a.follow(a.await(DOCTOR, "cluster recover --help"), "cluster recover --help");
        String recovered = a.follow(help.substring(help.indexOf("Examples:")), "cluster recover");
        a.good("network rm kept");

        b.daemon.start();
        b.follow(recovered, "swarm leave");
        addManager(b, recovered);
    }

    @Test
    void aBackupFileNamesTheCommandThatRestoresIt() throws IOException {
        a.init();
        a.good("network create kept");
        String passphrase = "--passphrase-file " + a.write("passphrase", "correct horse battery staple");
        String file = a.path("cluster.backup");
        String printed = a.good("cluster backup -o " + file + " " + passphrase);
        String header =
                Files.readString(Path.of(file), StandardCharsets.ISO_8859_1).replaceFirst("FILE", file);

        String restored = "";
        for (String advice : List.of(printed, header)) {
            a.good("swarm leave --force");
            restored = a.follow(advice, "cluster restore", "--advertise-addr ADDRESS -> " + a.addresses(), passphrase);
            assertThat(a.good("network ls")).contains("kept");
        }
        b.follow(restored, "swarm join", b.addresses());
        a.awaitReady(b);
    }

    @Test
    void aLockedManagerIsUnlocked() throws IOException {
        a.init("--autolock");
        String keyFile = "--key-file " + a.write("key", a.good("swarm unlock-key -q"));

        for (String command : List.of("node ls", DOCTOR)) {
            a.daemon.stop();
            a.daemon.start();
            a.follow(a.refused(command), "swarm unlock", keyFile);
            a.awaitReady(a);
        }
    }

    @Test
    void anIncompleteDepartureIsFinished() {
        a.init();
        b.join(a, "worker");
        b.daemon.engine().silent(true);

        b.follow(b.refused("swarm leave"), "swarm leave", "--force");

        assertThat(b.good("info")).contains("Swarm: inactive").doesNotContain("incomplete");
    }

    @Test
    void aSuspendedOriginalResumesAndASuspendedCloneLeaves() throws IOException {
        a.init();
        b.join(a, "worker");
        String id = b.daemon.id();

        b.follow(suspend(), "swarm update", "ADDRESS -> " + b.daemon.address());
        assertThat(b.good("info")).contains("Swarm: active", id);

        b.follow(suspend(), "swarm leave");
        b.join(a, "worker");
        assertThat(b.daemon.id()).isNotEqualTo(id);
    }

    /** Returns what doctor recommends. {@link HostNetworkTest} has a real clone. */
    private String suspend() throws IOException {
        b.daemon.stop();
        Files.writeString(DataFiles.suspension(b.daemon.data()), "another host is connected with the same identity");
        b.daemon.start();
        String finding = b.await(DOCTOR, "is suspended");
        assertThat(PrintedCommand.allIn(finding)).doesNotContain(new PrintedCommand(List.of("swarm", "leave")));
        return finding;
    }

    @Test
    void aWorkerWithAnExpiredCertificateRejoins() throws Exception {
        Trust trust = initWithKnownRoot();
        b.join(a, "worker");
        String id = b.daemon.id();

        for (String command : List.of("info", DOCTOR)) {
            expire(b, trust);
            String advice = b.await(command, command.equals(DOCTOR) ? "expired at" : "have expired");
            String token = command.equals(DOCTOR) ? a.follow(advice, "swarm join-token", "-q") : token("worker");
            b.follow(advice, "swarm join", "TOKEN MANAGER:2377 -> " + token + " " + a.daemon.address());
            assertThat(b.good("info")).contains(id).doesNotContain("expired");
        }

        String join = "swarm join --token " + token("worker") + " " + b.addresses() + " " + a.daemon.address();
        expire(b, trust);
        a.good("node rm --force b");
        b.unblock(join, "swarm leave");

        a.awaitReady(b);
        expire(b, trust);
        a.good("node promote b");
        addManager(b, b.refused(join));
    }

    @Test
    void aLockedManagerWithAnExpiredCertificateRenewsItOnceUnlocked() throws Exception {
        Trust trust = initWithKnownRoot();
        var files = new CertificateFiles(a.daemon.data().resolve("certificates"));
        NodeCredentials unsealed = files.read().orElseThrow();
        a.good("swarm update --autolock");
        String keyFile = "--key-file " + a.write("key", a.good("swarm unlock-key -q"));
        Await.until(
                "the keys are locked",
                () -> Files.readString(a.daemon.data().resolve("raft/key")).contains("locked yes"));
        a.daemon.stop();
        files.write(unsealed);
        expire(a, trust);

        a.follow(a.await(DOCTOR, "expired at"), "swarm unlock", keyFile);

        a.await(DOCTOR, "valid until");
        b.join(a, "worker");
    }

    @Test
    void theLastManagerRecoversWithAnExpiredCertificate() throws Exception {
        Trust trust = initWithKnownRoot();
        b.join(a, "manager");
        a.daemon.awaitNodes("{{.ManagerStatus}}", "Leader", "Reachable");
        b.daemon.stop();
        expire(a, trust);

        a.follow(CertificateKeeper.expiredMessage(Node.Role.MANAGER), "cluster recover");

        a.await(DOCTOR, "valid until");
        c.join(a, "worker");
        b.daemon.start();
    }

    private Trust initWithKnownRoot() throws IOException {
        Trust trust = Authority.create(Instant.now()).trust(Trust.CERTIFICATE_LIFE);
        String key = Base64.getMimeEncoder(64, new byte[] {'\n'})
                .encodeToString(trust.rootKey().orElseThrow().toArray());
        a.init(
                "--ca-cert",
                a.write("root.pem", trust.root()),
                "--ca-key",
                a.write("root.key", "-----BEGIN PRIVATE KEY-----\n" + key + "\n-----END PRIVATE KEY-----\n"));
        return trust;
    }

    private static void expire(RemedyHost node, Trust trust) throws Exception {
        node.daemon.stop();
        MembershipTest.end(node.daemon, trust);
        node.daemon.start();
    }

    @Test
    void aDockerClientIsSentToStackctlAndADeadWorkerIsRemoved() throws IOException {
        a.follow(dockerRefusal(a, "/swarm/init"), "swarm init", a.addresses());
        rejoin(b, dockerRefusal(b, "/swarm/join"));
        b.good("swarm leave");

        a.follow(a.await(DOCTOR, "node rm"), "node rm");

        a.daemon.awaitNodes("{{.Status}}", "Ready");
    }

    private static String dockerRefusal(RemedyHost node, String path) throws IOException {
        var socket = new ApiSocket(Path.of(node.path("run/docker.sock")));
        return socket.post(path, ApiSocket.JSON.createObjectNode())
                .body()
                .path("message")
                .asString();
    }

    @Test
    void aFormerManagerBringsItsDataToAClusterRestoredFromAFile() throws IOException {
        a.init();
        b.join(a, "manager");
        a.daemon.awaitNodes("{{.ManagerStatus}}", "Leader", "Reachable");
        b.volumes.write("shop_data", "kept");
        a.good(a.deployment("shop", "services: {db: {<<: *app, volumes: [data:/data]}}\nvolumes: {data: {}}"));
        String backup = a.path("cluster.backup") + " --passphrase-file "
                + a.write("passphrase", "correct horse battery staple");
        a.good("cluster backup -o " + backup);
        b.good("swarm leave --force");
        a.good("swarm leave --force");

        String restored = a.good("cluster restore " + backup + " " + a.addresses());
        b.follow(restored, "swarm join", b.addresses());
        a.awaitReady(b);
        a.await(String.join(" ", PrintedCommand.in(restored, "doctor")), "shop_data");
        a.follow(restored, "volume move", "NODE -> b");
        assertThat(b.dataOf("shop_db")).isEqualTo("kept");
    }
}
