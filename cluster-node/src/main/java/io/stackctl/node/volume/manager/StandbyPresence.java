package io.stackctl.node.volume.manager;

import io.grpc.StatusException;
import io.stackctl.cluster.LocalVolume;
import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.StandbyState;
import io.stackctl.node.control.loop.ControlLoop;
import io.stackctl.node.control.loop.Publisher;
import io.stackctl.standby.StandbyOperations;
import io.stackctl.wire.proto.SyncCommand;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Asks a node for its recorded standbys, so that the loss of one is known before a failover needs it. */
record StandbyPresence(Publisher publisher, ControlLoop loop, VolumeNodes nodes) {
    private static final Logger LOG = LoggerFactory.getLogger(StandbyPresence.class);

    void check(NodeId node, AbortCheck abortCheck) throws StatusException, InterruptedException {
        if (!nodes.isConnected(node)) {
            return;
        }
        var volumesByCopy = new TreeMap<String, List<String>>();
        for (LocalVolume volume : publisher.state().volumes()) {
            volume.standby()
                    .flatMap(StandbyState::copy)
                    .filter(copy -> copy.node().equals(node.value()) && !copy.outdated())
                    .ifPresent(copy -> volumesByCopy
                            .computeIfAbsent(copy.id(), _ -> new ArrayList<>())
                            .add(volume.name()));
        }
        for (var copy : volumesByCopy.entrySet()) {
            try {
                var _ = nodes.run(
                        node,
                        SyncCommand.newBuilder().addAllVolumes(copy.getValue()).setCheck(copy.getKey()),
                        abortCheck);
            } catch (CopyLost lost) {
                String error = Refusals.reason(lost);
                LOG.warn("{}", error);
                new ChangeVolumes(
                                "record the loss of the standby of "
                                        + copy.getValue().getFirst(),
                                (state, now) -> StandbyOperations.recordUnusable(state, copy.getKey(), error, now))
                        .applyAndAwait(loop, publisher);
            }
        }
    }
}
