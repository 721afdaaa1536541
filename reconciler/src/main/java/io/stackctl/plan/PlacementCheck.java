package io.stackctl.plan;

import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Node;
import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.Service;
import io.stackctl.cluster.Slot;
import io.stackctl.schedule.Capacity;
import io.stackctl.spec.Mode;
import io.stackctl.spec.RunOnce;
import io.stackctl.volume.VolumeScheduler;
import java.util.List;
import java.util.Optional;

/** Refuses services whose tasks no known node could run, even if the node were up and empty. */
final class PlacementCheck {
    private PlacementCheck() {}

    /**
     * {@code after} is the state with the plan applied. Services whose requirements did not grow are not checked again.
     */
    static void check(PlanDraft draft, ClusterState after) {
        for (var planned : draft.planned) {
            if (planned.changesVersion() && needsCheck(draft.state(), planned)) {
                check(draft, after, planned);
                if (draft.refusals.isEmpty() && planned.before().isEmpty()) {
                    checkDerivedJob(draft, after, planned.after());
                }
            }
        }
    }

    /**
     * Checks that a pre-deploy job or a {@code stackctl run} job fits next to its stack's running tasks. The job
     * reserves the same resources as the service that it is derived from. The running tasks are not stopped for it, so
     * without this check it would wait until its deadline.
     */
    static void checkDerivedJob(PlanDraft draft, ClusterState after, Service derived) {
        var spec = after.spec(derived);
        var source = RunOnce.source(spec);
        if (source.isEmpty() || spec.resources().reservation().isNone()) {
            return;
        }
        var stack = derived.stack()
                .or(() -> source.flatMap(name -> Owners.service(after, name)).flatMap(Service::stack));
        var running = Owners.services(after)
                .filter(service -> stack.isPresent()
                        ? service.stack().equals(stack)
                        : service.name().equals(source.get()))
                .filter(service -> !after.spec(service).mode().job())
                .flatMap(service -> after.tasks().of(service.id()).values())
                .filter(task -> task.alive() && task.occupiesSlot())
                .toList();
        var pinned = new VolumeScheduler(after).onlyNode(after, spec, new Slot.Replica(1));
        requireCapacity(
                Capacity.beside(
                        after,
                        derived.spec(),
                        1,
                        running,
                        node -> pinned.map(node::equals).orElse(true)),
                1,
                derived,
                draft,
                after,
                " alongside the running tasks of " + source.get()
                        + " and its stack; lower the reservation, add a node, or stop the service first");
    }

    private static boolean needsCheck(ClusterState state, PlannedService planned) {
        var live = planned.liveSpec();
        var wanted = planned.spec();
        return live.isEmpty()
                || !live.get().placement().equals(wanted.placement())
                || !live.get().resources().equals(wanted.resources())
                || Replacement.needed(live.get(), wanted)
                || TaskCounts.wanted(state, live.get()) < TaskCounts.wanted(state, wanted);
    }

    private static void check(PlanDraft draft, ClusterState after, PlannedService planned) {
        var spec = planned.after().spec();
        // As in Docker, a constraint on a single service is a way to stop it.
        if (draft.stack().isPresent() && stopsOnEveryNode(draft.state(), planned)) {
            requireCapacity(new Capacity(0, Capacity.rejections(after, spec)), 1, planned.after(), draft, after, "");
            return;
        }
        int wanted = TaskCounts.wanted(after, planned.spec());
        var capacity = planned.spec().mode().onEachNode()
                ? Capacity.onEach(
                        after,
                        spec,
                        TaskCounts.nodes(after, planned.spec()).map(Node::id).toList())
                : Capacity.anywhere(after, spec, wanted);
        requireCapacity(capacity, wanted, planned.after(), draft, after, "");
    }

    /** Whether a running service becomes or stays global, and no node would keep or start a task of it. */
    private static boolean stopsOnEveryNode(ClusterState state, PlannedService planned) {
        if (!(planned.spec().mode() instanceof Mode.Global) || planned.after().stopped()) {
            return false;
        }
        List<NodeId> inUse = planned.before().stream()
                .flatMap(live -> TaskCounts.live(state, live))
                .flatMap(task -> task.node().flatMap(state.nodes()::get).stream())
                .filter(Node::keepsTasks)
                .map(Node::id)
                .toList();
        return !inUse.isEmpty()
                && TaskCounts.nodes(state, planned.spec())
                        .noneMatch(node -> node.takesNewTasks() || inUse.contains(node.id()));
    }

    private static void requireCapacity(
            Capacity capacity, int wanted, Service service, PlanDraft draft, ClusterState after, String remedy) {
        if (capacity.possible() < wanted) {
            draft.refusals.add(new Refusal.Unplaceable(
                    service.name(),
                    capacity.possible(),
                    wanted,
                    capacity.reasons().stream()
                            .map(reason -> new Refusal.Unplaceable.NodeReason(
                                    nodeName(after.nodes().get(reason.node())), reason.reason() + remedy))
                            .toList()));
        }
    }

    static String nodeName(Optional<Node> node) {
        return node.map(found -> found.description().hostname().isEmpty()
                        ? found.id().value()
                        : found.description().hostname())
                .orElse("");
    }
}
