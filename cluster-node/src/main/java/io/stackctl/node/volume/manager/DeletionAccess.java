package io.stackctl.node.volume.manager;

import io.grpc.Status;
import io.grpc.StatusException;
import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Service;
import io.stackctl.node.control.loop.Publisher;
import io.stackctl.node.trust.AuditLog;
import io.stackctl.node.trust.Principal;
import io.stackctl.policy.VolumeDeletion;
import io.stackctl.wire.proto.ListedVolume;
import io.stackctl.wire.proto.VolumeQuery;
import java.util.List;
import java.util.Optional;

/** Checks that a caller who is not an admin may delete a volume. */
record DeletionAccess(Publisher publisher, VolumeNodes nodes) {
    /** Returns false if no such volume is known, as when the request is a retry. Nothing may be deleted then. */
    boolean require(String name) throws StatusException {
        var caller = Principal.current();
        if (!VolumeDeletion.isGranted(caller.grant())) {
            throw denied(caller, "but this request needs role admin or --allow delete-volumes=PATTERN");
        }
        var results =
                nodes.queryAllNodes(VolumeQuery.newBuilder().addNames(name).build(), VolumeLimits.DISCOVERY_TIMEOUT);
        var state = publisher.state();
        Optional<ListedVolume> volume = VolumeListing.of(state, results, List.of(name)).getVolumesList().stream()
                .filter(listed -> listed.getName().equals(name))
                .findFirst();
        Optional<String> denial = volume.flatMap(found -> denial(caller, state, found));
        if (denial.isPresent()) {
            throw denied(caller, denial.get());
        }
        return volume.isPresent();
    }

    private static Optional<String> denial(Principal caller, ClusterState state, ListedVolume volume) {
        List<String> visible = caller.visibleState(state)
                .services()
                .values()
                .map(Service::name)
                .toList();
        return visible.containsAll(volume.getServicesList())
                ? VolumeDeletion.denial(caller.grant(), volume.getStack(), volume.getName())
                : Optional.of("which excludes a service that mounts volume " + volume.getName());
    }

    private static StatusException denied(Principal caller, String denial) {
        String message = caller.denialMessage(denial);
        AuditLog.refused(caller.name(), "Volumes/RemoveVolume", message);
        return Status.PERMISSION_DENIED.withDescription(message).asException();
    }
}
