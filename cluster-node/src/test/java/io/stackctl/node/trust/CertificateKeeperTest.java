package io.stackctl.node.trust;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cluster.ClusterId;
import io.stackctl.cluster.Node;
import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.Trust;
import io.stackctl.fixtures.Await;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CertificateKeeperTest {
    private static final ClusterId CLUSTER = new ClusterId("c1");
    private static final NodeId NODE = new NodeId("n1");

    @TempDir
    private Path directory = Path.of("");

    private final Authority authority = Authority.create(Instant.now());
    private final AtomicReference<Authority> issuer = new AtomicReference<>(authority);
    private final List<String> certified = new CopyOnWriteArrayList<>();
    private final AtomicReference<Node.Role> role = new AtomicReference<>(Node.Role.WORKER);

    private final AtomicInteger incarnation = new AtomicInteger(1);
    private final AtomicReference<Thread> renewalThread = new AtomicReference<>();

    private String issue(byte[] request, Instant at, Duration life) throws TrustException {
        return issuer.get().issue(request, new Subject(NODE, role.get(), incarnation.get(), CLUSTER), life, at);
    }

    private NodeCredentials issued(Instant at, Duration life) throws TrustException {
        var request = SigningRequest.create();
        return NodeCredentials.of(request.withCertificate(issue(request.encoded(), at, life)), authority.root());
    }

    private CertificateKeeper keeper(NodeCredentials credentials) {
        return new CertificateKeeper(
                credentials,
                new CertificateFiles(directory),
                request -> issue(request, Instant.now(), Trust.CERTIFICATE_LIFE),
                InstantSource.system(),
                new Random(1),
                new CertificateKeeper.Listener() {
                    @Override
                    public void renewed(NodeCertificate certificate) {
                        renewalThread.set(Thread.currentThread());
                    }

                    @Override
                    public void rootAdopted(String root) {
                        certified.add(root);
                    }
                });
    }

    /** A renewal checks for an adopted root after it has installed the certificate, then waits for the next renewal. */
    private void awaitEndOfRenewal() throws Exception {
        Await.until("the renewal thread is idle", () -> {
            var thread = renewalThread.get();
            return thread != null && thread.getState() == Thread.State.TIMED_WAITING;
        });
    }

    @Test
    void aNodeThatShallHaveAnotherRootRenewsAndReportsWhenItHasOneThatItTrusts() throws Exception {
        var credentials = issued(Instant.now(), Trust.CERTIFICATE_LIFE);
        var next = Authority.create(Instant.now());
        try (var keeper = keeper(credentials)) {
            keeper.start();
            keeper.setIssuer(authority.root());
            assertThat(certified).containsExactly(JoinToken.digestInHex(authority.root()));
            certified.clear();
            issuer.set(next);
            keeper.setIssuer(next.root());
            Await.until(
                    "the certificate chains to the new root",
                    () -> credentials.certificate().chainsTo(next.root()));
            awaitEndOfRenewal();
            assertThat(certified).isEmpty();
            keeper.setTrustedRoots(authority.root() + next.root());
            keeper.setIssuer(next.root());
            assertThat(certified).containsExactly(JoinToken.digestInHex(next.root()));
        }
    }

    @Test
    void aKeyThatMayHaveBeenSeenIsReplacedAtOnce() throws Exception {
        var credentials = issued(Instant.now(), Trust.CERTIFICATE_LIFE);
        var before = credentials.certificate();
        try (var keeper = keeper(credentials)) {
            keeper.start();
            keeper.renewNow();
            Await.until(
                    "the certificate is renewed",
                    () -> !credentials.certificate().equals(before));
        }
    }

    @Test
    void anOldCertificateIsRenewedAndKept() throws Exception {
        var credentials = issued(Instant.now().minus(Duration.ofDays(100)), Duration.ofDays(110));
        new CertificateFiles(directory).write(credentials);
        var old = credentials.certificate();
        try (var keeper = keeper(credentials)) {
            keeper.start();
            Await.until(
                    "the certificate is renewed",
                    () -> !credentials.certificate().equals(old));
            assertThat(new CertificateFiles(directory).read().orElseThrow().certificate())
                    .isEqualTo(credentials.certificate());
            assertThat(credentials.certificate().key()).isNotEqualTo(old.key());
        }
    }

    @Test
    void aNodeThatIsWantedInAnotherRoleIsRenewedAtOnce() throws Exception {
        var credentials = issued(Instant.now(), Trust.CERTIFICATE_LIFE);
        try (var keeper = keeper(credentials)) {
            keeper.start();
            keeper.setDesiredRole(new CertificateKeeper.DesiredRole(Node.Role.WORKER, 1));
            role.set(Node.Role.MANAGER);
            incarnation.set(2);
            keeper.setDesiredRole(new CertificateKeeper.DesiredRole(Node.Role.MANAGER, 2));
            Await.until(
                    "the node has a manager certificate",
                    () -> credentials.certificate().role() == Node.Role.MANAGER);
        }
    }

    /** The node missed both its demotion and its promotion, so the managers are waiting for a new voter. */
    @Test
    void aManagerThatIsWantedInAnotherIncarnationIsRenewedAtOnce() throws Exception {
        role.set(Node.Role.MANAGER);
        var credentials = issued(Instant.now(), Trust.CERTIFICATE_LIFE);
        try (var keeper = keeper(credentials)) {
            keeper.start();
            keeper.setDesiredRole(new CertificateKeeper.DesiredRole(Node.Role.MANAGER, 0));
            incarnation.set(2);
            keeper.setDesiredRole(new CertificateKeeper.DesiredRole(Node.Role.MANAGER, 2));
            Await.until(
                    "the certificate has the next incarnation",
                    () -> credentials.certificate().subject().incarnation() == 2);
        }
    }

    @Test
    void newRootsAreTrustedAndKeptAndNonsenseIsNot() throws Exception {
        var credentials = issued(Instant.now(), Trust.CERTIFICATE_LIFE);
        new CertificateFiles(directory).write(credentials);
        var next = Authority.create(Instant.now());
        try (var keeper = keeper(credentials)) {
            keeper.setTrustedRoots("nonsense");
            assertThat(credentials.roots()).isEqualTo(authority.root());
            keeper.setTrustedRoots(next.root());
            assertThat(credentials.roots()).isEqualTo(next.root());
            assertThat(new CertificateFiles(directory).read().orElseThrow().roots())
                    .isEqualTo(next.root());
        }
    }
}
