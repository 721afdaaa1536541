package io.stackctl.standby;

import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.standby.StandbyState;
import io.stackctl.volume.VolumeReasons;
import java.time.Instant;
import java.time.temporal.ChronoUnit;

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
                + "; later writes may be only in the old copy on " + from;
    }

    static String cannotRun(ClusterState state, NodeId node) {
        return "node " + VolumeReasons.name(state, node) + " has the standby, but cannot run the services now";
    }

    public static String awaitsReboot(ClusterState state, StandbyGroup group) {
        return "waits up to " + group.failoverWait().toMinutes() + " minutes for node "
                + VolumeReasons.name(state, group.source().orElseThrow())
                + " to reboot, because its standby lacks the writes since "
                + time(group.completeCopy().orElseThrow().dataAt());
    }
}
