package io.stackctl.node.backup.manager;

import io.grpc.Status;
import io.grpc.StatusException;
import io.stackctl.backup.BackupSnapshot;
import io.stackctl.backup.BackupSource;
import io.stackctl.backup.BackupSources;
import io.stackctl.cluster.BackupStatus.Kind;
import io.stackctl.cluster.ClusterState;
import io.stackctl.node.control.loop.PolicyRefusals;
import io.stackctl.node.control.rpc.Replies;
import io.stackctl.node.trust.Principal;
import io.stackctl.spec.ServiceSpec;
import io.stackctl.volume.VolumeUsers;
import java.util.List;

/**
 * What a caller may do with backups. A target can be a stack, a service or a volume, so the call's authorization rule
 * cannot decide this on its own.
 */
record BackupAccess(Principal caller, ClusterState state) {
    /**
     * Only an admin sees the snapshots of another cluster, because a stack there may have the same name but a different
     * owner.
     */
    boolean canSee(BackupSnapshot snapshot) {
        return caller.grant().isAdmin()
                || (snapshot.kind() != Kind.CLUSTER && snapshot.isFromCluster(state) && covers(snapshot.stacks()));
    }

    boolean canSee(BackupSource source) {
        return caller.grant().isAdmin() || (!source.services().isEmpty() && covers(source.stacks()));
    }

    boolean canSee(VolumeUsers users, String volume) {
        return caller.grant().isAdmin()
                || covers(users.of(volume).stream()
                        .map(user -> BackupSource.stack(user.spec()))
                        .toList());
    }

    private boolean covers(List<String> stacks) {
        return !stacks.isEmpty() && stacks.stream().allMatch(caller.grant()::covers);
    }

    void requireAdmin(String action) throws StatusException {
        if (!caller.grant().isAdmin()) {
            throw denied("but " + action + " needs role admin");
        }
    }

    /** Replacing a volume's data needs the right to {@code exec} in every service that mounts it. */
    void requireVolumeAccess(String volume) throws StatusException {
        var users = VolumeUsers.of(state);
        if (!canSee(users, volume)) {
            throw denied("which excludes volume " + volume + " unless only services of those stacks mount it");
        }
        for (var user : users.of(volume)) {
            requireExecAccess(user.spec());
        }
        if (!caller.grant().isAdmin()) {
            for (ServiceSpec binder : new BackupSources(state).hostBinders(volume)) {
                requireExecAccess(binder);
            }
        }
    }

    /** Reading a snapshot's data needs the right to {@code exec} in those of its services that still exist. */
    void requireSnapshotAccess(BackupSnapshot snapshot) throws StatusException {
        for (var service : state.services()) {
            if (!snapshot.services().contains(service.name())) {
                continue;
            }
            if (state.specs().contains(service.spec())) {
                requireExecAccess(state.spec(service));
            } else {
                requireAdmin("reading the data of a service whose spec is missing");
            }
        }
    }

    private void requireExecAccess(ServiceSpec spec) throws StatusException {
        var refusal = PolicyRefusals.ofAccess(caller.grant(), state, spec);
        if (refusal.isPresent()) {
            throw Replies.refused(refusal.get());
        }
    }

    private StatusException denied(String reason) {
        return Status.PERMISSION_DENIED
                .withDescription(caller.denialMessage(reason))
                .asException();
    }
}
