package io.stackctl.node.volume.manager;

import io.grpc.StatusException;
import io.stackctl.backup.BackupSources;
import io.stackctl.cluster.BackupRepository;
import io.stackctl.cluster.Node;
import io.stackctl.cluster.NodeId;
import io.stackctl.node.control.loop.Publisher;
import io.stackctl.node.control.session.AgentService;
import io.stackctl.node.control.session.AgentSession;
import io.stackctl.node.control.session.CommandBroker;
import io.stackctl.volume.VolumeReasons;
import io.stackctl.wire.FieldFormats;
import io.stackctl.wire.proto.EngineVolumeMessage;
import io.stackctl.wire.proto.ExecRequest;
import io.stackctl.wire.proto.ExecStart;
import io.stackctl.wire.proto.ManagerMessage;
import io.stackctl.wire.proto.SyncCommand;
import io.stackctl.wire.proto.VolumeCommand;
import io.stackctl.wire.proto.VolumePeer;
import io.stackctl.wire.proto.VolumeQuery;
import io.stackctl.wire.retry.Deadline;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/** Sends volume commands to the nodes. */
public final class VolumeNodes {
    /** An agent supports volume commands if it supports at least this log format. */
    private static final int VOLUME_COMMANDS_FORMAT = 7;

    /** An agent detects that a volume has disappeared if it supports at least this log format. */
    private static final int LOSS_DETECTION_FORMAT = 8;

    /** An agent can exchange volume data directly with other agents if it supports at least this log format. */
    private static final int DIRECT_TRANSFER_FORMAT = 8;

    /** An agent has the commands on synced copies if it supports at least this log format. */
    private static final int SYNC_FORMAT = 9;

    private static final int EXACT_SYNC_FORMAT = 10;
    private static final int PRESENCE_CHECK_FORMAT = 10;

    private final Publisher publisher;
    private final AgentService agents;
    private final CommandBroker broker;
    private final Semaphore queries = new Semaphore(VolumeLimits.MAX_QUERIES);

    /** The volumes of the nodes that responded, and why the others did not. */
    public record QueryResults(
            Map<NodeId, SortedMap<String, EngineVolumeMessage>> volumes, Map<NodeId, String> failures) {}

    public VolumeNodes(Publisher publisher, AgentService agents, CommandBroker broker) {
        this.publisher = publisher;
        this.agents = agents;
        this.broker = broker;
    }

    public NodeCall open(NodeId node, VolumeCommand.Builder command, AbortCheck abortCheck)
            throws StatusException, InterruptedException {
        var hostname = VolumeReasons.name(publisher.state(), node);
        var session = session(node, hostname, abortCheck);
        if ((command.hasBackup() || command.hasDump() || command.hasRestore())
                && session.maxLogFormat() < BackupRepository.FORMAT) {
            throw Refusals.refused("the daemon on node " + hostname + " is too old for backups; upgrade it");
        }
        if (!command.getRestore().getHostPath().isEmpty()
                && session.maxLogFormat() < BackupSources.HOST_DIRECTORY_FORMAT) {
            throw Refusals.refused(
                    "the daemon on node " + hostname + " is too old to restore a host directory; upgrade it");
        }
        if (command.hasSync() && session.maxLogFormat() < SYNC_FORMAT) {
            throw new SyncImpossible("the daemon on node " + hostname + " is too old to copy a volume that is in use");
        }
        if (command.hasSync()) {
            command.getSyncBuilder()
                    .setLine(
                            publisher.state().settings().backupLines().current().toEpochMilli());
        }
        var id = UUID.randomUUID().toString();
        // Also check that the node's session is still open, because the command stream does not detect a network
        // partition.
        AbortCheck connected = () -> {
            abortCheck.check();
            if (!agents.session(node).equals(Optional.of(session))) {
                throw NodeCall.connectionLost(hostname);
            }
        };
        var call = new NodeCall(hostname, connected, () -> broker.forget(id));
        broker.expect(id, node, call);
        var request = ExecRequest.newBuilder()
                .setId(id)
                .setStart(ExecStart.newBuilder().setVolume(command));
        try {
            var message = ManagerMessage.newBuilder().setCommand(request).build();
            if (!session.send(FieldFormats.withoutNewerFields(message, session.maxLogFormat()))) {
                throw NodeCall.connectionLost(hostname);
            }
            call.awaitNode();
            return call;
        } catch (StatusException | InterruptedException failure) {
            call.close();
            throw failure;
        }
    }

    /** Waits for the node's session: a node that is up connects to a new leader within seconds. */
    private AgentSession session(NodeId node, String hostname, AbortCheck abortCheck)
            throws StatusException, InterruptedException {
        var deadline = Deadline.after(VolumeLimits.NODE_TIMEOUT);
        var session = agents.session(node);
        while (session.isEmpty() && isUp(node) && !deadline.hasExpired()) {
            abortCheck.check();
            TimeUnit.NANOSECONDS.sleep(VolumeLimits.POLL_INTERVAL.toNanos());
            session = agents.session(node);
        }
        if (session.isEmpty()) {
            throw Refusals.refused("node " + hostname
                    + (publisher.state().nodes().contains(node) ? " is down" : " was removed from the cluster"));
        }
        if (session.get().maxLogFormat() < VOLUME_COMMANDS_FORMAT) {
            throw Refusals.refused("the daemon on node " + hostname + " is too old for volume commands; upgrade it");
        }
        return session.get();
    }

    private boolean isUp(NodeId node) {
        return publisher
                .state()
                .nodes()
                .get(node)
                .filter(known -> known.status().state() != Node.State.DOWN)
                .isPresent();
    }

    /** The node's volumes by name. */
    SortedMap<String, EngineVolumeMessage> list(NodeId node, VolumeQuery query, AbortCheck abortCheck)
            throws StatusException, InterruptedException {
        var found = new TreeMap<String, EngineVolumeMessage>();
        try (var call = open(node, VolumeCommand.newBuilder().setList(query), abortCheck)) {
            for (var output = call.receive(); output.isPresent(); output = call.receive()) {
                found.put(output.get().getVolume().getName(), output.get().getVolume());
                if (found.size() > VolumeLimits.MAX_VOLUMES_PER_NODE) {
                    throw Refusals.refused("node " + VolumeReasons.name(publisher.state(), node) + " has more than "
                            + VolumeLimits.MAX_VOLUMES_PER_NODE + " named volumes");
                }
            }
        }
        return found;
    }

    /**
     * Tells the node to accept the volume's current data, so that tasks start even if the original data was lost.
     * Skipped for an agent older than {@code LOSS_DETECTION_FORMAT}, which never blocks tasks because of a missing
     * volume.
     */
    void acceptCurrentData(NodeId node, String name) throws StatusException, InterruptedException {
        if (session(node, VolumeReasons.name(publisher.state(), node), () -> {}).maxLogFormat()
                >= LOSS_DETECTION_FORMAT) {
            try (var call = open(node, VolumeCommand.newBuilder().setAccept(name), () -> {})) {
                call.finish();
            }
        }
    }

    /** Whether the node's agent can be either end of a direct transfer. */
    boolean supportsDirectTransfer(NodeId node) {
        return agents.session(node)
                .filter(session -> session.maxLogFormat() >= DIRECT_TRANSFER_FORMAT)
                .isPresent();
    }

    boolean supportsExactSync(NodeId node) {
        return agents.session(node)
                .filter(session -> session.maxLogFormat() >= EXACT_SYNC_FORMAT)
                .isPresent();
    }

    /** Two daemons of version 1.1.0 can corrupt a copy. A newer one prevents that from either end. */
    void requireExactSync(NodeId from, NodeId to, AbortCheck abortCheck) throws StatusException, InterruptedException {
        String source = VolumeReasons.name(publisher.state(), from);
        String target = VolumeReasons.name(publisher.state(), to);
        if (session(to, target, abortCheck).maxLogFormat() < EXACT_SYNC_FORMAT
                && session(from, source, abortCheck).maxLogFormat() < EXACT_SYNC_FORMAT) {
            throw new SyncImpossible("the daemons on nodes " + source + " and " + target
                    + " are too old to copy a volume that is in use without the risk of corrupting it; upgrade them");
        }
    }

    /** Empty if the node is not connected, or is too old to have synced copies. */
    Optional<AgentSession> syncSession(NodeId node) {
        return agents.session(node).filter(session -> session.maxLogFormat() >= SYNC_FORMAT);
    }

    VolumePeer.Builder peer(NodeId node, String token) {
        return VolumePeer.newBuilder()
                .setNodeId(node.value())
                .setHostname(hostname(node))
                .setToken(token);
    }

    String hostname(NodeId node) {
        return VolumeReasons.name(publisher.state(), node);
    }

    String address(NodeId node) {
        return publisher
                .state()
                .nodes()
                .get(node)
                .map(known -> known.status().address())
                .orElse("");
    }

    /** Lists, installs or discards synced copies, and returns the names of the volumes that the node reports. */
    List<String> run(NodeId node, SyncCommand.Builder command, AbortCheck abortCheck)
            throws StatusException, InterruptedException {
        var names = new ArrayList<String>();
        try (var call = open(node, VolumeCommand.newBuilder().setSync(command), abortCheck)) {
            for (var output = call.receive(); output.isPresent(); output = call.receive()) {
                if (output.get().hasVolume() && names.size() < VolumeLimits.MAX_VOLUMES_PER_NODE) {
                    names.add(output.get().getVolume().getName());
                }
            }
        }
        return names;
    }

    /** Whether the node's agent can confirm that it has a synced copy or a host directory. */
    boolean checksPresence(NodeId node) {
        return agents.session(node)
                .filter(session -> session.maxLogFormat() >= PRESENCE_CHECK_FORMAT)
                .isPresent();
    }

    boolean isConnected(NodeId node) {
        return agents.session(node).isPresent();
    }

    /** Queries all nodes. */
    public QueryResults queryAllNodes(VolumeQuery query) {
        return queryAllNodes(query, VolumeLimits.LIST_TIMEOUT);
    }

    QueryResults queryAllNodes(VolumeQuery query, Duration timeout) {
        var results = new QueryResults(new ConcurrentSkipListMap<>(), new ConcurrentSkipListMap<>());
        var deadline = Deadline.after(timeout);
        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            publisher
                    .state()
                    .nodes()
                    .keys()
                    .forEach(node -> threads.execute(() -> query(node, query, deadline, results)));
        }
        return results;
    }

    private void query(NodeId node, VolumeQuery query, Deadline deadline, QueryResults results) {
        var timeoutMessage = "node " + VolumeReasons.name(publisher.state(), node) + " did not respond in time";
        try {
            if (!queries.tryAcquire(deadline.remainingNanos(), TimeUnit.NANOSECONDS)) {
                throw Refusals.refused(timeoutMessage);
            }
            try {
                results.volumes().put(node, list(node, query, () -> {
                    if (deadline.hasExpired()) {
                        throw Refusals.refused(timeoutMessage);
                    }
                }));
            } finally {
                queries.release();
            }
        } catch (StatusException failure) {
            results.failures().put(node, String.valueOf(failure.getStatus().getDescription()));
        } catch (InterruptedException _) {
            results.failures().put(node, timeoutMessage);
        }
    }
}
