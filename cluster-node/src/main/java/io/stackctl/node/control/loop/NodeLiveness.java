package io.stackctl.node.control.loop;

import io.stackctl.cluster.Change;
import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Node;
import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.Revision;
import io.stackctl.node.limits.Limits;
import io.stackctl.node.limits.NodeLimits;
import io.stackctl.reconcile.Observed;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Who is there: the sessions of one leadership, and what follows from silence. Leader-local; a new leader starts with
 * an empty list, and grants every node the full time before it calls one down.
 */
final class NodeLiveness {
    private final Instant since;
    private final TreeMap<NodeId, Seat> seats = new TreeMap<>();

    /**
     * What this leader knows of a node.
     *
     * @param session the latest, 0 for none
     * @param back within what time the daemon said that it will be back; zero when the node leaves
     * @param probe what its port said last, while there is no session
     * @param heard when something was heard of the node last
     * @param lived when its host gave a sign of life last
     */
    private record Seat(
            long session,
            boolean connected,
            Optional<Duration> back,
            Optional<ProbeResult> probe,
            Instant heard,
            Instant lived,
            Revision applied) {
        Seat probed(ProbeResult answer, Instant now) {
            var life = answer == ProbeResult.REFUSED ? now : lived;
            return new Seat(session, connected, back, Optional.of(answer), heard, life, applied);
        }

        Seat following(Revision revision) {
            return new Seat(session, connected, back, probe, heard, lived, revision);
        }
    }

    NodeLiveness(Instant since) {
        this.since = since;
    }

    void joined(NodeId node, long session, Instant now) {
        seats.put(node, new Seat(session, true, Optional.empty(), Optional.empty(), now, now, Revision.ZERO));
    }

    /**
     * The word of an earlier session's end may come after that of the next one's begin, and then says nothing.
     *
     * @param heard when something was heard of the node last
     * @return until when it is waited for, if it said that it will be back
     */
    Optional<Instant> parted(NodeId node, long session, Optional<Duration> back, Instant heard) {
        var seat = seats.get(node);
        if (seat == null || seat.session != session) {
            return Optional.empty();
        }
        var time = back.map(NodeLiveness::granted);
        seats.put(node, new Seat(session, false, time, Optional.empty(), heard, heard, seat.applied));
        return time.filter(Duration::isPositive).map(heard::plus);
    }

    private static Duration granted(Duration asked) {
        if (asked.isNegative()) {
            return Duration.ZERO;
        }
        return asked.compareTo(Limits.GOODBYE_GRACE) < 0 ? asked : Limits.GOODBYE_GRACE;
    }

    /** Of a node without a session; a new leader has heard nothing of it yet, and its daemon may be away all the same. */
    void probed(NodeId node, ProbeResult answer, Instant now) {
        var seat = seats.getOrDefault(
                node, new Seat(0, false, Optional.empty(), Optional.empty(), since, since, Revision.ZERO));
        if (!seat.connected) {
            seats.put(node, seat.probed(answer, now));
        }
    }

    void followed(NodeId node, Revision revision) {
        var seat = seats.get(node);
        if (seat != null && seat.applied.compareTo(revision) < 0) {
            seats.put(node, seat.following(revision));
        }
    }

    /** The revision that a node follows; empty while it has no session. */
    Optional<Revision> applied(NodeId node) {
        return Optional.ofNullable(seats.get(node)).filter(Seat::connected).map(Seat::applied);
    }

    Observed observed(Instant now) {
        var sights = new TreeMap<NodeId, Observed.NodeSight>();
        seats.forEach(
                (node, seat) -> sights.put(node, new Observed.NodeSight(seat.connected, seat.applied, seat.heard)));
        return new Observed(now, since, sights);
    }

    /** Nodes whose state in the cluster is not what their sessions say; of very many the first, and then the next. */
    List<Change> changes(ClusterState state, Instant now) {
        var changes = new ArrayList<Change>();
        for (var node : state.nodes()) {
            if (changes.size() == NodeLimits.CHANGED_PER_TURN) {
                break;
            }
            var seat = seat(node);
            boolean connected = seat.map(Seat::connected).orElse(false);
            if (connected && node.status().state() != Node.State.READY) {
                changes.add(put(node, Node.State.READY, "", now));
            } else if (!connected
                    && node.status().state() != Node.State.DOWN
                    && !now.isBefore(downAt(state, node, seat))) {
                changes.add(put(node, Node.State.DOWN, "no session with its daemon", now));
            }
        }
        return changes;
    }

    /** When the next silent node is to be called down. */
    Optional<Instant> wakeAt(ClusterState state) {
        return state.nodes()
                .values()
                .filter(node -> node.status().state() != Node.State.DOWN)
                .filter(node -> !seat(node).map(Seat::connected).orElse(false))
                .map(node -> downAt(state, node, seat(node)))
                .min(Instant::compareTo);
    }

    private Optional<Seat> seat(Node node) {
        return Optional.ofNullable(seats.get(node.id()));
    }

    /**
     * A daemon that said goodbye has the time that it asked for, unless its host falls silent; one that is away without a
     * word has its time only while the host refuses the port, which is a sign of life.
     */
    private Instant downAt(ClusterState state, Node node, Optional<Seat> seat) {
        boolean met = seat.map(known -> known.session > 0).orElse(false);
        var heard = met ? seat.orElseThrow().heard : later(node.createdAt(), since);
        var back = seat.flatMap(Seat::back);
        if (back.map(Duration::isZero).orElse(false)) {
            return heard;
        }
        var usual = usual(state, met);
        var silent = later(heard, seat.map(Seat::lived).orElse(heard)).plus(usual);
        // What the node told the leader before this one holds still.
        var goodbye = back.map(heard::plus).or(node.status()::backBy);
        var unknown = goodbye.isPresent() ? ProbeResult.OPENED : ProbeResult.SILENCE;
        // A daemon that runs, and has not greeted this leader yet, looks for it.
        boolean looking = !met && seat.flatMap(Seat::probe).isPresent();
        return switch (seat.flatMap(Seat::probe).orElse(unknown)) {
            case SILENCE -> silent;
            case OPENED ->
                later(later(silent, goodbye.orElse(silent)), looking ? heard.plus(NodeLimits.MEET_LEADER) : heard);
            case REFUSED -> later(heard.plus(usual), later(heard.plus(LoopLimits.DAEMON_GRACE), goodbye.orElse(heard)));
        };
    }

    /** A node that this leader has not heard yet may still be looking for it. */
    private static Duration usual(ClusterState state, boolean met) {
        var set = state.settings().nodeDownAfter();
        return met || set.compareTo(NodeLimits.FIND_LEADER) > 0 ? set : NodeLimits.FIND_LEADER;
    }

    private static Instant later(Instant one, Instant other) {
        return one.isBefore(other) ? other : one;
    }

    private static Change put(Node node, Node.State reached, String message, Instant now) {
        return new Change.PutNode(
                node.with(new Node.NodeStatus(reached, message, node.status().address()), now));
    }
}
