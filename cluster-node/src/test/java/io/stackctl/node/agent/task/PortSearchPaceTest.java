package io.stackctl.node.agent.task;

import static io.stackctl.fixtures.AssignmentBuilder.task;
import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.node.agent.process.OpenPorts;
import io.stackctl.view.TaskAssignment;
import java.time.Duration;
import java.util.Comparator;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Set;
import org.junit.jupiter.api.Test;

class PortSearchPaceTest {
    private static final TaskAssignment WORKER =
            task("t1").on("back", "10.0.0.2").build();
    private static final Duration START = Duration.ofHours(1);

    private final PortSearchPace timings = new PortSearchPace();

    private record Due(Duration at, ListeningPortCheck ports) {}

    @Test
    void fiftyTasksThatNeverListenShareTenChecksPerSecond() {
        var due = new PriorityQueue<>(Comparator.comparing(Due::at));
        for (int task = 0; task < 50; task++) {
            due.add(new Due(START.plusMillis(task * 250L), new ListeningPortCheck()));
        }
        int checks = 0;
        for (; due.element().at().compareTo(START.plusSeconds(15)) < 0; checks++) {
            var next = due.remove();
            var delay = timings.recheckDelay(check(next.ports(), Set.of(), next.at()), next.at());
            due.add(new Due(next.at().plus(delay.orElseThrow()), next.ports()));
        }
        // The first check of each task is never delayed.
        assertThat(checks).isBetween(50, 50 + 10 * 15);
    }

    @Test
    void aSingleTaskIsCheckedAsOftenAsItAsks() {
        var ports = new ListeningPortCheck();
        for (var now = START; now.compareTo(START.plusMinutes(1)) < 0; ) {
            var result = check(ports, Set.of(), now);
            assertThat(timings.recheckDelay(result, now)).isEqualTo(result.recheckDelay());
            now = now.plus(result.recheckDelay().orElseThrow());
        }
    }

    @Test
    void aPublishedPortIsCheckedWithoutDelayOnABusyNode() {
        searchWithManyTasks();
        var result = check(new ListeningPortCheck(), Set.of(80), START);
        assertThat(timings.recheckDelay(result, START)).isPresent().isEqualTo(result.recheckDelay());
    }

    @Test
    void theDelayHasALimitAndEndsWithTheSearches() {
        searchWithManyTasks();
        assertThat(firstDelay(START)).hasValue(Duration.ofSeconds(5));
        assertThat(firstDelay(START.plusSeconds(5))).hasValue(Duration.ofMillis(250));
    }

    private void searchWithManyTasks() {
        for (int task = 0; task < 1000; task++) {
            assertThat(firstDelay(START)).isPresent();
        }
    }

    private Optional<Duration> firstDelay(Duration now) {
        return timings.recheckDelay(check(new ListeningPortCheck(), Set.of(), now), now);
    }

    private static ListeningPortCheck.Result check(ListeningPortCheck ports, Set<Integer> routed, Duration now) {
        return ports.check(WORKER, routed, () -> Optional.of(OpenPorts.NONE), now);
    }
}
