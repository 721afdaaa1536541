package io.stackctl.node.agent.task;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cluster.Phase;
import io.stackctl.cluster.Status;
import io.stackctl.cluster.reason.TaskError;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class TaskStatusTrackerTest {
    private final List<Status> reported = new ArrayList<>();
    private final TaskStatusTracker account =
            new TaskStatusTracker(() -> Instant.EPOCH, reported::add, Optional.empty());

    @Test
    void progressSinceAnEngineFailureIsKept() {
        account.setBlocked("cannot reach the Docker Engine");
        account.setWaiting("pulling the image");
        account.clearBlocked();
        assertThat(account.status().message()).isEqualTo("pulling the image");
        assertThat(account.status().error()).isEmpty();
    }

    @Test
    void aTaskThatLivesOnAfterFailuresOfItsEngineServesAgainWhateverElseIsWrongWithIt() {
        account.setStatus(Status.of(Phase.RUNNING, Instant.EPOCH, "started"));
        account.setError(Optional.of(new TaskError.Other("nothing in the container is listening on port 80")));
        var complaining = account.status();

        account.setBlocked("cannot reach the Docker Engine");
        account.setStatus(account.status().halt());
        account.clearBlocked();
        assertThat(account.status()).isEqualTo(complaining);
        assertThat(reported.getLast().processExited()).isFalse();
    }
}
