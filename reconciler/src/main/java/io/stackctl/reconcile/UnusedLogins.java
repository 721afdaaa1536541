package io.stackctl.reconcile;

import io.stackctl.cluster.Change;
import io.stackctl.cluster.ServiceId;
import io.stackctl.cluster.ServiceLogins;
import io.stackctl.spec.ImageRegistry;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Logins to registries that no image of a service comes from any more. The specs that are left say which do: those of the
 * service, of its tasks and of the kept revisions of its stack.
 */
final class UnusedLogins {
    private UnusedLogins() {}

    static void run(Draft draft) {
        if (draft.state().logins().isEmpty()) {
            return;
        }
        var used = new TreeMap<ServiceId, SortedSet<String>>();
        // As the tick found them: a spec that it removes brings another sweep.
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
            var left = new TreeMap<>(logins.registries());
            left.keySet().retainAll(used.getOrDefault(logins.service(), new TreeSet<>()));
            if (left.isEmpty()) {
                draft.put(new Change.RemoveLogins(logins.service()));
            } else if (left.size() < logins.registries().size()) {
                draft.put(new Change.PutLogins(new ServiceLogins(logins.service(), left)));
            }
        }
    }
}
