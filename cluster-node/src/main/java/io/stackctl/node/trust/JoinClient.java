package io.stackctl.node.trust;

import com.google.protobuf.ByteString;
import io.grpc.ManagedChannel;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.netty.channel.unix.Errors;
import io.stackctl.node.io.EventLoops;
import io.stackctl.wire.ProblemTrailer;
import io.stackctl.wire.proto.CertificateAuthorityGrpc;
import io.stackctl.wire.proto.GetRootCertificateRequest;
import io.stackctl.wire.proto.IssueCertificateRequest;
import io.stackctl.wire.proto.IssuedCertificate;
import io.stackctl.wire.proto.NodeAvailabilityMessage;
import io.stackctl.wire.proto.ProblemKind;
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
     * @param ended the expired certificate of a node that rejoins with its old identity
     */
    public record JoinParameters(
            String requestId,
            JoinToken token,
            NodeAvailabilityMessage availability,
            String hostname,
            String address,
            Optional<NodeCertificate> ended) {
        /** Creates the request of a host that is not a node yet. */
        public JoinParameters(
                String requestId,
                JoinToken token,
                NodeAvailabilityMessage availability,
                String hostname,
                String address) {
            this(requestId, token, availability, hostname, address, Optional.empty());
        }
    }

    /**
     * The result of joining.
     *
     * @param managers the managers' addresses
     * @param warning reports clock skew
     */
    public record Joined(NodeCredentials credentials, List<PeerAddress> managers, Optional<String> warning) {}

    /**
     * Joins through any manager that responds. Retries for a while if the manager is busy, or if there is no leader,
     * which happens briefly after another manager joins.
     *
     * @throws TrustException if no manager responds or the request is rejected
     */
    public Joined join(JoinParameters parameters, List<PeerAddress> managers) throws TrustException {
        long end = System.nanoTime() + TrustLimits.JOIN_WAIT.toNanos();
        int resets = 0;
        while (true) {
            switch (round(parameters, managers)) {
                case JoinResponse.Done(var joined) -> {
                    return joined;
                }
                case JoinResponse.Elsewhere(var leader) ->
                    throw new TrustException("too many redirects between managers, the last to " + leader);
                case JoinResponse.Unreachable(var why) -> throw why;
                case JoinResponse.Later(var why) -> {
                    resets += why.getCause() instanceof StatusRuntimeException failure && wasReset(failure) ? 1 : 0;
                    if (System.nanoTime() - end >= 0 || resets == TrustLimits.JOIN_RESETS) {
                        throw why;
                    }
                    pause(why);
                }
            }
        }
    }

    private static void pause(TrustException why) throws TrustException {
        try {
            TimeUnit.NANOSECONDS.sleep(TrustLimits.JOIN_PAUSE.toNanos());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw why;
        }
    }

    /**
     * Tries each manager and follows redirects to the leader. A temporary failure at one manager does not skip the
     * others.
     */
    private JoinResponse round(JoinParameters parameters, List<PeerAddress> managers) throws TrustException {
        var next = managers.getFirst();
        int others = 1;
        boolean sent = false;
        JoinResponse last = new JoinResponse.Unreachable(new TrustException("no manager address was specified"));
        Optional<JoinResponse> later = Optional.empty();
        for (int attempt = 0; attempt < TrustLimits.REDIRECTS + managers.size(); attempt++) {
            last = attempt(parameters, next);
            switch (last) {
                case JoinResponse.Done _ -> {
                    return last;
                }
                case JoinResponse.Elsewhere(var leader) -> {
                    next = leader;
                    sent = true;
                    continue;
                }
                case JoinResponse.Later _ -> later = Optional.of(last);
                case JoinResponse.Unreachable(var why) -> {
                    // An unreachable leader will soon be replaced.
                    later = sent ? Optional.of(new JoinResponse.Later(why)) : later;
                }
            }
            if (others >= managers.size()) {
                break;
            }
            next = managers.get(others++);
        }
        return later.orElse(last);
    }

    private sealed interface JoinResponse {
        record Done(Joined joined) implements JoinResponse {}

        record Elsewhere(PeerAddress leader) implements JoinResponse {}

        record Unreachable(TrustException why) implements JoinResponse {}

        /** The manager is busy, or an election is in progress, as happens briefly after another manager joins. */
        record Later(TrustException why) implements JoinResponse {}
    }

    private JoinResponse attempt(JoinParameters parameters, PeerAddress manager) throws TrustException {
        Root root;
        try {
            root = root(manager);
        } catch (StatusRuntimeException failure) {
            var why = unreachable(manager, failure);
            return wasReset(failure) ? new JoinResponse.Later(why) : new JoinResponse.Unreachable(why);
        }
        parameters.token().checkRoot(root.pem);
        if (root.skew.breaksTrust()) {
            throw new TrustException(root.skew.sentence()
                    + ": certificates would be invalid on one of the hosts; synchronize their clocks");
        }
        var request = SigningRequest.create();
        try {
            var issued = issue(parameters, manager, root, request);
            var credentials = NodeCredentials.of(request.certified(issued.getCertificates()), issued.getRoot());
            return new JoinResponse.Done(
                    new Joined(credentials, addresses(issued.getManagersList()), root.skew.warning()));
        } catch (StatusRuntimeException failure) {
            var leader = leader(failure);
            if (leader.isPresent()) {
                return new JoinResponse.Elsewhere(leader.get());
            }
            return switch (failure.getStatus().getCode()) {
                case UNAVAILABLE, ABORTED, DEADLINE_EXCEEDED ->
                    new JoinResponse.Later(new TrustException(sentence(failure.getStatus()), failure));
                default -> throw new TrustException(sentence(failure.getStatus()), failure);
            };
        }
    }

    /** A busy manager resets the connections that have waited too long in its {@link HandshakeQueue}. */
    private static boolean wasReset(StatusRuntimeException failure) {
        var cause = failure.getStatus().getCause();
        return (cause instanceof Errors.NativeIoException error
                        && error.expectedErr() == Errors.ERRNO_ECONNRESET_NEGATIVE)
                || (cause instanceof SocketException && "Connection reset".equals(cause.getMessage()));
    }

    private record Root(String pem, ClockSkew skew) {}

    private Root root(PeerAddress manager) {
        var requestedAt = clock.instant();
        var reply = call(
                manager,
                NodeCredentials.anonymousClient(new TrustAnyCertificate()),
                stub -> stub.getRootCertificate(GetRootCertificateRequest.getDefaultInstance()));
        var there = Instant.EPOCH.plusNanos(reply.getNow());
        return new Root(reply.getRoot(), ClockSkew.between(requestedAt, there, clock.instant()));
    }

    private IssuedCertificate issue(JoinParameters parameters, PeerAddress manager, Root root, SigningRequest request)
            throws TrustException {
        var context = NodeCredentials.anonymousClient(ClusterRoots.paths(root.pem));
        var message = IssueCertificateRequest.newBuilder()
                .setRequestId(parameters.requestId)
                .setToken(parameters.token.text())
                .setSigningRequest(ByteString.copyFrom(request.encoded()))
                .setAvailability(parameters.availability)
                .setHostname(parameters.hostname)
                .setAddress(parameters.address)
                .setHeapBytes(Runtime.getRuntime().maxMemory());
        parameters
                .ended
                .map(ended -> Readmission.of(ended, request.encoded()))
                .ifPresent(back -> message.setEnded(back.chain())
                        .setProof(ByteString.copyFrom(back.proof().toArray())));
        return call(manager, context, stub -> stub.issueCertificate(message.build()));
    }

    private <R> R call(
            PeerAddress manager,
            io.netty.handler.ssl.SslContext context,
            Function<CertificateAuthorityGrpc.CertificateAuthorityBlockingStub, R> request) {
        ManagedChannel channel = Dialer.open(manager, Subject.MANAGER, loops, context);
        try {
            return request.apply(CertificateAuthorityGrpc.newBlockingStub((io.grpc.Channel) channel)
                    .withDeadlineAfter(TrustLimits.TRUST_CALL.toMillis(), TimeUnit.MILLISECONDS));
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
        return new TrustException("cannot reach manager " + manager + ": " + sentence(failure.getStatus()), failure);
    }

    private static String sentence(Status status) {
        var description = status.getDescription();
        var cause = status.getCause();
        return (description == null ? status.getCode().toString() : description)
                + (cause == null || cause.getMessage() == null ? "" : ": " + cause.getMessage());
    }
}
