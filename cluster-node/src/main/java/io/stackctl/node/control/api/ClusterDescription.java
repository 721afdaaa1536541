package io.stackctl.node.control.api;

import io.grpc.StatusException;
import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Node;
import io.stackctl.cluster.Trust;
import io.stackctl.node.control.loop.RootRotation;
import io.stackctl.node.control.request.Certificates;
import io.stackctl.node.store.RaftStore;
import io.stackctl.node.store.StoreLimits;
import io.stackctl.spec.Subnet;
import io.stackctl.view.PoolUse;
import io.stackctl.wire.proto.ClusterMessage;
import java.time.Instant;
import java.util.Comparator;
import java.util.Locale;

/** Builds the cluster description that clients receive. */
public final class ClusterDescription {
    /** Maximum number of nodes named in the list of nodes that a root rotation is waiting for. */
    private static final int MAX_WAITING_NAMES = 20;

    private ClusterDescription() {}

    /** Describes the cluster. Fails if the cluster has not been initialized. */
    public static ClusterMessage of(ClusterState state) throws StatusException {
        var trust = Certificates.trust(state);
        var settings = state.settings();
        var message = ClusterMessage.newBuilder()
                .setId(settings.id().orElseThrow().value())
                .setRevision(state.revision().value())
                .setNodes(state.nodes().size())
                .setTaskHistory(settings.taskHistory())
                .setNodeDownAfterMillis(settings.nodeDownAfter().toMillis())
                .addAllAddressPools(
                        settings.addressPools().stream().map(Subnet::toString).toList())
                .setPoolPrefix(settings.poolPrefix())
                .setSnapshotEntries(StoreLimits.SNAPSHOT_AFTER_ENTRIES)
                .setHeartbeatTicks(1)
                .setElectionTicks(RaftStore.HEARTBEATS_PER_ELECTION_TIMEOUT);
        var poolUsage = PoolUse.of(state);
        message.setPoolSubnets(poolUsage.all()).setUsedSubnets(poolUsage.used());
        message.setVolumeFailover(!settings.waitsForVolumes());
        message.setLogRotation(settings.rotatesLogs()).setImageCleanup(settings.cleansImages());
        addTrust(message, state, trust);
        return message.build();
    }

    /** The state does not record when the cluster was created, so this is the time at which its oldest node joined. */
    public static Instant createdAt(ClusterState state) {
        return state.nodes()
                .values()
                .map(Node::createdAt)
                .min(Comparator.naturalOrder())
                .orElse(state.at());
    }

    private static void addTrust(ClusterMessage.Builder message, ClusterState state, Trust trust) {
        var waiting = RootRotation.pendingNodes(state);
        message.setAutolock(trust.unlockKey().isPresent())
                .setCertificateLifeSeconds(trust.certificateLife().toSeconds())
                .setRoot(trust.root())
                .setDesiredRoot(trust.issuingRoot())
                .setRotatingRoot(trust.rotation().isPresent())
                .setRenewed(state.nodes().size() - waiting.size())
                .addAllWaitingFor(waiting.stream()
                        .limit(MAX_WAITING_NAMES)
                        .map(ClusterDescription::name)
                        .toList());
        trust.externals().forEach(external -> message.addExternals(external.url()));
    }

    private static String name(Node node) {
        var state = node.status().state();
        return node.description().hostname()
                + (state == Node.State.READY ? "" : " (" + state.name().toLowerCase(Locale.ROOT) + ")");
    }
}
