package io.stackctl.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cluster.Change;
import io.stackctl.cluster.ClusterSettings;
import io.stackctl.cluster.Network;
import io.stackctl.cluster.Phase;
import io.stackctl.fixtures.SpecBuilder;
import io.stackctl.simulation.engine.Requests;
import io.stackctl.simulation.engine.World;
import io.stackctl.spec.Subnet;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Checks that removing a stack releases its addresses, even across leader changes. */
@Tag("simulation")
@Timeout(value = 4, unit = TimeUnit.HOURS)
class AddressReleaseTest {
    private static final int ROUNDS = 200;
    private static final int REPLICAS = 4;
    private static final Duration STEP = Duration.ofMillis(500);
    private static final Duration LIMIT = Duration.ofMinutes(5);

    private final FaultFreeCluster cluster = FaultFreeCluster.ofTwoNodes(11);
    private final World world = cluster.world();
    private final Requests requests = cluster.requests();

    /** Leaking one address per round would exhaust the subnet by the tenth round. */
    @Test
    void twoHundredStacksOneAfterTheOtherLiveOnOneSubnetOfSixteenAddresses() {
        world.calm = false;
        var only = Subnet.parse("10.9.0.0/28").orElseThrow();
        var settings = world.state.settings();
        world.leader.request(new Change.PutSettings(new ClusterSettings(
                settings.id(),
                settings.format(),
                settings.taskHistory(),
                List.of(only),
                only.prefix(),
                Optional.empty(),
                settings.nodeDownAfter(),
                settings.contentKey())));
        for (int round = 0; round < ROUNDS; round++) {
            if (round > 0) {
                requests.createStackAgain();
            }
            requests.createNetwork("back", Optional.empty());
            requests.deploy(SpecBuilder.service("web")
                    .replicas(REPLICAS)
                    .image("good:1")
                    .on("back")
                    .build());
            requests.deployed();
            leaderIsKilledSoon();
            await(round, "runs", () -> running() == REPLICAS);
            assertThat(world.state.networks().values().map(Network::subnet)).containsExactly(Optional.of(only));

            requests.removeStack();
            leaderIsKilledSoon();
            await(
                    round,
                    "is gone",
                    () -> world.tasks().isEmpty()
                            && world.state.services().isEmpty()
                            && world.state.networks().isEmpty());
        }
    }

    private void leaderIsKilledSoon() {
        world.after(world.between(100, 4_000), world.leader::change);
    }

    private long running() {
        return world.tasks().stream()
                .filter(task -> task.alive() && task.status().phase() == Phase.RUNNING)
                .count();
    }

    private void await(int round, String what, BooleanSupplier condition) {
        var end = world.now.plus(LIMIT);
        while (!condition.getAsBoolean()) {
            assertThat(world.now).as("round %d: the stack %s", round, what).isBefore(end);
            world.after(STEP, () -> {});
            world.runUntil(world.now.plus(STEP));
        }
    }
}
