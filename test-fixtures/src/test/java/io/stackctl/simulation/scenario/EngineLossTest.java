package io.stackctl.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cluster.Change;
import io.stackctl.cluster.Phase;
import io.stackctl.cluster.Serving;
import io.stackctl.cluster.Task;
import io.stackctl.fixtures.SpecBuilder;
import io.stackctl.simulation.engine.World;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** Checks that a task whose container died with its engine gets no traffic until it is reported as running again. */
class EngineLossTest {
    private final FaultFreeCluster cluster = FaultFreeCluster.ofTwoNodes(7);
    private final World world = cluster.world();

    @Test
    void aTaskWhoseProcessIsGoneLeavesTheLoadBalancersAndComesBackWhenItWasNot() {
        cluster.requests()
                .deploy(SpecBuilder.service("web").replicas(1).image("good:1").build());
        cluster.requests().deployed();
        run(Duration.ofMinutes(1));
        assertThat(only().serving()).isInstanceOf(Serving.InRotation.class);

        world.calm = false;
        var running = only();
        report(running.reporting(running.status().halt()));
        assertThat(only().serving()).isEqualTo(Serving.PENDING);
        assertThat(only().phase()).isEqualTo(Phase.RUNNING);

        report(only().reporting(running.status()));
        assertThat(only().serving()).isInstanceOf(Serving.InRotation.class);
    }

    private Task only() {
        assertThat(world.tasks()).hasSize(1);
        return world.tasks().getFirst();
    }

    private void report(Task task) {
        world.leader.request(new Change.PutTask(task));
        run(Duration.ofSeconds(1));
    }

    private void run(Duration time) {
        world.after(Duration.ofMillis(100), () -> {});
        world.runUntil(world.now.plus(time));
    }
}
