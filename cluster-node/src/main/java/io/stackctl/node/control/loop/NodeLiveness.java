package io.stackctl.node.control.loop;

import io.stackctl.cluster.Change;
import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Node;
import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.Revision;
import io.stackctl.cluster.reason.SyncState;
import io.stackctl.node.limits.Limits;
import io.stackctl.node.limits.NodeLimits;
import io.stackctl.node.probe.ProbeResult;
import io.stackctl.reconcile.Observed;
import io.stackctl.standby.AbsentDaemons;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Tracks node sessions during one term and marks silent nodes as down. This state is local to the leader: a new leader
 * starts empty, and gives every node the full timeout before marking it down.
 */
final class NodeLiveness {
    /** How long a node that refused this leader counts as alive. It calls again every few seconds. */
    private static final Duration REFUSAL_GRACE = Duration.ofSeconds(30);

    private final Instant termStart;
    private final Optional<NodeId> self;

    /** When each node last refused this leader. */
    private final Map<NodeId, Instant> lastRefusal = new HashMap<>();

    /** When the leader's own agent last returned after it had lost its session. */
    private Optional<Instant> overloadEndedAt = Optional.empty();

    private final Map<NodeId, LivenessRecord> records = new HashMap<>();

    /** When a probe last reached the daemon of each node. */
    private final Map<NodeId, Instant> lastReached = new HashMap<>();

    private final HostResponses hosts = new HostResponses();

    /** The most recent time at which any node connected for the first time in this term. */
    private Instant latestFirstConnectionAt;

    /** The reconciler's view of {@link #records}. Kept sorted, because it is copied in every control loop iteration. */
    private final SortedMap<NodeId, Observed.NodeObservation> observations = new TreeMap<>();

    /**
     * The leader's liveness record for a node.
     *
     * @param session the latest session, or 0 for none
     * @param expectedDowntime the time within which the daemon said it would return; zero if the node is leaving
     * @param probe the latest probe result, while there is no session
     * @param lastContact when the last message from the node was received
     * @param hostUpAt when the host was last known to be up
     */
    private record LivenessRecord(
            long session,
            boolean connected,
            Optional<Duration> expectedDowntime,
            Optional<ProbeResult> probe,
            Instant lastContact,
            Instant hostUpAt,
            Revision applied) {
        LivenessRecord probed(ProbeResult result, Instant now) {
            var lastUp = result == ProbeResult.REFUSED ? now : hostUpAt;
            return new LivenessRecord(
                    session, connected, expectedDowntime, Optional.of(result), lastContact, lastUp, applied);
        }

        /** Whether the host has refused a connection since the last contact. */
        boolean daemonWasDown() {
            return hostUpAt.isAfter(lastContact);
        }

        LivenessRecord withApplied(Revision revision) {
            return new LivenessRecord(session, connected, expectedDowntime, probe, lastContact, hostUpAt, revision);
        }
    }

    /** {@code self} is the node of this leader. */
    NodeLiveness(Instant termStart, Optional<NodeId> self) {
        this.self = self;
        this.termStart = termStart;
        this.latestFirstConnectionAt = termStart;
    }

    void sessionStarted(NodeId node, long session, Instant now) {
        hosts.forget(node);
        lastRefusal.remove(node);
        if (isSelf(node) && hasLostSession(node)) {
            overloadEndedAt = Optional.of(now);
        }
        var existing = records.get(node);
        if (existing == null || existing.session == 0) {
            latestFirstConnectionAt = now;
        }
        record(node, new LivenessRecord(session, true, Optional.empty(), Optional.empty(), now, now, Revision.ZERO));
    }

    /**
     * Records the end of a session. It is ignored if it arrives after the start of a later session.
     *
     * @param lastContact when the last message from the node was received
     * @return the deadline for the node's return, if it said that it would return
     */
    Optional<Instant> sessionEnded(
            NodeId node, long session, Optional<Duration> expectedDowntime, Instant lastContact) {
        var liveness = records.get(node);
        if (liveness == null || liveness.session != session) {
            return Optional.empty();
        }
        var time = expectedDowntime.map(NodeLiveness::clampDowntime);
        record(
                node,
                new LivenessRecord(session, false, time, Optional.empty(), lastContact, lastContact, liveness.applied));
        return time.filter(Duration::isPositive).map(lastContact::plus);
    }

    /** Returns the change that shows why the node has no session. The node is not down, so its tasks are not replaced. */
    List<Change> refusedLeader(ClusterState state, NodeId id, Instant now) {
        Node node = state.nodes().get(id).orElse(null);
        if (node == null || applied(id).isPresent()) {
            return List.of();
        }
        lastRefusal.put(id, now);
        Node next = withState(
                node,
                Node.State.UNKNOWN,
                "it refuses the leader, whose state is older than the state that the node has applied; see "
                        + Message.LeaderRefused.HELP,
                now);
        return next.status().equals(node.status()) ? List.of() : List.of(new Change.PutNode(next));
    }

    private static Duration clampDowntime(Duration requested) {
        if (requested.isNegative()) {
            return Duration.ZERO;
        }
        return requested.compareTo(Limits.ANNOUNCED_SHUTDOWN_GRACE) < 0 ? requested : Limits.ANNOUNCED_SHUTDOWN_GRACE;
    }

    /**
     * Records a probe of a node without a session. A new leader may have no record of the node yet, although its daemon
     * is stopped.
     */
    void probed(NodeId node, ProbeResult result, Instant now) {
        var liveness = records.getOrDefault(
                node,
                new LivenessRecord(0, false, Optional.empty(), Optional.empty(), termStart, termStart, Revision.ZERO));
        if (!liveness.connected) {
            record(node, liveness.probed(result, now));
            hosts.probed(node, result, now);
            if (result == ProbeResult.OPENED) {
                lastReached.put(node, now);
            }
        }
    }

    void revisionApplied(NodeId node, Revision revision) {
        var liveness = records.get(node);
        if (liveness != null && liveness.applied.compareTo(revision) < 0) {
            record(node, liveness.withApplied(revision));
        }
    }

    /** Returns the revision that a node has applied, or empty if it has no session. */
    Optional<Revision> applied(NodeId node) {
        return Optional.ofNullable(records.get(node))
                .filter(LivenessRecord::connected)
                .map(LivenessRecord::applied);
    }

    private void record(NodeId node, LivenessRecord liveness) {
        records.put(node, liveness);
        observations.put(
                node, new Observed.NodeObservation(liveness.connected, liveness.applied, liveness.lastContact));
    }

    Observed observed(Instant now) {
        return new Observed(now, termStart, observations);
    }

    /**
     * Returns changes for nodes whose stored state does not match their session. Large numbers of nodes are spread over
     * several control loop iterations.
     */
    List<Change> changes(ClusterState state, Instant now) {
        var changes = new ArrayList<Change>();
        boolean allConnected = haveAllConnected(state);
        boolean anyDue = wakeAt(state).filter(due -> !now.isBefore(due)).isPresent();
        for (var node : state.nodes()) {
            if (changes.size() == NodeLimits.MAX_CHANGED_PER_ITERATION) {
                break;
            }
            var liveness = recordOf(node);
            boolean connected = liveness.map(LivenessRecord::connected).orElse(false);
            if (connected && node.status().state() != Node.State.READY) {
                changes.add(new Change.PutNode(withState(node, Node.State.READY, "", now)));
            } else if (anyDue
                    && !connected
                    && canTimeOut(node)
                    && !now.isBefore(markDownAt(state, node, allConnected))) {
                changes.add(new Change.PutNode(
                        isRunningLeader(node)
                                ? withState(
                                        node,
                                        Node.State.UNKNOWN,
                                        "it is the leader, but its agent has no session; the host may be overloaded",
                                        now)
                                : withWaitForDaemon(state, markDown(node, now), now)));
            } else if (!connected && node.status().state() == Node.State.DOWN) {
                Node next = withWaitForDaemon(state, node, now);
                if (!next.equals(node)) {
                    changes.add(new Change.PutNode(next));
                }
            }
        }
        return changes;
    }

    /** Records whether the host of a node that is down still responds. {@code updatedAt} stays the time when it went down. */
    private Node withWaitForDaemon(ClusterState state, Node node, Instant now) {
        var status = node.status();
        Instant lastContact = recordOf(node).map(LivenessRecord::lastContact).orElse(termStart);
        Optional<Instant> until = hosts.awaitedUntil(node, lastContact, now);
        if (until.equals(status.backBy()) || (until.isPresent() && !AbsentDaemons.hasWritesAtStake(state, node.id()))) {
            return node;
        }
        return node.with(
                new Node.NodeStatus(status.state(), status.message(), status.address(), until, status.sync()),
                node.updatedAt());
    }

    /**
     * Returns when silent nodes are next marked down. Nodes that fail together time out in the order of their last
     * heartbeats. A large cluster waits for the last of them, so that it repairs each service only once.
     */
    Optional<Instant> wakeAt(ClusterState state) {
        List<Instant> deadlines = deadlines(state);
        if (deadlines.isEmpty()) {
            return Optional.empty();
        }
        Instant limit = Collections.min(deadlines)
                .plus(NodeLimits.jointFailureWindow(state.nodes().size()));
        return deadlines.stream().filter(deadline -> !deadline.isAfter(limit)).max(Instant::compareTo);
    }

    /** Whether every node that is not down has had a session in this term. */
    private boolean haveAllConnected(ClusterState state) {
        return state.nodes().values().allMatch(node -> node.status().state() == Node.State.DOWN || hadSession(node));
    }

    private boolean hadSession(Node node) {
        return recordOf(node).filter(liveness -> liveness.session > 0).isPresent();
    }

    private List<Instant> deadlines(ClusterState state) {
        boolean allConnected = haveAllConnected(state);
        return state.nodes()
                .values()
                .filter(this::canTimeOut)
                .filter(node -> !recordOf(node).map(LivenessRecord::connected).orElse(false))
                .map(node -> markDownAt(state, node, allConnected))
                .toList();
    }

    private boolean canTimeOut(Node node) {
        if (node.status().state() == Node.State.DOWN) {
            return false;
        }
        if (isRunningLeader(node)) {
            return !node.status().isAliveWithoutSession();
        }
        // A leader that cannot keep a session with its own agent is the likely reason why other sessions have ended.
        return !(self.filter(this::hasLostSession).isPresent() && mayStillRun(node));
    }

    /** The leader's own host is evidently up, however slow its agent is, unless the agent has said that it goes away. */
    private boolean isRunningLeader(Node node) {
        return isSelf(node.id())
                && !node.hasAnnouncedShutdown()
                && recordOf(node)
                        .flatMap(LivenessRecord::expectedDowntime)
                        .filter(Duration::isZero)
                        .isEmpty();
    }

    private boolean isSelf(NodeId node) {
        return self.equals(Optional.of(node));
    }

    /** Whether the node's session has ended without an announcement. */
    private boolean hasLostSession(NodeId node) {
        var liveness = records.get(node);
        return liveness != null && liveness.session > 0 && !liveness.connected && liveness.expectedDowntime.isEmpty();
    }

    /** Whether the node has lost its session, but no probe shows that its daemon or host is gone. */
    private boolean mayStillRun(Node node) {
        return hasLostSession(node.id())
                && recordOf(node).flatMap(LivenessRecord::probe).orElse(ProbeResult.OPENED) == ProbeResult.OPENED;
    }

    private Optional<LivenessRecord> recordOf(Node node) {
        return Optional.ofNullable(records.get(node.id()));
    }

    /**
     * Returns when to mark a node down. A daemon that announced its shutdown gets the time that it asked for, unless
     * its host becomes unreachable. A daemon that vanished unannounced gets a grace period only if its host refuses
     * connections to the port, which shows that the host is up. The period continues when the port opens again, because
     * a starting daemon needs several more seconds to connect.
     */
    private Instant markDownAt(ClusterState state, Node node, boolean allConnected) {
        var refusedAt = lastRefusal.get(node.id());
        if (refusedAt != null) {
            return refusedAt.plus(REFUSAL_GRACE);
        }
        var liveness = recordOf(node);
        boolean hadSession = hadSession(node);
        var lastContact = hadSession ? liveness.orElseThrow().lastContact : later(node.createdAt(), termStart);
        var expectedDowntime = liveness.flatMap(LivenessRecord::expectedDowntime);
        if (expectedDowntime.map(Duration::isZero).orElse(false)) {
            return lastContact;
        }
        var timeout = downTimeout(state, hadSession);
        var awaitedSince = overloadEndedAt
                .filter(_ -> mayStillRun(node))
                .filter(lastContact::isBefore)
                .orElse(lastContact);
        var silenceDeadline = later(
                later(awaitedSince, liveness.map(LivenessRecord::hostUpAt).orElse(lastContact))
                        .plus(timeout),
                reconnectDeadline(state, node, timeout, allConnected));
        // A shutdown announced to the previous leader still applies.
        var returnDeadline = expectedDowntime.map(lastContact::plus).or(node.status()::backBy);
        var assumedProbe = returnDeadline.isPresent() ? ProbeResult.OPENED : ProbeResult.SILENCE;
        // A running daemon that has not connected to this leader yet is still searching for it.
        boolean probing = !hadSession && liveness.flatMap(LivenessRecord::probe).isPresent();
        boolean restarting = liveness.map(LivenessRecord::daemonWasDown).orElse(false);
        var promisedReturn = returnDeadline.orElse(lastContact);
        var graceEnd = later(lastContact.plus(LoopLimits.DAEMON_GRACE), promisedReturn);
        return switch (liveness.flatMap(LivenessRecord::probe).orElse(assumedProbe)) {
            case SILENCE -> silenceDeadline;
            case OPENED ->
                later(
                        later(silenceDeadline, restarting ? graceEnd : promisedReturn),
                        probing
                                ? later(
                                        lastContact.plus(NodeLimits.reconnectTimeout(
                                                state.nodes().size())),
                                        reconnectWindowEnd(state))
                                : lastContact);
            case REFUSED -> later(lastContact.plus(timeout), graceEnd);
        };
    }

    /**
     * While all nodes of a large cluster connect to a new leader, probes are late and new sessions break. The leader
     * therefore does not mark a node down during that time unless its latest probe failed and no probe has succeeded
     * recently.
     */
    private Instant reconnectDeadline(ClusterState state, Node node, Duration timeout, boolean allConnected) {
        if (state.nodes().size() < NodeLimits.LARGE_CLUSTER || (allConnected && outlastedReconnections(state, node))) {
            return termStart;
        }
        if (recordOf(node).flatMap(LivenessRecord::probe).orElse(ProbeResult.OPENED) == ProbeResult.OPENED) {
            return reconnectWindowEnd(state);
        }
        var last = lastReached.get(node.id());
        return last == null ? termStart : Collections.min(List.of(last.plus(timeout), reconnectWindowEnd(state)));
    }

    /** Whether the node's session still worked a heartbeat after the last node had connected. */
    private boolean outlastedReconnections(ClusterState state, Node node) {
        Instant calmAt = latestFirstConnectionAt.plus(
                NodeLimits.heartbeatInterval(state.nodes().size()));
        return recordOf(node)
                .filter(liveness -> liveness.lastContact.isAfter(calmAt))
                .isPresent();
    }

    /**
     * How long the nodes need to reconnect depends on the leader's speed, so the window is extended while they keep
     * connecting.
     */
    private Instant reconnectWindowEnd(ClusterState state) {
        int nodes = state.nodes().size();
        return later(
                termStart.plus(NodeLimits.reconnectTimeout(nodes)),
                Collections.min(List.of(
                        latestFirstConnectionAt.plus(NodeLimits.nextConnectionTimeout(nodes)),
                        termStart.plus(NodeLimits.maxReconnectTimeout(nodes)))));
    }

    /**
     * Returns how long a node may be silent. A node that has not connected to this leader yet gets at least the time
     * needed to find the leader.
     */
    private static Duration downTimeout(ClusterState state, boolean hadSession) {
        var configured = NodeLimits.nodeDownTimeout(
                state.settings().nodeDownAfter(), state.nodes().size());
        var searchTime = NodeLimits.findLeaderTimeout(state.nodes().size());
        return hadSession || configured.compareTo(searchTime) > 0 ? configured : searchTime;
    }

    private static Instant later(Instant first, Instant second) {
        return first.isBefore(second) ? second : first;
    }

    private Node markDown(Node node, Instant now) {
        if (!wasShutDown(node)) {
            return withState(node, Node.State.DOWN, "no session with its daemon", now);
        }
        var status = new Node.NodeStatus(
                Node.State.DOWN,
                "its host was shut down",
                node.status().address(),
                Optional.empty(),
                SyncState.SHUTTING_DOWN);
        return node.with(status, now);
    }

    /** A daemon without systemd announces only its own stop. Its host falls silent afterward. */
    private boolean wasShutDown(Node node) {
        boolean hostIsSilent = recordOf(node).flatMap(LivenessRecord::probe).equals(Optional.of(ProbeResult.SILENCE));
        return node.hasAnnouncedShutdown() || (node.status().backBy().isPresent() && hostIsSilent);
    }

    private static Node withState(Node node, Node.State nodeState, String message, Instant now) {
        return node.with(new Node.NodeStatus(nodeState, message, node.status().address()), now);
    }
}
