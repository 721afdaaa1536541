package io.stackctl.node;

import io.stackctl.cluster.Trust;
import io.stackctl.node.trust.Authority;
import io.stackctl.node.trust.JoinClient;
import io.stackctl.node.trust.JoinToken;
import io.stackctl.node.trust.NodeCertificate;
import io.stackctl.node.trust.PeerAddress;
import io.stackctl.node.trust.SigningRequest;
import io.stackctl.node.trust.TrustException;
import io.stackctl.wire.proto.NodeAvailabilityMessage;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** Creates the expired certificate of a node that was down for too long, and rejoins with it. */
final class ExpiredCertificate {
    private ExpiredCertificate() {}

    static NodeCertificate like(NodeCertificate valid, Trust trust) throws TrustException {
        var request = SigningRequest.create();
        var then = Instant.now().minus(Duration.ofMinutes(90));
        return request.withCertificate(Authority.of(trust)
                .orElseThrow()
                .issue(request.encoded(), valid.subject(), Trust.CERTIFICATE_LIFE_LEAST, then));
    }

    static NodeCertificate joinAgain(JoinClient joining, PeerAddress manager, JoinToken token, NodeCertificate ended)
            throws TrustException {
        var request = new JoinClient.JoinParameters(
                "request-" + System.nanoTime(),
                token,
                NodeAvailabilityMessage.NODE_AVAILABILITY_UNSPECIFIED,
                "host-b",
                "",
                Optional.of(ended),
                "",
                List.of());
        return joining.join(request, List.of(manager)).credentials().certificate();
    }
}
