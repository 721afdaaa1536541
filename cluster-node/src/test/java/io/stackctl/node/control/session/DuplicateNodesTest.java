package io.stackctl.node.control.session;

import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.Status;
import io.grpc.StatusException;
import io.stackctl.cluster.NodeId;
import org.junit.jupiter.api.Test;

class DuplicateNodesTest {
    private static final String FIRST = "192.0.2.1";
    private static final String SECOND = "192.0.2.2";

    private long now;
    private final DuplicateNodes duplicates = new DuplicateNodes(() -> now);

    private Status.Code admit(String source, long session, long messages) {
        try {
            duplicates.admit(new NodeId("n1"), source, new DuplicateNodes.OpenSession(session, FIRST, messages));
            return Status.Code.OK;
        } catch (StatusException refused) {
            return refused.getStatus().getCode();
        }
    }

    @Test
    void theSameHostAndTheLeadersOwnAgentReplaceASession() {
        assertThat(admit(FIRST, 1, 0)).isEqualTo(Status.Code.OK);
        assertThat(admit("", 1, 0)).isEqualTo(Status.Code.OK);
    }

    @Test
    void anotherHostIsADuplicateOnlyIfTheOpenSessionKeepsReceivingMessages() {
        assertThat(admit(SECOND, 1, 100)).isEqualTo(Status.Code.UNAVAILABLE);
        assertThat(admit(SECOND, 1, 99 + DuplicateNodes.DUPLICATE_THRESHOLD)).isEqualTo(Status.Code.UNAVAILABLE);
        assertThat(admit(SECOND, 1, 100 + DuplicateNodes.DUPLICATE_THRESHOLD)).isEqualTo(Status.Code.ALREADY_EXISTS);
    }

    @Test
    void attemptsOfOtherHostsOtherSessionsOrLongAgoProveNothing() {
        assertThat(admit(SECOND, 1, 0)).isEqualTo(Status.Code.UNAVAILABLE);

        assertThat(admit("192.0.2.3", 1, 100)).isEqualTo(Status.Code.UNAVAILABLE);
        assertThat(admit(SECOND, 2, 100)).isEqualTo(Status.Code.UNAVAILABLE);
        now += DuplicateNodes.FORGET_AFTER.toNanos() + 1;
        assertThat(admit(SECOND, 1, 100)).isEqualTo(Status.Code.UNAVAILABLE);
    }
}
