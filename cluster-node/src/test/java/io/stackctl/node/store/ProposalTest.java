package io.stackctl.node.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Revision;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class ProposalTest {
    private static final TransactionDryRun.Passed REHEARSAL =
            (TransactionDryRun.Passed) TransactionDryRun.of(ClusterState.EMPTY, Writes.next(ClusterState.EMPTY));
    private static final Duration TIMEOUT = Duration.ofMillis(1);

    @Test
    void aDiskThatHangsForLongCausesNoLeaderChange() throws InterruptedException {
        var proposal = new Proposal(REHEARSAL);
        var applied = new ProposalOutcome.Applied(new Revision(7));
        var requested = new AtomicInteger();

        var outcome = proposal.await(TIMEOUT, () -> {
            if (requested.incrementAndGet() == 3) {
                proposal.applied(applied);
            }
            return true;
        });

        assertThat(outcome).isEqualTo(applied);
        assertThat(requested).hasValue(3);
    }

    @Test
    void theFateOfAProposalWhoseManagerLostTheLeadIsUnknown() throws InterruptedException {
        assertThat(new Proposal(REHEARSAL).await(TIMEOUT, () -> false)).isInstanceOf(ProposalOutcome.Unknown.class);
    }
}
