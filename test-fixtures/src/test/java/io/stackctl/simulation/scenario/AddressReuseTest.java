package io.stackctl.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cluster.Phase;
import io.stackctl.fixtures.SpecBuilder;
import io.stackctl.simulation.engine.World;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Checks that addresses are released, however often a small network is reused. */
@Tag("simulation")
@Tag("seeded")
class AddressReuseTest {
    private static final int ROUNDS = 200;

    private final FaultFreeCluster cluster = FaultFreeCluster.ofTwoNodes(11);
    private final World world = cluster.world();

    @Test
    void twoHundredServicesOneAfterTheOtherFindRoomInASmallNetwork() {
        cluster.requests().createNetwork("small", Optional.of("10.9.0.0/28"));
        for (int round = 0; round < ROUNDS; round++) {
            cluster.requests()
                    .deploy(SpecBuilder.service("web" + round)
                            .replicas(8)
                            .image("good:1")
                            .on("small")
                            .published(80, Optional.of(8080))
                            .build());
            cluster.requests().deployedAtOnce(Optional.empty());
            run();
            assertThat(world.tasks()).as("round %s", round).hasSize(8).allMatch(task -> task.phase() == Phase.RUNNING);
            var service = world.service("web" + round).orElseThrow();
            assertThat(service.addresses()).as("round %s", round).hasSize(1);
            assertThat(service.transit()).hasSize(1);
            if (round % 20 == 10) {
                world.leader.change();
            }
            cluster.requests().remove(service);
            run();
            assertThat(world.state.services().isEmpty()).isTrue();
        }
    }

    private void run() {
        world.after(Duration.ofMillis(100), () -> {});
        world.runUntil(world.now.plus(Duration.ofSeconds(20)));
    }
}
