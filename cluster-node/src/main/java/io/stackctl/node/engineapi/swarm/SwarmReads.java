package io.stackctl.node.engineapi.swarm;

import io.stackctl.cluster.ClusterId;
import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Node;
import io.stackctl.cluster.Trust;
import io.stackctl.inspect.Fields;
import io.stackctl.inspect.NodeDetails;
import io.stackctl.node.control.api.ClusterDescription;
import io.stackctl.node.store.RaftStore;
import io.stackctl.node.store.StoreLimits;
import io.stackctl.spec.Subnet;
import io.stackctl.template.Value;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Describes the cluster and this node's membership in Docker's format. */
final class SwarmReads {
    private static final String TWO_MANAGERS = """
            WARNING: Running Swarm in a two-manager configuration. This configuration provides
                     no fault tolerance, and poses a high risk to lose control over the cluster.
                     Refer to https://docs.docker.com/engine/swarm/admin_guide/ to configure the
                     Swarm for fault-tolerance.""";

    private SwarmReads() {}

    /** Describes the cluster, without its join tokens. */
    static Fields cluster(ClusterState state) {
        var settings = state.settings();
        var trust = state.trust();
        var created = ClusterDescription.createdAt(state).toString();
        var fields = new Fields()
                .text("ID", settings.id().map(ClusterId::value))
                .object("Version", new Fields().put("Index", Value.of(SpecHashVersion.of(state))))
                .text("CreatedAt", created)
                .text("UpdatedAt", created)
                .object("Spec", spec(state));
        trust.ifPresent(current -> fields.object("TLSInfo", TrustRoot.of(current)));
        return fields.put(
                        "RootRotationInProgress",
                        Value.of(trust.flatMap(Trust::rotation).isPresent()))
                .put(
                        "DefaultAddrPool",
                        Value.of(settings.addressPools().stream()
                                .map(Subnet::toString)
                                .toList()))
                .put("SubnetSize", Value.of(settings.poolPrefix()))
                .put("DataPathPort", Value.of(settings.dataPathPort()));
    }

    private static Fields spec(ClusterState state) {
        var settings = state.settings();
        var trust = state.trust();
        var authority = new Fields();
        trust.ifPresent(current -> authority
                .put("NodeCertExpiry", Value.of(current.certificateLife().toNanos()))
                .objects(
                        "ExternalCAs",
                        current.externals(),
                        external -> new Fields().text("Protocol", "cfssl").text("URL", external.url())));
        return new Fields()
                .text("Name", "default")
                .put("Labels", Value.of(Map.of()))
                .object(
                        "Orchestration",
                        new Fields().put("TaskHistoryRetentionLimit", Value.of(settings.taskHistory())))
                .object(
                        "Raft",
                        new Fields()
                                .put("SnapshotInterval", Value.of(StoreLimits.SNAPSHOT_AFTER_ENTRIES))
                                .put("KeepOldSnapshots", Value.of(0))
                                .put("LogEntriesForSlowFollowers", Value.of(StoreLimits.SNAPSHOT_AFTER_ENTRIES))
                                .put("ElectionTick", Value.of(RaftStore.HEARTBEATS_PER_ELECTION_TIMEOUT))
                                .put("HeartbeatTick", Value.of(1)))
                .object(
                        "Dispatcher",
                        new Fields()
                                .put(
                                        "HeartbeatPeriod",
                                        Value.of(settings.nodeDownAfter().toNanos())))
                .object("CAConfig", authority)
                .object("TaskDefaults", new Fields())
                .object(
                        "EncryptionConfig",
                        new Fields()
                                .put(
                                        "AutoLockManagers",
                                        Value.of(trust.flatMap(Trust::unlockKey).isPresent())));
    }

    /**
     * Builds the Swarm section of {@code info}.
     *
     * @param state the cluster state, if this node is a manager and could read it
     * @param problem why a manager could not read the state; empty if there is no problem
     */
    static Fields swarmInfo(LocalNode node, Optional<ClusterState> state, String problem) {
        var fields = new Fields()
                .put("NodeID", Value.of(node.id()))
                .put("NodeAddr", Value.of(NodeDetails.host(node.address())))
                .put("LocalNodeState", Value.of(stateName(node)))
                .put("ControlAvailable", Value.of(node.manager() && node.state() == LocalNode.State.ACTIVE))
                .put("Error", Value.of(problem.isEmpty() ? node.problem() : problem))
                .put("RemoteManagers", managers(node, state));
        state.ifPresent(current -> {
            long managerCount = current.nodes()
                    .values()
                    .filter(member -> member.role() == Node.Role.MANAGER)
                    .count();
            fields.put("Nodes", Value.of(current.nodes().size()))
                    .put("Managers", Value.of(managerCount))
                    .object("Cluster", cluster(current));
            if (managerCount == 2) {
                fields.texts("Warnings", List.of(TWO_MANAGERS));
            }
        });
        return fields;
    }

    static String stateName(LocalNode node) {
        return switch (node.state()) {
            case INACTIVE -> "inactive";
            case ACTIVE -> "active";
            case LOCKED -> "locked";
        };
    }

    private static Value managers(LocalNode node, Optional<ClusterState> state) {
        var managers = state.map(current -> current.nodes()
                        .values()
                        .filter(member -> member.role() == Node.Role.MANAGER)
                        .map(member ->
                                manager(member.id().value(), member.status().address()))
                        .toList())
                .orElseGet(() -> node.managers().stream()
                        .map(address -> manager("", address))
                        .toList());
        return managers.isEmpty() ? Value.nothing() : new Value.Items(managers);
    }

    private static Value manager(String id, String address) {
        return new Fields()
                .put("NodeID", Value.of(id))
                .put("Addr", Value.of(address))
                .value();
    }
}
