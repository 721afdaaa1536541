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
    private static final Duration PATIENCE = Duration.ofMillis(1);

    @Test
    void aDiskThatHangsForLongTakesTheLeadFromNobody() throws InterruptedException {
        var proposal = new Proposal(REHEARSAL);
        var applied = new ProposalOutcome.Applied(new Revision(7));
        var asked = new AtomicInteger();

        var outcome = proposal.await(PATIENCE, () -> {
            if (asked.incrementAndGet() == 3) {
                proposal.applied(applied);
            }
            return true;
        });

        assertThat(outcome).isEqualTo(applied);
        assertThat(asked).hasValue(3);
    }

    @Test
    void theFateOfAProposalWhoseManagerLostTheLeadIsUnknown() throws InterruptedException {
        assertThat(new Proposal(REHEARSAL).await(PATIENCE, () -> false)).isInstanceOf(ProposalOutcome.Unknown.class);
    }
}
