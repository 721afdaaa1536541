package io.stackctl.reconcile;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Limits;
import io.stackctl.cluster.Phase;
import io.stackctl.cluster.Status;
import io.stackctl.cluster.Task;
import io.stackctl.spec.Immutable;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class DraftTest {
    private static Task failed(int replica, String error) {
        return Tasks.task(replica, "n1", Phase.FAILED)
                .reporting(new Status(
                        Phase.FAILED,
                        Tasks.START,
                        "",
                        Optional.of(error),
                        Optional.empty(),
                        Optional.empty(),
                        Optional.empty(),
                        List.of()));
    }

    @Test
    void aTickIsFullWhenTheErrorsOfItsTasksWouldNotFitIntoOneTransaction() {
        var observed = new Observed(Tasks.START, Tasks.START, Immutable.emptyMap());
        var draft = new Draft(ClusterState.EMPTY, observed, () -> "id", TickWork.everything(ClusterState.EMPTY));
        var error = "x".repeat(Limits.MESSAGE_LENGTH);
        int put = 0;
        while (draft.put(failed(put + 1, error))) {
            put++;
        }
        assertThat(put).isEqualTo(Limits.CHARACTERS_PER_TICK / Limits.MESSAGE_LENGTH);
        assertThat(draft.isFull()).isTrue();
    }
}
