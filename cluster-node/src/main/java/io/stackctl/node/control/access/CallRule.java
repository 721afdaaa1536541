package io.stackctl.node.control.access;

import io.grpc.MethodDescriptor;
import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Grant;
import io.stackctl.node.trust.Principal;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Who may make one call.
 *
 * @param minRole the lowest role that may start the call
 * @param requiredRole the role that a message of the call needs
 * @param stacks the stacks that a message refers to, with an empty name for a standalone object
 */
record CallRule<Q>(
        MethodDescriptor<Q, ?> method,
        Grant.Role minRole,
        Function<Q, Grant.Role> requiredRole,
        BiFunction<Q, ClusterState, Stream<String>> stacks) {

    static <Q> CallRule<Q> admin(MethodDescriptor<Q, ?> method) {
        return new CallRule<>(method, Grant.Role.ADMIN, _ -> Grant.Role.ADMIN, (_, _) -> Stream.empty());
    }

    static <Q> CallRule<Q> deploy(MethodDescriptor<Q, ?> method, BiFunction<Q, ClusterState, Stream<String>> stacks) {
        return new CallRule<>(method, Grant.Role.DEPLOY, _ -> Grant.Role.DEPLOY, stacks);
    }

    static <Q> CallRule<Q> view(MethodDescriptor<Q, ?> method, BiFunction<Q, ClusterState, Stream<String>> stacks) {
        return new CallRule<>(method, Grant.Role.VIEW, _ -> Grant.Role.VIEW, stacks);
    }

    /** A call whose response concerns no stack, or whose handler omits the stacks that the caller may not see. */
    static <Q> CallRule<Q> view(MethodDescriptor<Q, ?> method) {
        return view(method, (_, _) -> Stream.empty());
    }

    /** Returns why the principal may not start the call. */
    Optional<String> refusal(Principal principal) {
        return refusal(principal, minRole);
    }

    /** Returns why the principal may not send the message. */
    Optional<String> refusal(Principal principal, Q message, ClusterState state) {
        return refusal(principal, requiredRole.apply(message))
                .or(() -> stacks.apply(message, state)
                        .filter(stack -> !principal.grant().covers(stack))
                        .findFirst()
                        .map(principal::stackDenialMessage));
    }

    private static Optional<String> refusal(Principal principal, Grant.Role needed) {
        return principal.grant().role().includes(needed)
                ? Optional.empty()
                : Optional.of(principal.denialMessage("but this request needs role " + needed.text()));
    }
}
