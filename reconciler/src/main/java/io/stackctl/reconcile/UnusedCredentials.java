package io.stackctl.reconcile;

import io.stackctl.cluster.Change;
import io.stackctl.cluster.ServiceId;
import io.stackctl.cluster.ServiceLogins;
import io.stackctl.spec.ImageRegistry;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Removes credentials for registries that a service no longer pulls from. The remaining specs determine this: those of
 * the service, of its tasks, and of its stack's retained revisions.
 */
final class UnusedCredentials {
    private UnusedCredentials() {}

    static void run(TickDraft draft) {
        if (draft.state().logins().isEmpty()) {
            return;
        }
        var used = new TreeMap<ServiceId, SortedSet<String>>();
        // The specs from the start of the tick are enough: removing a spec triggers another call in a later tick.
        draft.before().specs().forEach((key, spec) -> {
            if (draft.reconciles(key.service())) {
                used.computeIfAbsent(key.service(), _ -> new TreeSet<>())
                        .add(ImageRegistry.of(spec.container().image()));
            }
        });
        for (var logins : draft.state().logins()) {
            if (!draft.reconciles(logins.service())) {
                continue;
            }
            var remaining = new TreeMap<>(logins.registries());
            remaining.keySet().retainAll(used.getOrDefault(logins.service(), new TreeSet<>()));
            if (remaining.isEmpty()) {
                draft.put(new Change.RemoveLogins(logins.service()));
            } else if (remaining.size() < logins.registries().size()) {
                draft.put(new Change.PutLogins(new ServiceLogins(logins.service(), remaining)));
            }
        }
    }
}
