package io.stackctl.node.trust;

import io.grpc.Context;
import io.grpc.Contexts;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.Status;
import io.grpc.StatusException;
import io.stackctl.cluster.ClientId;
import io.stackctl.cluster.Grant;
import io.stackctl.cluster.Node;
import io.stackctl.cluster.NodeId;

/** The identity of a caller. */
public sealed interface Caller {
    /** A process that can open the daemon's local socket: root, a member of the docker group, or this daemon. */
    record Local() implements Caller {}

    /**
     * A node, identified by its certificate.
     *
     * @param role the role that both its certificate and the cluster state grant
     * @param host the source address of the call
     */
    record Member(NodeId node, Node.Role role, String host) implements Caller {}

    /** An operator, identified by a client certificate. {@code name} is the certificate's display name. */
    record Client(ClientId id, String name, String host, Grant grant) implements Caller {}

    /** A caller without a certificate, or whose certificate is not checked. */
    record Anonymous(String host) implements Caller {}

    /** The gRPC context key that holds the caller. */
    Context.Key<Caller> KEY = Context.key("caller");

    /** Returns the current caller; anonymous if no interceptor has set one. */
    static Caller current() {
        var caller = KEY.get();
        return caller == null ? new Anonymous("") : caller;
    }

    /** Returns the call's source address; empty for a local call. */
    static String host(Caller caller) {
        return switch (caller) {
            case Local() -> "";
            case Member(var _, var _, var host) -> host;
            case Client client -> client.host();
            case Anonymous(var host) -> host;
        };
    }

    /**
     * Requires that the caller is this node or a local process.
     *
     * @throws StatusException if it is any other caller
     */
    static void requireNode(Caller caller, NodeId node) throws StatusException {
        boolean allowed = switch (caller) {
            case Local() -> true;
            case Member(var callerNode, var _, var _) -> callerNode.equals(node);
            case Client _, Anonymous _ -> false;
        };
        if (!allowed) {
            throw Status.PERMISSION_DENIED
                    .withDescription("Permission denied: the caller is not node " + node)
                    .asException();
        }
    }

    /** Marks every call as local. Only for sockets that are not reachable from the network. */
    static ServerInterceptor local() {
        return new ServerInterceptor() {
            @Override
            public <Q, R> ServerCall.Listener<Q> interceptCall(
                    ServerCall<Q, R> call, Metadata headers, ServerCallHandler<Q, R> next) {
                return Contexts.interceptCall(Context.current().withValue(KEY, new Local()), call, headers, next);
            }
        };
    }
}
