package io.stackctl.simulation.invariant;

import java.util.ArrayList;
import java.util.List;

/** Creates the invariants. Some are stateful, so each simulation gets new instances. */
public final class Invariants {
    /** Expensive invariants run in one simulation out of this many. */
    private static final int DEAR = 64;

    private Invariants() {}

    public static List<Invariant> of(long seed) {
        var all = new ArrayList<>(cheap());
        if (seed % DEAR == 0) {
            all.add(new DesiredStateConsistent());
        }
        return List.copyOf(all);
    }

    private static List<Invariant> cheap() {
        return List.of(
                new TaskStateMonotonic(),
                new TaskFieldOwnership(),
                new OneTaskPerSlot(),
                new OneProcessPerSlot(),
                new ContainersStayInTheirSlot(),
                new LeasedSlotRunsOnce(),
                new DrainedBeforeStop(),
                new NodeCapacityRespected(),
                new FullDiskGetsNoTasks(),
                new EncryptedTogether(),
                new UniqueAddresses(),
                new ReachableBeforeStart(),
                new ReadyBeforeForwarding(),
                new RestartsBounded(),
                new RollbackKeepsCurrentTasks(),
                new StackRollsBackFully(),
                new RollbackIsReported(),
                new EnoughServing(),
                new UpdateRespectsParallelism(),
                new DelayKept(),
                new MonitorKept(),
                new PausedStays(),
                new StoppedStaysStopped(),
                new CanaryHolds(),
                new RebalanceRespectsParallelism(),
                new PreDeployFirst(),
                new ScheduleKept(),
                new RunsOnce(),
                new DependenciesFirst(),
                new SpecsExist(),
                new TaskHistoryBounded(),
                new EventuallyConverges(),
                new WaitsEnd(),
                new WaitsHaveReasons(),
                new SurvivorsWriteNothing(),
                new AbsenceCostsNoWrite(),
                new Shortages());
    }
}
