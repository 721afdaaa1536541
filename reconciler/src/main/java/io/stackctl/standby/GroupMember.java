package io.stackctl.standby;

import io.stackctl.cluster.Slot;
import io.stackctl.cluster.SpecKey;
import io.stackctl.spec.Mode;
import io.stackctl.spec.Namespace;
import io.stackctl.spec.ServiceSpec;
import io.stackctl.volume.VolumeMount;
import java.util.ArrayList;
import java.util.List;

/**
 * The replicas of a service that mount the same volumes: all of them, or one if a volume's name depends on the slot.
 *
 * @param mounts only those that tie the replicas to a node
 */
public record GroupMember(SpecKey key, ServiceSpec spec, int replicas, List<VolumeMount> mounts) {
    static List<GroupMember> of(SpecKey key, ServiceSpec spec) {
        int replicas = spec.mode() instanceof Mode.Replicated(int count) ? count : 0;
        List<VolumeMount> first = mounts(spec, 1);
        if (replicas < 2 || first.equals(mounts(spec, 2))) {
            return List.of(new GroupMember(key, spec, replicas, first));
        }
        var members = new ArrayList<GroupMember>();
        for (int slot = 1; slot <= replicas; slot++) {
            members.add(new GroupMember(key, spec, 1, mounts(spec, slot)));
        }
        return List.copyOf(members);
    }

    private static List<VolumeMount> mounts(ServiceSpec spec, int slot) {
        return VolumeMount.of(spec, new Slot.Replica(slot)).stream()
                .filter(VolumeMount::pinsToNode)
                .toList();
    }

    public boolean writes() {
        return mounts.stream().anyMatch(mount -> !mount.readOnly());
    }

    String stack() {
        return Namespace.of(spec).orElse("");
    }
}
