package io.stackctl.node.control.session;

import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Phase;
import io.stackctl.cluster.ServiceId;
import io.stackctl.cluster.ServiceLogins;
import io.stackctl.cluster.Workload;
import io.stackctl.node.control.containment.Bug;
import io.stackctl.node.control.containment.Quarantines;
import io.stackctl.node.metrics.Activity;
import io.stackctl.spec.ImageRegistry;
import io.stackctl.view.AssignedFile;
import io.stackctl.view.DesiredNodeState;
import io.stackctl.view.FallbackAssignments;
import io.stackctl.view.TaskAssignment;
import io.stackctl.wire.DesiredNodeStateCodec;
import io.stackctl.wire.proto.Assignments;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Omits the tasks, credentials, secrets and configs that cannot be encoded or decrypted from one session's messages,
 * and reports their stack or service for quarantine. The node still receives everything else, and keeps the containers
 * that it has.
 */
final class AssignmentGuard {
    private final Quarantines quarantines;

    AssignmentGuard(Quarantines quarantines) {
        this.quarantines = quarantines;
    }

    /**
     * Returns the desired node state with substitutes for the tasks that cannot be encoded.
     *
     * @param sent the state that the node already has
     */
    DesiredNodeState encodable(DesiredNodeState nodeState, Optional<DesiredNodeState> sent, ClusterState state) {
        var tasks = new TreeMap<>(nodeState.tasks());
        for (var assignment : nodeState.tasks().values()) {
            encodingBug(nodeState, assignment).ifPresent(bug -> {
                var task = state.tasks().get(assignment.key()).orElseThrow();
                report(state, task.service(), FallbackAssignments.needed(state, task), bug);
                tasks.remove(task.key());
                FallbackAssignments.of(
                                state, task, sent.map(last -> last.tasks().get(task.key())))
                        .stream()
                        .filter(substitute -> encodingBug(nodeState, substitute).isEmpty())
                        .findFirst()
                        // The node would stop a running task that is omitted. Without a substitute, keep the failing
                        // assignment, so that no message is sent.
                        .or(() -> Optional.of(assignment)
                                .filter(_ -> task.shouldRun() && task.phase().compareTo(Phase.READY) >= 0))
                        .ifPresent(substitute -> tasks.put(task.key(), substitute));
                if (!tasks.containsKey(task.key()) && task.alive() && !task.shouldRun()) {
                    // The agent will never report the omitted task as stopped. Quarantine its workload, because a
                    // removal stops waiting for tasks only if the workload is quarantined.
                    report(state, task.service(), true, bug);
                }
            });
        }
        return new DesiredNodeState(
                nodeState.revision(),
                nodeState.node(),
                tasks,
                nodeState.networks(),
                nodeState.zones(),
                nodeState.frontends(),
                nodeState.endpoints(),
                nodeState.transit(),
                nodeState.services());
    }

    private static Optional<Bug> encodingBug(DesiredNodeState nodeState, TaskAssignment task) {
        var isolated = new DesiredNodeState(
                nodeState.revision(),
                nodeState.node(),
                new TreeMap<>(Map.of(task.key(), task)),
                new TreeMap<>(),
                new TreeMap<>(),
                List.of());
        return Bug.catching(() -> DesiredNodeStateCodec.toMessage(isolated));
    }

    /** Returns the registry credentials that can be decrypted. */
    SortedMap<ServiceId, ServiceLogins> decryptable(SortedMap<ServiceId, ServiceLogins> logins, ClusterState state) {
        var decryptableLogins = new TreeMap<ServiceId, ServiceLogins>();
        logins.forEach((service, serviceLogins) -> {
            var registries = new TreeMap<>(serviceLogins.registries());
            serviceLogins.registries().forEach((registry, login) -> {
                var isolated = new TreeMap<>(
                        Map.of(service, new ServiceLogins(service, new TreeMap<>(Map.of(registry, login)))));
                Bug.catching(() -> AssignedLogins.add(Assignments.newBuilder(), isolated, state))
                        .ifPresent(bug -> {
                            registries.remove(registry);
                            report(state, service, pullsFrom(state, service, registry), bug);
                        });
            });
            if (!registries.isEmpty()) {
                decryptableLogins.put(service, new ServiceLogins(service, registries));
            }
        });
        return decryptableLogins;
    }

    private static boolean pullsFrom(ClusterState state, ServiceId service, String registry) {
        return state.services()
                .get(service)
                .flatMap(found -> state.specs().get(found.spec()))
                .filter(spec -> ImageRegistry.of(spec.container().image()).equals(registry))
                .isPresent();
    }

    /**
     * Returns the secrets and configs that cannot be decrypted. The agent does not start a task until it has all of
     * that task's secrets and configs.
     */
    SortedSet<AssignedFile.ContentKey> undecryptable(
            Collection<AssignedFile.ContentKey> keys, DesiredNodeState nodeState, ClusterState state) {
        var failing = new TreeSet<AssignedFile.ContentKey>();
        for (var key : keys) {
            Bug.catching(() -> new Contents(state).read(key)).ifPresent(bug -> {
                failing.add(key);
                nodeState.tasks().values().stream()
                        .filter(assignment -> assignment.files().stream()
                                .anyMatch(file -> file.content().equals(key)))
                        .flatMap(assignment -> state.tasks().get(assignment.key()).stream())
                        .forEach(task -> report(state, task.service(), FallbackAssignments.needed(state, task), bug));
            });
        }
        return failing;
    }

    private void report(ClusterState state, ServiceId service, boolean shouldQuarantine, Bug bug) {
        Workload.of(state, service)
                .filter(_ -> shouldQuarantine)
                .ifPresentOrElse(
                        workload -> quarantines.report(state, workload, Activity.ASSIGN, bug),
                        () -> quarantines.record(Activity.ASSIGN, "an outdated task", bug));
    }
}
