package io.stackctl.node.control.leader;

import io.grpc.Metadata;
import io.grpc.Status;
import io.grpc.StatusException;
import io.stackctl.cluster.ClientId;
import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Node;
import io.stackctl.cluster.NodeId;
import io.stackctl.node.control.loop.ManagerAddresses;
import io.stackctl.node.trust.Caller;
import io.stackctl.wire.ManagersHeader;
import io.stackctl.wire.ProblemTrailer;
import io.stackctl.wire.proto.ProblemKind;
import java.time.InstantSource;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Carries the original caller's identity on a forwarded call. Each manager authorizes callers against its own state,
 * which may be stale, so the manager that handles the call checks the caller again.
 */
public final class ForwardedCaller {
    private static final Metadata.Key<String> FORWARDED_FOR =
            Metadata.Key.of("stackctl-forwarded-for", Metadata.ASCII_STRING_MARSHALLER);
    private static final String NODE = "node";
    private static final String CLIENT = "client";

    private final Supplier<ClusterState> state;
    private final InstantSource clock;

    public ForwardedCaller(Supplier<ClusterState> state, InstantSource clock) {
        this.state = state;
        this.clock = clock;
    }

    /**
     * Adds the caller's identity to the headers of a forwarded call. A caller on the local socket gets no header, and
     * so has the forwarding manager's identity.
     */
    static void addIdentity(Caller caller, Metadata headers) {
        switch (caller) {
            case Caller.Member(var node, var _, var host) ->
                headers.put(FORWARDED_FOR, String.join(" ", NODE, node.value(), host));
            case Caller.Client(var id, var _, var host, var _) ->
                headers.put(FORWARDED_FOR, String.join(" ", CLIENT, id.value(), host));
            case Caller.Local _, Caller.Anonymous _ -> {}
        }
    }

    /**
     * Returns the original caller of a forwarded call.
     *
     * @param forwarder the forwarding manager
     * @throws StatusException if this manager's state does not authorize the caller
     */
    Caller caller(Caller forwarder, Metadata headers) throws StatusException {
        var identity = headers.get(FORWARDED_FOR);
        if (identity == null) {
            return forwarder;
        }
        var fields = identity.split(" ", -1);
        if (fields.length != 3) {
            throw refused("the forwarding manager did not identify the caller");
        }
        return switch (fields[0]) {
            case NODE -> verify(new Caller.Member(new NodeId(fields[1]), Node.Role.MANAGER, fields[2]));
            case CLIENT -> client(new ClientId(fields[1]), fields[2]);
            default -> throw refused("the forwarding manager sent an unknown caller type: " + fields[0]);
        };
    }

    /**
     * Checks the caller against this manager's state, and returns the caller as recorded there.
     *
     * @throws StatusException if the caller is not, or no longer, authorized
     */
    Caller verify(Caller caller) throws StatusException {
        return switch (caller) {
            case Caller.Member(var id, var _, var _) -> {
                var role = state.get().nodes().get(id).map(Node::role);
                if (!role.equals(Optional.of(Node.Role.MANAGER))) {
                    throw Status.PERMISSION_DENIED
                            .withDescription("Permission denied: node " + id + " is not a manager")
                            .asException(ProblemTrailer.of(ProblemKind.PROBLEM_KIND_CALLER_NOT_A_MANAGER));
                }
                yield caller;
            }
            case Caller.Client client -> client(client.id(), client.host());
            case Caller.Local _, Caller.Anonymous _ -> caller;
        };
    }

    /** The name and the grant come from this manager's state, never from the forwarded headers. */
    private Caller client(ClientId id, String host) throws StatusException {
        return state.get()
                .trust()
                .flatMap(trust -> trust.client(id))
                .filter(client -> clock.instant().isBefore(client.expires()))
                .map(client -> new Caller.Client(id, client.name(), host, client.grant()))
                .orElseThrow(() -> refused("client certificate " + id + " was revoked or has expired"));
    }

    /** Returns the header that lists the managers' addresses for a remote CLI. */
    Metadata managersHeader() {
        var headers = new Metadata();
        headers.put(ManagersHeader.KEY, String.join(",", ManagerAddresses.of(state.get())));
        return headers;
    }

    private static StatusException refused(String reason) {
        return Status.PERMISSION_DENIED
                .withDescription("Permission denied: " + reason)
                .asException();
    }
}
