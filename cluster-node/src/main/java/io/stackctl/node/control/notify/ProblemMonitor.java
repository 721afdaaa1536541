package io.stackctl.node.control.notify;

import io.stackctl.cluster.Change;
import io.stackctl.cluster.ClusterState;
import io.stackctl.node.control.loop.ControlLoop;
import io.stackctl.problem.HealthyServices;
import io.stackctl.problem.Problems;
import java.time.Instant;
import java.util.OptionalLong;
import java.util.function.Supplier;

/** A manager's source of problems for its webhooks, clients and metrics. */
public final class ProblemMonitor {
    private final Supplier<ClusterState> state;
    private final ControlLoop loop;
    private final HealthyServices cache = new HealthyServices();
    private OptionalLong term = OptionalLong.empty();
    private Instant termNoticedAt = Instant.EPOCH;

    public ProblemMonitor(Supplier<ClusterState> state, ControlLoop loop) {
        this.state = state;
        this.loop = loop;
    }

    public synchronized Problems current() {
        Instant wallTime = Instant.now();
        Instant now = loop.leaderTime().orElse(wallTime);
        Problems problems = Problems.of(withQuarantines(state.get()), now, wallTime, cache);
        if (!term.equals(loop.leaderTerm())) {
            term = loop.leaderTerm();
            termNoticedAt = now;
        }
        if (now.isBefore(termNoticedAt.plus(NotifyLimits.REDISCOVERY_PERIOD))) {
            problems.awaitRediscovery();
        }
        return problems;
    }

    /** The leader knows of a quarantine before it is stored, and early log formats cannot store it. */
    private ClusterState withQuarantines(ClusterState stored) {
        return stored.with(loop.quarantines()
                .forClients(stored)
                .values()
                .<Change>map(Change.PutQuarantine::new)
                .toList());
    }
}
