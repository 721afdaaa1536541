package io.stackctl.cli.binds;

import io.stackctl.cli.binds.BindResolver.Resolved;
import io.stackctl.compose.model.Located;
import io.stackctl.compose.model.Mount;
import io.stackctl.convert.HostDirectories;
import io.stackctl.spec.ConcurrentMounts;
import io.stackctl.spec.DataDirectory;
import io.stackctl.spec.Defaults;
import io.stackctl.spec.FileReference;
import io.stackctl.spec.MountSpec;
import io.stackctl.spec.Namespace;
import io.stackctl.spec.ServiceSpec;
import io.stackctl.spec.archive.ArchiveConfigs;
import io.stackctl.spec.project.ProjectLabels;
import io.stackctl.spec.project.SourceLabel;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;

/** Replaces each bind mount of one service with the upload, volume or node path that was chosen for it. */
final class ServiceBinds {
    private final ServiceSpec spec;
    private final List<Mount> declaredMounts;
    private final BindSources paths;
    private final SortedMap<Path, Resolved> resolved;
    private final BindNames names;
    private final DeployedBinds deployed;
    private final List<MountSpec> mounts = new ArrayList<>();
    private final List<FileReference> configs;
    private final TreeMap<String, String> labels;
    private final TreeMap<String, String> serviceLabels;

    /** The target of every mount, and whether it is a directory. */
    private final TreeMap<Path, Boolean> targets = new TreeMap<>();

    /**
     * For each volume that receives project files, the USER[:GROUP] that owns those files, keyed by the volume's source
     * path. All services must use the same owner.
     */
    private final Map<Path, String> ownerBySyncedVolume;

    /** Whether the mounts of a path need more than the one owner that a volume has. */
    private final Predicate<BindSource> hasSeveralOwners;

    /** {@code declaredMounts} are the service's mounts in the compose file. */
    ServiceBinds(
            ServiceSpec spec,
            List<Mount> declaredMounts,
            BindSources paths,
            SortedMap<Path, Resolved> resolved,
            BindNames names,
            DeployedBinds deployed,
            Map<Path, String> ownerBySyncedVolume,
            Predicate<BindSource> hasSeveralOwners) {
        this.hasSeveralOwners = hasSeveralOwners;
        this.ownerBySyncedVolume = ownerBySyncedVolume;
        this.spec = spec;
        this.declaredMounts = declaredMounts;
        this.paths = paths;
        this.resolved = resolved;
        this.names = names;
        this.deployed = deployed;
        this.configs = new ArrayList<>(spec.container().configs());
        this.serviceLabels = new TreeMap<>(spec.labels());
        this.labels = new TreeMap<>(spec.container().labels());
        for (var mount : spec.container().mounts()) {
            if (BindSources.isAbsoluteUnixPath(mount.target())) {
                targets.put(
                        target(mount),
                        find(mount).map(ServiceBinds::isDirectory).orElse(true));
            }
        }
        configs.stream()
                .filter(config -> BindSources.isAbsoluteUnixPath(config.target()))
                .forEach(config -> targets.put(Path.of(config.target()).normalize(), false));
    }

    private static boolean isDirectory(Resolved bind) {
        if (bind.outcome() instanceof Outcome.Volume) {
            return bind.syncedFiles().map(BoundTree::isDirectory).orElse(true);
        }
        return bind.outcome() instanceof Outcome.Upload(var tree)
                ? tree.isDirectory()
                : !(bind.outcome() instanceof Outcome.NodePath
                        && PathHints.isNamedLikeFile(bind.source().path()));
    }

    private Optional<Resolved> find(MountSpec mount) {
        return mount instanceof MountSpec.Bind bind
                        && BindSources.isAbsoluteUnixPath(bind.source())
                        && BindSources.isAbsoluteUnixPath(bind.target())
                ? Optional.ofNullable(resolved.get(paths.path(bind.source())))
                : Optional.empty();
    }

    private static Path target(MountSpec mount) {
        return Path.of(mount.target()).normalize();
    }

    /**
     * Records this service's user as the owner of the project files in the volumes that it writes to. The first
     * non-root user wins. Call this for every service before {@link #rewrite}.
     */
    void recordSyncedFileOwners() {
        for (var mount : spec.container().mounts()) {
            find(mount)
                    .filter(_ -> !mount.readOnly()
                            && !numericId(owner(mount).split(":", -1)[0]).equals(Defaults.FILE_OWNER))
                    .ifPresent(bind -> volumesOf(bind)
                            .forEach(volumeRoot -> ownerBySyncedVolume.replace(volumeRoot, "", owner(mount))));
        }
    }

    private List<Path> volumesOf(Resolved bind) {
        return resolved.values().stream()
                .filter(other -> other.source().path().startsWith(bind.source().path()))
                .map(other -> other.volumeRoot().path())
                .toList();
    }

    /**
     * Returns the spec with its bind mounts replaced. {@code mountPoints} receives the paths that each read-only upload
     * must contain, as {@link BoundTree#pack} takes them.
     */
    ServiceSpec rewrite(Map<Path, Map<String, Boolean>> mountPoints) {
        for (var mount : spec.container().mounts()) {
            find(mount).ifPresentOrElse(bind -> replace((MountSpec.Bind) mount, bind), () -> mounts.add(mount));
        }
        for (var mount : spec.container().mounts()) {
            find(mount)
                    .filter(bind -> mount.readOnly()
                            && (bind.outcome() instanceof Outcome.Upload
                                    || ownerBySyncedVolume.containsKey(
                                            bind.volumeRoot().path())))
                    .ifPresent(bind -> targetsBelow(target(mount))
                            .forEach((inner, directory) -> mountPoints
                                    .computeIfAbsent(bind.volumeRoot().path(), _ -> new TreeMap<>())
                                    .put(
                                            "./"
                                                    + bind.subpath()
                                                            .map(path -> path + "/")
                                                            .orElse("")
                                                    + target(mount).relativize(inner),
                                            directory)));
        }
        configs.sort(Comparator.comparing(FileReference::name).thenComparing(FileReference::target));
        var container = spec.container();
        return HostDirectories.declare(spec.withLabels(serviceLabels)
                .withContainer(
                        container.withMounts(mounts).withLabels(labels).withFiles(container.secrets(), configs)));
    }

    private SortedMap<Path, Boolean> targetsBelow(Path outer) {
        var nested = new TreeMap<>(targets);
        nested.keySet().removeIf(inner -> !inner.startsWith(outer) || inner.equals(outer));
        return nested;
    }

    private void replace(MountSpec.Bind mount, Resolved bind) {
        switch (bind.outcome()) {
            case Outcome.Upload(var tree) -> {
                int mode = mount.readOnly() ? ArchiveConfigs.READ_ONLY : ArchiveConfigs.WRITABLE;
                configs.add(reference(bind.source(), mount.target(), owner(mount), mode));
                if (inheritsLocalOwner(mount)) {
                    LocalAccess.describeUpload(bind.source().path(), mount, serviceLabels);
                }
                if (!hasNumericOwner(mount)) {
                    LocalAccess.offerUploadToUser(bind.source().path(), mount, serviceLabels);
                }
                if (tree.hasKeptFiles() && !hasNumericOwner(mount)) {
                    serviceLabels.putAll(deployed.ownerLabels(spec.name(), mount.target()));
                }
                addInnerVolumes(mount, bind);
            }
            case Outcome.Volume _ -> {
                addVolume(bind, mount.target(), mount);
                addInnerVolumes(mount, bind);
            }
            case Outcome.NodeDirectory() -> addNodePath(mount, bind.source(), true);
            case Outcome.NodePath(boolean create) -> addNodePath(mount, bind.source(), create && mount.createSource());
        }
    }

    /**
     * Mounts the volumes of nested paths inside this bind. For example, a bind of {@code .} must show what other
     * services write to the volume for {@code ./data}.
     */
    private void addInnerVolumes(MountSpec.Bind mount, Resolved bind) {
        var outer = bind.source();
        var innerTargets = new ArrayList<>(targetsBelow(target(mount)).keySet());
        for (var inner : resolved.values()) {
            if (inner.outcome() instanceof Outcome.Volume
                    && outer.contains(inner.source())
                    && !isCoveredByOuter(inner, bind)) {
                var target = target(mount)
                        .resolve(outer.path().relativize(inner.source().path()));
                if (innerTargets.stream().noneMatch(target::startsWith)) {
                    addVolume(inner, target.toString(), mount);
                    targets.put(target, isDirectory(inner));
                    if (ConcurrentMounts.includes(spec, mount.target())) {
                        serviceLabels.put(ConcurrentMounts.key(target.toString()), "true");
                    }
                }
            }
        }
    }

    /**
     * Whether the bind, or a volume that is mounted inside it, already mounts a parent directory of the inner path from
     * the same volume.
     */
    private boolean isCoveredByOuter(Resolved inner, Resolved bind) {
        return resolved.values().stream()
                .anyMatch(other -> other.outcome() instanceof Outcome.Volume
                        && other.source().contains(inner.source())
                        && other.source().path().startsWith(bind.source().path())
                        && other.volumeRoot().path().equals(inner.volumeRoot().path()));
    }

    /**
     * Adds an ordinary bind mount. If the path is inside a data directory on a node, a label pins the service to that
     * node.
     */
    private void addNodePath(MountSpec.Bind mount, BindSource source, boolean create) {
        var directories = resolved.values().stream()
                .filter(other -> other.outcome() instanceof Outcome.NodeDirectory)
                .map(Resolved::source)
                .filter(other -> source.path().startsWith(other.path()))
                .toList();
        // Each data directory has its own recorded node, so adding or removing a bind of an outer directory does not
        // unpin the service.
        directories.forEach(directory -> labels.put(
                DataDirectory.LABEL + BindNames.directory(directory),
                directory.path().toString()));
        var path = directories.isEmpty() ? mount.source() : source.path().toString();
        mounts.add(new MountSpec.Bind(path, mount.target(), mount.readOnly(), mount.propagation(), create));
    }

    /**
     * Adds a volume mount. If the volume receives no project files, the engine initializes it from the image, which
     * gives it the owner that the program expects.
     */
    private void addVolume(Resolved bind, String target, MountSpec mount) {
        boolean readOnly = mount.readOnly();
        var source = bind.volumeRoot();
        var owner = ownerBySyncedVolume.get(source.path());
        if (owner != null) {
            configs.add(reference(source, target, owner, ArchiveConfigs.SYNCED));
        }
        if (hasNumericOwner(mount) && (owner == null || (bind.isFileVolume() && hasSeveralOwners.test(source)))) {
            serviceLabels.put(ProjectLabels.OfTarget.OWNER.key(target), owner(mount));
        }
        if (owner == null ? !hasNumericOwner(mount) : owner.isEmpty()) {
            describeLocalSource(bind, target, mount);
        }
        var volumeLabels =
                new TreeMap<>(Map.of(Namespace.LABEL, names.stack(), ArchiveConfigs.SOURCE_LABEL, source.name()));
        if (bind.isFileVolume()) {
            volumeLabels.put(SourceLabel.FILE_LABEL, "true");
        }
        if (!bind.spreads(names, deployed)) {
            volumeLabels.put(MountSpec.Volume.SHARED_LABEL, "true");
        } else if (deployed.isMounted(names.volume(source)) && deployed.hasFormerLabel(names.volume(source))) {
            volumeLabels.put(MountSpec.Volume.SHARED_LABEL, "true");
            volumeLabels.put(MountSpec.Volume.DISPOSABLE_LABEL, "true");
        }
        mounts.add(new MountSpec.Volume(
                Optional.of(names.volume(source)),
                target,
                readOnly,
                bind.syncedFiles().isPresent() || bind.subpath().isPresent(),
                bind.subpath(),
                volumeLabels,
                Optional.empty()));
    }

    /** The label must be present in any case, because it also keeps the owner of files that the volume already has. */
    private void describeLocalSource(Resolved bind, String target, MountSpec mount) {
        if (inheritsLocalOwner(mount) || mount.readOnly()) {
            LocalAccess.describeVolume(bind.volumeRoot().path(), target, serviceLabels);
        } else {
            serviceLabels.put(ProjectLabels.OfTarget.LOCAL_OWNER.key(target), "0:0");
        }
        if (!mount.readOnly()
                && !hasNumericOwner(mount)
                && deployed.mayGoToContainerUser(names.volume(bind.volumeRoot()))) {
            LocalAccess.offerVolumeToUser(bind.volumeRoot().path(), target, serviceLabels);
        }
    }

    /** Without these capabilities, root could not use another user's files. */
    private boolean inheritsLocalOwner(MountSpec mount) {
        return !hasNumericOwner(mount)
                && spec.container().privileges().capabilitiesDropped().stream()
                        .noneMatch(name -> name.equals("ALL") || name.endsWith("DAC_OVERRIDE"));
    }

    private boolean hasNumericOwner(MountSpec mount) {
        return owner(mount).matches("[0-9]{1,9}(:.*)?");
    }

    private String owner(MountSpec mount) {
        return declaredMounts.stream()
                .filter(other -> other.target().equals(mount.target()))
                .flatMap(other -> declaredOwner(other).stream())
                .findFirst()
                .or(() -> spec.container().command().user())
                .orElse("");
    }

    private static Optional<String> declaredOwner(Mount mount) {
        return mount.project().flatMap(Mount.ProjectBind::owner).map(Located::value);
    }

    /** The numeric ID of the user to whom the mount's files would belong, unless that is root or unknown. */
    static Optional<String> nonRootUser(ServiceSpec spec, Mount mount) {
        return declaredOwner(mount)
                .or(() -> spec.container().command().user())
                .map(owner -> numericId(owner.split(":", -1)[0]))
                .filter(id -> !id.equals(Defaults.FILE_OWNER));
    }

    private FileReference reference(BindSource source, String target, String ids, int mode) {
        var owner = ids.split(":", -1);
        return new FileReference(
                names.config(source),
                Optional.empty(),
                target,
                numericId(owner[0]),
                numericId(owner.length > 1 ? owner[1] : ""),
                mode);
    }

    /**
     * Returns the ID if it is numeric. Otherwise returns the default owner, because a user or group name can be
     * resolved only inside the image.
     */
    private static String numericId(String id) {
        return id.matches("[0-9]{1,9}") ? id : Defaults.FILE_OWNER;
    }
}
