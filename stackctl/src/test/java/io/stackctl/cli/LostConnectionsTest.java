package io.stackctl.cli;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests long-running commands while the cluster changes underneath them. */
class LostConnectionsTest {
    private final FakeCluster cluster = new FakeCluster();

    @AfterEach
    void stop() {
        cluster.close();
    }

    @Test
    void aRunWhoseTaskSomebodyRemovesEndsAndLeavesNothing() {
        cluster.losesServices = true;
        var run = CommandRun.of(cluster, "run", "--name", "once", "app:1", "true");
        assertThat(run.code()).isEqualTo(1);
        assertThat(run.err()).contains("the task was removed before it finished");
        assertThat(cluster.removedServices).containsExactly("sid-once");
    }

    @Test
    void eventsFromNowOnAreThoseSinceTheCommandBeganAlsoAtTheNextManager() {
        var run = CommandRun.of(cluster, "events", "-f");
        assertThat(run.code()).as(run.err()).isZero();
        assertThat(cluster.eventsAsked).hasSize(2);
        assertThat(cluster.eventsAsked.getFirst().getNews()).isTrue();
        assertThat(cluster.eventsAsked.getLast().getNews()).isFalse();
        assertThat(cluster.eventsAsked.getLast().getSince()).isPositive();
    }
}
