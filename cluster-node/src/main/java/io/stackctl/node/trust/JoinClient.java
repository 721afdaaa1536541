package io.stackctl.node.trust;

import com.google.protobuf.ByteString;
import io.grpc.ManagedChannel;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.netty.channel.unix.Errors;
import io.netty.handler.ssl.SslHandshakeTimeoutException;
import io.stackctl.node.io.ConnectionErrors;
import io.stackctl.node.io.EventLoops;
import io.stackctl.wire.ProblemTrailer;
import io.stackctl.wire.proto.CertificateAuthorityGrpc;
import io.stackctl.wire.proto.GetRootCertificateRequest;
import io.stackctl.wire.proto.IssueCertificateRequest;
import io.stackctl.wire.proto.IssuedCertificate;
import io.stackctl.wire.proto.NodeAvailabilityMessage;
import io.stackctl.wire.proto.ProblemKind;
import io.stackctl.wire.retry.Deadline;
import java.net.SocketException;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/**
 * The client side of the join protocol: fetches the root certificate from a manager, verifies it against the token's
 * digest, and requests a certificate. The private key never leaves the host, and the token is sent only after the root
 * is verified.
 */
public final class JoinClient {
    private final EventLoops loops;
    private final InstantSource clock;

    public JoinClient(EventLoops loops, InstantSource clock) {
        this.loops = loops;
        this.clock = clock;
    }

    /**
     * A request to join.
     *
     * @param address the advertise address; without a host, the manager uses the connection's source address
     * @param expiredCertificate the expired certificate of a node that rejoins with its old identity
     * @param dataPathAddress the address for overlay traffic; empty for the advertised one
     * @param accepted the tokens of the hazards that the operator accepts
     */
    public record JoinParameters(
            String requestId,
            JoinToken token,
            NodeAvailabilityMessage availability,
            String hostname,
            String address,
            Optional<NodeCertificate> expiredCertificate,
            String dataPathAddress,
            List<String> accepted) {}

    /**
     * The result of joining.
     *
     * @param managers the managers' addresses
     * @param warning a warning about clock skew between this host and the manager, if it is significant
     */
    public record JoinOutcome(NodeCredentials credentials, List<PeerAddress> managers, Optional<String> warning) {}

    /**
     * Joins through any manager that responds. Retries for a while if the manager is busy, or if there is no leader,
     * which happens briefly after another manager joins.
     *
     * @throws TrustException if no manager responds or the request is rejected
     */
    public JoinOutcome join(JoinParameters parameters, List<PeerAddress> managers) throws TrustException {
        var deadline = Deadline.after(TrustLimits.JOIN_TIMEOUT);
        int resets = 0;
        while (true) {
            switch (tryManagers(parameters, managers)) {
                case JoinResponse.Done(var outcome) -> {
                    return outcome;
                }
                case JoinResponse.Redirect(var leader) ->
                    throw new TrustException("too many redirects between managers, the last to " + leader);
                case JoinResponse.Unreachable(var error) -> throw error;
                case JoinResponse.RetryLater(var error) -> {
                    resets += error.getCause() instanceof StatusRuntimeException failure && wasReset(failure) ? 1 : 0;
                    if (deadline.hasExpired() || resets == TrustLimits.MAX_JOIN_RESETS) {
                        throw error;
                    }
                    pause(error);
                }
            }
        }
    }

    private static void pause(TrustException error) throws TrustException {
        try {
            TimeUnit.NANOSECONDS.sleep(TrustLimits.JOIN_RETRY_DELAY.toNanos());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw error;
        }
    }

    /**
     * Tries each manager and follows redirects to the leader. A temporary failure at one manager does not skip the
     * others.
     */
    private JoinResponse tryManagers(JoinParameters parameters, List<PeerAddress> managers) throws TrustException {
        var next = managers.getFirst();
        int nextIndex = 1;
        boolean redirected = false;
        JoinResponse last = new JoinResponse.Unreachable(new TrustException("no manager address was specified"));
        Optional<JoinResponse> retryable = Optional.empty();
        for (int attempt = 0; attempt < TrustLimits.MAX_REDIRECTS + managers.size(); attempt++) {
            last = attempt(parameters, next);
            switch (last) {
                case JoinResponse.Done _ -> {
                    return last;
                }
                case JoinResponse.Redirect(var leader) -> {
                    next = leader;
                    redirected = true;
                    continue;
                }
                case JoinResponse.RetryLater _ -> retryable = Optional.of(last);
                case JoinResponse.Unreachable(var error) -> {
                    // If a redirect led to an unreachable leader, retry later: a new leader will soon be elected.
                    retryable = redirected ? Optional.of(new JoinResponse.RetryLater(error)) : retryable;
                }
            }
            if (nextIndex >= managers.size()) {
                break;
            }
            next = managers.get(nextIndex++);
        }
        return retryable.orElse(last);
    }

    private sealed interface JoinResponse {
        record Done(JoinOutcome outcome) implements JoinResponse {}

        record Redirect(PeerAddress leader) implements JoinResponse {}

        record Unreachable(TrustException error) implements JoinResponse {}

        /** The manager is busy, or an election is in progress, as happens briefly after another manager joins. */
        record RetryLater(TrustException error) implements JoinResponse {}
    }

    private JoinResponse attempt(JoinParameters parameters, PeerAddress manager) throws TrustException {
        Root root;
        try {
            root = root(manager);
        } catch (StatusRuntimeException failure) {
            var error = unreachable(manager, failure);
            return wasReset(failure) || timedOut(failure)
                    ? new JoinResponse.RetryLater(error)
                    : new JoinResponse.Unreachable(error);
        }
        parameters.token().checkRoot(root.pem);
        if (root.skew.breaksTrust()) {
            throw new TrustException(root.skew.message()
                    + ": certificates would be invalid on one of the hosts; synchronize their clocks");
        }
        var request = SigningRequest.create();
        try {
            var issued = issue(parameters, manager, root, request);
            var credentials = NodeCredentials.of(request.withCertificate(issued.getCertificates()), issued.getRoot());
            return new JoinResponse.Done(
                    new JoinOutcome(credentials, addresses(issued.getManagersList()), root.skew.warning()));
        } catch (StatusRuntimeException failure) {
            var leader = leader(failure);
            if (leader.isPresent()) {
                return new JoinResponse.Redirect(leader.get());
            }
            return switch (failure.getStatus().getCode()) {
                case UNAVAILABLE, ABORTED, DEADLINE_EXCEEDED ->
                    new JoinResponse.RetryLater(new TrustException(describe(failure.getStatus()), failure));
                default -> throw new TrustException(describe(failure.getStatus()), failure);
            };
        }
    }

    /**
     * Returns whether the connection was reset. That is worth a retry, because a busy manager resets the connections
     * that have waited too long in its {@link HandshakeQueue}.
     */
    private static boolean wasReset(StatusRuntimeException failure) {
        var cause = failure.getStatus().getCause();
        return (cause instanceof Errors.NativeIoException error
                        && error.expectedErr() == Errors.ERRNO_ECONNRESET_NEGATIVE)
                || (cause instanceof SocketException && "Connection reset".equals(cause.getMessage()));
    }

    /**
     * Returns whether the call or its TLS handshake timed out. The manager is then reachable but slow: had it not
     * accepted the connection, the shorter {@link TrustLimits#DIAL_TIMEOUT} would have expired first.
     */
    private static boolean timedOut(StatusRuntimeException failure) {
        return failure.getStatus().getCode() == Status.Code.DEADLINE_EXCEEDED
                || failure.getStatus().getCause() instanceof SslHandshakeTimeoutException;
    }

    private record Root(String pem, ClockSkew skew) {}

    private Root root(PeerAddress manager) {
        var requestedAt = clock.instant();
        var reply = call(
                manager,
                NodeCredentials.anonymousClientContext(new TrustAnyCertificate()),
                stub -> stub.getRootCertificate(GetRootCertificateRequest.getDefaultInstance()));
        var remoteTime = Instant.EPOCH.plusNanos(reply.getNow());
        return new Root(reply.getRoot(), ClockSkew.between(requestedAt, remoteTime, clock.instant()));
    }

    private IssuedCertificate issue(JoinParameters parameters, PeerAddress manager, Root root, SigningRequest request)
            throws TrustException {
        var context = NodeCredentials.anonymousClientContext(ClusterRoots.validatorFor(root.pem));
        var message = IssueCertificateRequest.newBuilder()
                .setRequestId(parameters.requestId)
                .setToken(parameters.token.text())
                .setSigningRequest(ByteString.copyFrom(request.encoded()))
                .setAvailability(parameters.availability)
                .setHostname(parameters.hostname)
                .setAddress(parameters.address)
                .setDataPathAddress(parameters.dataPathAddress)
                .addAllAccept(parameters.accepted)
                .setHeapBytes(Runtime.getRuntime().maxMemory());
        parameters
                .expiredCertificate
                .map(expiredCertificate -> Readmission.of(expiredCertificate, request.encoded()))
                .ifPresent(readmission -> message.setEnded(readmission.chain())
                        .setProof(ByteString.copyFrom(readmission.proof().toArray())));
        return call(manager, context, stub -> stub.issueCertificate(message.build()));
    }

    private <R> R call(
            PeerAddress manager,
            io.netty.handler.ssl.SslContext context,
            Function<CertificateAuthorityGrpc.CertificateAuthorityBlockingStub, R> request) {
        ManagedChannel channel = Dialer.open(manager, Subject.MANAGER, loops, context);
        try {
            return request.apply(CertificateAuthorityGrpc.newBlockingStub((io.grpc.Channel) channel)
                    .withDeadlineAfter(TrustLimits.CALL_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS));
        } finally {
            channel.shutdownNow();
        }
    }

    static List<PeerAddress> addresses(List<String> texts) {
        return texts.stream()
                .map(PeerAddress::parse)
                .flatMap(Optional::stream)
                .filter(address -> !address.host().isEmpty())
                .toList();
    }

    private static Optional<PeerAddress> leader(StatusRuntimeException failure) {
        return Optional.ofNullable(failure.getTrailers())
                .flatMap(trailers -> Optional.ofNullable(trailers.get(ProblemTrailer.KEY)))
                .filter(problem -> problem.getKind() == ProblemKind.PROBLEM_KIND_NOT_THE_LEADER)
                .flatMap(problem -> problem.getDetailsList().stream().findFirst())
                .flatMap(PeerAddress::parse);
    }

    private static TrustException unreachable(PeerAddress manager, StatusRuntimeException failure) {
        return new TrustException("cannot reach manager " + manager + ": " + describe(failure.getStatus()), failure);
    }

    private static String describe(Status status) {
        var description = status.getDescription();
        var cause = status.getCause();
        return (description == null ? status.getCode().toString() : description)
                + (cause == null || cause.getMessage() == null ? "" : ": " + ConnectionErrors.describe(cause));
    }
}
