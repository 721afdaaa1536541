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
    void aRunWhoseTaskAnotherProcessRemovesEndsAndLeavesNothing() {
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
        assertThat(cluster.eventsRequested).hasSize(2);
        assertThat(cluster.eventsRequested.getFirst().getOnlyNew()).isTrue();
        assertThat(cluster.eventsRequested.getLast().getOnlyNew()).isFalse();
        assertThat(cluster.eventsRequested.getLast().getSince()).isPositive();
    }
}
