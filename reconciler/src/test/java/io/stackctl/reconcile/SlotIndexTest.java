package io.stackctl.reconcile;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cluster.CreationOrder;
import io.stackctl.cluster.Desired;
import io.stackctl.cluster.Phase;
import io.stackctl.cluster.Revision;
import io.stackctl.cluster.Task;
import io.stackctl.cluster.TaskTable;
import java.util.ArrayList;
import java.util.Random;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SlotIndexTest {
    private static final int CHANGES = 300;
    private static final int SLOTS = 6;

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5})
    void aRosterThatFollowedTheChangesIsTheOneThatIsRecreated(long seed) {
        var random = new Random(seed);
        var there = new ArrayList<Task>();
        var table = TaskTable.EMPTY;
        var service = Tasks.task(1, "n1", Phase.NEW).service();
        var index = SlotIndex.of(table.of(service));
        for (int change = 0; change < CHANGES; change++) {
            int kind = there.isEmpty() ? 0 : random.nextInt(3);
            if (kind == 2) {
                var gone = there.remove(random.nextInt(there.size()));
                table = table.without(gone.key());
                index.remove(gone);
            } else {
                var task = kind == 1
                        ? there.remove(random.nextInt(there.size())).withDesiredState(Desired.REMOVE)
                        : born(change, random);
                there.add(task);
                table = table.with(task);
                index.put(task);
            }
            var again = SlotIndex.of(table.of(service));
            assertThat(index.tasksBySlot()).isEqualTo(again.tasksBySlot());
            assertThat(again.tasksBySlot())
                    .allSatisfy(slotTasks ->
                            assertThat(index.place(slotTasks.slot())).contains(slotTasks));
        }
    }

    /** Returns a task that is not necessarily the newest in its slot. */
    private static Task born(int number, Random random) {
        var creationOrder = new CreationOrder(new Revision(random.nextInt(CHANGES)), number);
        return Tasks.born(1 + random.nextInt(SLOTS), "task" + number, creationOrder);
    }
}
