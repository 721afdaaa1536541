package io.stackctl.backup;

import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Service;
import io.stackctl.spec.AnonymousVolumeName;
import io.stackctl.spec.AnonymousVolumes;
import io.stackctl.spec.ServiceSpec;
import java.util.List;
import java.util.Optional;

/**
 * A release that {@code deploy --backup} is about to submit.
 *
 * @param unrecorded copies of its volumes that the engines have, but whose location the cluster has not recorded
 */
public record UpcomingRelease(List<ServiceSpec> services, List<VolumeCopy> unrecorded) {
    public static final UpcomingRelease NONE = new UpcomingRelease(List.of(), List.of());

    /** Completes the services with the anonymous volumes that the deploy would give back to them. */
    public static UpcomingRelease of(ClusterState state, List<ServiceSpec> services) {
        return new UpcomingRelease(
                services.stream()
                        .map(spec -> withRecordedAnonymousVolumes(state, spec))
                        .toList(),
                List.of());
    }

    private static ServiceSpec withRecordedAnonymousVolumes(ClusterState state, ServiceSpec spec) {
        if (AnonymousVolumes.generation(spec) == 0) {
            return spec;
        }
        for (Service service : state.services()) {
            Optional<ServiceSpec> current = DataInventory.currentSpec(state, service);
            if (service.name().equals(spec.name()) && current.isPresent()) {
                return AnonymousVolumes.withGeneration(spec, AnonymousVolumes.generation(current.get()), List.of());
            }
        }
        List<AnonymousVolumeName> recorded = state.volumes()
                .keys()
                .flatMap(volume -> AnonymousVolumeName.parse(spec.name(), volume).stream())
                .toList();
        int latest = recorded.stream()
                .mapToInt(AnonymousVolumeName::generation)
                .max()
                .orElse(AnonymousVolumes.FIRST_GENERATION);
        List<String> paths = recorded.stream()
                .filter(name -> name.generation() == latest)
                .flatMap(name -> name.path().stream())
                .toList();
        return AnonymousVolumes.withGeneration(spec, latest, paths);
    }

    /** The volumes to back up that may have data on nodes where the cluster knows of none. */
    public List<String> volumesToFind(ClusterState state) {
        var sources = new BackupSources(state, this);
        return services.stream()
                .flatMap(spec -> DataMount.of(spec).stream())
                .filter(mount -> mount.storage() == DataMount.Storage.VOLUME && sources.includes(mount.name()))
                .filter(mount ->
                        mount.isGlobal() || sources.nodesWithCopy(mount.name()).isEmpty())
                .map(DataMount::name)
                .distinct()
                .toList();
    }
}
