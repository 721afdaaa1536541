package io.stackctl.plan;

import io.stackctl.cluster.Change;
import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Network;
import io.stackctl.cluster.NetworkId;
import io.stackctl.cluster.Stack;
import io.stackctl.cluster.StackId;
import io.stackctl.cluster.StackRevision;
import io.stackctl.spec.Immutable;
import io.stackctl.spec.NetworkSpec;
import io.stackctl.spec.StackSpec;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Plans the creation and removal of individual networks, outside a deploy. */
public final class NetworkPlans {
    /** The result of a request. */
    public sealed interface Outcome {
        /** {@code network} is the network as planned. */
        record Accepted(Network network, List<Change> changes) implements Outcome {
            public Accepted {
                changes = List.copyOf(changes);
            }
        }

        record Refused(Refusal why) implements Outcome {}
    }

    private NetworkPlans() {}

    /** Plans a network that belongs to no stack. */
    public static Outcome create(ClusterState state, NetworkSpec spec, PlanContext context) {
        if (spec.name().equals(NetworkSpec.INGRESS) || References.isPredefined(spec.name())) {
            return new Outcome.Refused(new Refusal.Predefined(spec.name(), Refusal.Predefined.Wish.MAKE));
        }
        var existing = Owners.network(state, spec.name());
        if (existing.isPresent()) {
            return new Outcome.Refused(new Refusal.AlreadyExists(
                    new Subject(ObjectKind.NETWORK, spec.name()),
                    Owners.name(state, existing.get().stack())));
        }
        var refusal = PoolCheck.check(state, spec)
                .or(() -> Ipv6Check.check(state, spec))
                .or(() -> MtuCheck.check(spec))
                .or(() -> EncryptionCheck.checkPort(state, spec));
        if (refusal.isPresent()) {
            return new Outcome.Refused(refusal.get());
        }
        var network = newNetwork(Ipv6Check.effectiveSpec(state, spec), Optional.empty(), context);
        return new Outcome.Accepted(network, List.of(new Change.PutNetwork(network)));
    }

    /** The warnings to show when the network is created. */
    public static List<String> warnings(ClusterState state, NetworkSpec spec) {
        return Stream.of(
                        PoolCheck.warning(state, spec),
                        MtuCheck.warning(state, spec),
                        EncryptionCheck.warning(state, spec, Optional.empty()),
                        Ipv6Check.warning(state, spec))
                .flatMap(Optional::stream)
                .toList();
    }

    /** Creates a network that has no subnet yet. */
    static Network newNetwork(NetworkSpec spec, Optional<StackId> owner, PlanContext context) {
        return new Network(
                new NetworkId(context.ids().next()),
                owner,
                spec,
                Optional.empty(),
                Immutable.emptyMap(),
                Optional.empty(),
                context.now(),
                false);
    }

    /**
     * The network is deleted once its last task has ended, but its name is free immediately. {@code stepwise} is true
     * if Docker's CLI is removing a stack object by object. In that case, the revisions of a stack that has no
     * services left do not block the removal.
     */
    public static Outcome remove(ClusterState state, Network live, boolean stepwise) {
        if (live.stack().isEmpty() && live.name().equals(NetworkSpec.INGRESS)) {
            return new Outcome.Refused(new Refusal.Predefined(live.name(), Refusal.Predefined.Wish.REMOVE));
        }
        var users = ObjectUsage.of(state).ofNetwork(live.name());
        if (!users.isEmpty()) {
            return new Outcome.Refused(new Refusal.InUse(Subject.of(live), users));
        }
        return checkRevisions(state, live, stepwise)
                .or(() -> StandaloneContainerCheck.check(state, live))
                .<Outcome>map(Outcome.Refused::new)
                .orElseGet(() -> new Outcome.Accepted(
                        live,
                        StackRemoval.withEmptyStack(
                                state,
                                live.stack().filter(_ -> stepwise),
                                new Change.PutNetwork(live.markedForRemoval()))));
    }

    private static Optional<Refusal> checkRevisions(ClusterState state, Network live, boolean stepwise) {
        return live.stack()
                .flatMap(id -> state.stacks().get(id))
                .filter(stack -> !stepwise || StackRemoval.hasMembers(state, stack))
                .flatMap(stack -> stack.revisions().reversed().stream()
                        .filter(revision -> revision.networks().contains(live.id()))
                        // In the refusal, name the newest revision that has any services, if there is one.
                        .min(Comparator.comparing(
                                (StackRevision revision) -> revision.services().isEmpty()))
                        .map(revision -> neededByRevision(live, stack, revision)));
    }

    private static Refusal neededByRevision(Network live, Stack stack, StackRevision revision) {
        return new Refusal.NeededByRevision(Subject.of(live), stack.name(), revision.number());
    }

    /** The refusal for an unknown name or ID. */
    public static Refusal unknown(ClusterState state, String nameOrId) {
        if (References.isPredefined(nameOrId)) {
            return new Refusal.Predefined(nameOrId, Refusal.Predefined.Wish.REMOVE);
        }
        var known = Owners.networks(state).map(Network::name);
        return new Refusal.Unknown(new Subject(ObjectKind.NETWORK, nameOrId), Nearest.to(nameOrId, known));
    }

    /** Whether standalone containers prevent removing the network. */
    public static boolean hasStandaloneContainers(ClusterState state, Network network) {
        return StandaloneContainerCheck.check(state, network).isPresent();
    }

    /** Whether the stack declares the network with settings that cannot be changed in place. */
    public static boolean isRecreatedBy(ClusterState state, Network live, StackSpec stack) {
        return stack.networks().stream()
                .filter(requested -> requested.name().equals(live.name()))
                .map(requested -> Ipv6Check.effectiveSpec(state, requested))
                .filter(wanted -> !EncryptionCheck.onlyRestates(state, live, wanted))
                .flatMap(wanted -> SpecDiff.between(live.spec(), wanted).fields().stream())
                .anyMatch(FieldChange::replacesTasks);
    }
}
