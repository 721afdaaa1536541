package io.stackctl.node.control.access;

import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.OwningStack;
import io.stackctl.cluster.ServiceId;
import io.stackctl.node.control.request.Lookup;
import io.stackctl.spec.Namespace;
import io.stackctl.view.StackPhase;
import io.stackctl.wire.Pairs;
import io.stackctl.wire.proto.PairMessage;
import java.util.List;
import java.util.stream.Stream;

/**
 * Finds the stacks that a request refers to. Names are resolved in the same way as by the request's handler. An unknown
 * name yields nothing, and the handler reports it.
 */
final class NamedStacks {
    private NamedStacks() {}

    /** Returns the stack name, or nothing if it is empty because the request names no stack. */
    static Stream<String> optionalStack(String stack) {
        return Stream.of(stack).filter(name -> !name.isEmpty());
    }

    /** The stack that an object with these labels will belong to. */
    static Stream<String> stackFromLabels(List<PairMessage> labels) {
        return Stream.of(Pairs.fromMessages(labels).getOrDefault(Namespace.LABEL, ""));
    }

    static Stream<String> stacksOfServices(ClusterState state, List<String> names) {
        return names.stream()
                .flatMap(name -> Lookup.service(state, name).stream())
                .map(found -> OwningStack.of(state, found));
    }

    static Stream<String> stackOfService(ClusterState state, String id) {
        return OwningStack.of(state, new ServiceId(id)).stream();
    }

    static Stream<String> stacksOrServices(ClusterState state, List<String> names) {
        return names.stream()
                .flatMap(name -> StackPhase.find(state, name, false).isPresent()
                        ? Stream.of(name)
                        : stacksOfServices(state, List.of(name)));
    }

    static Stream<String> stackOfTask(ClusterState state, String id) {
        return state.tasks()
                .values()
                .filter(task -> task.id().value().equals(id))
                .flatMap(task -> OwningStack.of(state, task.service()).stream());
    }

    static Stream<String> stacksOfNetworks(ClusterState state, List<String> names) {
        return names.stream()
                .flatMap(name -> Lookup.network(state, name).stream())
                .map(found -> OwningStack.of(state, found));
    }

    static Stream<String> stacksOfSecrets(ClusterState state, List<String> names) {
        return names.stream()
                .flatMap(name -> Lookup.secret(state, name).stream())
                .map(found -> OwningStack.of(state, found));
    }

    static Stream<String> stacksOfConfigs(ClusterState state, List<String> names) {
        return names.stream()
                .flatMap(name -> Lookup.config(state, name).stream())
                .map(found -> OwningStack.of(state, found));
    }
}
