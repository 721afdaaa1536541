package io.stackctl.cli.binds;

import io.stackctl.cli.client.connection.ClusterException;
import io.stackctl.cluster.Bytes;
import io.stackctl.spec.ConfigSpec;
import io.stackctl.spec.ContentVersion;
import io.stackctl.spec.FileReference;
import io.stackctl.spec.MountSpec;
import io.stackctl.spec.ServiceSpec;
import io.stackctl.spec.StackSpec;
import io.stackctl.spec.archive.ArchiveConfigs;
import io.stackctl.spec.project.ProjectLabels.OfTarget;
import io.stackctl.spec.project.SourceLabel;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * How earlier deploys stored a stack's bind mounts. This is derived from the volumes themselves, so it is known for as
 * long as the data exists.
 *
 * @param volumes the labels of each volume in the cluster, by name; a volume's labels are empty if its node is down
 * @param services the stack's current services
 * @param configs the stack's current configs
 */
public record DeployedBinds(
        Map<String, Map<String, String>> volumes,
        List<ServiceSpec> services,
        List<ConfigSpec> configs,
        Archives archives) {
    /** Reads the content of a deployed archive from the cluster. */
    public interface Archives {
        Optional<Bytes> read(String config, ContentVersion version) throws ClusterException, InterruptedException;
    }

    public static final DeployedBinds NONE = new DeployedBinds(Map.of(), List.of());

    public DeployedBinds(Map<String, Map<String, String>> volumes, List<ServiceSpec> services) {
        this(volumes, services, List.of(), (_, _) -> Optional.empty());
    }

    Optional<ConfigSpec> config(String name) {
        return configs.stream().filter(config -> config.name().equals(name)).findFirst();
    }

    /** Whether the deployed service already has at {@code target} what {@code stack} mounts there, with the same files. */
    boolean isUnchanged(StackSpec stack, String service, String target) {
        var wanted = Provided.at(target, service, stack.services(), stack.configs());
        return !wanted.isEmpty() && wanted.equals(Provided.at(target, service, services, configs));
    }

    /** What a service has at one path. */
    private record Provided(List<MountSpec> mounts, List<FileReference> files) {
        static Provided at(String target, String name, List<ServiceSpec> services, List<ConfigSpec> configs) {
            var containers = services.stream()
                    .filter(service -> service.name().equals(name))
                    .map(ServiceSpec::container)
                    .toList();
            return new Provided(
                    containers.stream()
                            .flatMap(container -> container.mounts().stream())
                            .filter(mount -> isSamePath(mount.target(), target))
                            .toList(),
                    containers.stream()
                            .flatMap(container -> container.configs().stream())
                            .filter(file -> isSamePath(file.target(), target))
                            .map(file -> withVersion(file, configs))
                            .toList());
        }

        private static boolean isSamePath(String first, String second) {
            return first.replaceFirst("/+$", "").equals(second.replaceFirst("/+$", ""));
        }

        private static FileReference withVersion(FileReference file, List<ConfigSpec> configs) {
            return file.version()
                    .or(() -> configs.stream()
                            .filter(config -> config.name().equals(file.name()))
                            .findFirst()
                            .flatMap(ConfigSpec::version))
                    .map(file::pinned)
                    .orElse(file);
        }

        boolean isEmpty() {
            return mounts.isEmpty() && files.isEmpty();
        }
    }

    /**
     * Returns the bind mount sources that have a volume, in the format of {@link BindSource#name}. {@code bound} lists
     * the paths that the compose file binds.
     */
    SortedSet<String> pathsWithVolume(BindNames names, List<String> bound) {
        var all = new TreeSet<String>();
        for (var name : bound) {
            for (var path = name; !path.isEmpty(); path = path.substring(0, Math.max(0, path.lastIndexOf('/')))) {
                all.add(path);
            }
        }
        volumes.forEach((volume, labels) -> SourceLabel.of(labels)
                .map(SourceLabel::path)
                .or(() -> names.path(volume))
                .ifPresent(all::add));
        var mounted = mountedWithoutSubpath();
        mounts().forEach(mount -> all.add(source(mount)));
        all.removeIf(path -> !volumes.containsKey(names.volume(path)) && !isMounted(names.volume(path)));
        // An unused volume is outdated if tasks now keep that path in the volume of an outer directory.
        all.removeIf(path ->
                !isMounted(names.volume(path)) && mounted.stream().anyMatch(outer -> path.startsWith(outer + "/")));
        return all;
    }

    private List<String> mountedWithoutSubpath() {
        return mounts().filter(mount -> mount.subpath().isEmpty())
                .map(DeployedBinds::source)
                .toList();
    }

    private static String source(MountSpec.Volume mount) {
        return SourceLabel.of(mount.labels()).map(SourceLabel::path).orElse("");
    }

    private Stream<MountSpec.Volume> mounts() {
        return services.stream().flatMap(service -> ArchiveConfigs.projectVolumes(service.container()).stream());
    }

    /** Whether the volume is new, or has been offered to a container's user since it was. Any other volume keeps its owner. */
    boolean mayGoToContainerUser(String volume) {
        boolean isNew = !volumes.containsKey(volume) && !isMounted(volume);
        return isNew || services.stream().anyMatch(service -> offersToContainerUser(service, volume));
    }

    private static boolean offersToContainerUser(ServiceSpec service, String volume) {
        return ArchiveConfigs.projectVolumes(service.container()).stream()
                .filter(mount -> mount.name().equals(Optional.of(volume)))
                .anyMatch(mount ->
                        OfTarget.CONTAINER_USER.of(service, mount.target()).isPresent());
    }

    /** The labels that give the service's upload its owner, which a client cannot derive from files that it lacks. */
    Map<String, String> ownerLabels(String service, String target) {
        var labels = new TreeMap<String, String>();
        services.stream().filter(spec -> spec.name().equals(service)).forEach(spec -> labels.putAll(spec.labels()));
        labels.keySet().retainAll(List.of(OfTarget.LOCAL_OWNER.key(target), OfTarget.CONTAINER_USER.key(target)));
        return labels;
    }

    boolean isMounted(String volume) {
        return mounts().anyMatch(mount -> mount.name().equals(Optional.of(volume)));
    }

    boolean isMounted(String volume, String subpath) {
        return mounts().anyMatch(mount ->
                mount.name().equals(Optional.of(volume)) && mount.subpath().equals(Optional.of(subpath)));
    }

    /** Whether the volume replaces a single file; empty if its labels are unknown. */
    Optional<Boolean> isFileVolume(String volume) {
        Map<String, String> labels = labelsOf(volume);
        return SourceLabel.of(labels).map(_ -> labels.containsKey(SourceLabel.FILE_LABEL));
    }

    /** Whether a service mounts the volume as a single file, of which each node may have a copy. */
    boolean spreads(String volume) {
        return mounts().anyMatch(mount -> mount.name().equals(Optional.of(volume)) && mount.spreads());
    }

    /** Whether the volume has the label by which 2.0.0 said that a file spreads. */
    boolean hasFormerLabel(String volume) {
        return labelsOf(volume).containsKey(MountSpec.Volume.DISPOSABLE_LABEL);
    }

    /** Those of a current mount come first, because the engine never changes the labels of a volume. */
    private Map<String, String> labelsOf(String volume) {
        return mounts().filter(mount -> mount.name().equals(Optional.of(volume)))
                .<Map<String, String>>map(MountSpec.Volume::labels)
                .findFirst()
                .orElse(volumes.getOrDefault(volume, Map.of()));
    }

    /** Whether the config's files are written to a volume. */
    boolean isSynced(String config) {
        return references(config).anyMatch(reference -> reference.mode() == ArchiveConfigs.SYNCED);
    }

    /** Whether tasks have their own copies of the config's files. */
    boolean isUploaded(String config) {
        return references(config).anyMatch(reference -> reference.mode() != ArchiveConfigs.SYNCED);
    }

    boolean hasWritableCopies(String config) {
        return references(config).anyMatch(ArchiveConfigs::isWritable);
    }

    private Stream<FileReference> references(String config) {
        return services.stream()
                .flatMap(service -> service.container().configs().stream())
                .filter(reference -> reference.name().equals(config));
    }
}
