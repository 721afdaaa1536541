package io.stackctl.simulation.invariant;

import io.stackctl.report.Fault;
import java.util.List;
import java.util.stream.Collectors;

/** The sentences that the cluster has stored about the faults of a release. */
public final class StoredReasons {
    private StoredReasons() {}

    public static String of(List<Fault> faults) {
        return faults.stream().map(StoredReasons::of).collect(Collectors.joining("; "));
    }

    private static String of(Fault fault) {
        return switch (fault) {
            case Fault.RolloutStopped(var service, var cause) -> "service " + service + ": " + cause.text();
            case Fault.RevisionUndone undone -> undone.reason();
            case Fault.TaskEnded _, Fault.NotRecovered _, Fault.Broken _, Fault.Abandoned _ ->
                fault.getClass().getSimpleName();
        };
    }
}
