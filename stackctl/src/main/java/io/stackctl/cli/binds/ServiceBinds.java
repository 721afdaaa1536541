package io.stackctl.cli.binds;

import io.stackctl.compose.model.Located;
import io.stackctl.compose.model.Mount;
import io.stackctl.spec.DataDirectory;
import io.stackctl.spec.Defaults;
import io.stackctl.spec.FileReference;
import io.stackctl.spec.MountSpec;
import io.stackctl.spec.Namespace;
import io.stackctl.spec.ServiceSpec;
import io.stackctl.spec.archive.ArchiveConfigs;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** Replaces the binds of one service with their outcomes. */
final class ServiceBinds {
    private final ServiceSpec spec;
    private final List<Mount> declared;
    private final BindSources paths;
    private final SortedMap<Path, Resolved> resolved;
    private final BindNames names;
    private final List<MountSpec> mounts = new ArrayList<>();
    private final List<FileReference> configs;
    private final TreeMap<String, String> labels;

    /** The target of every mount, and whether it is a directory. */
    private final TreeMap<Path, Boolean> targets = new TreeMap<>();

    record Resolved(BindSource source, Outcome outcome) {}

    /** {@code declared} are the service's mounts in the compose file. */
    ServiceBinds(
            ServiceSpec spec,
            List<Mount> declared,
            BindSources paths,
            SortedMap<Path, Resolved> resolved,
            BindNames names) {
        this.spec = spec;
        this.declared = declared;
        this.paths = paths;
        this.resolved = resolved;
        this.names = names;
        this.configs = new ArrayList<>(spec.container().configs());
        this.labels = new TreeMap<>(spec.container().labels());
        for (var mount : spec.container().mounts()) {
            if (BindSources.isPath(mount.target())) {
                targets.put(
                        target(mount),
                        find(mount).map(ServiceBinds::isDirectory).orElse(true));
            }
        }
        configs.stream()
                .filter(config -> BindSources.isPath(config.target()))
                .forEach(config -> targets.put(Path.of(config.target()).normalize(), false));
    }

    private static boolean isDirectory(Resolved bind) {
        return bind.outcome() instanceof Outcome.Upload(var tree)
                ? tree.isDirectory()
                : !(bind.outcome() instanceof Outcome.NodePath
                        && PathHints.isNamedLikeFile(bind.source().path()));
    }

    private Optional<Resolved> find(MountSpec mount) {
        return mount instanceof MountSpec.Bind bind
                        && BindSources.isPath(bind.source())
                        && BindSources.isPath(bind.target())
                ? Optional.ofNullable(resolved.get(paths.path(bind.source())))
                : Optional.empty();
    }

    private static Path target(MountSpec mount) {
        return Path.of(mount.target()).normalize();
    }

    /** {@code mountPoints} receives the paths that each read-only upload must contain, as {@link BoundTree#pack} takes them. */
    ServiceSpec rewrite(Map<Path, Map<String, Boolean>> mountPoints) {
        for (var mount : spec.container().mounts()) {
            find(mount).ifPresentOrElse(bind -> replace((MountSpec.Bind) mount, bind), () -> mounts.add(mount));
        }
        for (var mount : spec.container().mounts()) {
            find(mount)
                    .filter(bind -> mount.readOnly() && bind.outcome() instanceof Outcome.Upload)
                    .ifPresent(bind -> below(target(mount))
                            .forEach((inner, directory) -> mountPoints
                                    .computeIfAbsent(bind.source().path(), _ -> new TreeMap<>())
                                    .put("./" + target(mount).relativize(inner), directory)));
        }
        configs.sort(Comparator.comparing(FileReference::name).thenComparing(FileReference::target));
        var container = spec.container();
        return spec.withContainer(
                container.withMounts(mounts).withLabels(labels).withFiles(container.secrets(), configs));
    }

    private SortedMap<Path, Boolean> below(Path outer) {
        var below = new TreeMap<>(targets);
        below.keySet().removeIf(inner -> !inner.startsWith(outer) || inner.equals(outer));
        return below;
    }

    private void replace(MountSpec.Bind mount, Resolved bind) {
        switch (bind.outcome()) {
            case Outcome.Upload _ -> {
                configs.add(reference(mount, bind.source()));
                addInnerVolumes(mount, bind.source());
            }
            case Outcome.Volume _ -> {
                mounts.add(volume(bind.source(), mount.target(), mount.readOnly()));
                addInnerVolumes(mount, bind.source());
            }
            case Outcome.NodeDirectory() -> addNodePath(mount, bind.source(), true);
            case Outcome.NodePath(boolean create) -> addNodePath(mount, bind.source(), create && mount.createSource());
        }
    }

    /** A bind of {@code .} shows what other services write to {@code ./data}, so the volume is mounted there too. */
    private void addInnerVolumes(MountSpec.Bind mount, BindSource outer) {
        var own = new ArrayList<>(below(target(mount)).keySet());
        for (var inner : resolved.values()) {
            if (inner.outcome() instanceof Outcome.Volume && outer.contains(inner.source())) {
                var target = target(mount)
                        .resolve(outer.path().relativize(inner.source().path()));
                if (own.stream().noneMatch(target::startsWith)) {
                    mounts.add(volume(inner.source(), target.toString(), mount.readOnly()));
                    targets.put(target, true);
                }
            }
        }
    }

    /** A path in a data directory ties the service to the same node. */
    private void addNodePath(MountSpec.Bind mount, BindSource source, boolean create) {
        var directories = resolved.values().stream()
                .filter(other -> other.outcome() instanceof Outcome.NodeDirectory)
                .map(Resolved::source)
                .filter(other -> source.path().startsWith(other.path()))
                .toList();
        // Each keeps its own location, so adding or removing a bind of an outer directory does not free the service.
        directories.forEach(directory -> labels.put(
                DataDirectory.LABEL + BindNames.directory(directory),
                directory.path().toString()));
        var path = directories.isEmpty() ? mount.source() : source.path().toString();
        mounts.add(new MountSpec.Bind(path, mount.target(), mount.readOnly(), mount.propagation(), create));
    }

    /** The engine initializes the volume from the image, which gives it the owner that the program expects. */
    private MountSpec volume(BindSource source, String target, boolean readOnly) {
        var volumeLabels = new TreeMap<>(Map.of(
                Namespace.LABEL,
                names.stack(),
                ArchiveConfigs.SOURCE_LABEL,
                source.name(),
                MountSpec.Volume.SHARED_LABEL,
                "true"));
        return new MountSpec.Volume(
                Optional.of(names.volume(source)),
                target,
                readOnly,
                false,
                Optional.empty(),
                volumeLabels,
                Optional.empty());
    }

    private FileReference reference(MountSpec.Bind mount, BindSource source) {
        var owner = declared.stream()
                .filter(other -> other.target().equals(mount.target()))
                .flatMap(other -> other.project().flatMap(Mount.ProjectBind::owner).stream())
                .map(Located::value)
                .findFirst()
                .or(() -> spec.container().command().user())
                .orElse("")
                .split(":", -1);
        return new FileReference(
                names.config(source),
                Optional.empty(),
                mount.target(),
                number(owner[0]),
                number(owner.length > 1 ? owner[1] : ""),
                mount.readOnly() ? ArchiveConfigs.READ_ONLY : ArchiveConfigs.WRITABLE);
    }

    /** Only the image could resolve a user name. */
    private static String number(String id) {
        return id.matches("[0-9]{1,9}") ? id : Defaults.FILE_OWNER;
    }
}
