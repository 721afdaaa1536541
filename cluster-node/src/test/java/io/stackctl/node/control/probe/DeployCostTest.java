package io.stackctl.node.control.probe;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import io.stackctl.cluster.Change;
import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Table;
import io.stackctl.cluster.Task;
import io.stackctl.cluster.TaskId;
import io.stackctl.cluster.TaskTable;
import io.stackctl.cluster.copy.ClusterStateCopy;
import io.stackctl.fixtures.LargeCluster;
import io.stackctl.fixtures.SpecBuilder;
import io.stackctl.node.control.loop.RandomIds;
import io.stackctl.plan.Contents;
import io.stackctl.plan.DeployOptions;
import io.stackctl.plan.PlanContext;
import io.stackctl.plan.Planned;
import io.stackctl.plan.StackPlanner;
import io.stackctl.reconcile.Observed;
import io.stackctl.reconcile.Reconciler;
import io.stackctl.reconcile.TickCache;
import io.stackctl.spec.Immutable;
import io.stackctl.spec.MountSpec;
import io.stackctl.spec.Namespace;
import io.stackctl.spec.ServiceSpec;
import io.stackctl.spec.StackSpec;
import io.stackctl.volume.VolumeAdoption;
import java.lang.management.ManagementFactory;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Checks that a deploy with a new port and a new volume does not visit the tasks of other services. */
final class DeployCostTest {
    private static final Observed OBSERVED = new Observed(Instant.EPOCH, Instant.EPOCH, Immutable.emptyMap());
    private static final int TICKS = 4;

    private final List<ServiceSpec> services = List.of(database());

    @Test
    @SuppressWarnings("unchecked") // Reading this table's row as a task throws, which exposes any visit.
    void planningVisitsNoTaskOfAnotherService() {
        var state = cluster(1);
        var unreadable = (Table<TaskId, Task>)
                (Table<TaskId, ?>) Table.<TaskId, String>empty().with(new TaskId("t"), "visited");
        var tasks = new TaskTable(
                state.tasks().byService().with(LargeCluster.serviceId(0), unreadable),
                state.tasks().wantedByNode(),
                state.tasks().addressesByNetwork());
        var guarded = ClusterStateCopy.of(state).tasks(tasks).build();

        assertThat(NewPort.of(services, guarded)).hasSize(1);
        assertThat(VolumeAdoption.volumesWithoutLocation(guarded, services)).containsExactly("shop_data");
        assertThat(plan(guarded)).isNotEmpty();
    }

    @Test
    void schedulingCostsAboutTheSameWithAHundredTimesTheTasks() {
        var _ = allocatedByDeploy(cluster(1)); // Loading classes allocates too.
        long small = allocatedByDeploy(cluster(5));

        assertThat(allocatedByDeploy(cluster(500))).isLessThan(small * 5 / 4);
    }

    private long allocatedByDeploy(ClusterState before) {
        var tickCache = new TickCache();
        var ids = new RandomIds();
        assertThat(Reconciler.tick(before, OBSERVED, ids, tickCache).changes()).isEmpty();
        var threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        long start = threads.getCurrentThreadAllocatedBytes();
        var state = before.with(plan(before));
        for (int tick = 0; tick < TICKS; tick++) {
            state = state.with(Reconciler.tick(state, OBSERVED, ids, tickCache).changes());
        }
        long allocated = threads.getCurrentThreadAllocatedBytes() - start;
        assertThat(state.volumes().get("shop_data").orElseThrow().nodes()).hasSize(1);
        return allocated;
    }

    private List<Change> plan(ClusterState state) {
        var stack = new StackSpec("shop", services, List.of(), List.of(), List.of(), List.of(), List.of(), List.of());
        var context = new PlanContext(Instant.EPOCH, new RandomIds(), "alice", "", Optional.empty());
        return switch (StackPlanner.deploy(state, stack, new DeployOptions(false, false), Contents.NONE, context)) {
            case Planned.Accepted(var plan) -> plan.changes();
            case Planned.Refused(var reasons) -> throw new AssertionError(reasons);
        };
    }

    private static ClusterState cluster(int replicas) {
        return new LargeCluster(3, 1, 10, replicas, 1).state();
    }

    private static ServiceSpec database() {
        var spec = SpecBuilder.service("shop_db")
                .ofStack("shop")
                .replicas(1)
                .published(5432, Optional.of(5432))
                .build();
        var volume = new MountSpec.Volume(
                Optional.of("shop_data"),
                "/data",
                false,
                false,
                Optional.empty(),
                Immutable.sorted(Map.of(Namespace.LABEL, "shop")),
                Optional.empty());
        return spec.withContainer(spec.container().withMounts(List.of(volume)));
    }
}
