package io.stackctl.node.store;

import com.alipay.sofa.jraft.Closure;
import com.alipay.sofa.jraft.Status;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One pending proposal. Applying it completes the outcome. Any error from jraft leaves the outcome unknown, because
 * jraft reports the same error for a proposal that never entered the log and for one that entered it before leadership
 * was lost.
 */
final class Proposal implements Closure {
    private static final Logger LOG = LoggerFactory.getLogger(Proposal.class);

    private final CompletableFuture<ProposalOutcome> outcome = new CompletableFuture<>();
    private final TransactionDryRun.Passed dryRun;

    Proposal(TransactionDryRun.Passed dryRun) {
        this.dryRun = dryRun;
    }

    /** Returns the result computed before proposing, which can be reused while the state is unchanged. */
    TransactionDryRun.Passed dryRun() {
        return dryRun;
    }

    /**
     * Waits for the outcome without a deadline while this manager is the leader. A disk can hang indefinitely, but only
     * the log can determine whether the proposal is committed, and nothing else may be proposed until then. Giving up
     * would leave the cluster without a leader until the next election, which a single manager never holds.
     *
     * @param timeout the interval after which to check leadership and warn that the log is stalled
     */
    ProposalOutcome await(Duration timeout, BooleanSupplier isLeader) throws InterruptedException {
        boolean reported = false;
        while (true) {
            try {
                return outcome.get(timeout.toNanos(), TimeUnit.NANOSECONDS);
            } catch (TimeoutException timedOut) {
                if (!isLeader.getAsBoolean()) {
                    return new ProposalOutcome.Unknown("no response within " + timeout.toSeconds() + " s");
                }
                if (!reported) {
                    reported = true;
                    LOG.warn(
                            "the Raft log has accepted no entry for {} s: the disk that holds the data directory is not responding",
                            timeout.toSeconds());
                }
            } catch (ExecutionException impossible) {
                throw new IllegalStateException("a proposal unexpectedly completed with an exception", impossible);
            }
        }
    }

    void applied(ProposalOutcome result) {
        outcome.complete(result);
    }

    @Override
    public void run(Status status) {
        if (!status.isOk()) {
            outcome.complete(new ProposalOutcome.Unknown(status.getRaftError() + ": " + status.getErrorMsg()));
        }
    }
}
