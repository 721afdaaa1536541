package io.stackctl.standby;

import io.stackctl.cluster.Change;
import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.LocalVolume;
import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.StandbyState;
import io.stackctl.cluster.StandbyState.OldCopy;
import io.stackctl.storage.KeptNames;
import io.stackctl.volume.VolumeOperations.Outcome;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;

/** Follows the copy that each failover leaves behind, until it is removed. */
public final class OldCopies {
    /** Beyond this number, a copy stays on its node and is listed, but has no problem. */
    private static final int MAX_PER_VOLUME = 20;

    private OldCopies() {}

    /** The recorded copies that still exist. */
    public static List<OldCopy> of(LocalVolume volume) {
        return volume.standby().stream()
                .flatMap(standby -> standby.oldCopies().stream())
                .filter(old -> old.keptAs().isPresent()
                        || volume.copies().get(new NodeId(old.failover().from())) == LocalVolume.Copy.RETIRED)
                .toList();
    }

    static StandbyState afterFailover(StandbyState standby, StandbyState.Failover failover) {
        var copies = new ArrayList<>(standby.oldCopies());
        if (copies.size() >= MAX_PER_VOLUME) {
            copies.remove(copies.stream()
                    .filter(old -> old.failover().lossless())
                    .findFirst()
                    .orElse(copies.getFirst()));
        }
        copies.add(new OldCopy(failover, Optional.empty()));
        return standby.withFailover(failover).withOldCopies(copies);
    }

    /** Records that the node has set its data of some volumes aside under the names {@code kept}. */
    public static Outcome recordKept(ClusterState state, NodeId node, List<String> kept) {
        return edit(
                state,
                (volume, old) -> Optional.of(kept.stream()
                        .filter(name -> old.hasOriginalNameOn(node.value())
                                && name.startsWith(volume + KeptNames.REPLACED_INFIX))
                        .findFirst()
                        .map(name -> new OldCopy(old.failover(), Optional.of(name)))
                        .orElse(old)));
    }

    /** Records that the node's volume of this name was deleted. */
    public static Outcome recordRemoval(ClusterState state, NodeId node, String name) {
        return edit(
                state,
                (volume, old) -> old.failover().from().equals(node.value())
                                && old.keptAs().orElse(volume).equals(name)
                        ? Optional.empty()
                        : Optional.of(old));
    }

    private static Outcome edit(ClusterState state, BiFunction<String, OldCopy, Optional<OldCopy>> edit) {
        var changes = new ArrayList<Change>();
        for (LocalVolume volume : state.volumes()) {
            List<OldCopy> before = volume.standby().map(StandbyState::oldCopies).orElse(List.of());
            List<OldCopy> after = before.stream()
                    .flatMap(old -> edit.apply(volume.name(), old).stream())
                    .toList();
            if (!after.equals(before)) {
                changes.addAll(StandbyOperations.edit(List.of(volume), standby -> standby.withOldCopies(after)));
            }
        }
        return new Outcome.Accepted(changes);
    }
}
