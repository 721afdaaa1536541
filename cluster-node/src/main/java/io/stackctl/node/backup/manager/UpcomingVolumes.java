package io.stackctl.node.backup.manager;

import io.grpc.Status;
import io.grpc.StatusException;
import io.stackctl.backup.BackupSource;
import io.stackctl.backup.UpcomingRelease;
import io.stackctl.backup.VolumeCopy;
import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Grant;
import io.stackctl.cluster.Node;
import io.stackctl.node.volume.manager.Refusals;
import io.stackctl.node.volume.manager.VolumeNodes;
import io.stackctl.policy.Permission;
import io.stackctl.policy.SpecPolicy;
import io.stackctl.spec.Namespace;
import io.stackctl.spec.ServiceSpec;
import io.stackctl.wire.DecodeException;
import io.stackctl.wire.Pairs;
import io.stackctl.wire.SpecCodec;
import io.stackctl.wire.proto.CreateBackupRequest;
import io.stackctl.wire.proto.EngineVolumeMessage;
import io.stackctl.wire.proto.ServiceSpecMessage;
import io.stackctl.wire.proto.VolumeQuery;
import java.util.ArrayList;
import java.util.List;

/** Finds the existing data that the release after {@code deploy --backup} will mount. */
record UpcomingVolumes(Operation operation, Grant grant, VolumeNodes nodes) {
    UpcomingRelease find(CreateBackupRequest request) throws StatusException, InterruptedException {
        ClusterState state = operation.state();
        UpcomingRelease release = UpcomingRelease.of(state, permittedServices(request));
        List<String> names = release.volumesToFind(state);
        if (names.isEmpty()) {
            return release;
        }
        var query =
                VolumeQuery.newBuilder().addAllNames(names).setDiscover(true).build();
        VolumeNodes.QueryResults results = nodes.queryAllNodes(query);
        for (var failure : results.failures().entrySet()) {
            String message = "cannot look for existing data of " + String.join(", ", names) + ": " + failure.getValue();
            if (state.nodes()
                    .get(failure.getKey())
                    .filter(UpcomingVolumes::mayRunTasks)
                    .isPresent()) {
                throw Refusals.refused(message);
            }
            operation.warn(message);
        }
        List<VolumeCopy> found = new ArrayList<>();
        for (var node : results.volumes().entrySet()) {
            for (EngineVolumeMessage volume : node.getValue().values()) {
                if (!volume.getShared() && !volume.getEmpty() && mayMount(volume)) {
                    found.add(new VolumeCopy(volume.getName(), node.getKey()));
                }
            }
        }
        return new UpcomingRelease(release.services(), found);
    }

    private static boolean mayRunTasks(Node node) {
        return node.takesNewTasks() && node.description().engine().isPresent();
    }

    /** A service that the policy forbids either runs already, and is saved as such, or makes the deploy fail. */
    private List<ServiceSpec> permittedServices(CreateBackupRequest request) throws StatusException {
        List<ServiceSpec> services = new ArrayList<>();
        for (ServiceSpecMessage message : request.getUpcomingList()) {
            ServiceSpec spec = decode(message);
            if (BackupSource.stack(spec).equals(request.getTarget()) && (grant.isAdmin() || mayMount(spec))) {
                services.add(spec);
            }
        }
        return services;
    }

    /** Other violations are ignored, because the release's networks, secrets and configs do not exist yet. */
    private boolean mayMount(ServiceSpec spec) {
        var kinds = List.of(Permission.Kind.VOLUME, Permission.Kind.BIND, Permission.Kind.LABEL);
        return spec.name().startsWith(BackupSource.stack(spec) + "_")
                && new SpecPolicy(grant)
                        .check(operation.state(), spec).stream()
                                .noneMatch(violation ->
                                        kinds.contains(violation.needs().kind()));
    }

    private boolean mayMount(EngineVolumeMessage volume) {
        String owner = Pairs.fromMessages(volume.getLabelsList()).get(Namespace.LABEL);
        return owner == null
                || grant.covers(owner)
                || new SpecPolicy(grant).allows(new Permission(Permission.Kind.VOLUME, volume.getName()));
    }

    private static ServiceSpec decode(ServiceSpecMessage message) throws StatusException {
        try {
            return SpecCodec.fromMessage(message);
        } catch (DecodeException invalid) {
            throw Status.INVALID_ARGUMENT.withDescription(invalid.getMessage()).asException();
        }
    }
}
