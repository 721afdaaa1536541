package io.stackctl.reconcile;

import io.stackctl.cluster.Service;
import java.util.Optional;

/**
 * Decides whether a service's running tasks get traffic although they fail their health checks. They do while it has no
 * healthy one, because a maintenance page or a slow response is better than a refused connection. All of them do, so that
 * an overload does not move to a single replica. An instance is valid for one service in one stage.
 */
final class UnhealthyTasks {
    private final TickDraft draft;
    private final Service service;

    // Computed on demand, because few services have an unhealthy task.
    private Optional<Boolean> receiveTraffic = Optional.empty();

    UnhealthyTasks(TickDraft draft, Service service) {
        this.draft = draft;
        this.service = service;
    }

    boolean receiveTraffic() {
        if (receiveTraffic.isEmpty()) {
            receiveTraffic = Optional.of(draft.slotIndex(service).tasksBySlot().stream()
                    .flatMap(slotTasks -> slotTasks.tasks().stream())
                    .noneMatch(task ->
                            Replacement.isServing(draft, task) && !task.status().processExited()));
        }
        return receiveTraffic.get();
    }
}
