package io.stackctl.node.control.session;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cluster.Revision;
import org.junit.jupiter.api.Test;

class AcknowledgementsTest {
    private final Acknowledgements node = new Acknowledgements();

    @Test
    void revisionsWithoutChangesCountOnceTheLastChangeIsApplied() {
        node.recordSent(new Revision(3));

        assertThat(node.recordSkipped(new Revision(4))).isEmpty();
        assertThat(node.recordApplied(new Revision(3))).isEqualTo(new Revision(4));
        assertThat(node.recordSkipped(new Revision(5))).contains(new Revision(5));
    }

    @Test
    void oneMessageInTheQueueCoversAllAcknowledgementsUntilItIsRead() {
        assertThat(node.offer(new Revision(3))).isTrue();
        assertThat(node.offer(new Revision(5))).isFalse();
        assertThat(node.offer(new Revision(4))).isFalse();
        assertThat(node.read()).isEqualTo(new Revision(5));
        assertThat(node.offer(new Revision(6))).isTrue();
    }

    @Test
    void aResponseToOneNodeStateDoesNotCountForTheNext() {
        node.recordSent(new Revision(3));
        node.recordSent(new Revision(4));

        assertThat(node.recordApplied(new Revision(3))).isEqualTo(new Revision(3));
        assertThat(node.recordSkipped(new Revision(5))).isEmpty();
    }

    @Test
    void aNodeThatWasAheadOfARecoveredManagerIsNotWaitedForInVain() {
        assertThat(node.recordApplied(new Revision(9))).isEqualTo(new Revision(9));
        node.recordSent(new Revision(7));

        assertThat(node.recordSkipped(new Revision(10))).contains(new Revision(10));
    }
}
