package io.stackctl.reconcile;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cluster.Change;
import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Limits;
import io.stackctl.cluster.Phase;
import io.stackctl.cluster.Status;
import io.stackctl.cluster.Task;
import io.stackctl.cluster.reason.TaskActivity;
import io.stackctl.cluster.reason.TaskError;
import io.stackctl.spec.Immutable;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class TickDraftTest {
    private static Task failed(int replica, String error) {
        return Tasks.task(replica, "n1", Phase.FAILED)
                .reporting(new Status(
                        Phase.FAILED,
                        Tasks.START,
                        TaskActivity.routine(""),
                        Optional.of(new TaskError.Other(error)),
                        Optional.empty(),
                        Optional.empty(),
                        Optional.empty(),
                        List.of(),
                        false,
                        List.of(),
                        new TreeMap<>()));
    }

    @Test
    void aTickIsFullWhenTheErrorsOfItsTasksWouldNotFitIntoOneTransaction() {
        var draft = emptyDraft();
        var error = "x".repeat(Limits.MESSAGE_LENGTH);
        int put = 0;
        while (draft.put(failed(put + 1, error))) {
            put++;
        }
        assertThat(put).isEqualTo(Limits.CHARACTERS_PER_TICK / Limits.MESSAGE_LENGTH);
        assertThat(draft.reachedChangeLimit()).isTrue();
    }

    @Test
    void aBatchAboveTheLimitGetsATickOfItsOwn() {
        var batch = IntStream.rangeClosed(2, Limits.CHANGES_PER_TICK + 2)
                .<Change>mapToObj(replica -> new Change.PutTask(failed(replica, "x")))
                .toList();
        var started = emptyDraft();
        started.put(failed(1, "x"));
        assertThat(started.put(batch)).isFalse();

        var next = emptyDraft();
        assertThat(next.put(batch)).isTrue();
        assertThat(next.put(failed(1, "x"))).isFalse();
        assertThat(next.changes()).hasSameSizeAs(batch);
    }

    private static TickDraft emptyDraft() {
        var observed = new Observed(Tasks.START, Tasks.START, Immutable.emptyMap());
        return new TickDraft(ClusterState.EMPTY, observed, () -> "id", TickWork.everything(ClusterState.EMPTY));
    }
}
