package io.stackctl.cli.progress;

import static io.stackctl.cli.Samples.service;
import static io.stackctl.cli.Samples.task;
import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cluster.Desired;
import io.stackctl.cluster.Phase;
import io.stackctl.cluster.Task;
import io.stackctl.cluster.reason.TaskActivity;
import io.stackctl.report.ServiceState;
import io.stackctl.report.TaskDescriptions;
import io.stackctl.wire.LegacyTaskText;
import org.junit.jupiter.api.Test;

/** The reason that progress output, {@code ps} and the dashboard show for a task that is not running yet. */
class TaskWaitsTest {
    private static String after(int seconds, Task task, ServiceState service) {
        return TaskDescriptions.waitReason(task, service, task.status().at().plusSeconds(seconds));
    }

    private static String reason(int seconds, Phase phase, String message) {
        var service = service("web").task(task(1, phase)).build();
        var task = service.tasks().getFirst();
        return after(
                seconds,
                task.reporting(task.status()
                        .withPhase(
                                phase,
                                task.createdAt(),
                                new TaskActivity(LegacyTaskText.activityKind(message), message))),
                service);
    }

    @Test
    void aLongWaitShowsTheAgentsMessageOrThatThereIsNone() {
        assertThat(reason(2, Phase.PREPARING, "pulling image app:1")).isEmpty();
        assertThat(reason(20, Phase.PREPARING, "pulling image app:1")).isEqualTo("pulling image app:1");
        assertThat(reason(20, Phase.PREPARING, "preparing")).contains("has not reported what it waits for");
        assertThat(reason(20, Phase.STARTING, "starting")).isEqualTo("its container runs, but is not ready yet");
        assertThat(reason(20, Phase.ASSIGNED, "assigned")).contains("its node");
        assertThat(reason(20, Phase.RUNNING, "started")).isEmpty();
    }

    @Test
    void aPreparedTaskNamesThePredecessorThatDoesNotStop() {
        var service = service("web")
                .task(task(1, Phase.RUNNING)
                        .id("old")
                        .desired(Desired.SHUTDOWN)
                        .error(Task.STOP_FAILURE + "it survives"))
                .task(task(1, Phase.READY).id("new").desired(Desired.READY))
                .build();
        var next =
                service.tasks().stream().filter(Task::occupiesSlot).findFirst().orElseThrow();

        assertThat(after(20, next, service))
                .isEqualTo("waiting for task old to stop: cannot stop its container: it survives");
    }
}
