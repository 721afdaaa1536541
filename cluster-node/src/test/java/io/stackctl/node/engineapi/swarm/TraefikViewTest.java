package io.stackctl.node.engineapi.swarm;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cluster.Desired;
import io.stackctl.cluster.ServiceId;
import io.stackctl.cluster.Slot;
import io.stackctl.cluster.TaskId;
import io.stackctl.cluster.TaskKey;
import io.stackctl.node.engineapi.swarm.TraefikView.LocalTask;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

class TraefikViewTest {
    private static final Optional<Instant> EARLY = Optional.of(Instant.EPOCH);
    private static final Optional<Instant> LATE = Optional.of(Instant.EPOCH.plusSeconds(1));
    private static final Optional<Instant> NOT_WORKING = Optional.empty();

    @Test
    void aReplacementIsHiddenWhileItsPredecessorServes() {
        LocalTask old = task("old", 1, Desired.RUNNING, EARLY);

        assertThat(hidden(old, task("new", 1, Desired.READY, NOT_WORKING))).containsExactly("new");
        assertThat(hidden(old, task("new", 1, Desired.RUNNING, LATE))).containsExactly("new");
    }

    @Test
    void aStoppingTaskIsHiddenIfAnotherOneOfItsServiceCanServe() {
        LocalTask old = task("old", 1, Desired.SHUTDOWN, EARLY);

        assertThat(hidden(old, task("new", 1, Desired.RUNNING, LATE))).containsExactly("old");
        assertThat(hidden(old, task("peer", 2, Desired.RUNNING, LATE))).containsExactly("old");
        assertThat(hidden(old, task("new", 1, Desired.READY, NOT_WORKING))).isEmpty();
    }

    @Test
    void aPredecessorThatHasFailedDoesNotHideItsReplacement() {
        assertThat(hidden(task("old", 1, Desired.RUNNING, NOT_WORKING), task("new", 1, Desired.RUNNING, LATE)))
                .containsExactly("old");
    }

    @Test
    void otherSlotsAndServicesAreIndependent() {
        var foreign = new LocalTask(
                new TaskKey(new ServiceId("other"), new TaskId("foreign")), new Slot.Replica(1), Desired.RUNNING, LATE);

        assertThat(hidden(task("one", 1, Desired.RUNNING, EARLY), task("two", 2, Desired.RUNNING, LATE), foreign))
                .isEmpty();
    }

    private static Set<String> hidden(LocalTask... tasks) {
        return TraefikView.hidden(List.of(tasks));
    }

    private static LocalTask task(String id, int slot, Desired desired, Optional<Instant> workingSince) {
        return new LocalTask(
                new TaskKey(new ServiceId("web"), new TaskId(id)), new Slot.Replica(slot), desired, workingSince);
    }
}
