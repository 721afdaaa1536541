package io.stackctl.volume;

import io.stackctl.cluster.Change;
import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Limits;
import io.stackctl.cluster.LocalVolume;
import io.stackctl.cluster.LocalVolume.Copy;
import io.stackctl.cluster.LocalVolume.Transfer;
import io.stackctl.cluster.Node;
import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.StandbyState;
import io.stackctl.cluster.Task;
import io.stackctl.spec.DataDirectory;
import io.stackctl.storage.SurvivingStandby;
import io.stackctl.storage.VolumeRemedies;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * The state changes of the {@code volume} commands. A transfer (a move or an import) is begun, has its deadline
 * extended while data is copied, and is then committed or abandoned. Until the commit, the recorded location is the old
 * one, so whatever fails, tasks restart with the complete copy.
 */
public final class VolumeOperations {
    /** The changes of an operation, or why it is refused. */
    public sealed interface Outcome {
        record Accepted(List<Change> changes) implements Outcome {
            public Accepted {
                changes = List.copyOf(changes);
            }
        }

        record Refused(String reason) implements Outcome {}
    }

    private VolumeOperations() {}

    /**
     * The volume and all other volumes that must move with it, because the same task or the same group of co-located
     * services mounts them on the node. Sorted by name.
     */
    public static List<LocalVolume> group(ClusterState state, String name, NodeId from) {
        var users = VolumeUsers.of(state);
        var index = new VolumeIndex(state);
        var groups = new GroupAffinity(index);
        var found = new TreeMap<String, LocalVolume>();
        var queue = new ArrayDeque<>(List.of(name));
        while (!queue.isEmpty()) {
            var volume = state.volumes().get(queue.remove()).filter(known -> known.isOn(from));
            // A task gets an unwritten file from the project, on whichever node its data is.
            boolean isRecreated = !found.isEmpty()
                    && volume.filter(known -> known.unwritten().contains(from)).stream()
                            .flatMap(known -> users.pinnedUsers(known.name()))
                            .anyMatch(user -> user.mount().files() == VolumeMount.Files.SPREAD);
            if (volume.isEmpty() || isRecreated || found.put(volume.get().name(), volume.get()) != null) {
                continue;
            }
            var claims = volume.get().claimsOn(from);
            // Add the volumes that hold data of the same replicas. Replicas of removed services count too, because a
            // new deploy needs their volumes on one node.
            state.volumes()
                    .values()
                    .filter(other -> claims.stream()
                            .anyMatch(claim -> other.claims().get(claim).equals(Optional.of(from))))
                    .forEach(other -> queue.add(other.name()));
            users.pinnedUsers(volume.get().name())
                    .filter(user -> VolumeMount.isOneOff(user.spec()))
                    .flatMap(user -> VolumeMount.of(user.spec()).stream())
                    .filter(VolumeMount::pinsToNode)
                    .forEach(mount -> queue.add(mount.name()));
            Optional<StandbyState.Copy> standby = standbyCopy(volume.get());
            if (standby.isPresent()) {
                state.volumes()
                        .values()
                        .filter(other -> standbyCopy(other).equals(standby))
                        .forEach(other -> queue.add(other.name()));
            }
            // A group that is already split across nodes is brought together by moving its members one by one.
            users.pinnedUsers(volume.get().name())
                    .flatMap(user -> groups.of(state, user.spec()).stream())
                    .flatMap(located -> located.group().members().stream())
                    .filter(ServiceGroup.Member::dependent)
                    // A host path or a device cannot move, so the volumes of a service that uses one stay on the node
                    // too.
                    .filter(member -> !GroupLocation.usesHostResources(member.spec())
                            && DataDirectory.of(member.spec()).isEmpty())
                    .flatMap(member -> VolumeMount.of(member.spec()).stream())
                    .filter(VolumeMount::pinsToNode)
                    .forEach(mount -> queue.add(mount.name()));
        }
        return List.copyOf(found.values());
    }

    /** Begins to move the volume's {@link #group}. The reconciler then stops the tasks that mount it on either node. */
    public static Outcome beginMove(ClusterState state, String name, NodeId from, NodeId to, String id, Instant now) {
        return ownCopyOnTarget(state, name, from, to)
                .<Outcome>map(VolumeOperations::refused)
                .orElseGet(() -> beginRelocation(state, name, from, to, id, now));
    }

    /**
     * Begins to switch the volume's {@link #group} to the copies that the target has. Nothing is overwritten, so other
     * replicas may be using them, which unites a split volume. The replicas of a lost node do not join others, because
     * that would be a mistaken attempt to reclaim their own data.
     */
    public static Outcome beginSwitch(ClusterState state, String name, NodeId from, NodeId to, String id, Instant now) {
        return SuggestedCommand.isReady(state, from)
                ? beginRelocation(state, name, from, to, id, now)
                : beginMove(state, name, from, to, id, now);
    }

    /** Why a move must not overwrite the target; empty if no replica has its data there. */
    public static Optional<String> ownCopyOnTarget(ClusterState state, String name, NodeId from, NodeId to) {
        return group(state, name, from).stream()
                .filter(volume -> !from.equals(to)
                        && volume.isOn(to)
                        && !volume.claimsOn(to).isEmpty())
                .findFirst()
                .map(volume -> "node " + VolumeReasons.name(state, to) + " has its own copy of volume " + volume.name()
                        + ", with the data of service "
                        + volume.claimsOn(to).getFirst().service()
                        + "; choose another node"
                        + new VolumeAdvice(state, name, from)
                                .join(to)
                                .map(join -> ", or, " + join)
                                .orElse(""));
    }

    private static Outcome beginRelocation(
            ClusterState state, String name, NodeId from, NodeId to, String id, Instant now) {
        var group = group(state, name, from);
        if (group.isEmpty()) {
            return refused("volume " + name + " is not on node " + VolumeReasons.name(state, from));
        }
        if (from.equals(to)) {
            return refused("volume " + name + " is already on node " + VolumeReasons.name(state, to));
        }
        return begin(state, group, new Transfer(id, Optional.of(from), to, now.plus(Limits.VOLUME_TRANSFER_LEASE)));
    }

    /** Begins to import data into the volume on the node. After the commit, the node holds a current copy. */
    public static Outcome beginImport(ClusterState state, String name, NodeId to, String id, Instant now) {
        var volume = state.volumes().get(name).orElseGet(() -> LocalVolume.named(name));
        if (!volume.nodes().isEmpty() && !volume.isOn(to) && !hasCopyPerNode(state, volume)) {
            return refused("volume " + name + " is on " + VolumeReasons.names(state, volume.nodes())
                    + "; import it there"
                    + (standbyCopy(volume).isPresent()
                            ? ""
                            : ", or first stop its services and "
                                    + VolumeRemedies.ofAny(state, name, volume.nodes())
                                            .forget()
                                    + (volume.nodes().size() > 1 ? " for each node" : "")));
        }
        if (!state.volumes().contains(name) && state.volumes().size() >= Limits.VOLUMES) {
            return refused(VolumeReasons.limitReached(name).text());
        }
        return begin(
                state, List.of(volume), new Transfer(id, Optional.empty(), to, now.plus(Limits.VOLUME_TRANSFER_LEASE)));
    }

    /**
     * Whether the volume may have an independent copy on each node: a global service mounts it, or no service has used
     * it yet.
     */
    private static boolean hasCopyPerNode(ClusterState state, LocalVolume volume) {
        var users = VolumeUsers.of(state);
        return users.isGlobal(volume.name())
                || (volume.claims().isEmpty() && users.of(volume.name()).isEmpty());
    }

    private static Outcome begin(ClusterState state, List<LocalVolume> volumes, Transfer transfer) {
        if (state.nodes()
                .get(transfer.to())
                .filter(node -> node.status().state() == Node.State.READY)
                .isEmpty()) {
            return refused("node " + VolumeReasons.name(state, transfer.to()) + " is not ready");
        }
        var changes = new ArrayList<Change>();
        for (var volume : volumes) {
            if (volume.hasTransferOrRestore()) {
                return refuseAsBusy(state, volume);
            }
            if (transfer.from().isEmpty() || SurvivingStandby.hasOlderCopy(state, volume, transfer.to())) {
                var refusal = SurvivingStandby.againstReplacing(state, volume, nodesWaitingFor(state, volume.name()));
                if (refusal.isPresent()) {
                    return refused(refusal.get());
                }
            }
            var oneOff = tasks(state, volume.name(), transfer::involves)
                    .filter(task ->
                            task.shouldRun() && VolumeMount.isOneOff(state.spec(task.spec())) && !isLost(state, task))
                    .findFirst();
            if (oneOff.isPresent()) {
                return refused("job " + state.spec(oneOff.get().spec()).name() + " is using volume " + volume.name()
                        + "; wait until it has finished, or stop it");
            }
            // An existing copy on the target keeps its recorded state, so that a retry does not mistake it for an
            // incomplete copy that may be discarded.
            var withTargetCopy =
                    volume.copies().containsKey(transfer.to()) ? volume : volume.with(transfer.to(), Copy.INCOMPLETE);
            changes.add(new Change.PutVolume(withTargetCopy.with(Optional.of(transfer))));
        }
        return new Outcome.Accepted(changes);
    }

    /** The volumes of a transfer; empty once it has been committed, abandoned or has expired. */
    public static List<LocalVolume> of(ClusterState state, String transfer) {
        return state.volumes()
                .values()
                .filter(volume -> volume.transfer()
                        .filter(current -> current.id().equals(transfer))
                        .isPresent())
                .toList();
    }

    /**
     * The tasks that have yet to stop before the transfer may copy. Tasks on a node that is down cannot report that
     * they stopped, so they count only until they have been told to stop.
     */
    public static List<Task> stopping(ClusterState state, String transfer) {
        return of(state, transfer).stream()
                .flatMap(volume -> tasks(state, volume.name(), volume.transfer().orElseThrow()::involves))
                .filter(task -> task.shouldRun() || !isLost(state, task))
                .distinct()
                .toList();
    }

    public static Outcome renew(ClusterState state, String transfer, Instant now) {
        return change(
                state,
                transfer,
                volume -> volume.with(volume.transfer()
                        .map(current -> new Transfer(
                                current.id(), current.from(), current.to(), now.plus(Limits.VOLUME_TRANSFER_LEASE)))));
    }

    /** Switches the location of all volumes of the transfer, and lets their tasks start again. */
    public static Outcome commit(ClusterState state, String transfer) {
        if (!stopping(state, transfer).isEmpty()) {
            return refused("tasks that mount the volume have not stopped yet");
        }
        return change(state, transfer, VolumeOperations::afterTransfer);
    }

    private static LocalVolume afterTransfer(LocalVolume volume) {
        var transfer = volume.transfer().orElseThrow();
        var after = volume.with(Optional.empty())
                .with(transfer.to(), Copy.CURRENT)
                .withStandby(volume.standby()
                        .map(standby -> standby.afterReplacementOn(transfer.to().value())));
        if (transfer.from().isEmpty()) {
            // Do not record a copy that was imported for a global service if replicas use the volume on other nodes:
            // they could otherwise be placed with that copy.
            boolean extraCopy = !volume.claims().isEmpty() && !volume.isOn(transfer.to());
            return extraCopy ? after.without(transfer.to()) : after;
        }
        for (var claim : volume.claimsOn(transfer.from().get())) {
            after = after.with(claim, transfer.to());
        }
        return after.retiredOn(transfer.from().get());
    }

    /** Ends the transfer without changing a location. Accepted if it has already ended. */
    public static Outcome abandon(ClusterState state, String transfer) {
        return of(state, transfer).isEmpty()
                ? new Outcome.Accepted(List.of())
                : change(state, transfer, volume -> volume.with(Optional.empty()));
    }

    private static Outcome change(ClusterState state, String transfer, UnaryOperator<LocalVolume> change) {
        var volumes = of(state, transfer);
        return volumes.isEmpty()
                ? refused("the transfer expired, and its tasks restarted with the previous copy; run the command again")
                : new Outcome.Accepted(volumes.stream()
                        .map(change)
                        .<Change>map(Change.PutVolume::new)
                        .toList());
    }

    /** The nodes on which tasks that mount the volume wait, because it or another of their volumes has disappeared. */
    public static SortedSet<NodeId> nodesWaitingFor(ClusterState state, String name) {
        var nodes = new TreeSet<NodeId>();
        tasks(state, name, _ -> true)
                .filter(task -> task.volumeWait().isPresent() && !isLost(state, task))
                .forEach(task -> task.node().ifPresent(nodes::add));
        return nodes;
    }

    /**
     * Stops treating the node as a location of the volume. The volume's tasks then start with an empty volume, or with
     * another copy. If tasks already wait on that node for a missing volume, the location stays recorded: only the node
     * itself must be told that the data is gone.
     */
    public static Outcome forget(ClusterState state, String name, NodeId node) {
        var withStandby = state.volumes()
                .get(name)
                .filter(known -> known.isOn(node) && standbyCopy(known).isPresent());
        if (withStandby.isPresent()) {
            return refused("volume " + name + " has a standby, which an empty volume would overwrite; "
                    + SurvivingStandby.remedy(state, withStandby.get(), /* force= */ false));
        }
        if (nodesWaitingFor(state, name).contains(node)) {
            return new Outcome.Accepted(List.of());
        }
        var volume = state.volumes().get(name).filter(known -> known.isOn(node));
        if (volume.isEmpty()) {
            return refused("volume " + name + " is not on node " + VolumeReasons.name(state, node));
        }
        if (volume.get().hasTransferOrRestore()) {
            return refuseAsBusy(state, volume.get());
        }
        if (state.nodes().get(node).filter(Node::keepsTasks).isPresent()
                && tasks(state, name, node::equals).anyMatch(Task::shouldRun)) {
            return refused(
                    "volume " + name + " is in use on node " + VolumeReasons.name(state, node) + ", which is up; "
                            + new VolumeAdvice(state, name, node)
                                    .move()
                                    .map(move -> move + ", or ")
                                    .orElse("") + "stop its services first");
        }
        return new Outcome.Accepted(List.of(new Change.PutVolume(volume.get().retiredOn(node))));
    }

    /** Why the node's copy must not be deleted; empty if it may be. */
    public static Optional<String> inUse(ClusterState state, String name, NodeId node) {
        var volume = state.volumes().get(name);
        if (volume.filter(LocalVolume::hasTransferOrRestore).isPresent()) {
            return Optional.of(refuseAsBusy(state, volume.get()).reason());
        }
        boolean outdated = volume.filter(known ->
                        (known.copies().containsKey(node) && !known.isOn(node)) || hasOnlyStandbyOn(known, node))
                .isPresent();
        var services = new TreeSet<>(
                outdated ? List.<String>of() : VolumeUsers.of(state).names(name));
        tasks(state, name, node::equals)
                .filter(task -> !isLost(state, task))
                .forEach(task -> services.add(state.spec(task.spec()).name()));
        if (services.isEmpty()) {
            return Optional.empty();
        }
        String remedy = new VolumeAdvice(state, name, node)
                .retireSpareCopy()
                .map(retire ->
                        "no replica needs the copy on node " + VolumeReasons.name(state, node) + ", so first " + retire)
                .orElse("remove the " + (services.size() == 1 ? "service" : "services") + " first");
        return Optional.of("volume " + name + " is in use by " + String.join(", ", services) + "; " + remedy);
    }

    /**
     * Removes the node's copy from the volume's record, and deletes the record if that was the last copy. {@code
     * untracked}: other nodes may have copies that the cluster has not recorded, so the record is kept if it names the
     * stack that owns the volume.
     */
    public static Outcome remove(ClusterState state, String name, NodeId node, boolean untracked) {
        var reason = inUse(state, name, node);
        if (reason.isPresent()) {
            return refused(reason.get());
        }
        return new Outcome.Accepted(state.volumes().get(name).map(volume -> withoutCopy(volume, node)).stream()
                .<Change>map(remaining -> remaining.copies().isEmpty()
                                && !(untracked && remaining.owner().isPresent())
                        ? new Change.RemoveVolume(name)
                        : new Change.PutVolume(remaining))
                .toList());
    }

    private static LocalVolume withoutCopy(LocalVolume volume, NodeId node) {
        if (hasOnlyStandbyOn(volume, node)) {
            return volume.withStandby(volume.standby().map(standby -> standby.afterReplacementOn(node.value())));
        }
        LocalVolume remaining = volume.without(node);
        return remaining.nodes().isEmpty() ? remaining.withStandby(Optional.empty()) : remaining;
    }

    private static boolean hasOnlyStandbyOn(LocalVolume volume, NodeId node) {
        return !volume.copies().containsKey(node)
                && volume.standby().orElse(StandbyState.EMPTY).hasCopyOn(node.value());
    }

    private static Optional<StandbyState.Copy> standbyCopy(LocalVolume volume) {
        return volume.standby().flatMap(StandbyState::copy);
    }

    /** The tasks that have not ended and mount the volume on one of the nodes. */
    public static Stream<Task> tasks(ClusterState state, String name, Predicate<NodeId> nodes) {
        return state.tasks()
                .values()
                .filter(task -> task.alive() && task.node().filter(nodes).isPresent())
                .filter(task ->
                        state.specs().get(task.spec()).filter(VolumeMount::any).isPresent())
                .filter(task -> VolumeMount.of(state.spec(task.spec()), task.slot()).stream()
                        .anyMatch(mount -> mount.name().equals(name)));
    }

    /** Whether the task is on a node that is down or was removed. */
    public static boolean isLost(ClusterState state, Task task) {
        return task.node()
                .flatMap(state.nodes()::get)
                .filter(node -> node.status().state() != Node.State.DOWN)
                .isEmpty();
    }

    private static Outcome.Refused refuseAsBusy(ClusterState state, LocalVolume volume) {
        if (volume.transfer().isEmpty()) {
            return refused(VolumeReasons.restoreInProgress(
                            volume.name(), volume.restores().getFirst())
                    .text());
        }
        if (volume.standby().flatMap(StandbyState::promotion).isPresent()) {
            return refused(VolumeReasons.transferInProgress(
                            state, volume.name(), volume.transfer().orElseThrow()) + "; wait until that has finished");
        }
        return refused(VolumeReasons.transferInProgress(
                        state, volume.name(), volume.transfer().orElseThrow())
                + "; wait until the transfer has finished. An interrupted transfer expires after "
                + Limits.VOLUME_TRANSFER_LEASE.toSeconds()
                + " s");
    }

    private static Outcome.Refused refused(String reason) {
        return new Outcome.Refused(reason);
    }
}
