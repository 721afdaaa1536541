package io.stackctl.rollout;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cluster.Task;
import io.stackctl.cluster.reason.Advice;
import io.stackctl.cluster.reason.WaitReason;
import io.stackctl.schedule.SlotTasks;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ServiceVerdictTest {
    @ParameterizedTest
    @CsvSource({
        "up:1, Up, 0, false",
        "starting:599, Starting, 0, false",
        "starting:600, Blocked, 0, true",
        "unplaced:9, Blocked, 0, false",
        "unplaced:10, Blocked, 0, true",
        "crash:2, Blocked, 0, true",
        "crash:2 up:1, Up, 1, false",
        "crash:2 crash:2 up:8, CrashLooping, 2, true",
        "crash:2 crash:2 up:9, Up, 2, false",
        "exit:6 exit:6 exit:6 up:1, Up, 0, false",
        "exit:0 exit:0 exit:0 up:1, CrashLooping, 3, true",
        "crash:1 crash:1 exit:6 crash:1 up:1, Up, 1, false",
        "crash:1 crash:1 crash:1 crash:30 up:1, Up, 1, false",
        "crash:120 crash:120 crash:120 up:100, CrashLooping, 3, true",
        "crash:9000 crash:30 up:1, Up, 1, false"
    })
    void onlyFailuresSinceTheLastRecoveryCount(String history, String expected, int failures, boolean broken) {
        SlotTasks slotTasks = Histories.slot(1, history);
        ServiceVerdict verdict = ServiceVerdict.ofSlot(Histories.SPEC, slotTasks, Histories.NOW);

        assertThat(verdict.getClass().getSimpleName()).isEqualTo(expected);
        assertThat(verdict.isBroken(Histories.NOW)).isEqualTo(broken);
        assertThat(slotTasks.newest().attempts().consecutive()).isEqualTo(failures);
        assertThat(slotTasks.newest().attempts().total())
                .isEqualTo(slotTasks.tasks().size() - 1);
    }

    @Test
    void aTransferIsWaitedFor() {
        Task task = Histories.slot(1, "unplaced:60")
                .newest()
                .withWaitReason(new WaitReason.Volume(Advice.of("moving"), true));
        assertThat(ServiceVerdict.ofTask(Histories.SPEC, task, Histories.NOW).isBroken(Histories.NOW))
                .isFalse();
    }
}
