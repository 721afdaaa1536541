package io.stackctl.node.control.loop;

import io.stackctl.cluster.Change;
import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.OwningStack;
import io.stackctl.cluster.Stack;
import io.stackctl.node.trust.Principal;
import io.stackctl.spec.NetworkSpec;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Checks that planned changes stay within the caller's stacks. A call was authorized by the names in its request, but a
 * name can resolve differently by the time it is planned, and a plan can change objects that the request does not name.
 */
final class ChangeScope {
    private ChangeScope() {}

    static Optional<RequestError> refusal(Principal principal, ClusterState before, List<Change> changes) {
        if (principal.grant().isAdmin()) {
            return Optional.empty();
        }
        var after = before.with(changes);
        return changes.stream()
                .flatMap(change -> Stream.of(
                        // Skip the previous owner of a standalone object that a stack adopts: SpecPolicy decides
                        // whether that is allowed.
                        stack(before, change)
                                .filter(stack ->
                                        !stack.isEmpty() || stack(after, change).isEmpty()),
                        stack(after, change)))
                .flatMap(Optional::stream)
                .filter(stack -> !principal.grant().covers(stack))
                .findFirst()
                .map(stack -> RequestError.of(RequestError.Kind.DENIED, principal.stackDenialMessage(stack)));
    }

    /**
     * Returns the stack of the changed object; empty if the object is not in the state, or is the ingress network,
     * which all stacks share.
     */
    private static Optional<String> stack(ClusterState state, Change change) {
        return switch (change) {
            case Change.PutStack(var stack) -> Optional.of(stack.name());
            case Change.RemoveStack(var id) -> state.stacks().get(id).map(Stack::name);
            case Change.PutService(var service) -> OwningStack.of(state, service.id());
            case Change.RemoveService(var id) -> OwningStack.of(state, id);
            case Change.PutSpec(var key, var _) -> OwningStack.of(state, key.service());
            case Change.PutTask(var task) -> OwningStack.of(state, task.service());
            case Change.PutLogins(var logins) -> OwningStack.of(state, logins.service());
            case Change.PutNetwork(var network)
            when network.name().equals(NetworkSpec.INGRESS)
                    && OwningStack.of(state, network).isEmpty()
                    && !network.removing() -> Optional.empty();
            case Change.PutNetwork(var network) ->
                state.networks().get(network.id()).map(found -> OwningStack.of(state, found));
            case Change.RemoveNetwork(var id) -> state.networks().get(id).map(found -> OwningStack.of(state, found));
            case Change.PutSecret(var secret) ->
                state.secrets().get(secret.id()).map(found -> OwningStack.of(state, found));
            case Change.RemoveSecret(var id) -> state.secrets().get(id).map(found -> OwningStack.of(state, found));
            case Change.PutConfig(var config) ->
                state.configs().get(config.id()).map(found -> OwningStack.of(state, found));
            case Change.RemoveConfig(var id) -> state.configs().get(id).map(found -> OwningStack.of(state, found));
            // The other changes accompany one of the above, or come from calls that need the admin role.
            default -> Optional.empty();
        };
    }
}
