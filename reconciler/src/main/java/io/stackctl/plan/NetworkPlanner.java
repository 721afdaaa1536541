package io.stackctl.plan;

import io.stackctl.cluster.Change;
import io.stackctl.cluster.Network;
import io.stackctl.spec.NetworkSpec;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Plans the networks that a stack owns. Only the labels of a network in use can change. */
final class NetworkPlanner {
    private final PlanDraft draft;

    private NetworkPlanner(PlanDraft draft) {
        this.draft = draft;
    }

    static void plan(PlanDraft draft) {
        var planner = new NetworkPlanner(draft);
        draft.spec().networks().forEach(requested -> planner.plan(Ipv6Check.effectiveSpec(draft.state(), requested)));
        Owners.networks(draft.state())
                .filter(network -> draft.owns(network.stack()))
                .filter(network -> draft.revision()
                        .map(revision -> revision.networks().contains(network.id()))
                        .orElse(false))
                .filter(network -> draft.spec().networks().stream()
                        .noneMatch(wanted -> wanted.name().equals(network.name())))
                .forEach(planner::keepOrPrune);
    }

    /** The warnings that are repeated on every deploy. */
    static List<String> recurringWarnings(PlanDraft draft) {
        var encryption = draft.spec().networks().stream()
                .flatMap(wanted -> Owners.network(draft.state(), wanted.name())
                        .filter(network -> draft.networks.contains(network.id()))
                        .flatMap(network -> EncryptionCheck.warning(draft.state(), wanted, Optional.of(network)))
                        .stream());
        var ipv6 = draft.spec().networks().stream()
                .flatMap(requested -> Ipv6Check.warning(draft.state(), requested).stream());
        var unpruned = Owners.networks(draft.state())
                .filter(network -> draft.owns(network.stack()) && !draft.networks.contains(network.id()))
                .flatMap(network -> StandaloneContainerCheck.check(draft.state(), network).stream())
                .map(refusal -> "cannot prune " + refusal.message());
        return Stream.concat(Stream.concat(encryption, ipv6), unpruned).toList();
    }

    /** The additional warnings for the networks that the plan creates. */
    static List<String> warnings(PlanDraft draft) {
        var live = Owners.networks(draft.state()).map(Network::id).toList();
        return draft.changes.stream()
                .filter(Change.PutNetwork.class::isInstance)
                .map(change -> ((Change.PutNetwork) change).network())
                .filter(network -> !live.contains(network.id()) && !network.removing())
                .flatMap(network ->
                        NetworkPlans.warnings(draft.state(), network.spec().withoutIpv6()).stream())
                .toList();
    }

    private void plan(NetworkSpec wanted) {
        var subject = new Subject(ObjectKind.NETWORK, wanted.name());
        var live = Owners.network(draft.state(), wanted.name());
        if (live.isEmpty()) {
            create(wanted);
            draft.steps.add(new PlanStep.Create(subject, 0));
        } else if (!draft.owns(live.get().stack())) {
            draft.refuseNameInUse(subject, live.get().stack());
        } else if (live.get().spec().equals(wanted)) {
            draft.networks.add(live.get().id());
            draft.steps.add(new PlanStep.Keep(Subject.of(live.get()), PlanStep.Keep.Reason.UNCHANGED));
        } else {
            change(live.get(), wanted);
        }
    }

    private void create(NetworkSpec wanted) {
        PoolCheck.check(draft.state().with(draft.changes), wanted)
                .or(() -> Ipv6Check.check(draft.state().with(draft.changes), wanted))
                .or(() -> MtuCheck.check(wanted))
                .ifPresent(draft.refusals::add);
        var network = NetworkPlans.newNetwork(wanted, Optional.of(draft.stackId()), draft.context());
        draft.networks.add(network.id());
        draft.changes.add(new Change.PutNetwork(network));
    }

    private void change(Network live, NetworkSpec wanted) {
        var subject = Subject.of(live);
        var fields = SpecDiff.between(live.spec(), wanted).fields();
        if (fields.stream().noneMatch(FieldChange::replacesTasks)
                || EncryptionCheck.onlyRestates(draft.state(), live, wanted)) {
            draft.networks.add(live.id());
            draft.changes.add(new Change.PutNetwork(live.with(wanted)));
            draft.steps.add(new PlanStep.Change(subject, fields, Effect.IN_PLACE));
            return;
        }
        // The stack's pre-deploy jobs and its current release do not count as users, because this deploy replaces them.
        var users = ObjectUsage.of(draft.state())
                .except(service -> service.preDeploy() && draft.owns(service.stack()), draft.stackId())
                .ofNetwork(live.name());
        if (!users.isEmpty()) {
            draft.refusals.add(new Refusal.NetworkInUse(live.name(), fields, users));
            if (reusesSubnet(live, wanted)) {
                draft.refusals.add(new Refusal.UnfitAddresses(
                        live.name(),
                        "under another name it also needs another subnet, because the old network keeps its own"));
            }
            return;
        }
        StandaloneContainerCheck.check(draft.state(), live).ifPresent(draft.refusals::add);
        draft.changes.add(new Change.PutNetwork(live.markedForRemoval()));
        create(wanted);
        draft.steps.add(new PlanStep.Change(subject, fields, new Effect.Remade()));
    }

    private static boolean reusesSubnet(Network live, NetworkSpec wanted) {
        boolean ipv4 = wanted.pools().stream()
                .anyMatch(pool ->
                        PoolCheck.subnet(live).filter(pool.subnet()::overlaps).isPresent());
        boolean ipv6 =
                live.ipv6().isPresent() && live.ipv6().equals(wanted.ipv6().flatMap(NetworkSpec.Ipv6Pool::subnet));
        return ipv4 || ipv6;
    }

    private void keepOrPrune(Network network) {
        var subject = Subject.of(network);
        if (draft.skipped().usesNetwork(network.name())) {
            draft.networks.add(network.id());
            draft.steps.add(new PlanStep.Keep(subject, PlanStep.Keep.Reason.UNCHANGED));
        } else if (draft.options().prune()) {
            draft.steps.add(new PlanStep.Remove(subject, 0, PlanStep.Remove.Reason.PRUNED));
        } else {
            draft.networks.add(network.id());
            draft.steps.add(new PlanStep.Keep(subject, PlanStep.Keep.Reason.NOT_IN_FILES));
        }
    }
}
