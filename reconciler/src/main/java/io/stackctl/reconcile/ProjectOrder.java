package io.stackctl.reconcile;

import io.stackctl.cluster.Phase;
import io.stackctl.cluster.Progress;
import io.stackctl.cluster.Service;
import io.stackctl.cluster.Serving;
import io.stackctl.cluster.Slot;
import io.stackctl.cluster.StackRevision;
import io.stackctl.cluster.Task;
import io.stackctl.reconcile.StartOrder.UnmetDependency;
import io.stackctl.release.Release;
import io.stackctl.schedule.Place;
import io.stackctl.schedule.Slots;
import io.stackctl.spec.Immutable;
import io.stackctl.spec.Restart;
import io.stackctl.spec.ServiceSpec.Dependencies;
import io.stackctl.spec.ServiceSpec.Dependencies.Condition;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;

/*
 * As in Compose, the depends_on conditions of indirect dependencies count too. A task meets a condition only if it has
 * the dependency's current spec and did not end before the current rollout began. Everything is derived from the
 * services' progress and tasks, so a new leader continues in the same order. A rollback keeps the order but is never
 * held back by a failure: the previous version of a migration may well reject the newer schema, and the application
 * must still roll back.
 */
/** Implements {@code depends_on} for every rollout of a project's service. */
final class ProjectOrder {
    private final Draft draft;
    private final Map<String, SortedSet<String>> reachable = new TreeMap<>();
    private final Release release;

    /** An instance is valid for one stack during one stage. */
    ProjectOrder(Draft draft, Release release) {
        this.draft = draft;
        this.release = release;
    }

    /** The nearest dependency that the service's rollout waits for. */
    Optional<UnmetDependency> unmet(Service service) {
        boolean rollingBack = isRollingBack(service);
        if (rollingBack && !(service.progress() instanceof Progress.Rolling rolling && !isOverdue(service, rolling))) {
            return Optional.empty();
        }
        var prefix = release.stack().name() + "_";
        var start = service.name().startsWith(prefix) ? service.name().substring(prefix.length()) : service.name();
        var seen = new TreeSet<>(List.of(start));
        var queue = new ArrayDeque<>(seen);
        while (!queue.isEmpty()) {
            var from = queue.remove();
            for (var dependency : dependencies(from).entrySet()) {
                var name = dependency.getKey();
                var other = find(name);
                if (other.isEmpty() || reachable(name).contains(from)) {
                    continue; // Dependencies in a cycle are ignored.
                }
                boolean blocks = rollingBack
                        ? other.get().progress() instanceof Progress.Rolling
                                && !isMet(draft, other.get(), dependency.getValue())
                        : rolledBackAlone(name, other.get()) || !isMet(draft, other.get(), dependency.getValue());
                if (blocks) {
                    return Optional.of(new UnmetDependency(other.get(), name, dependency.getValue()));
                }
                if (seen.add(name)) {
                    queue.add(name);
                }
            }
        }
        return Optional.empty();
    }

    /** Whether the rollout should give up. A dependency's own rollout decides how long that dependency may take. */
    boolean cannotSucceed(Service service, Progress.Rolling rolling, UnmetDependency unmet) {
        var other = unmet.service();
        // If the dependency failed in this tick, do not give up yet, so that a rollback of the release reports that
        // failure as its cause.
        boolean wasRolling = draft.before()
                .services()
                .get(other.id())
                .filter(before -> before.progress() instanceof Progress.Rolling)
                .isPresent();
        if (isRollingBack(service) || wasRolling || other.progress() instanceof Progress.Rolling) {
            return false;
        }
        var slots = slots(draft, other);
        Predicate<Place> ended = place -> place.staying().stream().noneMatch(Task::alive);
        return Release.failure(other).isPresent()
                || rolledBackAlone(unmet.shortName(), other)
                || (slots.missing().isEmpty() && slots.kept().stream().allMatch(ended))
                || isOverdue(service, rolling);
    }

    private boolean isOverdue(Service service, Progress.Rolling rolling) {
        Instant deadline = ProjectRollout.deadline(draft, service, rolling)
                .orElse(rolling.startedAt().plus(draft.spec(service).pace().progressDeadline()));
        if (draft.now().isBefore(deadline)) {
            draft.wakeAt(service, deadline);
            return false;
        }
        return true;
    }

    /**
     * Whether the dependency failed and rolled back on its own, which happens if the stack has no settled revision to
     * roll back to. Its old version does not satisfy any {@code depends_on} condition.
     */
    private boolean rolledBackAlone(String name, Service other) {
        var deployed = release.revision().services().get(name);
        return deployed != null
                && deployed.version().compareTo(other.version()) > 0
                && release.revision().result() != StackRevision.Result.SETTLED
                && !release.revision().waits();
    }

    private static boolean isRollingBack(Service service) {
        return switch (service.progress()) {
            case Progress.Rolling rolling -> rolling.direction() == Progress.Direction.BACK;
            case Progress.Paused paused -> paused.direction() == Progress.Direction.BACK;
            case Progress.Settled _, Progress.RolledBack _ -> false;
        };
    }

    /**
     * Whether the service meets a {@code depends_on} condition. During an update, and for {@code COMPLETED}, every slot
     * must meet it; otherwise one slot is enough.
     */
    static boolean isMet(Draft draft, Service service, Condition condition) {
        if (draft.spec(service).schedule().isPresent()) {
            return true;
        }
        var slots = slots(draft, service);
        var places = slots.kept().stream()
                .filter(place -> !(place.slot() instanceof Slot.OnNode(var node))
                        || (SlotRolloutStates.isReplaceable(draft, place) && !draft.outOfSync(node)))
                .toList();
        boolean updating = switch (service.progress()) {
            case Progress.Rolling _ -> true;
            case Progress.Paused paused -> !paused.asked() || service.canary().isEmpty();
            case Progress.Settled _, Progress.RolledBack _ -> false;
        };
        Predicate<Place> meets = place -> meets(draft, service, place, condition);
        boolean requiresAll = updating || places.isEmpty() || condition == Condition.COMPLETED;
        return requiresAll
                ? slots.missing().isEmpty() && places.stream().allMatch(meets)
                : places.stream().anyMatch(meets);
    }

    private static boolean meets(Draft draft, Service service, Place place, Condition condition) {
        if (ProjectRollout.needsRestart(draft, service, place)) {
            return false;
        }
        // If the service always restarts, a completed task is replaced at once, so search the slot's older tasks too.
        boolean alwaysRestarts = draft.spec(service).restart().condition() == Restart.Condition.ANY
                && !draft.spec(service).mode().job();
        var tasks = alwaysRestarts && condition == Condition.COMPLETED
                ? place.tasks()
                : place.givenUp().map(List::of).orElse(place.staying());
        return tasks.stream()
                .filter(task -> !OutdatedTasks.isOutdated(draft, service, task))
                .anyMatch(task -> task.phase() == Phase.COMPLETE
                        || switch (condition) {
                            case STARTED ->
                                StartOrder.hasStarted(task) || task.phase() == Phase.FAILED || task.rests(draft.now());
                            case HEALTHY -> task.alive() && task.serving() instanceof Serving.In;
                            case COMPLETED -> false;
                        });
    }

    private static Slots slots(Draft draft, Service service) {
        return Slots.of(
                service,
                draft.spec(service),
                draft.slotIndex(service).places(),
                draft.state().nodes());
    }

    private SortedSet<String> reachable(String from) {
        return reachable.computeIfAbsent(from, _ -> {
            var reached = new TreeSet<>(List.of(from));
            var queue = new ArrayDeque<>(reached);
            while (!queue.isEmpty()) {
                dependencies(queue.remove()).keySet().stream()
                        .filter(reached::add)
                        .forEach(queue::add);
            }
            return reached;
        });
    }

    private SortedMap<String, Condition> dependencies(String name) {
        return find(name)
                .flatMap(service -> draft.spec(service).dependencies())
                .map(Dependencies::on)
                .orElse(Immutable.emptyMap());
    }

    private Optional<Service> find(String name) {
        return Optional.ofNullable(release.revision().services().get(name))
                .flatMap(key -> draft.state().services().get(key.service()))
                .filter(service -> !service.removing());
    }
}
