package io.stackctl.node.trust;

import io.grpc.Context;
import io.grpc.Metadata;
import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Grant;
import io.stackctl.cluster.VisibleState;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/**
 * The verified identity behind a request, and what it may do. The {@link Caller} differs when the Docker API or another
 * manager makes a call on a user's behalf.
 *
 * @param name {@code cert:NAME}, {@code unix:USER@HOST} or {@code node:ID}; empty for the daemon's own work
 */
public record Principal(String name, Grant grant) {
    public static final Principal DAEMON = new Principal("", Grant.ADMIN);

    private static final Context.Key<String> NAME = Context.keyWithDefault("principal", "");
    private static final Metadata.Key<byte[]> HEADER =
            Metadata.Key.of("stackctl-principal-bin", Metadata.BINARY_BYTE_MARSHALLER);

    /** Returns the principal of the current call. A new thread does not inherit it. */
    public static Principal current() {
        return of(Caller.current());
    }

    static Principal of(Caller caller) {
        var name = NAME.get();
        return switch (caller) {
            case Caller.Client client -> new Principal("cert:" + client.name(), client.grant());
            case Caller.Member member -> new Principal(name.isEmpty() ? "node:" + member.node() : name, Grant.ADMIN);
            case Caller.Local _, Caller.Anonymous _ -> new Principal(name, Grant.ADMIN);
        };
    }

    /** Returns the context for work on behalf of an admin whose name has been verified. */
    public static Context withName(Context context, String name) {
        return context.withValue(NAME, name);
    }

    /** Adds the current principal's name to a call that is made on its behalf. */
    public static void forwardName(Metadata headers) {
        headers.put(HEADER, current().name().getBytes(StandardCharsets.UTF_8));
    }

    /** Returns the name that {@link #forwardName} added. Trust it only from this process or from a manager. */
    public static Optional<String> forwardedName(Metadata headers) {
        return Optional.ofNullable(headers.get(HEADER)).map(bytes -> new String(bytes, StandardCharsets.UTF_8));
    }

    /** Returns the part of the state that this principal may list. */
    public ClusterState visibleState(ClusterState state) {
        return VisibleState.of(state, grant);
    }

    /** Returns the error message for an object outside the grant. {@code stack} is empty for a standalone object. */
    public String stackDenialMessage(String stack) {
        return denialMessage(
                stack.isEmpty() ? "which excludes objects that belong to no stack" : "which excludes stack " + stack);
    }

    /**
     * Returns an error message that states the grant, followed by {@code reason}, which explains why the grant is
     * insufficient.
     */
    public String denialMessage(String reason) {
        return "Permission denied: " + name + " has " + grant.text() + ", " + reason
                + "; an admin can change this with: stackctl swarm client update";
    }
}
