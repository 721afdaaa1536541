package io.stackctl.node.control.event;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cluster.Applied;
import io.stackctl.cluster.Change;
import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Transaction;
import io.stackctl.event.ClusterEvent;
import io.stackctl.fixtures.NodeBuilder;
import io.stackctl.node.control.containment.Quarantines;
import io.stackctl.node.store.Store;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests a manager's event history. */
class EventLogTest {
    private static final Instant BEGIN = Instant.parse("2030-01-01T00:00:00Z");

    private final EventLog log = new EventLog(new Deaf(), new Quarantines(InstantSource.system(), () -> {}));
    private ClusterState state = ClusterState.EMPTY;

    @Test
    void aClientContinuesBehindTheLastEventThatItHas() throws InterruptedException {
        join("a", BEGIN);
        join("b", BEGIN);
        join("c", BEGIN);
        var second = log.read(0, Duration.ZERO).events().get(1);
        long number = log.firstAfter(second.revision().value(), second.ordinal());
        assertThat(names(number)).containsExactly("c");
        assertThat(names(log.firstAfter(0, 0))).containsExactly("a", "b", "c");
        assertThat(names(log.nextSequence())).isEmpty();
    }

    @Test
    void whatIsOlderThanAnHourIsForgottenAndAClientThatWantsItLearnsHowMuch() throws InterruptedException {
        for (int i = 0; i < 600; i++) {
            join("old" + i, BEGIN);
        }
        join("new", BEGIN.plus(EventLimits.MAX_AGE).plusSeconds(1));
        var part = log.read(0, Duration.ZERO);
        assertThat(part.from()).isEqualTo(600);
        assertThat(part.events()).extracting(ClusterEvent::name).containsExactly("new");
    }

    private List<String> names(long from) throws InterruptedException {
        return log.read(from, Duration.ZERO).events().stream()
                .map(ClusterEvent::name)
                .toList();
    }

    private void join(String node, Instant at) {
        var transaction = new Transaction(
                state.revision(),
                at,
                "test",
                List.of(),
                List.of(new Change.PutNode(NodeBuilder.node(node, 1 << 30, at))),
                List.of());
        var after = ((Applied.Ok) state.apply(transaction)).state();
        log.applied(state, after, transaction);
        state = after;
    }

    private static final class Deaf implements Store.Listener {
        @Override
        public void leaderStart(long term) {}

        @Override
        public void leaderStop() {}

        @Override
        public void applied(ClusterState before, ClusterState after, Transaction transaction) {}

        @Override
        public void restored(ClusterState state) {}
    }
}
