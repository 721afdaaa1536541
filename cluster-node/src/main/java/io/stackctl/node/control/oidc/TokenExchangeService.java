package io.stackctl.node.control.oidc;

import io.grpc.Context;
import io.grpc.Status;
import io.grpc.StatusException;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.StreamObserver;
import io.stackctl.cluster.ClientId;
import io.stackctl.cluster.Federation;
import io.stackctl.cluster.RequestId;
import io.stackctl.cluster.Trust;
import io.stackctl.cluster.TrustRule;
import io.stackctl.node.control.leader.ElectedLeader;
import io.stackctl.node.control.loop.ControlLoop;
import io.stackctl.node.control.loop.Publisher;
import io.stackctl.node.control.request.Certificates;
import io.stackctl.node.control.request.DerivedId;
import io.stackctl.node.control.rpc.Replies;
import io.stackctl.node.trust.Caller;
import io.stackctl.node.trust.JoinToken;
import io.stackctl.node.trust.Principal;
import io.stackctl.text.Sha256;
import io.stackctl.wire.TrustCodec;
import io.stackctl.wire.proto.ExchangeTokenRequest;
import io.stackctl.wire.proto.IssueClientCertificateReply;
import io.stackctl.wire.proto.TokenExchangeGrpc;
import java.nio.charset.StandardCharsets;
import java.time.InstantSource;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The gRPC endpoint that exchanges a job's token for a certificate. Its callers are anonymous. */
public final class TokenExchangeService extends TokenExchangeGrpc.TokenExchangeImplBase {
    private static final Logger LOG = LoggerFactory.getLogger(TokenExchangeService.class);
    private static final int DIGEST_BYTES = 16;

    private final Publisher publisher;
    private final ControlLoop loop;
    private final ElectedLeader leader;
    private final Certificates certificates;
    private final InstantSource clock;

    private final Semaphore permits = new Semaphore(OidcLimits.MAX_CONCURRENT_EXCHANGES);
    private Optional<TokenVerifier> verifier = Optional.empty();

    public TokenExchangeService(
            Publisher publisher,
            ControlLoop loop,
            ElectedLeader leader,
            Certificates certificates,
            InstantSource clock) {
        this.publisher = publisher;
        this.loop = loop;
        this.leader = leader;
        this.certificates = certificates;
        this.clock = clock;
    }

    @Override
    public void exchangeToken(ExchangeTokenRequest request, StreamObserver<IssueClientCertificateReply> observer) {
        Replies.respond(observer, () -> {
            if (!permits.tryAcquire()) {
                throw Status.UNAVAILABLE
                        .withDescription("too many token exchanges are in progress; try again")
                        .asException();
            }
            try {
                return loop.isLeader() ? exchange(request) : forward(request);
            } finally {
                permits.release();
            }
        });
    }

    /**
     * Forwards the request to the leader. Does not use the forwarding interceptor, which trusts headers that an
     * anonymous caller could set.
     */
    private IssueClientCertificateReply forward(ExchangeTokenRequest request)
            throws StatusException, InterruptedException {
        if (request.getForwarded()) {
            throw Replies.noLeader();
        }
        var channel = leader.await().orElseThrow(Replies::noLeader);
        try {
            return TokenExchangeGrpc.newBlockingStub(channel)
                    .withDeadlineAfter(OidcLimits.FORWARD_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)
                    .exchangeToken(request.toBuilder().setForwarded(true).build());
        } catch (StatusRuntimeException failure) {
            throw failure.getStatus().asException();
        }
    }

    private IssueClientCertificateReply exchange(ExchangeTokenRequest request)
            throws StatusException, InterruptedException {
        var state = publisher.state();
        var trust = Certificates.trust(state);
        var token = verify(request.getToken(), trust);
        TrustRule rule;
        try {
            rule = token.rule(trust.federation().rules(), request.getRule());
        } catch (TokenException unmatched) {
            LOG.warn("refused an OIDC token from {}: {}", token.claims().getIssuer(), unmatched.getMessage());
            throw denied(unmatched);
        }
        var signingRequest = request.getSigningRequest().toByteArray();
        // The control loop treats a repeated request ID as a successful retry and skips its checks, so the ID must
        // depend on the signing request and the rule, and the caller must not choose it.
        var id = "oidc-"
                + digest(token.id() + "\n" + rule.name() + "\n" + HexFormat.of().formatHex(signingRequest));
        var issued = certificates.issueClient(
                trust, new ClientId(DerivedId.of(state, id)), token.certificateName(rule), signingRequest, rule.life());
        var client = issued.client().withGrant(rule.grant());
        var used = new Federation.Exchange(
                digest(token.id()),
                rule.name(),
                client.id(),
                Collections.max(List.of(token.usableUntil(), client.expires())));
        var exchange = new FederationRequests.Exchange(new RequestId(id), rule, token.usableUntil(), used, client);
        // Name the anonymous caller, because the audit log omits requests whose caller has no name.
        var context = Principal.withName(Context.current(), "oidc:" + client.name());
        var previous = context.attach();
        try {
            Replies.await(loop.submit(exchange));
        } finally {
            context.detach(previous);
        }
        return IssueClientCertificateReply.newBuilder()
                .setCertificates(issued.chain())
                .setRoots(issued.roots())
                .setClusterId(issued.cluster().value())
                .setClient(TrustCodec.toMessage(client))
                .build();
    }

    private JobToken verify(String token, Trust trust) throws StatusException {
        var issuers = trust.federation().rules().stream().map(TrustRule::issuer).toList();
        var audiences = Stream.of(trust.root(), trust.issuingRoot())
                .map(JoinToken::digestInHex)
                .map(TrustRule::audience)
                .toList();
        try {
            return verifier().verify(token, issuers, audiences, clock.instant());
        } catch (TokenException rejected) {
            LOG.info("refused an OIDC token from {}: {}", Caller.host(Caller.current()), rejected.getMessage());
            throw denied(rejected);
        } catch (IssuerException unreachable) {
            if (unreachable.throttled()) {
                throw Status.UNAVAILABLE
                        .withDescription(
                                "the leader has no signing key for the token, and fetching the issuer's keys is rate-limited; try again, or check the leader's log")
                        .asException();
            }
            LOG.warn("cannot fetch the signing keys of an OIDC issuer: {}", unreachable.getMessage());
            throw Status.FAILED_PRECONDITION
                    .withDescription(
                            "the leader cannot fetch the signing keys of the token's issuer; its log has the cause")
                    .asException();
        }
    }

    /** Created on first use, so that a cluster without CI jobs never loads the JWT library. */
    private synchronized TokenVerifier verifier() {
        verifier = verifier.or(() -> Optional.of(new TokenVerifier()));
        return verifier.orElseThrow();
    }

    private static StatusException denied(TokenException failure) {
        return Status.PERMISSION_DENIED
                .withDescription("Permission denied: " + failure.getMessage())
                .asException();
    }

    private static String digest(String text) {
        return HexFormat.of().formatHex(Sha256.of(text.getBytes(StandardCharsets.UTF_8)), 0, DIGEST_BYTES);
    }
}
