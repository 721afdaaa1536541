package io.stackctl.wire;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cluster.reason.RolloutCause;
import io.stackctl.cluster.reason.TaskError;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class LegacyRollbackTest {
    @Test
    void theNotesOfARollbackAreSeparatedFromItsCause() {
        var message = LegacyText.rollback("revision 2 failed: service web: 1 task failed to start: a; b"
                + "; rolled back to revision 1; db: data that the release wrote remains in volume new");

        assertThat(message.service()).contains("web");
        assertThat(message.cause())
                .contains(new RolloutCause.TasksNotStarted(1, Optional.of(new TaskError.Other("a; b"))));
        assertThat(message.notes()).isEqualTo("db: data that the release wrote remains in volume new");
    }

    @Test
    void aMessageMayNameNoServiceOrNoCause() {
        var canceled = LegacyText.rollback("revision 2 failed: service job was removed; revision 1 was left unchanged");

        assertThat(canceled.service()).isEmpty();
        assertThat(canceled.cause().map(RolloutCause::text)).contains("service job was removed");
        assertThat(LegacyText.rollback("revision 2 failed; rolled back to revision 1")
                        .cause())
                .isEmpty();
    }

    @Test
    void aMessageOfAnotherFormIsKeptWhole() {
        assertThat(LegacyText.rollback("revision 2 failed QA").cause().map(RolloutCause::text))
                .contains("revision 2 failed QA");
    }
}
