package io.stackctl.node.control.probe;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cluster.ClusterState;
import io.stackctl.fixtures.LargeCluster;
import io.stackctl.fixtures.SpecBuilder;
import io.stackctl.fixtures.node.AllocatedBytes;
import io.stackctl.node.control.loop.RandomIds;
import io.stackctl.plan.Contents;
import io.stackctl.plan.DeployOptions;
import io.stackctl.plan.PlanContext;
import io.stackctl.plan.Planned;
import io.stackctl.plan.StackPlan;
import io.stackctl.plan.StackPlanner;
import io.stackctl.spec.Immutable;
import io.stackctl.spec.MountSpec;
import io.stackctl.spec.Namespace;
import io.stackctl.spec.ServiceSpec;
import io.stackctl.spec.StackSpec;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Checks that the work of a plan grows linearly with the size of the stack. */
@Tag("slow")
final class PlanCostTest {
    private static final int SMALL = 100;

    private interface Stacks {
        List<ServiceSpec> of(int size, String version);
    }

    @Test
    void replacingEveryVolumeOfAServiceIsLinear() {
        assertLinear((size, version) -> List.of(service(
                "shop_db", version, each(size, number -> volume(version + number, "/data/" + number)))));
    }

    @Test
    void keepingEveryVolumeOfAServiceIsLinear() {
        assertLinear((size, version) ->
                List.of(service("shop_db", version, each(size, number -> volume("data" + number, "/data/" + number)))));
    }

    @Test
    void updatingEveryServiceWithAVolumeIsLinear() {
        assertLinear((size, version) ->
                each(size, number -> service("shop_db" + number, version, List.of(volume("data" + number, "/data")))));
    }

    private static void assertLinear(Stacks stacks) {
        long small = allocatedByUpdate(stacks, SMALL);

        assertThat(allocatedByUpdate(stacks, 4 * SMALL)).isLessThan(6 * small);
    }

    private static long allocatedByUpdate(Stacks stacks, int size) {
        var empty = new LargeCluster(3, 1, 1, 1, 1).state();
        var deployed = empty.with(plan(empty, stacks.of(size, "old")).changes());
        var updated = stacks.of(size, "new");
        return AllocatedBytes.of(
                () -> assertThat(plan(deployed, updated).summary().change()).isEqualTo(updated.size()));
    }

    private static StackPlan plan(ClusterState state, List<ServiceSpec> services) {
        var stack = new StackSpec("shop", services, List.of(), List.of(), List.of(), List.of(), List.of(), List.of());
        var context = new PlanContext(Instant.EPOCH, new RandomIds(), "alice", "", Optional.empty());
        return switch (StackPlanner.deploy(state, stack, new DeployOptions(false, false), Contents.NONE, context)) {
            case Planned.Accepted(var plan) -> plan;
            case Planned.Refused(var reasons) -> throw new AssertionError(reasons);
        };
    }

    private static <T> List<T> each(int count, IntFunction<T> item) {
        return IntStream.range(0, count).mapToObj(item).toList();
    }

    private static ServiceSpec service(String name, String version, List<MountSpec> mounts) {
        var spec = SpecBuilder.service(name)
                .ofStack("shop")
                .replicas(1)
                .image("db:" + version)
                .build();
        return spec.withContainer(spec.container().withMounts(mounts));
    }

    private static MountSpec volume(String name, String path) {
        return new MountSpec.Volume(
                Optional.of("shop_" + name),
                path,
                false,
                false,
                Optional.empty(),
                Immutable.sorted(Map.of(Namespace.LABEL, "shop")),
                Optional.empty());
    }
}
