package io.stackctl.node;

import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/** Calls an RPC by name with an empty message, to find out whether the caller is authorized. */
final class AuthorizationProbe {
    /** An authorized call may stay silent for a long time. */
    private static final Duration SILENCE = Duration.ofSeconds(5);

    /** Applies where a rejection is expected, so that a late one is not mistaken for an authorized call's silence. */
    private static final Duration REJECTION_TIMEOUT = Duration.ofMinutes(1);

    private AuthorizationProbe() {}

    /** Sends an empty message. An authorized caller gets a response or a validation error. */
    static RpcAuthorizationTest.Response query(
            MethodDescriptor<?, ?> method, ManagedChannel channel, RpcAuthorizationTest.Response expected) {
        var timeout = expected == RpcAuthorizationTest.Response.LET_IN ? SILENCE : REJECTION_TIMEOUT;
        var plain = MethodDescriptor.<byte[], byte[]>newBuilder()
                .setType(method.getType())
                .setFullMethodName(method.getFullMethodName())
                .setRequestMarshaller(new Plain())
                .setResponseMarshaller(new Plain())
                .build();
        var call = channel.newCall(plain, CallOptions.DEFAULT);
        var outcome = new CompletableFuture<RpcAuthorizationTest.Response>();
        call.start(new Outcome(outcome), new Metadata());
        call.request(1);
        call.sendMessage(new byte[0]);
        call.halfClose();
        try {
            return outcome.get(timeout.toMillis(), TimeUnit.MILLISECONDS);
        } catch (TimeoutException waits) {
            return RpcAuthorizationTest.Response.LET_IN;
        } catch (InterruptedException | java.util.concurrent.ExecutionException e) {
            throw new AssertionError(e);
        } finally {
            call.cancel("enough", null);
        }
    }

    private static final class Outcome extends ClientCall.Listener<byte[]> {
        private final CompletableFuture<RpcAuthorizationTest.Response> outcome;

        Outcome(CompletableFuture<RpcAuthorizationTest.Response> outcome) {
            this.outcome = outcome;
        }

        @Override
        public void onMessage(byte[] message) {
            outcome.complete(RpcAuthorizationTest.Response.LET_IN);
        }

        @Override
        public void onClose(Status status, Metadata trailers) {
            outcome.complete(respond(status));
        }

        private static RpcAuthorizationTest.Response respond(Status status) {
            var sentence = String.valueOf(status.getDescription());
            if (status.getCode() == Status.Code.UNAVAILABLE && status.getCause() != null) {
                return RpcAuthorizationTest.Response.NO_TLS;
            }
            if (status.getCode() == Status.Code.UNAUTHENTICATED && sentence.contains("requires a node certificate")) {
                return RpcAuthorizationTest.Response.NO_CERTIFICATE;
            }
            if (status.getCode() == Status.Code.PERMISSION_DENIED && sentence.endsWith("was removed from swarm")) {
                return RpcAuthorizationTest.Response.WAS_REMOVED;
            }
            if (status.getCode() == Status.Code.PERMISSION_DENIED && sentence.endsWith("is not a node certificate")) {
                return RpcAuthorizationTest.Response.NOT_A_NODE;
            }
            if (status.getCode() == Status.Code.PERMISSION_DENIED && sentence.contains("stranger was revoked")) {
                return RpcAuthorizationTest.Response.WAS_REVOKED;
            }
            return status.getCode() == Status.Code.PERMISSION_DENIED && sentence.endsWith("is not a manager")
                    ? RpcAuthorizationTest.Response.NOT_A_MANAGER
                    : RpcAuthorizationTest.Response.LET_IN;
        }
    }

    private static final class Plain implements MethodDescriptor.Marshaller<byte[]> {
        @Override
        public InputStream stream(byte @Nullable [] value) {
            return new ByteArrayInputStream(value == null ? new byte[0] : value);
        }

        @Override
        public byte[] parse(InputStream stream) {
            try {
                return stream.readAllBytes();
            } catch (java.io.IOException e) {
                throw new AssertionError(e);
            }
        }
    }
}
