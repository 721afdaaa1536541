package io.stackctl.standby;

import io.stackctl.cluster.Change;
import io.stackctl.cluster.ClusterState;
import io.stackctl.volume.VolumeMount;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;

/** Warns of a change that removes a standby.  */
public final class StandbyRemovals {
    private StandbyRemovals() {}

    public static List<String> warnings(ClusterState before, List<Change> changes) {
        var names = new TreeSet<String>();
        for (Change change : changes) {
            if (change instanceof Change.PutSpec(var _, var spec)) {
                VolumeMount.of(spec).forEach(mount -> names.add(mount.name()));
            } else if (change instanceof Change.PutService(var service)
                    && !service.removing()
                    && before.specs().contains(service.spec())) {
                // A rollback returns to a stored spec.
                VolumeMount.of(before.spec(service)).forEach(mount -> names.add(mount.name()));
            }
        }
        List<StandbyGroup> groups = names.isEmpty() ? List.of() : StandbyGroups.located(before);
        if (groups.isEmpty()) {
            return List.of();
        }
        StandbyGroups.of(before.with(changes)).forEach(group -> group.names().forEach(names::remove));
        var texts = new ArrayList<String>();
        for (StandbyGroup group : groups) {
            group.names().stream()
                    .filter(names::contains)
                    .forEach(name ->
                            texts.add("volume " + name + " loses its standby; to keep it, deploy with x-standby"));
        }
        return List.copyOf(texts);
    }
}
