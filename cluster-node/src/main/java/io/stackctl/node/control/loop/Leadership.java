package io.stackctl.node.control.loop;

import io.stackctl.cluster.Change;
import io.stackctl.cluster.Ids;
import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.Status;
import io.stackctl.cluster.TaskKey;
import io.stackctl.cluster.Workload;
import io.stackctl.node.control.containment.Activity;
import io.stackctl.node.control.containment.Bug;
import io.stackctl.node.control.containment.Culprits;
import io.stackctl.node.control.containment.Quarantines;
import io.stackctl.node.limits.NodeLimits;
import io.stackctl.node.metrics.DurationHistogram;
import io.stackctl.node.store.ProposalOutcome;
import io.stackctl.node.store.Store;
import io.stackctl.reconcile.NodeLag;
import io.stackctl.reconcile.Teardown;
import io.stackctl.reconcile.Tick;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/*
 * A turn takes the queued messages, computes one transaction from the state that the previous turn left, proposes it,
 * waits for the result and notifies the waiters. Only one proposal is ever in flight, so no change is computed from
 * speculative state. A rejected transaction (unreadable or too large) must not block other work, so its messages are
 * retried in halves, without the leader's own changes. This isolates the message that the Raft log rejects, and only
 * that message fails: a request gets an error, and a node's report is dropped. If the reconciler's own changes are
 * rejected, their workload is quarantined. Any other rejection that involves no message terminates the process, which
 * would otherwise propose the same transaction forever.
 */
/** This manager's work during one term as leader. Used only by the control loop's thread. */
final class Leadership {
    private static final Logger LOG = LoggerFactory.getLogger(Leadership.class);

    private final Store store;
    private final long term;
    private final LeaderClock clock;
    private final NodeLiveness liveness;
    private final NodeLag lag;
    private final ContainedReconciler reconciler;
    private final Quarantines quarantines;
    private final RequestPlanner requests;
    private final boolean safeMode;
    private final Ids ids;
    private final DurationHistogram writes;

    private final RetryBatches parts = new RetryBatches();
    /** After a rejected turn, the leader's own changes are proposed separately. */
    private boolean apart;

    private boolean lost;

    /**
     * Starts a term.
     *
     * @param writes records the duration of each Raft commit
     */
    Leadership(
            Store store,
            long term,
            LeaderClock clock,
            ContainedReconciler reconciler,
            Quarantines quarantines,
            Optional<SafeMode> safeMode,
            Ids ids,
            DurationHistogram writes) {
        this.quarantines = quarantines;
        this.requests = new RequestPlanner(quarantines, safeMode);
        this.safeMode = safeMode.isPresent();
        this.store = store;
        this.term = term;
        this.clock = clock;
        this.reconciler = reconciler;
        this.ids = ids;
        this.writes = writes;
        this.liveness = new NodeLiveness(clock.now());
        this.lag = new NodeLag(liveness::applied);
    }

    /** Whether a proposal failed permanently or its result is unknown. Nothing more may be proposed in this term. */
    boolean lost() {
        return lost;
    }

    Instant now() {
        return clock.now();
    }

    /**
     * Processes the messages and reconciles once. Must not be called while a previous turn is {@link #unfinished}.
     *
     * @return when to run the next turn if no message arrives; empty for never
     */
    Optional<Instant> take(List<Message> messages) throws InterruptedException {
        var turn = turn(messages);
        int brought = turn.size();
        keepHouse(turn);
        var tick = tick(turn);
        tendQuarantines(turn);
        var refused = settle(turn);
        if (refused.isPresent()) {
            reconciler.reset();
            apart = true;
            if (turn.size() == brought && !messages.isEmpty()) {
                halve(messages, refused.get());
            } else {
                parts.again(messages);
            }
        }
        return turn.size() > brought ? Optional.of(clock.now()) : nextLook(tick);
    }

    /** Whether part of a turn remains, which must be processed before anything else. */
    boolean unfinished() {
        return apart || !parts.isEmpty();
    }

    /** Processes one remaining part of a turn. */
    void goOn() throws InterruptedException {
        if (!parts.isEmpty()) {
            var messages = parts.next();
            settle(turn(messages)).ifPresent(why -> halve(messages, why));
            return;
        }
        apart = false;
        var house = turn(List.of());
        keepHouse(house);
        settleOwn(house);
        if (!lost) {
            var own = turn(List.of());
            var _ = tick(own);
            if (settle(own).isPresent()) {
                isolateRefusal();
            }
        }
        if (!lost) {
            var rest = turn(List.of());
            tendQuarantines(rest);
            settleOwn(rest);
        }
    }

    /** Proposes the reconciler's changes for subsets of the workloads. The parts that the log accepts are committed. */
    private void isolateRefusal() throws InterruptedException {
        reconciler.reset();
        Culprits.among(Workload.all(store.state()), quarantines.workloads(), Activity.COMMIT, this::proposeWithout)
                .forEach((workload, bug) -> quarantines.quarantine(store.state(), workload, Activity.COMMIT, bug));
    }

    private Optional<Bug> proposeWithout(SortedSet<Workload> skipped) throws InterruptedException {
        if (lost) {
            return Optional.empty();
        }
        var turn = turn(List.of());
        var bug = Bug.in(() -> turn.add(
                "reconcile",
                reconciler
                        .trial(turn.draft(), liveness.observed(clock.now()), skipped)
                        .changes()));
        if (bug.isPresent()) {
            return bug;
        }
        var refused = settle(turn);
        refused.ifPresent(why -> LOG.warn("the Raft log rejected the reconciler's changes: {}", why));
        return refused.map(_ -> Bug.described("the Raft log rejected the reconciler's changes"));
    }

    /** Finishes the removals that the reconciler does not, and copies the quarantines into the state. */
    private void tendQuarantines(Turn turn) {
        if (safeMode) {
            turn.add("remove in safe mode", Teardown.immediately(turn.draft()));
            turn.add(
                    "quarantine",
                    turn.draft()
                            .quarantines()
                            .keys()
                            .filter(workload -> workload.nameIn(turn.draft()).isEmpty())
                            .<Change>map(Change.RemoveQuarantine::new)
                            .toList());
        } else {
            turn.add("remove from quarantine", Teardown.of(turn.draft(), quarantines.workloads(), clock.now()));
            turn.add("quarantine", quarantines.changes(turn.draft()));
        }
    }

    /** Returns the messages that remain unprocessed at the end of this term. */
    List<Message> leftOver() {
        return parts.drain();
    }

    private Turn turn(List<Message> messages) {
        var turn = new Turn(store.state(), clock.now());
        messages.forEach(message -> take(message, turn));
        return turn;
    }

    private void keepHouse(Turn turn) {
        if (safeMode) {
            return;
        }
        turn.add("all managers support a newer log format", LogFormatSelector.changes(turn.draft()));
        turn.add("assign transit addresses", TransitAddresses.changes(turn.draft()));
        turn.add("liveness", liveness.changes(turn.draft(), clock.now()));
        turn.add("node sync status changed", lag.changes(turn.draft(), clock.now(), NodeLimits.CHANGED_PER_TURN));
        turn.add("root rotation completed", RootRotation.finish(turn.draft()));
    }

    private Optional<Instant> nextLook(Tick tick) {
        if (safeMode) {
            return Optional.empty();
        }
        return Stream.of(
                        tick.wakeAt(),
                        reconciler.wakeAt(clock.now()),
                        liveness.wakeAt(store.state()),
                        lag.wakeAt(store.state(), clock.now()))
                .flatMap(Optional::stream)
                .min(Instant::compareTo);
    }

    private Tick tick(Turn turn) {
        if (safeMode) {
            return new Tick(List.of(), Optional.empty());
        }
        var tick = reconciler.tick(turn.draft(), liveness.observed(clock.now()));
        turn.add("reconcile", tick.changes());
        return tick;
    }

    private void take(Message message, Turn turn) {
        switch (message) {
            case Message.Ask<?> ask -> plan(ask, turn);
            case Message.Reported(var node, var statuses, var taken) -> {
                if (Bug.in(() -> report(turn, node, statuses)).isPresent()) {
                    statuses.forEach((task, status) -> reportAlone(turn, node, task, status));
                }
                turn.whenDone((revision, _) -> {
                    if (revision != null) {
                        taken.run();
                    }
                });
            }
            case Message.Joined(var node, var session, var description, var address) -> {
                liveness.joined(node, session, clock.now());
                turn.add("node joined", NodeReports.joined(turn.draft(), node, description, address, clock.now()));
            }
            case Message.Described(var node, var description) ->
                turn.add("node changed", NodeReports.described(turn.draft(), node, description, clock.now()));
            case Message.Checked(var node, var report) ->
                turn.add("node conditions", NodeReports.checked(turn.draft(), node, report, clock.now()));
            case Message.Certified(var node, var root) ->
                turn.add("certificate of " + node, RootRotation.certified(turn.draft(), node, root));
            case Message.SessionEnded(var node, var session, var back, var silence) ->
                liveness.parted(node, session, back, clock.now().minus(silence))
                        .ifPresent(backBy -> turn.add(
                                "node " + node + " is stopping",
                                NodeReports.stopped(turn.draft(), node, backBy, clock.now())));
            case Message.Fence(var reached) -> turn.whenDone((_, _) -> reached.run());
            case Message.Probed(var node, var answer) -> liveness.probed(node, answer, clock.now());
            case Message.RevisionApplied(var node, var latest) -> liveness.followed(node, latest.get());
            case Message.UpdateDelayed(var node, var delay) -> lag.excuse(node, delay);
            case Message.LeaderStarted _, Message.LeaderStopped _ ->
                throw new IllegalStateException("leader changes must be handled by the control loop");
        }
    }

    private void report(Turn turn, NodeId node, SortedMap<TaskKey, Status> statuses) {
        turn.add("reports of " + node, StatusReports.changes(turn.draft(), node, statuses, clock.now()));
    }

    private void reportAlone(Turn turn, NodeId node, TaskKey task, Status status) {
        Bug.in(() -> report(turn, node, new TreeMap<>(Map.of(task, status))))
                .ifPresent(bug -> Workload.of(turn.draft(), task.service())
                        .ifPresent(workload -> quarantines.quarantine(turn.draft(), workload, Activity.REPORT, bug)));
    }

    private <T> void plan(Message.Ask<T> ask, Turn turn) {
        if (ask.outcome().isDone()) {
            // The request already got its response in a turn that was then rejected.
            return;
        }
        var request = ask.request();
        var answered = turn.draft().requests().get(request.id());
        if (answered.isPresent()) {
            requests.repeat(ask, answered.get());
            return;
        }
        if (turn.answers(request.id())) {
            // A duplicate request in the same turn gets the first request's response once that has been applied.
            parts.addLast(ask);
            return;
        }
        requests.plan(ask, turn, new Request.Context(clock.now(), ids));
    }

    private void settleOwn(Turn turn) throws InterruptedException {
        var refused = settle(turn);
        if (refused.isPresent()) {
            throw new IllegalStateException("the Raft log rejected the leader's own transaction: " + refused.get());
        }
    }

    /** Proposes the turn to the Raft log. Returns the reason if the log rejects it. */
    private Optional<String> settle(Turn turn) throws InterruptedException {
        if (turn.isEmpty()) {
            // No changes: the state already satisfies everything in this turn.
            turn.applied(store.state().revision());
            return Optional.empty();
        }
        var transaction = turn.transaction();
        long begun = System.nanoTime();
        var proposed = store.propose(transaction, term);
        writes.since(begun);
        switch (proposed) {
            case ProposalOutcome.Applied(var revision) -> {
                LOG.info("revision {}: {} ({} changes)", revision, transaction.reason(), turn.size());
                turn.applied(revision);
            }
            case ProposalOutcome.Refused(var why) -> {
                return Optional.of(why);
            }
            case ProposalOutcome.Stale(var expected, var actual) ->
                lose(turn, "another leader wrote revision " + actual + " where " + expected + " was expected");
            case ProposalOutcome.NotLeader() -> lose(turn, "this manager is no longer the leader");
            case ProposalOutcome.Unknown(var why) -> lose(turn, why);
        }
        return Optional.empty();
    }

    private void lose(Turn turn, String why) {
        LOG.warn("stepping down as leader in term {}: {}", term, why);
        lost = true;
        turn.unknown(why);
    }

    private void halve(List<Message> messages, String why) {
        parts.halve(messages).ifPresent(alone -> refuse(alone, why));
    }

    private static void refuse(Message message, String why) {
        if (message instanceof Message.Ask<?> ask) {
            LOG.warn(
                    "the Raft log rejected the request \"{}\": {}",
                    ask.request().reason(),
                    why);
            RequestPlanner.refuse(ask, Refusal.of(Refusal.Kind.INVALID, why));
            return;
        }
        if (message instanceof Message.OfNode said) {
            LOG.warn("dropping a report from node {} because the Raft log rejected it: {}", said.node(), why);
        }
        if (message instanceof Message.Reported reported) {
            reported.taken().run();
        }
    }
}
