package io.stackctl.node.control.loop;

import io.stackctl.cluster.Ids;
import io.stackctl.cluster.Revision;
import io.stackctl.node.limits.NodeLimits;
import io.stackctl.node.measure.Durations;
import io.stackctl.node.store.Proposed;
import io.stackctl.node.store.Store;
import io.stackctl.reconcile.NodeLag;
import io.stackctl.reconcile.Tick;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/*
 * One turn: take what waits, compute one transaction on the state that the last one left, propose it, wait for its
 * fate, tell everybody. There is never a second proposal in flight, so no change is ever computed from a guess.
 *
 * A refused transaction (it could not be read back, or is too large) must not stand in the way of the others: what it
 * came from is taken again in halves, without what the leader itself had to add. So a message that the log does not take
 * is found, and costs whoever sent it: a request is answered so, and the word of a node is dropped. Only what is refused
 * with no message in it is a fault of ours and ends the process: going on would mean to propose it for ever.
 */
/** What this manager does while it leads, from one election to the next. Used by the loop's thread alone. */
final class Leadership {
    private static final Logger LOG = LoggerFactory.getLogger(Leadership.class);

    private final Store store;
    private final long term;
    private final LeaderClock clock;
    private final NodeLiveness liveness;
    private final NodeLag lag;
    private final TickSource reconciler;
    private final Ids ids;
    private final Durations writes;
    private final ContentBudget budget = ContentBudget.ofThisProcess();
    private final SmallerTurns parts = new SmallerTurns();
    /** After a refused turn the leader's own part of it goes alone. */
    private boolean apart;

    private boolean lost;

    /** {@code writes}: hears how long the log takes. */
    Leadership(Store store, long term, LeaderClock clock, TickSource reconciler, Ids ids, Durations writes) {
        this.store = store;
        this.term = term;
        this.clock = clock;
        this.reconciler = reconciler;
        this.ids = ids;
        this.writes = writes;
        this.liveness = new NodeLiveness(clock.now());
        this.lag = new NodeLag(liveness::applied);
    }

    /** A proposal failed for good, or its fate is unknown: nothing more may be proposed in this term. */
    boolean lost() {
        return lost;
    }

    Instant now() {
        return clock.now();
    }

    /**
     * Works off the messages and looks at the state once. Not while a turn before is {@link #unfinished}.
     *
     * @return when to take the next turn without a message; empty for never
     */
    Optional<Instant> take(List<Message> messages) throws InterruptedException {
        var turn = turn(messages);
        int brought = turn.size();
        keepHouse(turn);
        var tick = tick(turn);
        var refused = settle(turn);
        if (refused.isPresent()) {
            apart = true;
            if (turn.size() == brought && !messages.isEmpty()) {
                halve(messages, refused.get());
            } else {
                parts.again(messages);
            }
        }
        return turn.size() > brought ? Optional.of(clock.now()) : nextLook(tick);
    }

    /** Something of a turn is left, and comes before everything else. */
    boolean unfinished() {
        return apart || !parts.isEmpty();
    }

    /** Takes one part of what is left. */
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
            settleOwn(own);
        }
    }

    /** What nobody will take any more, since this leadership is over. */
    List<Message> leftOver() {
        return parts.drain();
    }

    private Turn turn(List<Message> messages) {
        var turn = new Turn(store.state(), clock.now());
        messages.forEach(message -> take(message, turn));
        return turn;
    }

    private void keepHouse(Turn turn) {
        turn.add("every manager reads a newer format of the log", Formats.changes(turn.draft()));
        turn.add("a node can be passed on to", TransitAddresses.changes(turn.draft()));
        turn.add("liveness", liveness.changes(turn.draft(), clock.now()));
        turn.add(
                "a node is behind, or has caught up",
                lag.changes(turn.draft(), clock.now(), NodeLimits.CHANGED_PER_TURN));
        turn.add("the new root is in place", RootRotation.finish(turn.draft()));
    }

    private Optional<Instant> nextLook(Tick tick) {
        return Stream.of(tick.wakeAt(), liveness.wakeAt(store.state()), lag.wakeAt(store.state(), clock.now()))
                .flatMap(Optional::stream)
                .min(Instant::compareTo);
    }

    private Tick tick(Turn turn) {
        var tick = reconciler.tick(turn.draft(), liveness.observed(clock.now()), ids);
        turn.add("reconcile", tick.changes());
        return tick;
    }

    private void take(Message message, Turn turn) {
        switch (message) {
            case Message.Ask<?> ask -> plan(ask, turn);
            case Message.Reported(var node, var statuses, var taken) -> {
                turn.add("reports of " + node, StatusReports.changes(turn.draft(), node, statuses, clock.now()));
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
            case Message.Certified(var node, var root) ->
                turn.add("certificate of " + node, RootRotation.certified(turn.draft(), node, root));
            case Message.Parted(var node, var session, var back, var silence) ->
                liveness.parted(node, session, back, clock.now().minus(silence))
                        .ifPresent(backBy -> turn.add(
                                "node " + node + " stops",
                                NodeReports.stopped(turn.draft(), node, backBy, clock.now())));
            case Message.Fence(var reached) -> turn.whenDone((_, _) -> reached.run());
            case Message.Probed(var node, var answer) -> liveness.probed(node, answer, clock.now());
            case Message.Followed(var node, var revision) -> liveness.followed(node, revision);
            case Message.LeaderStarted _, Message.LeaderStopped _ ->
                throw new IllegalStateException("leadership is the loop's matter");
        }
    }

    private <T> void plan(Message.Ask<T> ask, Turn turn) {
        if (ask.outcome().isDone()) {
            // Of a refused turn, in which it had its answer already.
            return;
        }
        var request = ask.request();
        var answered = turn.draft().requests().get(request.id());
        if (answered.isPresent()) {
            ask.outcome().complete(new Outcome.Done<>(request.again(answered.get())));
            return;
        }
        if (turn.answers(request.id())) {
            // The same request twice in one turn: the second hears what the first did, once it is done.
            parts.addLast(ask);
            return;
        }
        switch (request.plan(turn.draft(), new Request.Context(clock.now(), ids))) {
            case Request.Planned.Refused<T>(var refusal) -> ask.outcome().complete(new Outcome.Refused<>(refusal));
            case Request.Planned.Accepted<T>(var changes, var reply) -> {
                var tooMuch = budget.refusal(turn.draft(), changes);
                if (tooMuch.isPresent()) {
                    ask.outcome().complete(new Outcome.Refused<>(tooMuch.get()));
                    return;
                }
                turn.add(request.reason(), changes);
                turn.answer(request.id());
                turn.whenDone((revision, why) -> complete(ask.outcome(), revision, why, reply));
            }
        }
    }

    private static <T> void complete(
            CompletableFuture<Outcome<T>> outcome,
            @Nullable Revision revision,
            String why,
            java.util.function.Function<Revision, T> reply) {
        outcome.complete(revision == null ? new Outcome.Unknown<>(why) : new Outcome.Done<>(reply.apply(revision)));
    }

    private void settleOwn(Turn turn) throws InterruptedException {
        var refused = settle(turn);
        if (refused.isPresent()) {
            throw new IllegalStateException("the reconciler made a transaction that the log refuses: " + refused.get());
        }
    }

    /** Puts the turn into the log; why the log refuses it, when it does. */
    private Optional<String> settle(Turn turn) throws InterruptedException {
        if (turn.isEmpty()) {
            // Nothing was news: what was asked of this turn is true already.
            turn.applied(store.state().revision());
            return Optional.empty();
        }
        var transaction = turn.transaction();
        long begun = System.nanoTime();
        var proposed = store.propose(transaction, term);
        writes.since(begun);
        switch (proposed) {
            case Proposed.Applied(var revision) -> {
                LOG.info("revision {}: {} ({} changes)", revision, transaction.reason(), turn.size());
                turn.applied(revision);
            }
            case Proposed.Refused(var why) -> {
                return Optional.of(why);
            }
            case Proposed.Stale(var expected, var actual) ->
                lose(turn, "another leader wrote revision " + actual + " where " + expected + " was expected");
            case Proposed.NotLeader() -> lose(turn, "this manager no longer leads");
            case Proposed.Unknown(var why) -> lose(turn, why);
        }
        return Optional.empty();
    }

    private void lose(Turn turn, String why) {
        LOG.warn("stops leading in term {}: {}", term, why);
        lost = true;
        turn.unknown(why);
    }

    private void halve(List<Message> messages, String why) {
        parts.halve(messages).ifPresent(alone -> refuse(alone, why));
    }

    private static void refuse(Message message, String why) {
        if (message instanceof Message.Ask<?> ask) {
            LOG.warn("refused: {}: {}", ask.request().reason(), why);
            answerRefused(ask, why);
            return;
        }
        if (message instanceof Message.OfNode said) {
            LOG.warn("something that node {} said is dropped, for the log refuses it: {}", said.node(), why);
        }
        if (message instanceof Message.Reported reported) {
            reported.taken().run();
        }
    }

    private static <T> void answerRefused(Message.Ask<T> ask, String why) {
        ask.outcome().complete(new Outcome.Refused<>(Refusal.of(Refusal.Kind.INVALID, why)));
    }
}
