package io.stackctl.node.control.notify;

import io.stackctl.cluster.Change;
import io.stackctl.cluster.ClusterState;
import io.stackctl.node.control.containment.Bug;
import io.stackctl.node.control.loop.ControlLoop;
import io.stackctl.node.trust.NodeCertificate;
import io.stackctl.node.trust.TrustException;
import io.stackctl.problem.ExpiryProblems;
import io.stackctl.problem.HealthyServices;
import io.stackctl.problem.Problems;
import java.time.Instant;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A manager's source of problems for its webhooks, clients and metrics. */
public final class ProblemMonitor {
    private static final Logger LOG = LoggerFactory.getLogger(ProblemMonitor.class);

    private final Supplier<ClusterState> state;
    private final ControlLoop loop;
    private final HealthyServices cache = new HealthyServices();
    private OptionalLong term = OptionalLong.empty();
    private Instant termNoticedAt = Instant.EPOCH;
    private String lastBug = "";

    public ProblemMonitor(Supplier<ClusterState> state, ControlLoop loop) {
        this.state = state;
        this.loop = loop;
    }

    public synchronized Problems current() {
        Instant wallTime = Instant.now();
        Instant now = loop.leaderTime().orElse(wallTime);
        ClusterState current = withQuarantines(state.get());
        Problems problems =
                Bug.attempt(() -> Problems.of(current, now, wallTime, cache), bug -> afterBug(current, bug));
        rootExpiry(current).ifPresent(expires -> ExpiryProblems.findRoot(expires, wallTime, problems));
        if (!term.equals(loop.leaderTerm())) {
            term = loop.leaderTerm();
            termNoticedAt = now;
        }
        if (now.isBefore(termNoticedAt.plus(NotifyLimits.REDISCOVERY_PERIOD))) {
            problems.awaitRediscovery();
        }
        return problems;
    }

    /** A root that cannot be parsed must not silence the other checks. */
    private static Optional<Instant> rootExpiry(ClusterState current) {
        try {
            return current.trust().isEmpty()
                    ? Optional.empty()
                    : Optional.of(NodeCertificate.expires(current.trust().get().root()));
        } catch (TrustException unreadable) {
            return Optional.empty();
        }
    }

    /** Data that quarantines a stack can break these checks too, which must not silence all monitoring at once. */
    private Problems afterBug(ClusterState current, Bug bug) {
        if (!bug.cause().equals(lastBug)) {
            lastBug = bug.cause();
            LOG.error("cannot find all problems because of an internal error", bug.trace());
        }
        return Problems.afterBug(current, bug.cause());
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
