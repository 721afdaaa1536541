package io.stackctl.node.control.request;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cluster.Change;
import io.stackctl.cluster.ClusterId;
import io.stackctl.cluster.ClusterSettings;
import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Node;
import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.Trust;
import io.stackctl.fixtures.NodeBuilder;
import io.stackctl.node.trust.Authority;
import io.stackctl.node.trust.SigningRequest;
import io.stackctl.node.trust.Subject;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class CertificatesTest {
    private static final ClusterId CLUSTER = new ClusterId("c1");
    private static final NodeId M2 = new NodeId("m2");

    private final ClusterState state;

    CertificatesTest() throws Exception {
        var now = Instant.now();
        var manager = NodeBuilder.node("m2", 0, now);
        var initial = ClusterSettings.INITIAL;
        var settings = new ClusterSettings(
                Optional.of(CLUSTER),
                initial.format(),
                initial.taskHistory(),
                initial.addressPools(),
                initial.poolPrefix(),
                initial.lastSubnet(),
                initial.nodeDownAfter(),
                initial.contentKey());
        state = ClusterState.EMPTY.with(List.of(
                new Change.PutSettings(settings),
                new Change.PutTrust(Authority.create(now).trust(Trust.CERTIFICATE_LIFE)),
                new Change.PutNode(manager.with(Node.Role.WORKER, now).with(Node.Role.MANAGER, now))));
    }

    private Subject issued(Optional<Integer> vote) throws Exception {
        var certificates = new Certificates(() -> state, _ -> vote, InstantSource.system(), Optional::empty);
        var request = SigningRequest.create();
        var chain = certificates.issue(M2, request.encoded()).getCertificates();
        return request.withCertificate(chain).subject();
    }

    /** With a certificate for the next incarnation, the node would delete a Raft log that is still needed. */
    @Test
    void aManagerIsCertifiedAsTheVoterThatItStillIs() throws Exception {
        var next = state.nodes().get(M2).orElseThrow().incarnation();
        assertThat(issued(Optional.of(next - 1))).isEqualTo(new Subject(M2, Node.Role.MANAGER, next - 1, CLUSTER));
        assertThat(issued(Optional.empty())).isEqualTo(new Subject(M2, Node.Role.MANAGER, next, CLUSTER));
    }
}
