package io.stackctl.standby;

import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Node;
import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.StandbyState;
import io.stackctl.storage.VolumeRemedies;
import io.stackctl.volume.VolumeReasons;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;

/** The sentences that events, problems and refusals share. */
public final class StandbyText {
    private StandbyText() {}

    /** Rounds down, so that the copy has every write before the time that is shown. */
    public static String time(Instant instant) {
        return instant.truncatedTo(ChronoUnit.SECONDS).toString();
    }

    public static String failover(ClusterState state, String volume, StandbyState.Failover failover) {
        String from = VolumeReasons.name(state, new NodeId(failover.from()));
        return "volume " + volume + " failed over from node " + from + " to node "
                + VolumeReasons.name(state, new NodeId(failover.to())) + " with the data from "
                + time(failover.dataAt())
                + (failover.lossless()
                        ? "; no write was lost"
                        : "; later writes may be only in the old copy on " + from);
    }

    /** How to get the writes that a failover from the node has left behind. */
    public static String readOldCopy(ClusterState state, List<String> volumes, NodeId from) {
        Optional<Node> node = state.nodes().get(from);
        if (node.isEmpty()) {
            return "to read the later writes, copy " + String.join(", ", volumes)
                    + " from the Docker volumes of the removed node's host";
        }
        String when = node.get().status().state() == Node.State.DOWN ? " when the old node is back" : "";
        String first = volumes.getFirst();
        String others = volumes.size() == 1
                ? ""
                : ", and the same for " + String.join(", ", volumes.subList(1, volumes.size()));
        return "to read the later writes" + when + ", run stackctl volume export --node "
                + VolumeRemedies.nodeArgument(state, from) + " -o " + first + ".tar " + first + others;
    }

    static String cannotRun(ClusterState state, NodeId node) {
        return "node " + VolumeReasons.name(state, node) + " has the standby, but cannot run the services now";
    }

    public static String awaitsSource(ClusterState state, StandbyGroup group) {
        String node = VolumeReasons.name(state, group.source().orElseThrow());
        String awaited = AbsentDaemons.awaitedUntil(state, group).isPresent()
                ? "the daemon of node " + node + ", whose host still responds"
                : "node " + node + " to reboot";
        return "waits up to " + group.extendedWait().toMinutes() + " minutes for " + awaited
                + ", because its standby lacks the writes since "
                + time(group.completeCopy().orElseThrow().dataAt());
    }
}
