package io.stackctl.cli.commands.doctor;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cli.client.connection.ClusterException;
import io.stackctl.cli.client.connection.ClusterException.Reason;
import org.junit.jupiter.api.Test;

class FailureFindingTest {
    @Test
    void recoveryIsAdvisedOnlyIfTheManagersDoNotRespond() {
        assertThat(Reason.values())
                .filteredOn(reason -> DoctorCommand.ofFailure(new ClusterException(reason, "failed"))
                        .remedy()
                        .contains("cluster recover"))
                .containsExactly(Reason.TRY_AGAIN, Reason.TIMEOUT);
    }
}
