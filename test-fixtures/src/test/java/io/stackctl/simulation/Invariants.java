package io.stackctl.simulation;

import java.util.ArrayList;
import java.util.List;

/** Creates the invariants. Some are stateful, so each simulation gets new instances. */
final class Invariants {
    /** Expensive invariants run in one simulation out of this many. */
    private static final int DEAR = 64;

    private Invariants() {}

    static List<Invariant> of(long seed) {
        var all = new ArrayList<>(cheap());
        if (seed % DEAR == 0) {
            all.add(new PicturesFollow());
        }
        return List.copyOf(all);
    }

    private static List<Invariant> cheap() {
        return List.of(
                new OnlyForward(),
                new OnlyItsOwner(),
                new OneTaskPerSlot(),
                new OneProcessPerSlot(),
                new LeasedOnce(),
                new OutBeforeStopped(),
                new RoomOnNodes(),
                new EncryptedTogether(),
                new AddressesOnce(),
                new ReachedBeforeStart(),
                new ReadyBeforePassedOn(),
                new RestartsBounded(),
                new RollbackKeepsWhatIsRight(),
                new StackGoesBackWhole(),
                new RollbackIsTold(),
                new EnoughServing(),
                new NotTooManyAtOnce(),
                new DelayKept(),
                new MonitorKept(),
                new PausedStays(),
                new StoppedRests(),
                new CanaryHolds(),
                new MovesInSteps(),
                new PreDeployFirst(),
                new ScheduleKept(),
                new RunsOnce(),
                new DependenciesFirst(),
                new SpecsThere(),
                new ListsBounded(),
                new ComesToAnEnd(),
                new WaitsEnd(),
                new Shortages());
    }
}
