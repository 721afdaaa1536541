package io.stackctl.volume;

import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.LocalVolume;
import io.stackctl.cluster.Node;
import io.stackctl.cluster.NodeId;
import io.stackctl.schedule.Constraints;
import io.stackctl.spec.DataDirectory;
import io.stackctl.storage.VolumeRemedies;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Chooses the advice about the copy of a volume on one node. Each method returns empty if the cluster would refuse the
 * command. No advice contains a semicolon, because the last one in a stored wait reason starts its remedy.
 */
record VolumeAdvice(ClusterState state, String volume, NodeId node) {
    /** Trying a command reads all tasks, and the reconciler asks for every task that waits. */
    private static final int MAX_TRIED_TARGETS = 5;

    /** A move to a node that can run one of the volume's services. */
    Optional<String> move() {
        List<Predicate<Node>> services = VolumeUsers.of(state)
                .pinnedUsers(volume)
                .<Predicate<Node>>map(user -> Constraints.allowed(user.spec().placement()))
                .toList();
        return move(target -> services.isEmpty() || services.stream().anyMatch(allows -> allows.test(target)));
    }

    Optional<String> move(Predicate<Node> wanted) {
        return targets(wanted)
                .filter(target -> !hasReplicasOn(target))
                .limit(MAX_TRIED_TARGETS)
                .filter(target -> new SuggestedCommand.Move(volume, node, target).isAcceptedIn(state))
                .findFirst()
                .map(_ -> includesHostDirectory()
                        ? remedies().copyByHand()
                        : remedies().move());
    }

    /** Only for a user who wants the tasks on one node, because replicas may need their separate copies. */
    Optional<String> moveOrJoin(Predicate<Node> wanted) {
        return move(wanted)
                .or(() -> targets(wanted)
                        .filter(this::hasReplicasOn)
                        .limit(MAX_TRIED_TARGETS)
                        .flatMap(target -> join(target).stream())
                        .findFirst());
    }

    Optional<String> join(NodeId target) {
        if (!new SuggestedCommand.Join(volume, node, target).isAcceptedIn(state) || includesHostDirectory()) {
            return Optional.empty();
        }
        return Optional.of(remedies().join(VolumeRemedies.nodeArgument(state, target)));
    }

    /** For a copy that only removed replicas have used, as after a scale-down. */
    Optional<String> retireSpareCopy() {
        boolean spare = state.volumes()
                .get(volume)
                .filter(known -> known.isOn(node) && known.nodes().size() > 1 && !isClaimed(known))
                .isPresent();
        return spare && new SuggestedCommand.Forget(volume, node).isAcceptedIn(state)
                ? Optional.of(remedies().retire())
                : Optional.empty();
    }

    private boolean isClaimed(LocalVolume known) {
        var index = new VolumeIndex(state);
        return index.users().isGlobal(volume)
                || index.users()
                        .pinnedUsers(volume)
                        .anyMatch(user -> known.claimsOn(node).stream()
                                .filter(claim ->
                                        claim.service().equals(user.spec().name()))
                                .anyMatch(VolumeRecords.claimIsInUse(state, index, user.spec())));
    }

    private Stream<NodeId> targets(Predicate<Node> wanted) {
        return state.nodes()
                .values()
                .filter(target -> !target.id().equals(node) && target.takesNewTasks() && wanted.test(target))
                .map(Node::id);
    }

    private boolean hasReplicasOn(NodeId target) {
        return state.volumes()
                .get(volume)
                .filter(known -> !known.claimsOn(target).isEmpty())
                .isPresent();
    }

    /** The cluster does not transfer a host directory. */
    private boolean includesHostDirectory() {
        var users = VolumeUsers.of(state);
        return VolumeOperations.group(state, volume, node).stream()
                .anyMatch(member -> users.of(member.name()).stream()
                        .flatMap(user -> DataDirectory.of(user.spec()).stream())
                        .anyMatch(directory -> directory.volume().equals(member.name())));
    }

    private VolumeRemedies remedies() {
        return VolumeRemedies.of(state, volume, node);
    }
}
