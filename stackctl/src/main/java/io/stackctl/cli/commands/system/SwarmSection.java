package io.stackctl.cli.commands.system;

import io.stackctl.cli.client.Responses.DaemonStatus;
import io.stackctl.cli.client.Responses.SwarmSettings;
import io.stackctl.cli.output.Durations;
import io.stackctl.template.Value;
import java.util.LinkedHashMap;
import java.util.List;

/*
 * Raft timing is shown in ticks, as in Docker, but our ticks are shorter. Revision has no Docker equivalent. Docker
 * fields that do not apply, such as the data path port, are omitted.
 */
/** Renders the Swarm section of {@code info}, using Docker's field names. */
final class SwarmSection {
    private SwarmSection() {}

    static String text(DaemonStatus status) {
        var text = new StringBuilder("Swarm: ").append(state(status)).append('\n');
        if (!status.problem().isEmpty()) {
            line(text, " Error", status.problem());
        }
        if (!status.active()) {
            return text.toString();
        }
        line(text, " NodeID", status.nodeId());
        line(text, " Is Manager", status.manager());
        line(text, " ClusterID", status.clusterId());
        if (status.manager()) {
            line(text, " Managers", status.managers());
            line(text, " Nodes", status.nodes());
            status.swarm().ifPresent(swarm -> appendAddressPools(text, swarm));
            text.append(" Orchestration:\n");
            line(text, "  Task History Retention Limit", status.taskHistory());
            status.swarm().ifPresent(swarm -> appendSettings(text, swarm));
            line(text, " Autolock Managers", status.autolock());
            line(text, " Root Rotation In Progress", status.rotatingRoot());
            line(text, " Revision", status.revision().value());
        }
        line(text, " Node Address", host(status.address()));
        if (!status.managerAddresses().isEmpty()) {
            text.append(" Manager Addresses:\n");
            status.managerAddresses().stream()
                    .sorted()
                    .forEach(address -> text.append("  ").append(address).append('\n'));
        }
        return text.toString();
    }

    private static void appendAddressPools(StringBuilder text, SwarmSettings swarm) {
        line(text, " Default Address Pool", String.join("  ", swarm.addressPools()));
        line(text, " SubnetSize", swarm.poolPrefix());
        if (swarm.poolSubnets() > 0) {
            line(text, " Subnets In Use", swarm.usedSubnets() + " of " + swarm.poolSubnets());
        }
    }

    private static void appendSettings(StringBuilder text, SwarmSettings swarm) {
        text.append(" Raft:\n");
        line(text, "  Snapshot Interval", swarm.snapshotEntries());
        line(text, "  Number of Old Snapshots to Retain", 0);
        line(text, "  Heartbeat Tick", swarm.heartbeatTicks());
        line(text, "  Election Tick", swarm.electionTicks());
        text.append(" Dispatcher:\n");
        line(text, "  Heartbeat Period", Durations.human(swarm.nodeDownAfter()));
        swarm.volumeFailover().ifPresent(failover -> line(text, "  Volume Failover", failover));
        swarm.logRotation().ifPresent(rotation -> line(text, "  Log Rotation", rotation));
        swarm.imageCleanup().ifPresent(cleanup -> line(text, "  Image Cleanup", cleanup));
        text.append(" CA Configuration:\n");
        line(text, "  Expiry Duration", Durations.human(swarm.certificateLifetime()));
        if (!swarm.externalCas().isEmpty()) {
            text.append("  External CAs:\n");
            swarm.externalCas()
                    .forEach(url -> text.append("    cfssl: ").append(url).append('\n'));
        }
    }

    private static void line(StringBuilder text, String name, Object value) {
        text.append(name).append(": ").append(value).append('\n');
    }

    private static String state(DaemonStatus status) {
        return status.locked() ? "locked" : status.active() ? "active" : "inactive";
    }

    /** Returns the host of HOST:PORT as Docker shows it, without brackets around an IPv6 address. */
    private static String host(String address) {
        int colon = address.lastIndexOf(':');
        String host = colon < 0 ? address : address.substring(0, colon);
        return host.startsWith("[") && host.endsWith("]") ? host.substring(1, host.length() - 1) : host;
    }

    static Value value(DaemonStatus status) {
        var swarm = new LinkedHashMap<String, Value>();
        swarm.put("NodeID", Value.of(status.nodeId()));
        swarm.put("NodeAddr", Value.of(host(status.address())));
        swarm.put("LocalNodeState", Value.of(state(status)));
        swarm.put("ControlAvailable", Value.of(status.manager()));
        swarm.put("Error", Value.of(status.problem()));
        swarm.put(
                "RemoteManagers",
                list(status.managerAddresses().stream()
                        .sorted()
                        .map(address -> struct("Addr", Value.of(address)))
                        .toList()));
        swarm.put("Nodes", Value.of(status.nodes()));
        swarm.put("Managers", Value.of(status.managers()));
        swarm.put("Cluster", cluster(status));
        return new Value.Struct(swarm);
    }

    private static Value cluster(DaemonStatus status) {
        var cluster = new LinkedHashMap<String, Value>();
        cluster.put("ID", Value.of(status.clusterId()));
        cluster.put("CreatedAt", Value.of(status.clusterCreatedAt().toString()));
        status.swarm().ifPresent(settings -> {
            cluster.put("Spec", spec(status, settings));
            cluster.put("RootRotationInProgress", Value.of(status.rotatingRoot()));
            cluster.put("DefaultAddrPool", Value.of(settings.addressPools()));
            cluster.put("SubnetSize", Value.of(settings.poolPrefix()));
            cluster.put("Subnets", Value.of(settings.poolSubnets()));
            cluster.put("SubnetsInUse", Value.of(settings.usedSubnets()));
        });
        return new Value.Struct(cluster);
    }

    private static Value spec(DaemonStatus status, SwarmSettings settings) {
        var raft = new LinkedHashMap<String, Value>();
        raft.put("SnapshotInterval", Value.of(settings.snapshotEntries()));
        raft.put("KeepOldSnapshots", Value.of(0));
        raft.put("ElectionTick", Value.of(settings.electionTicks()));
        raft.put("HeartbeatTick", Value.of(settings.heartbeatTicks()));
        var authority = new LinkedHashMap<String, Value>();
        authority.put("NodeCertExpiry", Value.of(settings.certificateLifetime().toNanos()));
        authority.put(
                "ExternalCAs",
                list(settings.externalCas().stream()
                        .map(url -> struct("URL", Value.of(url)))
                        .toList()));
        var spec = new LinkedHashMap<String, Value>();
        spec.put("Name", Value.of("default"));
        spec.put("Orchestration", struct("TaskHistoryRetentionLimit", Value.of(status.taskHistory())));
        spec.put("Raft", new Value.Struct(raft));
        spec.put(
                "Dispatcher",
                struct("HeartbeatPeriod", Value.of(settings.nodeDownAfter().toNanos())));
        spec.put("CAConfig", new Value.Struct(authority));
        spec.put("EncryptionConfig", struct("AutoLockManagers", Value.of(status.autolock())));
        return new Value.Struct(spec);
    }

    private static Value struct(String name, Value value) {
        var fields = new LinkedHashMap<String, Value>();
        fields.put(name, value);
        return new Value.Struct(fields);
    }

    private static Value list(List<Value> values) {
        return new Value.Items(values);
    }
}
