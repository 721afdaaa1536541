package io.stackctl.benchmark;

import io.stackctl.cluster.ClusterState;
import io.stackctl.fixtures.LargeCluster;
import io.stackctl.fixtures.SpecBuilder;
import io.stackctl.node.control.loop.RandomIds;
import io.stackctl.plan.Contents;
import io.stackctl.plan.DeployOptions;
import io.stackctl.plan.PlanContext;
import io.stackctl.plan.Planned;
import io.stackctl.plan.StackPlan;
import io.stackctl.plan.StackPlanner;
import io.stackctl.rehearsal.Rehearsal;
import io.stackctl.rehearsal.RehearsedPlan;
import io.stackctl.spec.Rollout;
import io.stackctl.spec.ServiceSpec;
import io.stackctl.spec.StackSpec;
import java.lang.management.ManagementFactory;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/** Prints the CPU time of planning and of rehearsing. The optional argument is another work limit. */
final class PlanMeasurements {
    private static final int RUNS = 3;

    private record Shape(int nodes, int services, int replicas, int parallelism) {}

    private PlanMeasurements() {}

    static void main(String[] arguments) {
        long limit = arguments.length == 0 ? Rehearsal.WORK_LIMIT : Long.parseLong(arguments[0]);
        for (Shape shape : List.of(
                new Shape(3, 10, 3, 1),
                new Shape(200, 1, 100, 1),
                new Shape(200, 1, 1000, 100),
                new Shape(200, 1, 1000, 10),
                new Shape(200, 1, 1000, 1))) {
            ClusterState empty = new LargeCluster(shape.nodes(), 1, 0, 0, 0).state();
            StackSpec first = stack(shape, "web:1");
            measure("first deploy of " + shape, empty, first, limit);
            ClusterState running = Rehearsal.run(empty, plan(empty, first), Long.MAX_VALUE, _ -> {})
                    .state();
            measure("update of " + shape, running, stack(shape, "web:2"), limit);
        }
    }

    private static void measure(String name, ClusterState state, StackSpec spec, long limit) {
        StackPlan plan = plan(state, spec);
        Supplier<RehearsedPlan> rehearsal = () -> RehearsedPlan.of(state, plan, limit, _ -> {});
        System.out.printf(
                "%s: %s; plan %d ms, rehearsal %d ms%n",
                name,
                rehearsal.get().forecast().extent(),
                medianMillis(() -> plan(state, spec)),
                medianMillis(rehearsal));
    }

    private static long medianMillis(Supplier<?> work) {
        var threads = ManagementFactory.getThreadMXBean();
        long[] times = LongStream.range(0, RUNS)
                .map(_ -> {
                    long start = threads.getCurrentThreadCpuTime();
                    var _ = work.get();
                    return threads.getCurrentThreadCpuTime() - start;
                })
                .sorted()
                .toArray();
        return times[RUNS / 2] / 1_000_000;
    }

    private static StackSpec stack(Shape shape, String image) {
        List<ServiceSpec> services = IntStream.range(0, shape.services())
                .mapToObj(index -> SpecBuilder.service("shop_web" + index)
                        .ofStack("shop")
                        .image(image)
                        .replicas(shape.replicas())
                        .update(SpecBuilder.rollout(
                                shape.parallelism(), Rollout.Order.START_FIRST, Rollout.OnFailure.PAUSE))
                        .on("stack0")
                        .build())
                .toList();
        return new StackSpec(
                "shop", services, List.of(), List.of(), List.of(), List.of("stack0"), List.of(), List.of());
    }

    private static StackPlan plan(ClusterState state, StackSpec spec) {
        var context = new PlanContext(state.at(), new RandomIds(), "", "", Optional.empty());
        return switch (StackPlanner.plan(state, spec, new DeployOptions(false, false), Contents.NONE, context)) {
            case Planned.Accepted(var plan) -> plan;
            case Planned.Refused(var reasons) -> throw new IllegalStateException(reasons.toString());
        };
    }
}
