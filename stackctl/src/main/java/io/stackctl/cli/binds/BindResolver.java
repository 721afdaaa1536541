package io.stackctl.cli.binds;

import io.stackctl.cli.binds.BindSource.Origin;
import io.stackctl.diagnostic.Diagnostics;
import io.stackctl.spec.ServiceSpec;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * Decides where the data of each bind mount source is stored. A path stays in the volume that already holds it; only a
 * new path is classified by its contents.
 */
final class BindResolver {
    private final BindSources paths;
    private final BindNames names;
    private final DeployedBinds deployed;
    private final BindClassifier classifier;
    private final Function<BindSource, List<ServiceSpec>> users;

    private final IgnoredUploads ignoredUploads;

    /** The paths that already have a volume. */
    private final TreeMap<Path, BindSource> existingVolumes = new TreeMap<>();

    /**
     * A bind mount source and how it is deployed.
     *
     * @param volumeRoot for a volume, the path that the volume replaces: the source, or a directory that contains it
     */
    record Resolved(BindSource source, Outcome outcome, BindSource volumeRoot) {

        Optional<String> subpath() {
            return Optional.of(volumeDirectory().relativize(source.path()).toString())
                    .filter(path -> !path.isEmpty());
        }

        /** The local directory that corresponds to the root of the volume. */
        Path volumeDirectory() {
            return isFileVolume() ? source.path().resolve("..").normalize() : volumeRoot.path();
        }

        /** Whether the source is a single file with a volume of its own. */
        boolean isFileVolume() {
            return source.path().equals(volumeRoot.path())
                    && syncedFiles().filter(tree -> !tree.isDirectory()).isPresent();
        }

        /** Whether each node may have a copy of the file. A mounted file stays as it is, because a change replaces its tasks. */
        boolean spreads(BindNames names, DeployedBinds deployed) {
            String volume = names.volume(source);
            return isFileVolume()
                    && !source.hasExplicitBindMode("sync")
                    && !source.hasExplicitBindMode("data")
                    && (deployed.isMounted(volume)
                            ? deployed.spreads(volume)
                            : syncedFiles().orElseThrow().bytes() > 0);
        }

        boolean startsAsEmptyFile() {
            return syncedFiles().filter(BoundTree::isEmptyFile).isPresent();
        }

        Optional<BoundTree> syncedFiles() {
            return outcome instanceof Outcome.Volume volume ? volume.files() : Optional.empty();
        }
    }

    BindResolver(
            BindSources paths,
            BindNames names,
            DeployedBinds deployed,
            WorkTree project,
            Function<BindSource, List<ServiceSpec>> users,
            IgnoredUploads ignoredUploads) {

        this.users = users;
        this.ignoredUploads = ignoredUploads;
        this.paths = paths;
        this.names = names;
        this.deployed = deployed;
        this.classifier = new BindClassifier(project);
    }

    SortedMap<Path, Resolved> resolve(List<BindSource> bound, Diagnostics.Collector diagnostics) {
        for (var name : deployed.pathsWithVolume(
                names, bound.stream().map(BindSource::name).toList())) {
            paths.findByName(name, bound).ifPresent(source -> existingVolumes.put(source.path(), source));
        }
        var all = new TreeMap<Path, BindSource>(Comparator.reverseOrder());
        for (var volume : existingVolumes.values()) {
            bound.stream()
                    .filter(outer -> outer.origin() != Origin.ABSOLUTE && outer.contains(volume))
                    .max(Comparator.comparing(BindSource::path))
                    .filter(outer -> shouldMountInside(outer, volume))
                    .ifPresent(outer -> all.put(volume.path(), volume.withMounts(outer.mounts())));
        }
        bound.forEach(source -> all.put(source.path(), source));
        var resolved = new TreeMap<Path, Resolved>();
        for (var source : all.values()) {
            try {
                resolved.put(source.path(), resolve(source, bound.contains(source)));
            } catch (BindProblem problem) {
                diagnostics.add(problem.at(source.span()));
            }
        }
        List.copyOf(resolved.values()).forEach(bind -> shareOuterVolume(bind, resolved));
        for (var bind : resolved.values()) {
            try {
                ignoredUploads.complete(bind);
            } catch (BindProblem problem) {
                diagnostics.add(problem.at(bind.source().span()));
            }
        }
        return resolved;
    }

    /**
     * Whether to mount the volume inside the bind mount of its parent directory, {@code outer}. If that directory is an
     * upload, the volume is mounted only if a task already mounts it. Version 2.0.0 left out a file that spreads, and adding it
     * would replace the tasks.
     */
    private boolean shouldMountInside(BindSource outer, BindSource volume) {
        return !deployed.hasFormerLabel(names.volume(volume))
                && (deployed.isMounted(names.volume(volume))
                        || !(deployed.isUploaded(names.config(outer)) || outer.hasExplicitBindMode("upload")));
    }

    /**
     * {@code bound} is false for an existing volume that the compose file binds only through a directory that contains
     * it.
     */
    private Resolved resolve(BindSource source, boolean bound) throws BindProblem {
        var config = names.config(source);
        Optional<Outcome> asDeployed = bound ? ignoredUploads.ofMissingPath(source) : Optional.empty();
        if (asDeployed.isPresent()) {
            return new Resolved(source, asDeployed.get(), source);
        }
        boolean inferred = source.explicitBindMode().isEmpty() && source.origin() != Origin.ABSOLUTE;
        if (bound
                && inferred
                && deployed.isUploaded(config)
                && !source.writable()
                && !deployed.hasWritableCopies(config)) {
            return new Resolved(source, classifier.upload(source), source);
        }
        var volumeRoot = existingVolumes.values().stream()
                .filter(volume ->
                        source.origin() != Origin.ABSOLUTE && source.path().startsWith(volume.path()))
                .max(Comparator.comparing(BindSource::path));
        if (volumeRoot.isEmpty()
                || (bound && (source.hasExplicitBindMode("upload") || source.hasExplicitBindMode("node")))) {
            return new Resolved(source, classifyNewPath(source), source);
        }
        if (hasVolume(source)
                && deployed.isFileVolume(names.volume(source))
                        .orElseGet(() -> SingleFiles.looksLikeFile(source, bound))) {
            SingleFiles.Content content = SingleFiles.ofExistingVolume(source, bound);
            // An agent of 2.0.0 would empty such a file.
            boolean needsContent = source.explicitBindMode().isEmpty() && deployed.hasFormerLabel(names.volume(source));
            return new Resolved(
                    source,
                    classifier.fileVolume(source, needsContent ? SingleFiles.Content.LOCAL_FILE : content),
                    source);
        }
        var volume = volumeRoot.get();
        var subpath = volume.path().relativize(source.path()).toString();
        var history = new BindClassifier.History(
                volume,
                bound,
                deployed.isSynced(names.config(volume)),
                deployed.isMounted(names.volume(volume), subpath),
                deployed.isMounted(names.volume(volume)));
        var outcome = classifier.classify(source, history);
        return new Resolved(source, outcome, outcome instanceof Outcome.Volume ? volume : source);
    }

    private Outcome classifyNewPath(BindSource source) throws BindProblem {
        Optional<SingleFiles.Content> file = SingleFiles.ofNewPath(source);
        boolean lacksUpload = Files.notExists(source.path()) && deployed.isUploaded(names.config(source));
        if (file.isPresent() && lacksUpload && source.explicitBindMode().isEmpty()) {
            return classifier.upload(source); // Fails, instead of replacing the uploaded file with an empty one.
        }
        if (SingleFiles.losesJournal(source, users.apply(source))) {
            throw BindProblem.databaseFile(source.name());
        }
        return file.isPresent() ? classifier.fileVolume(source, file.get()) : classifier.classify(source);
    }

    /**
     * A new writable path with project files shares the volume of a directory that contains it. A new data directory
     * keeps its own volume, which the engine initializes from the image. Call this for outer directories first.
     */
    private void shareOuterVolume(Resolved bind, SortedMap<Path, Resolved> resolved) {
        var source = bind.source();
        if (bind.startsAsEmptyFile() || (bind.isFileVolume() && source.hasExplicitBindMode("sync"))) {
            return;
        }
        var files = bind.outcome() instanceof Outcome.Upload(var tree)
                        && source.writable()
                        && !source.hasExplicitBindMode("upload")
                ? Optional.of(tree)
                : bind.syncedFiles();
        if (files.isPresent() && !existingVolumes.containsKey(bind.volumeRoot().path())) {
            resolved.values().stream()
                    .filter(outer -> outer.outcome() instanceof Outcome.Volume
                            && outer.source().contains(source))
                    .max(Comparator.comparing(outer -> outer.source().path()))
                    .ifPresent(outer -> resolved.put(
                            source.path(),
                            new Resolved(source, Outcome.Volume.synced(files.get()), outer.volumeRoot())));
        }
    }

    /** Returns warnings about data that this deploy may lose or hide. */
    List<String> warnings(SortedMap<Path, Resolved> resolved, List<BindSource> bound) {
        var warnings = new ArrayList<String>();
        for (var bind : resolved.values()) {
            var source = bind.source();
            if (bind.outcome() instanceof Outcome.Upload(var tree)
                    && tree.isDirectory()
                    && source.writable()
                    && !source.hasExplicitBindMode("upload")) {
                warnings.add("writes to " + source.name() + " are lost when a task is replaced");
            }
            // A new volume of this kind is refused, so this one is from an earlier deploy.
            if (bind.isFileVolume() && SingleFiles.losesJournal(source, users.apply(source))) {
                warnings.add(
                        "only " + source.name() + " is kept, not a -wal or -journal file beside it; to survive a crash,"
                                + " an SQLite database needs a bind of its directory");
            }
            var name = names.volume(source);
            if (!bound.contains(source) && !deployed.isMounted(name)) {
                // Without running services, the path's current data may be in its own volume or in the volume of a
                // parent directory.
                existingVolumes.values().stream()
                        .filter(outer -> outer.contains(source))
                        .max(Comparator.comparing(BindSource::path))
                        .ifPresent(outer -> warnings.add("volume " + name + " is mounted at " + source.name()
                                + " and hides any files that volume " + names.volume(outer)
                                + " has there; if those are the current data, remove the stack, save the volume with `stackctl volume export -o "
                                + name + ".tar " + name + "`, delete it with `stackctl volume rm "
                                + name + "` and deploy again"));
            }
        }
        existingVolumes.values().stream()
                .filter(file -> !resolved.containsKey(file.path())
                        && deployed.hasFormerLabel(names.volume(file))
                        && deployed.isMounted(names.volume(file))
                        && bound.stream().anyMatch(outer -> outer.contains(file)))
                .forEach(file -> warnings.add("what tasks wrote to " + file.name() + " stays in volume "
                        + names.volume(file) + "; to go on using it, keep a bind of that file"));
        return warnings;
    }

    boolean hasVolume(BindSource source) {
        return existingVolumes.containsKey(source.path());
    }
}
