package io.stackctl.node.agent;

import io.stackctl.node.agent.task.HostState;
import io.stackctl.standby.NodeShutdown;
import io.stackctl.wire.retry.Deadline;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Hands over a node's work when its host shuts down. The leader does that if it can; otherwise the node stops its tasks itself. */
public final class HostShutdown {
    private static final Logger LOG = LoggerFactory.getLogger(HostShutdown.class);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(50);

    /** What the leader of the current session has reported. */
    enum Handover {
        /** There is no session, or the leader has not recorded the shutdown. */
        UNCONFIRMED,
        IN_PROGRESS,
        COMPLETE
    }

    /**
     * The time limits of the steps.
     *
     * @param leader for a leader to confirm the shutdown; enough for an election, and ends before the default lease does
     * @param moves for the leader to move the tasks or take them out of the load balancers
     * @param maxGrace the longest stop grace period that is waited for
     * @param data for killing containers and sending the last changes of their volumes
     */
    record Timeouts(Duration leader, Duration moves, Duration maxGrace, Duration data) {
        static final Timeouts DEFAULT = new Timeouts(
                Duration.ofSeconds(8),
                NodeShutdown.MOVE_TIMEOUT.plusSeconds(15),
                Duration.ofMinutes(10),
                Duration.ofMinutes(1));
    }

    private final Worker worker;
    private final Runnable announce;
    private final Supplier<Handover> handover;
    private final Timeouts timeouts;

    HostShutdown(Worker worker, Runnable announce, Supplier<Handover> handover, Timeouts timeouts) {
        this.worker = worker;
        this.announce = announce;
        this.handover = handover;
        this.timeouts = timeouts;
    }

    /** The longest that {@link #run} takes. */
    public Duration limit() {
        Duration grace = Collections.min(List.of(worker.longestStopGrace(), timeouts.maxGrace()));
        return timeouts.moves().plus(grace).plus(timeouts.data());
    }

    public void run() throws InterruptedException {
        var end = Deadline.after(limit());
        announce.run();
        Handover reached = awaitHandover(Deadline.after(timeouts.moves()));
        worker.setHostState(HostState.STOPPING_TASKS);
        while (worker.engineResponds() && worker.hasStartedTasks() && !end.hasExpired()) {
            Thread.sleep(POLL_INTERVAL);
        }
        if (reached != Handover.COMPLETE && handover.get() != Handover.UNCONFIRMED) {
            reached = awaitHandover(Deadline.after(end.atMost(timeouts.data())));
        }
        switch (reached) {
            case COMPLETE -> LOG.info("the handover before the shutdown is complete");
            case IN_PROGRESS -> LOG.warn("the handover before the shutdown did not finish in time");
            case UNCONFIRMED ->
                LOG.warn("stopped the tasks without a handover, because no leader confirmed the shutdown");
        }
    }

    private Handover awaitHandover(Deadline end) throws InterruptedException {
        var leader = Deadline.after(timeouts.leader());
        while (true) {
            Handover current = handover.get();
            if (current == Handover.IN_PROGRESS) {
                leader = Deadline.after(timeouts.leader());
            }
            if (current == Handover.COMPLETE || leader.hasExpired() || end.hasExpired()) {
                return current;
            }
            Thread.sleep(POLL_INTERVAL);
        }
    }
}
