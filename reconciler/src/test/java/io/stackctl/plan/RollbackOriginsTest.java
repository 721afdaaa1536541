package io.stackctl.plan;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cluster.reason.RolloutCause;
import io.stackctl.cluster.reason.TaskError;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class RollbackOriginsTest {
    @Test
    void theStoredCauseHasNoOutputOfACheckOrHook() {
        for (TaskError error : List.of(
                new TaskError.Unhealthy("hunter2"),
                new TaskError.StoppedUnhealthy(1, "hunter2"),
                new TaskError.Other("post_start hook 1 exited with code 2: hunter2"),
                new TaskError.Other("unhealthy: hunter2"))) {
            var failure = new RolloutCause.TasksNotStarted(1, Optional.of(error));
            for (RolloutCause cause : List.of(failure, new RolloutCause.RollbackRefused(failure, List.of("no room")))) {
                RolloutCause stored = RollbackOrigins.redact(cause);
                assertThat(stored.toString()).doesNotContain("hunter2");
                assertThat(stored.text()).isEqualTo(TaskError.redactProbeOutput(cause.text()));
            }
        }
    }
}
