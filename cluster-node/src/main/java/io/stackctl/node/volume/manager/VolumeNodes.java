package io.stackctl.node.volume.manager;

import io.grpc.StatusException;
import io.stackctl.cluster.Node;
import io.stackctl.cluster.NodeId;
import io.stackctl.node.control.loop.Publisher;
import io.stackctl.node.control.session.AgentService;
import io.stackctl.node.control.session.AgentSession;
import io.stackctl.node.control.session.CommandBroker;
import io.stackctl.node.trust.TrustLimits;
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
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Predicate;

/** Sends volume commands to the nodes. */
public final class VolumeNodes {
    private final Publisher publisher;
    private final AgentService agents;
    private final CommandBroker broker;
    private final Semaphore queries;
    private final Duration toleratedOutage;

    /** The nodes that have had a session during an operation that tolerates outages. */
    private final Set<NodeId> reached = ConcurrentHashMap.newKeySet();

    /** The volumes of the nodes that responded, and why the others did not. */
    public record QueryResults(
            Map<NodeId, SortedMap<String, EngineVolumeMessage>> volumes, Map<NodeId, String> failures) {}

    public VolumeNodes(Publisher publisher, AgentService agents, CommandBroker broker) {
        this(publisher, agents, broker, new Semaphore(VolumeLimits.MAX_QUERIES), Duration.ZERO);
    }

    private VolumeNodes(
            Publisher publisher,
            AgentService agents,
            CommandBroker broker,
            Semaphore queries,
            Duration toleratedOutage) {
        this.queries = queries;
        this.toleratedOutage = toleratedOutage;
        this.publisher = publisher;
        this.agents = agents;
        this.broker = broker;
    }

    /** For one operation that a user waits for. Background copies end with the session instead, so that they delay no failover. */
    VolumeNodes toleratingOutages() {
        return new VolumeNodes(publisher, agents, broker, queries, TrustLimits.KEEP_ALIVE_TIMEOUT);
    }

    public NodeCall open(NodeId node, VolumeCommand.Builder command, AbortCheck abortCheck)
            throws StatusException, InterruptedException {
        try {
            return openOnce(node, command, abortCheck);
        } catch (NotDelivered _) {
            return openOnce(node, command, abortCheck);
        }
    }

    /** The session ended before the node had opened the command's stream. */
    private static final class NotDelivered extends StatusException {
        private static final long serialVersionUID = 1;

        NotDelivered(String hostname) {
            super(NodeCall.connectionLost(hostname).getStatus());
        }
    }

    private NodeCall openOnce(NodeId node, VolumeCommand.Builder command, AbortCheck abortCheck)
            throws StatusException, InterruptedException {
        var hostname = VolumeReasons.name(publisher.state(), node);
        var session = session(node, hostname, abortCheck);
        if (command.hasSync()) {
            command.getSyncBuilder()
                    .setLine(
                            publisher.state().settings().backupLines().current().toEpochMilli());
        }
        var id = UUID.randomUUID().toString();
        // Also check that the node's session is still open, because the command stream does not detect a network
        // partition.
        var delivered = new AtomicBoolean();
        var outageLimit = new AtomicReference<>(Deadline.after(toleratedOutage));
        AbortCheck connected = () -> {
            abortCheck.check();
            if (isConnected(node)) {
                outageLimit.set(Deadline.after(toleratedOutage));
            }
            if (agents.session(node).equals(Optional.of(session))) {
                return;
            }
            if (toleratedOutage.isPositive() && !delivered.get() && isRepeatable(command)) {
                throw new NotDelivered(hostname);
            }
            if (toleratedOutage.isZero() || outageLimit.get().hasExpired()) {
                throw NodeCall.connectionLost(hostname);
            }
        };
        command.setOutlivesSession(toleratedOutage.isPositive());
        var call = new NodeCall(hostname, connected, () -> broker.forget(id));
        Optional<String> image = command.hasPrefetch()
                ? Optional.of(command.getPrefetch().getSpec().getContainer().getImage())
                : Optional.empty();
        broker.expect(id, node, call, image);
        var request = ExecRequest.newBuilder()
                .setId(id)
                .setStart(ExecStart.newBuilder().setVolume(command));
        try {
            var message = ManagerMessage.newBuilder().setCommand(request).build();
            if (!session.send(FieldFormats.withoutNewerFields(message, session.maxLogFormat()))) {
                throw NodeCall.connectionLost(hostname);
            }
            call.awaitNode();
            delivered.set(true);
            return call;
        } catch (StatusException | InterruptedException failure) {
            call.close();
            throw failure;
        }
    }

    private static boolean isRepeatable(VolumeCommand.Builder command) {
        return command.hasList()
                || command.hasPrefetch()
                || command.getSync().hasSend()
                || command.getSync().hasReceive();
    }

    /** Waits for the node's session: a node that is up connects to a new leader within seconds. */
    private AgentSession session(NodeId node, String hostname, AbortCheck abortCheck)
            throws StatusException, InterruptedException {
        var deadline = Deadline.after(VolumeLimits.NODE_TIMEOUT.plus(toleratedOutage));
        var session = agents.session(node);
        while (session.isEmpty() && (isUp(node) || mayBeBackSoon(node)) && !deadline.hasExpired()) {
            abortCheck.check();
            TimeUnit.NANOSECONDS.sleep(VolumeLimits.POLL_INTERVAL.toNanos());
            session = agents.session(node);
        }
        if (session.isEmpty()) {
            throw Refusals.refused("node " + hostname
                    + (publisher.state().nodes().contains(node) ? " is down" : " was removed from the cluster"));
        }
        if (toleratedOutage.isPositive()) {
            reached.add(node);
        }
        return session.get();
    }

    /** A node that was down from the start fails an operation at once. */
    private boolean mayBeBackSoon(NodeId node) {
        return reached.contains(node);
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

    /** Tells the node to accept the volume's current data, so that tasks start even if the original data was lost. */
    void acceptCurrentData(NodeId node, String name) throws StatusException, InterruptedException {
        try (var call = open(node, VolumeCommand.newBuilder().setAccept(name), () -> {})) {
            call.finish();
        }
    }

    /** Tells the source of a committed move that its copies were handed over. If that fails, they count as possibly unique. */
    void confirmHandover(NodeId node, List<String> volumes) throws InterruptedException {
        var once = new VolumeNodes(publisher, agents, broker, queries, Duration.ZERO);
        for (String name : volumes) {
            if (!isConnected(node)) {
                return;
            }
            try (var call = once.open(node, VolumeCommand.newBuilder().setConfirmHandover(name), () -> {})) {
                call.finish();
            } catch (StatusException _) {
                return;
            }
        }
    }

    Optional<AgentSession> currentSession(NodeId node) {
        return agents.session(node);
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
        try (var call = open(node, VolumeCommand.newBuilder().setSync(command), abortCheck)) {
            return call.finishWithNames();
        }
    }

    boolean isConnected(NodeId node) {
        return agents.session(node).isPresent();
    }

    /** Queries all nodes. */
    public QueryResults queryAllNodes(VolumeQuery query) {
        return queryAllNodes(query, VolumeLimits.LIST_TIMEOUT);
    }

    QueryResults queryAllNodes(VolumeQuery query, Duration timeout) {
        return queryNodes(_ -> true, query, timeout);
    }

    QueryResults queryNodes(Predicate<NodeId> selected, VolumeQuery query, Duration timeout) {
        var results = new QueryResults(new ConcurrentSkipListMap<>(), new ConcurrentSkipListMap<>());
        var deadline = Deadline.after(timeout);
        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            publisher
                    .state()
                    .nodes()
                    .keys()
                    .filter(selected)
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
