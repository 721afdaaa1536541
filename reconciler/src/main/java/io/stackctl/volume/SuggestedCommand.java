package io.stackctl.volume;

import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Node;
import io.stackctl.cluster.NodeId;
import io.stackctl.volume.VolumeOperations.Outcome;

/** A {@code volume} command that a message may suggest. None of them deletes a copy. */
sealed interface SuggestedCommand {
    /** The ID of a transfer that is only tried out. */
    String TRIAL = "trial";

    /** Copies the data to a node where no replica has its own. */
    record Move(String volume, NodeId from, NodeId to) implements SuggestedCommand {}

    /** Switches the tasks on {@code from} to the copy that other tasks use on {@code to}. */
    record Join(String volume, NodeId from, NodeId to) implements SuggestedCommand {}

    /** Turns the node's copy into an old one. */
    record Forget(String volume, NodeId node) implements SuggestedCommand {}

    /** Asks the operation itself, so that advice and preconditions cannot drift apart. */
    default boolean isAcceptedIn(ClusterState state) {
        return switch (this) {
            case Move(var volume, var from, var to) ->
                isReady(state, from)
                        && VolumeOperations.beginMove(state, volume, from, to, TRIAL, state.at())
                                instanceof Outcome.Accepted;
            case Join(var volume, var from, var to) ->
                isReady(state, from)
                        && VolumeOperations.group(state, volume, from).stream().allMatch(member -> member.isOn(to))
                        && VolumeOperations.beginSwitch(state, volume, from, to, TRIAL, state.at())
                                instanceof Outcome.Accepted;
            case Forget(var volume, var node) ->
                VolumeOperations.forget(state, volume, node) instanceof Outcome.Accepted;
        };
    }

    static boolean isReady(ClusterState state, NodeId id) {
        return state.nodes()
                .get(id)
                .filter(node -> node.status().state() == Node.State.READY)
                .isPresent();
    }
}
