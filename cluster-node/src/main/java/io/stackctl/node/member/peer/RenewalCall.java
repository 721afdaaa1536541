package io.stackctl.node.member.peer;

import com.google.protobuf.ByteString;
import io.grpc.StatusRuntimeException;
import io.stackctl.cluster.NodeId;
import io.stackctl.node.trust.CertificateKeeper;
import io.stackctl.node.trust.TrustException;
import io.stackctl.node.trust.TrustLimits;
import io.stackctl.node.wiring.ControlPlane;
import io.stackctl.wire.proto.RenewCertificateRequest;
import io.stackctl.wire.proto.RenewalsGrpc;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * Sends a certificate signing request to the manager that the node has its session with. A manager signs its own
 * request if its session is with itself or it has no session. Otherwise it prefers the remote manager, because after an
 * outage its own state may be outdated and might never catch up.
 */
public record RenewalCall(NodeId self, Optional<ControlPlane> control, KnownManagers managers)
        implements CertificateKeeper.Renewal {
    @Override
    public String renew(byte[] signingRequest) throws TrustException {
        var remote = managers.remoteChannel();
        if (control.isPresent() && remote.isEmpty()) {
            return control.get().issueCertificate(self, signingRequest);
        }
        try {
            return RenewalsGrpc.newBlockingStub(remote.orElseGet(managers::current))
                    .withDeadlineAfter(TrustLimits.CALL_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)
                    .renewCertificate(RenewCertificateRequest.newBuilder()
                            .setSigningRequest(ByteString.copyFrom(signingRequest))
                            .build())
                    .getCertificates();
        } catch (StatusRuntimeException failure) {
            var status = failure.getStatus();
            throw new TrustException(status.getCode() + ": " + status.getDescription(), failure);
        }
    }
}
