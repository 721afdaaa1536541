package io.stackctl.cli.commands.system;

import io.stackctl.cli.client.state.DaemonStatus;
import io.stackctl.cli.output.Durations;
import io.stackctl.template.Value;
import io.stackctl.wire.Nanos;
import io.stackctl.wire.proto.ClusterMessage;
import java.time.Duration;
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
        var reply = status.reply();
        var text = new StringBuilder("Swarm: ").append(state(status)).append('\n');
        if (!reply.getProblem().isEmpty()) {
            line(text, " Error", reply.getProblem());
        }
        if (!status.active()) {
            return text.toString();
        }
        line(text, " NodeID", reply.getNodeId());
        line(text, " Is Manager", reply.getManager());
        line(text, " ClusterID", reply.getClusterId());
        if (reply.getManager()) {
            line(text, " Managers", reply.getManagers());
            line(text, " Nodes", reply.getNodes());
            if (reply.hasCluster()) {
                appendAddressPools(text, reply.getCluster());
            }
            text.append(" Orchestration:\n");
            line(text, "  Task History Retention Limit", reply.getTaskHistory());
            if (reply.hasCluster()) {
                appendSettings(text, status);
            }
            line(text, " Autolock Managers", reply.getAutolock());
            line(text, " Root Rotation In Progress", reply.getRotatingRoot());
            line(text, " Revision", reply.getRevision());
        }
        line(text, " Node Address", host(reply.getAddress()));
        if (!reply.getManagerAddressesList().isEmpty()) {
            text.append(" Manager Addresses:\n");
            reply.getManagerAddressesList().stream()
                    .sorted()
                    .forEach(address -> text.append("  ").append(address).append('\n'));
        }
        return text.toString();
    }

    private static void appendAddressPools(StringBuilder text, ClusterMessage swarm) {
        line(text, " Default Address Pool", String.join("  ", swarm.getAddressPoolsList()));
        line(text, " SubnetSize", swarm.getPoolPrefix());
        if (swarm.getPoolSubnets() > 0) {
            line(text, " Subnets In Use", swarm.getUsedSubnets() + " of " + swarm.getPoolSubnets());
        }
    }

    private static void appendSettings(StringBuilder text, DaemonStatus status) {
        ClusterMessage swarm = status.reply().getCluster();
        text.append(" Raft:\n");
        line(text, "  Snapshot Interval", swarm.getSnapshotEntries());
        line(text, "  Number of Old Snapshots to Retain", 0);
        line(text, "  Heartbeat Tick", swarm.getHeartbeatTicks());
        line(text, "  Election Tick", swarm.getElectionTicks());
        text.append(" Dispatcher:\n");
        line(text, "  Heartbeat Period", Durations.human(Duration.ofMillis(swarm.getNodeDownAfterMillis())));
        status.volumeFailover().ifPresent(failover -> line(text, "  Volume Failover", failover));
        status.logRotation().ifPresent(rotation -> line(text, "  Log Rotation", rotation));
        status.imageCleanup().ifPresent(cleanup -> line(text, "  Image Cleanup", cleanup));
        text.append(" CA Configuration:\n");
        line(text, "  Expiry Duration", Durations.human(Duration.ofSeconds(swarm.getCertificateLifeSeconds())));
        if (!swarm.getExternalsList().isEmpty()) {
            text.append("  External CAs:\n");
            swarm.getExternalsList()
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
        var reply = status.reply();
        var swarm = new LinkedHashMap<String, Value>();
        swarm.put("NodeID", Value.of(reply.getNodeId()));
        swarm.put("NodeAddr", Value.of(host(reply.getAddress())));
        swarm.put("LocalNodeState", Value.of(state(status)));
        swarm.put("ControlAvailable", Value.of(reply.getManager()));
        swarm.put("Error", Value.of(reply.getProblem()));
        swarm.put(
                "RemoteManagers",
                list(reply.getManagerAddressesList().stream()
                        .sorted()
                        .map(address -> struct("Addr", Value.of(address)))
                        .toList()));
        swarm.put("Nodes", Value.of(reply.getNodes()));
        swarm.put("Managers", Value.of(reply.getManagers()));
        swarm.put("Cluster", cluster(status));
        return new Value.Struct(swarm);
    }

    private static Value cluster(DaemonStatus status) {
        var reply = status.reply();
        var cluster = new LinkedHashMap<String, Value>();
        cluster.put("ID", Value.of(reply.getClusterId()));
        cluster.put(
                "CreatedAt", Value.of(Nanos.instant(reply.getClusterCreatedAt()).toString()));
        if (reply.hasCluster()) {
            ClusterMessage settings = reply.getCluster();
            cluster.put("Spec", spec(status, settings));
            cluster.put("RootRotationInProgress", Value.of(reply.getRotatingRoot()));
            cluster.put("DefaultAddrPool", Value.of(settings.getAddressPoolsList()));
            cluster.put("SubnetSize", Value.of(settings.getPoolPrefix()));
            cluster.put("Subnets", Value.of(settings.getPoolSubnets()));
            cluster.put("SubnetsInUse", Value.of(settings.getUsedSubnets()));
        }
        return new Value.Struct(cluster);
    }

    private static Value spec(DaemonStatus status, ClusterMessage settings) {
        var raft = new LinkedHashMap<String, Value>();
        raft.put("SnapshotInterval", Value.of(settings.getSnapshotEntries()));
        raft.put("KeepOldSnapshots", Value.of(0));
        raft.put("ElectionTick", Value.of(settings.getElectionTicks()));
        raft.put("HeartbeatTick", Value.of(settings.getHeartbeatTicks()));
        var authority = new LinkedHashMap<String, Value>();
        authority.put(
                "NodeCertExpiry",
                Value.of(
                        Duration.ofSeconds(settings.getCertificateLifeSeconds()).toNanos()));
        authority.put(
                "ExternalCAs",
                list(settings.getExternalsList().stream()
                        .map(url -> struct("URL", Value.of(url)))
                        .toList()));
        var spec = new LinkedHashMap<String, Value>();
        spec.put("Name", Value.of("default"));
        spec.put(
                "Orchestration",
                struct("TaskHistoryRetentionLimit", Value.of(status.reply().getTaskHistory())));
        spec.put("Raft", new Value.Struct(raft));
        spec.put(
                "Dispatcher",
                struct(
                        "HeartbeatPeriod",
                        Value.of(Duration.ofMillis(settings.getNodeDownAfterMillis())
                                .toNanos())));
        spec.put("CAConfig", new Value.Struct(authority));
        spec.put(
                "EncryptionConfig",
                struct("AutoLockManagers", Value.of(status.reply().getAutolock())));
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
