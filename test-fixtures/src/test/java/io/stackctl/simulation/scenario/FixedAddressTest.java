package io.stackctl.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cluster.Phase;
import io.stackctl.cluster.Task;
import io.stackctl.cluster.TaskAddress;
import io.stackctl.fixtures.SpecBuilder;
import io.stackctl.spec.Ipv4Address;
import java.time.Duration;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A fixed address goes to its service's task and to nothing else, in whatever order addresses are allocated. */
@Tag("simulation")
@Tag("seeded")
class FixedAddressTest {
    private static final Ipv4Address FIRST = Ipv4Address.parse("172.30.5.2").orElseThrow();
    private static final Ipv4Address SECOND = FIRST.plus(1);

    static IntStream seeds() {
        return IntStream.range(0, 10);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void otherTasksGatewaysAndVirtualIpsAvoidIt(int seed) {
        var cluster = cluster(seed);

        release(
                cluster,
                dynamic("demo_app", 2),
                dynamic("demo_cache", 2),
                fixed("demo_dns", FIRST),
                fixed("demo_ntp", SECOND));

        assertRunsAt(cluster, "demo_dns", FIRST);
        assertRunsAt(cluster, "demo_ntp", SECOND);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void itStaysReservedWhileItsServiceHasNoTask(int seed) {
        var cluster = cluster(seed);
        release(cluster, dynamic("demo_app", 2), fixed("demo_dns", FIRST).replicas(0));

        // Enough updates for the allocator to wrap around the subnet.
        for (int round = 0; round < 8; round++) {
            release(
                    cluster,
                    dynamic("demo_app", 2).image("good:" + (round + 2)),
                    fixed("demo_dns", FIRST).replicas(0));
            assertThat(cluster.world().tasks())
                    .flatExtracting(Task::addresses)
                    .extracting(TaskAddress::address)
                    .isNotEmpty()
                    .doesNotContain(FIRST);
        }
        release(cluster, dynamic("demo_app", 2), fixed("demo_dns", FIRST));

        assertRunsAt(cluster, "demo_dns", FIRST);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void updatesKeepItAndServicesCanSwapTheirs(int seed) {
        var cluster = cluster(seed);
        release(cluster, fixed("demo_dns", FIRST), fixed("demo_ntp", SECOND));

        release(cluster, fixed("demo_dns", FIRST).image("good:2"), fixed("demo_ntp", SECOND));
        assertRunsAt(cluster, "demo_dns", FIRST);

        release(cluster, fixed("demo_dns", SECOND), fixed("demo_ntp", FIRST));
        assertRunsAt(cluster, "demo_dns", SECOND);
        assertRunsAt(cluster, "demo_ntp", FIRST);
    }

    private static FaultFreeCluster cluster(int seed) {
        var cluster = FaultFreeCluster.ofTwoNodes(seed);
        cluster.requests().createNetwork("lan", Optional.of("172.30.5.0/28"));
        return cluster;
    }

    private static SpecBuilder dynamic(String name, int replicas) {
        return SpecBuilder.service(name).image("good:1").replicas(replicas).on("lan");
    }

    private static SpecBuilder fixed(String name, Ipv4Address address) {
        return SpecBuilder.service(name).image("good:1").replicas(1).on("lan", address);
    }

    private static void release(FaultFreeCluster cluster, SpecBuilder... services) {
        assertThat(cluster.requests()
                        .release(Stream.of(services).map(SpecBuilder::build).toList()))
                .isEmpty();
        var world = cluster.world();
        world.after(Duration.ofMillis(100), () -> {});
        world.runUntil(world.now.plus(Duration.ofMinutes(1)));
    }

    private static void assertRunsAt(FaultFreeCluster cluster, String name, Ipv4Address address) {
        var world = cluster.world();
        var service = world.service(name).orElseThrow();
        assertThat(world.state.tasks().of(service.id()).values().filter(Task::alive))
                .singleElement()
                .satisfies(task -> {
                    assertThat(task.phase()).isEqualTo(Phase.RUNNING);
                    assertThat(task.version()).isEqualTo(service.version());
                    assertThat(task.addresses())
                            .extracting(TaskAddress::address)
                            .containsExactly(address);
                });
    }
}
