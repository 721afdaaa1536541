package io.stackctl.rehearsal;

import java.util.List;
import java.util.Optional;

/**
 * What a rehearsal adds to a plan.
 *
 * @param services the services whose tasks change, by name
 * @param nodesMayDiffer whether the choice of nodes depends on the order in which concurrent tasks are placed
 */
public record Forecast(Extent extent, List<TaskChanges> services, boolean nodesMayDiffer) {
    /** How far the rehearsal got. */
    public enum Extent {
        COMPLETE,
        /** The rollout would fail although every task works. The counts are those up to that moment. */
        STALLED,
        /** The work limit was reached. */
        TOO_LARGE,
        /** Too many other plans were being rehearsed. */
        BUSY,
        /** The rehearsal hit a bug. */
        FAILED;

        /** If not, the counts, the order and the nodes are the planner's estimates. */
        public boolean isRehearsed() {
            return this == COMPLETE || this == STALLED;
        }
    }

    /**
     * What happens to the tasks of one service.
     *
     * @param stoppedFirst how many of the replaced tasks ran, and stop before their successors start
     * @param lacksNodes whether the service is global, and would have no task because no node matches
     */
    public record TaskChanges(
            String service, int added, int replaced, int removed, int stoppedFirst, boolean lacksNodes) {
        public static TaskChanges none(String service) {
            return new TaskChanges(service, 0, 0, 0, 0, false);
        }

        public boolean isEmpty() {
            return equals(none(service));
        }
    }

    public Forecast {
        services = List.copyOf(services);
    }

    /** {@code service} is the full name. */
    public TaskChanges of(String service) {
        Optional<TaskChanges> found = services.stream()
                .filter(tasks -> tasks.service().equals(service))
                .findFirst();
        return found.orElseGet(() -> TaskChanges.none(service));
    }
}
