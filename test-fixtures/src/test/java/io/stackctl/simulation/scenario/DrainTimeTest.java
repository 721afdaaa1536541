package io.stackctl.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cluster.Serving;
import io.stackctl.fixtures.SpecBuilder;
import io.stackctl.simulation.engine.Coverage;
import io.stackctl.simulation.engine.Requests;
import io.stackctl.simulation.engine.World;
import io.stackctl.simulation.invariant.Invariant;
import io.stackctl.simulation.operator.OperatorScenario;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which tasks keep running for a while after they have left the load balancers. */
class DrainTimeTest {
    private boolean drained;
    private final World world = new World(1, new Coverage(), List.of(new DrainRecorder()), false);
    private final Requests requests = new Requests(world);

    DrainTimeTest() {
        world.calm = true;
        OperatorScenario.formCluster(world, 2);
        world.observePorts();
        requests.createStack();
        requests.createNetwork("back", Optional.empty());
    }

    @ParameterizedTest
    @CsvSource({"listens-on:80, 1000, true", "listens-on:, 1000, false", "listens-on:, 2000, true"})
    void aTaskWithoutListenersDrainsOnlyIfTheFileAsksForIt(String image, long drainMillis, boolean expected) {
        deploy(image, drainMillis, 2);

        deploy(image, drainMillis, 1);

        assertThat(world.tasks()).hasSize(1);
        assertThat(drained).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource({"1000, false", "2000, true"})
    void aRemovedStackDrainsOnlyIfTheFileAsksForIt(long drainMillis, boolean expected) {
        deploy("listens-on:80", drainMillis, 2);

        requests.removeStack();
        world.settle(Duration.ofMinutes(1));

        assertThat(world.tasks()).isEmpty();
        assertThat(drained).isEqualTo(expected);
    }

    private void deploy(String image, long drainMillis, int replicas) {
        requests.deploy(SpecBuilder.service(Requests.STACK_NAME + "_web")
                .image(image)
                .replicas(replicas)
                .on("back")
                .timings(Duration.ofMillis(drainMillis), Duration.ofMinutes(2))
                .build());
        requests.deployed();
        world.settle(Duration.ofMinutes(1));
    }

    private final class DrainRecorder implements Invariant {
        @Override
        public void afterCommit(World changed) {
            drained |= changed.tasks().stream().anyMatch(task -> task.serving() instanceof Serving.Draining);
        }
    }
}
