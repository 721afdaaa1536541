package io.stackctl.node.member.peer;

import io.stackctl.cluster.ClusterId;
import io.stackctl.cluster.Node;
import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.Trust;
import io.stackctl.fixtures.Await;
import io.stackctl.node.io.EventLoops;
import io.stackctl.node.member.identity.NodeIdentity;
import io.stackctl.node.trust.Authority;
import io.stackctl.node.trust.CertificateFiles;
import io.stackctl.node.trust.CertificateKeeper;
import io.stackctl.node.trust.NodeCertificate;
import io.stackctl.node.trust.NodeCredentials;
import io.stackctl.node.trust.PeerAddress;
import io.stackctl.node.trust.SigningRequest;
import io.stackctl.node.trust.Subject;
import io.stackctl.node.trust.TrustException;
import io.stackctl.wire.proto.MembershipUpdate;
import io.stackctl.wire.proto.NodeRoleMessage;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * A starting node may hear from the managers before its certificate keeper exists, and they send that message only
 * once.
 */
class NodeEndpointTest {
    private static final ClusterId CLUSTER = new ClusterId("c1");
    private static final NodeId NODE = new NodeId("n1");

    @TempDir
    private Path directory = Path.of("");

    private final Authority authority = Authority.create(Instant.now());
    private final String root = authority.trust(Trust.CERTIFICATE_LIFE).root();
    private final List<Subject> renewed = new CopyOnWriteArrayList<>();
    private final List<String> certified = new CopyOnWriteArrayList<>();

    private String issue(byte[] request, Subject subject) throws TrustException {
        return authority.issue(request, subject, Trust.CERTIFICATE_LIFE, Instant.now());
    }

    /** Creates the endpoint of a former manager that is about to learn its current role. */
    private NodeEndpoint endpoint(EventLoops loops, Subject now, MembershipUpdate output) throws TrustException {
        var request = SigningRequest.create();
        var before =
                request.withCertificate(issue(request.encoded(), new Subject(NODE, Node.Role.MANAGER, 1, CLUSTER)));
        var anywhere = new PeerAddress("127.0.0.1", 0);
        var certificate = new OwnCertificate(loops, Optional.of(NodeCredentials.of(before, root)));
        certificate.membershipReceived(output);
        return new NodeEndpoint(
                new NodeIdentity(CLUSTER, NODE, 1, anywhere, anywhere),
                loops,
                new CertificateFiles(directory),
                certificate,
                Optional.empty(),
                requested -> issue(requested, now),
                new CertificateKeeper.Listener() {
                    @Override
                    public void renewed(NodeCertificate certificate) {
                        renewed.add(certificate.subject());
                    }

                    @Override
                    public void rootAdopted(String digest) {
                        certified.add(digest);
                    }
                });
    }

    @ParameterizedTest
    @CsvSource({"WORKER, 1", "MANAGER, 2"})
    void whatBecameOfANodeWhileItWasUnreachableIsReceivedHoweverEarlyItIsReported(Node.Role role, int incarnation)
            throws Exception {
        var now = new Subject(NODE, role, incarnation, CLUSTER);
        try (var loops = EventLoops.start(1);
                var endpoint = endpoint(
                        loops,
                        now,
                        MembershipUpdate.newBuilder()
                                .setRole(NodeRoleMessage.valueOf("NODE_ROLE_" + role))
                                .setIncarnation(incarnation)
                                .build())) {
            endpoint.start();
            Await.until("the certificate matches the node's current role", () -> renewed.contains(now));
        }
    }

    /** Otherwise a root certificate rotation would wait for the node forever. */
    @Test
    void aNodeReportsItsRootWhenItWasQueriedBeforeItsListenerOpened() throws Exception {
        try (var loops = EventLoops.start(1);
                var endpoint = endpoint(
                        loops,
                        new Subject(NODE, Node.Role.MANAGER, 1, CLUSTER),
                        MembershipUpdate.newBuilder()
                                .setRole(NodeRoleMessage.NODE_ROLE_MANAGER)
                                .setIncarnation(1)
                                .setRoot(root)
                                .setIssuer(root)
                                .build())) {
            endpoint.start();
            Await.until("the node reports its root certificate", () -> !certified.isEmpty());
        }
    }
}
