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
 * An iteration of the control loop takes the queued messages, computes one transaction from the state that the previous
 * iteration left, proposes it, waits for the result and notifies the waiters. Only one proposal is ever in flight, so
 * no change is computed from speculative state. A rejected transaction (unreadable or too large) must not block other
 * work, so its messages are retried in halves, without the leader's own changes (housekeeping and reconciliation). This
 * isolates the message that the Raft log rejects, and only that message fails: a request gets an error, and a node's
 * report is dropped. If the reconciler's own changes are rejected, their workload is quarantined. Any other rejection
 * that involves no message terminates the process, which would otherwise propose the same transaction forever.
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
    private final DurationHistogram writeTimes;

    private final RetryBatches retries = new RetryBatches();
    /**
     * Set after a rejected transaction, so that the leader's own changes (housekeeping and reconciliation) are proposed
     * separately.
     */
    private boolean ownChangesPending;

    private boolean leadershipLost;

    /**
     * Starts a term.
     *
     * @param writeTimes records the duration of each Raft commit
     */
    Leadership(
            Store store,
            long term,
            LeaderClock clock,
            ContainedReconciler reconciler,
            Quarantines quarantines,
            Optional<SafeMode> safeMode,
            Ids ids,
            DurationHistogram writeTimes) {
        this.quarantines = quarantines;
        this.requests = new RequestPlanner(quarantines, safeMode);
        this.safeMode = safeMode.isPresent();
        this.store = store;
        this.term = term;
        this.clock = clock;
        this.reconciler = reconciler;
        this.ids = ids;
        this.writeTimes = writeTimes;
        this.liveness = new NodeLiveness(clock.now(), store.node());
        this.lag = new NodeLag(liveness::applied);
    }

    /** Whether a proposal failed permanently or its result is unknown. Nothing more may be proposed in this term. */
    boolean isLost() {
        return leadershipLost;
    }

    Instant now() {
        return clock.now();
    }

    /**
     * Processes the messages and reconciles once. Must not be called while {@link #hasPendingRetries} is true.
     *
     * @return when to run the next iteration if no message arrives; empty for never
     */
    Optional<Instant> process(List<Message> messages) throws InterruptedException {
        var iteration = newIteration(messages);
        int messageChanges = iteration.size();
        runHousekeeping(iteration);
        var tick = tick(iteration);
        updateQuarantines(iteration);
        var refused = commit(iteration);
        if (refused.isPresent()) {
            reconciler.reset();
            ownChangesPending = true;
            if (iteration.size() == messageChanges && !messages.isEmpty()) {
                splitOrRefuse(messages, refused.get());
            } else {
                retries.requeue(messages);
            }
        }
        return iteration.size() > messageChanges ? Optional.of(clock.now()) : nextWakeUp(tick);
    }

    /** Whether work from an earlier iteration remains to be retried, which must happen before anything else. */
    boolean hasPendingRetries() {
        return ownChangesPending || !retries.isEmpty();
    }

    /** Retries the next part of the work that remains from an earlier iteration. */
    void processNextRetry() throws InterruptedException {
        if (!retries.isEmpty()) {
            var messages = retries.next();
            commit(newIteration(messages)).ifPresent(reason -> splitOrRefuse(messages, reason));
            return;
        }
        ownChangesPending = false;
        var housekeeping = newIteration(List.of());
        runHousekeeping(housekeeping);
        commitLeaderChanges(housekeeping);
        if (!leadershipLost) {
            var reconciliation = newIteration(List.of());
            var _ = tick(reconciliation);
            if (commit(reconciliation).isPresent()) {
                quarantineRejectedWorkloads();
            }
        }
        if (!leadershipLost) {
            var quarantineUpdate = newIteration(List.of());
            updateQuarantines(quarantineUpdate);
            commitLeaderChanges(quarantineUpdate);
        }
    }

    /**
     * Quarantines the workloads whose changes the Raft log rejects, which it finds by proposing the reconciler's
     * changes for subsets of the workloads. The parts that the log accepts are committed.
     */
    private void quarantineRejectedWorkloads() throws InterruptedException {
        reconciler.reset();
        FailingWorkloads.find(
                        Workload.all(store.state()), quarantines.workloads(), Activity.COMMIT, this::proposeWithout)
                .forEach((workload, bug) -> quarantines.quarantine(store.state(), workload, Activity.COMMIT, bug));
    }

    private Optional<Bug> proposeWithout(SortedSet<Workload> skipped) throws InterruptedException {
        if (leadershipLost) {
            return Optional.empty();
        }
        var iteration = newIteration(List.of());
        var bug = Bug.catching(() -> iteration.add(
                "reconcile",
                reconciler
                        .trial(iteration.draft(), liveness.observed(clock.now()), skipped)
                        .changes()));
        if (bug.isPresent()) {
            return bug;
        }
        var refused = commit(iteration);
        refused.ifPresent(reason -> LOG.warn("the Raft log rejected the reconciler's changes: {}", reason));
        return refused.map(_ -> Bug.withoutException("the Raft log rejected the reconciler's changes"));
    }

    /**
     * Finishes the removals that the reconciler skips, in safe mode or for quarantined workloads, and copies the
     * quarantines into the state.
     */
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
    List<Message> drainUnprocessed() {
        return retries.drain();
    }

    private LoopIteration newIteration(List<Message> messages) {
        var iteration = new LoopIteration(store.state(), clock.now());
        iteration.add("raise the log format to the minimum", LogFormatSelector.raiseToMinimum(iteration.draft()));
        messages.forEach(message -> process(message, iteration));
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
                "node sync status changed",
                lag.changes(iteration.draft(), clock.now(), NodeLimits.MAX_CHANGED_PER_ITERATION));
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

    private void process(Message message, LoopIteration iteration) {
        switch (message) {
            case Message.Submission<?> submission -> plan(submission, iteration);
            case Message.StatusesReported(var node, var statuses, var onProcessed) -> {
                if (Bug.catching(() -> report(iteration, node, statuses)).isPresent()) {
                    statuses.forEach((task, status) -> reportSingleTask(iteration, node, task, status));
                }
                iteration.whenDone((revision, _) -> {
                    if (revision != null) {
                        onProcessed.run();
                    }
                });
            }
            case Message.SessionStarted(var node, var session, var description, var address, boolean hostShutdown) -> {
                liveness.sessionStarted(node, session, clock.now());
                HostRenames.notice(iteration.draft(), node, description).ifPresent(LOG::warn);
                iteration.add(
                        "node joined",
                        NodeReports.sessionStarted(iteration.draft(), node, description, address, clock.now()));
                iteration.add(
                        "node joined", NodeReports.hostShutdown(iteration.draft(), node, hostShutdown, clock.now()));
            }
            case Message.LeaderRefused(var node) ->
                iteration.add(
                        "node " + node + " refuses this leader",
                        liveness.refusedLeader(iteration.draft(), node, clock.now()));
            case Message.HostShutdownAnnounced(var node) ->
                iteration.add(
                        "node " + node + " is shutting down",
                        NodeReports.hostShutdown(iteration.draft(), node, true, clock.now()));
            case Message.DescriptionReported(var node, var description) -> {
                HostRenames.notice(iteration.draft(), node, description).ifPresent(LOG::warn);
                iteration.add(
                        "node changed",
                        NodeReports.descriptionReported(iteration.draft(), node, description, clock.now()));
            }
            case Message.ConditionsReported(var node, var report) ->
                iteration.add(
                        "node conditions",
                        NodeReports.conditionsReported(iteration.draft(), node, report, clock.now()));
            case Message.CertificateReported(var node, var root) ->
                iteration.add(
                        "certificate of " + node, RootRotation.certificateReported(iteration.draft(), node, root));
            case Message.SessionEnded(var node, var session, var expectedDowntime, var silence) ->
                liveness.sessionEnded(
                                node, session, expectedDowntime, clock.now().minus(silence))
                        .ifPresent(returnDeadline -> iteration.add(
                                "node " + node + " is stopping",
                                NodeReports.daemonStopped(iteration.draft(), node, returnDeadline, clock.now())));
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

    private void reportSingleTask(LoopIteration iteration, NodeId node, TaskKey task, Status status) {
        Bug.catching(() -> report(iteration, node, new TreeMap<>(Map.of(task, status))))
                .ifPresent(bug -> Workload.of(iteration.draft(), task.service())
                        .ifPresent(
                                workload -> quarantines.quarantine(iteration.draft(), workload, Activity.REPORT, bug)));
    }

    private <T> void plan(Message.Submission<T> submission, LoopIteration iteration) {
        if (submission.outcome().isDone()) {
            // The request already got its response in an iteration whose transaction was then rejected.
            return;
        }
        var request = submission.request();
        var result = iteration.draft().requests().get(request.id());
        if (result.isPresent()) {
            requests.respondToRetry(submission, result.get());
            return;
        }
        if (iteration.hasResult(request.id())) {
            // A duplicate request in the same iteration gets the first request's response once that has been applied.
            retries.addLast(submission);
            return;
        }
        // The reply to a retry finds what the request created by the time of its transaction.
        requests.plan(submission, iteration, new Request.Context(iteration.time(), ids));
    }

    private void commitLeaderChanges(LoopIteration iteration) throws InterruptedException {
        var refused = commit(iteration);
        if (refused.isPresent()) {
            throw new IllegalStateException("the Raft log rejected the leader's own transaction: " + refused.get());
        }
    }

    /** Proposes the iteration's transaction to the Raft log. Returns the reason if the log rejects it. */
    private Optional<String> commit(LoopIteration iteration) throws InterruptedException {
        if (iteration.isEmpty()) {
            // No changes: the state already satisfies everything in this iteration.
            iteration.applied(store.state().revision());
            return Optional.empty();
        }
        var transaction = iteration.transaction();
        long startedAt = System.nanoTime();
        var proposed = store.propose(transaction, term);
        writeTimes.recordSince(startedAt);
        switch (proposed) {
            case ProposalOutcome.Applied(var revision) -> {
                LOG.info("revision {}: {} ({} changes)", revision, transaction.reason(), iteration.size());
                iteration.applied(revision);
            }
            case ProposalOutcome.Refused(var reason) -> {
                return Optional.of(reason);
            }
            case ProposalOutcome.Stale(var expected, var actual) ->
                stepDown(iteration, "another leader wrote revision " + actual + " where " + expected + " was expected");
            case ProposalOutcome.NotLeader() -> stepDown(iteration, "this manager is no longer the leader");
            case ProposalOutcome.Unknown(var reason) -> stepDown(iteration, reason);
        }
        return Optional.empty();
    }

    private void stepDown(LoopIteration iteration, String reason) {
        LOG.warn("stepping down as leader in term {}: {}", term, reason);
        leadershipLost = true;
        iteration.outcomeUnknown(reason);
    }

    private void splitOrRefuse(List<Message> messages, String reason) {
        retries.split(messages).ifPresent(rejected -> refuse(rejected, reason));
    }

    private static void refuse(Message message, String reason) {
        if (message instanceof Message.Submission<?> submission) {
            LOG.warn(
                    "the Raft log rejected the request \"{}\": {}",
                    submission.request().reason(),
                    reason);
            RequestPlanner.refuse(submission, RequestError.of(RequestError.Kind.INVALID, reason));
            return;
        }
        if (message instanceof Message.OfNode report) {
            LOG.warn("dropping a report from node {} because the Raft log rejected it: {}", report.node(), reason);
        }
        if (message instanceof Message.StatusesReported reported) {
            reported.onProcessed().run();
        }
    }
}
