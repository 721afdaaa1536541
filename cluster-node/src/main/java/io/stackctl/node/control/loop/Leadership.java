package io.stackctl.node.control.loop;

import io.stackctl.cluster.Change;
import io.stackctl.cluster.Ids;
import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.Status;
import io.stackctl.cluster.TaskKey;
import io.stackctl.cluster.Workload;
import io.stackctl.node.control.containment.Bug;
import io.stackctl.node.control.containment.FailingWorkloads;
import io.stackctl.node.control.containment.Quarantines;
import io.stackctl.node.limits.NodeLimits;
import io.stackctl.node.metrics.Activity;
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
    private boolean separately;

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
        var iteration = turn(messages);
        int brought = iteration.size();
        runHousekeeping(iteration);
        var tick = tick(iteration);
        updateQuarantines(iteration);
        var refused = settle(iteration);
        if (refused.isPresent()) {
            reconciler.reset();
            separately = true;
            if (iteration.size() == brought && !messages.isEmpty()) {
                halve(messages, refused.get());
            } else {
                parts.again(messages);
            }
        }
        return iteration.size() > brought ? Optional.of(clock.now()) : nextWakeUp(tick);
    }

    /** Whether part of a turn remains, which must be processed before anything else. */
    boolean unfinished() {
        return separately || !parts.isEmpty();
    }

    /** Processes one remaining part of a turn. */
    void goOn() throws InterruptedException {
        if (!parts.isEmpty()) {
            var messages = parts.next();
            settle(turn(messages)).ifPresent(why -> halve(messages, why));
            return;
        }
        separately = false;
        var housekeeping = turn(List.of());
        runHousekeeping(housekeeping);
        settleOwn(housekeeping);
        if (!lost) {
            var own = turn(List.of());
            var _ = tick(own);
            if (settle(own).isPresent()) {
                isolateRefusal();
            }
        }
        if (!lost) {
            var rest = turn(List.of());
            updateQuarantines(rest);
            settleOwn(rest);
        }
    }

    /** Proposes the reconciler's changes for subsets of the workloads. The parts that the log accepts are committed. */
    private void isolateRefusal() throws InterruptedException {
        reconciler.reset();
        FailingWorkloads.among(
                        Workload.all(store.state()), quarantines.workloads(), Activity.COMMIT, this::proposeWithout)
                .forEach((workload, bug) -> quarantines.quarantine(store.state(), workload, Activity.COMMIT, bug));
    }

    private Optional<Bug> proposeWithout(SortedSet<Workload> skipped) throws InterruptedException {
        if (lost) {
            return Optional.empty();
        }
        var iteration = turn(List.of());
        var bug = Bug.in(() -> iteration.add(
                "reconcile",
                reconciler
                        .trial(iteration.draft(), liveness.observed(clock.now()), skipped)
                        .changes()));
        if (bug.isPresent()) {
            return bug;
        }
        var refused = settle(iteration);
        refused.ifPresent(why -> LOG.warn("the Raft log rejected the reconciler's changes: {}", why));
        return refused.map(_ -> Bug.described("the Raft log rejected the reconciler's changes"));
    }

    /** Finishes the removals that the reconciler does not, and copies the quarantines into the state. */
    private void updateQuarantines(LoopIteration iteration) {
        if (safeMode) {
            iteration.add("remove in safe mode", Teardown.immediately(iteration.draft()));
            iteration.add(
                    "quarantine",
                    iteration
                            .draft()
                            .quarantines()
                            .keys()
                            .filter(workload ->
                                    workload.nameIn(iteration.draft()).isEmpty())
                            .<Change>map(Change.RemoveQuarantine::new)
                            .toList());
        } else {
            iteration.add(
                    "remove from quarantine", Teardown.of(iteration.draft(), quarantines.workloads(), clock.now()));
            iteration.add("quarantine", quarantines.changes(iteration.draft()));
        }
    }

    /** Returns the messages that remain unprocessed at the end of this term. */
    List<Message> leftOver() {
        return parts.drain();
    }

    private LoopIteration turn(List<Message> messages) {
        var iteration = new LoopIteration(store.state(), clock.now());
        messages.forEach(message -> take(message, iteration));
        return iteration;
    }

    private void runHousekeeping(LoopIteration iteration) {
        if (safeMode) {
            return;
        }
        iteration.add("all managers support a newer log format", LogFormatSelector.changes(iteration.draft()));
        iteration.add("assign transit addresses", TransitAddresses.changes(iteration.draft()));
        iteration.add("liveness", liveness.changes(iteration.draft(), clock.now()));
        iteration.add(
                "node sync status changed", lag.changes(iteration.draft(), clock.now(), NodeLimits.CHANGED_PER_TURN));
        iteration.add("root rotation completed", RootRotation.finish(iteration.draft()));
    }

    private Optional<Instant> nextWakeUp(Tick tick) {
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

    private Tick tick(LoopIteration iteration) {
        if (safeMode) {
            return new Tick(List.of(), Optional.empty());
        }
        var tick = reconciler.tick(iteration.draft(), liveness.observed(clock.now()));
        iteration.add("reconcile", tick.changes());
        return tick;
    }

    private void take(Message message, LoopIteration iteration) {
        switch (message) {
            case Message.Submission<?> submission -> plan(submission, iteration);
            case Message.Reported(var node, var statuses, var taken) -> {
                if (Bug.in(() -> report(iteration, node, statuses)).isPresent()) {
                    statuses.forEach((task, status) -> reportAlone(iteration, node, task, status));
                }
                iteration.whenDone((revision, _) -> {
                    if (revision != null) {
                        taken.run();
                    }
                });
            }
            case Message.Joined(var node, var session, var description, var address) -> {
                liveness.joined(node, session, clock.now());
                iteration.add(
                        "node joined", NodeReports.joined(iteration.draft(), node, description, address, clock.now()));
            }
            case Message.Described(var node, var description) ->
                iteration.add("node changed", NodeReports.described(iteration.draft(), node, description, clock.now()));
            case Message.Checked(var node, var report) ->
                iteration.add("node conditions", NodeReports.checked(iteration.draft(), node, report, clock.now()));
            case Message.Certified(var node, var root) ->
                iteration.add("certificate of " + node, RootRotation.certified(iteration.draft(), node, root));
            case Message.SessionEnded(var node, var session, var back, var silence) ->
                liveness.parted(node, session, back, clock.now().minus(silence))
                        .ifPresent(backBy -> iteration.add(
                                "node " + node + " is stopping",
                                NodeReports.stopped(iteration.draft(), node, backBy, clock.now())));
            case Message.Fence(var reached) -> iteration.whenDone((_, _) -> reached.run());
            case Message.Probed(var node, var result) -> liveness.probed(node, result, clock.now());
            case Message.RevisionApplied(var node, var latest) -> liveness.revisionApplied(node, latest.get());
            case Message.UpdateDelayed(var node, var delay) -> lag.excuse(node, delay);
            case Message.LeaderStarted _, Message.LeaderStopped _ ->
                throw new IllegalStateException("leader changes must be handled by the control loop");
        }
    }

    private void report(LoopIteration iteration, NodeId node, SortedMap<TaskKey, Status> statuses) {
        iteration.add("reports of " + node, StatusReports.changes(iteration.draft(), node, statuses, clock.now()));
    }

    private void reportAlone(LoopIteration iteration, NodeId node, TaskKey task, Status status) {
        Bug.in(() -> report(iteration, node, new TreeMap<>(Map.of(task, status))))
                .ifPresent(bug -> Workload.of(iteration.draft(), task.service())
                        .ifPresent(
                                workload -> quarantines.quarantine(iteration.draft(), workload, Activity.REPORT, bug)));
    }

    private <T> void plan(Message.Submission<T> submission, LoopIteration iteration) {
        if (submission.outcome().isDone()) {
            // The request already got its response in a turn that was then rejected.
            return;
        }
        var request = submission.request();
        var result = iteration.draft().requests().get(request.id());
        if (result.isPresent()) {
            requests.repeat(submission, result.get());
            return;
        }
        if (iteration.hasResult(request.id())) {
            // A duplicate request in the same turn gets the first request's response once that has been applied.
            parts.addLast(submission);
            return;
        }
        requests.plan(submission, iteration, new Request.Context(clock.now(), ids));
    }

    private void settleOwn(LoopIteration iteration) throws InterruptedException {
        var refused = settle(iteration);
        if (refused.isPresent()) {
            throw new IllegalStateException("the Raft log rejected the leader's own transaction: " + refused.get());
        }
    }

    /** Proposes the turn to the Raft log. Returns the reason if the log rejects it. */
    private Optional<String> settle(LoopIteration iteration) throws InterruptedException {
        if (iteration.isEmpty()) {
            // No changes: the state already satisfies everything in this turn.
            iteration.applied(store.state().revision());
            return Optional.empty();
        }
        var transaction = iteration.transaction();
        long startedAt = System.nanoTime();
        var proposed = store.propose(transaction, term);
        writes.since(startedAt);
        switch (proposed) {
            case ProposalOutcome.Applied(var revision) -> {
                LOG.info("revision {}: {} ({} changes)", revision, transaction.reason(), iteration.size());
                iteration.applied(revision);
            }
            case ProposalOutcome.Refused(var why) -> {
                return Optional.of(why);
            }
            case ProposalOutcome.Stale(var expected, var actual) ->
                lose(iteration, "another leader wrote revision " + actual + " where " + expected + " was expected");
            case ProposalOutcome.NotLeader() -> lose(iteration, "this manager is no longer the leader");
            case ProposalOutcome.Unknown(var why) -> lose(iteration, why);
        }
        return Optional.empty();
    }

    private void lose(LoopIteration iteration, String why) {
        LOG.warn("stepping down as leader in term {}: {}", term, why);
        lost = true;
        iteration.unknown(why);
    }

    private void halve(List<Message> messages, String why) {
        parts.halve(messages).ifPresent(alone -> refuse(alone, why));
    }

    private static void refuse(Message message, String why) {
        if (message instanceof Message.Submission<?> submission) {
            LOG.warn(
                    "the Raft log rejected the request \"{}\": {}",
                    submission.request().reason(),
                    why);
            RequestPlanner.refuse(submission, RequestError.of(RequestError.Kind.INVALID, why));
            return;
        }
        if (message instanceof Message.OfNode text) {
            LOG.warn("dropping a report from node {} because the Raft log rejected it: {}", text.node(), why);
        }
        if (message instanceof Message.Reported reported) {
            reported.taken().run();
        }
    }
}
