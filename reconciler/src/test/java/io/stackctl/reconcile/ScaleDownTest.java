package io.stackctl.reconcile;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cluster.Phase;
import io.stackctl.cluster.Slot;
import io.stackctl.cluster.Task;
import io.stackctl.schedule.ScaleDown;
import io.stackctl.schedule.SlotTasks;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The scenario comes from Docker's scale-down test. */
class ScaleDownTest {
    private static final List<SlotTasks> SEVEN = places(
            Tasks.task(1, "n1", Phase.RUNNING),
            Tasks.task(2, "n1", Phase.STARTING),
            Tasks.task(3, "n2", Phase.RUNNING),
            Tasks.task(4, "n3", Phase.RUNNING),
            Tasks.task(5, "n3", Phase.RUNNING),
            Tasks.task(6, "n3", Phase.RUNNING),
            Tasks.task(7, "", Phase.NEW));

    @Test
    void whatIsNotPlacedGoesFirstThenNodesAreEvenedOut() {
        assertThat(kept(SEVEN, 6)).containsExactlyInAnyOrder(1, 2, 3, 4, 5, 6);
        assertThat(kept(SEVEN, 5)).containsExactlyInAnyOrder(1, 2, 3, 4, 5);
        assertThat(kept(SEVEN, 3)).containsExactlyInAnyOrder(1, 3, 4);
        assertThat(kept(SEVEN, 2)).containsExactlyInAnyOrder(1, 3);
    }

    @Test
    void ofTwoOnOneNodeTheOneThatDoesNotRunGoes() {
        var tasksBySlot = places(Tasks.task(1, "n1", Phase.STARTING), Tasks.task(2, "n1", Phase.RUNNING));
        assertThat(kept(tasksBySlot, 1)).containsExactly(2);
    }

    @Test
    void aSlotThatRunsStaysAlsoWhileAnUpdateHasASecondTaskForIt() {
        var updated = new SlotTasks(
                new Slot.Replica(1), List.of(Tasks.task(1, "n1", Phase.RUNNING), Tasks.task(1, "", Phase.NEW)));
        var failing = new SlotTasks(new Slot.Replica(2), List.of(Tasks.task(2, "n2", Phase.STARTING)));
        assertThat(kept(List.of(updated, failing), 1)).containsExactly(1);
    }

    private static List<SlotTasks> places(Task... tasks) {
        return Stream.of(tasks)
                .map(task -> new SlotTasks(task.slot(), List.of(task)))
                .toList();
    }

    private static List<Integer> kept(List<SlotTasks> tasksBySlot, int replicas) {
        return ScaleDown.keepFirst(tasksBySlot).stream()
                .limit(replicas)
                .map(slotTasks -> slotTasks.slot() instanceof Slot.Replica(int number) ? number : 0)
                .toList();
    }
}
