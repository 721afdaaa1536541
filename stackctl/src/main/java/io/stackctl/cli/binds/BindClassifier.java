package io.stackctl.cli.binds;

import io.stackctl.cli.binds.BindSource.Origin;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Decides how each bind mount source is deployed: as an upload, a volume or a path on the node. A wrong guess would
 * upload data or lose it, so an ambiguous case is rejected.
 */
final class BindClassifier {
    private final WorkTree project;

    /** The real paths of the directories that became volumes. */
    private final List<Path> volumes = new ArrayList<>();

    BindClassifier(WorkTree project) {
        this.project = project;
    }

    /**
     * Classifies a path by its contents. Classify nested paths before their parent directories, so that a parent's
     * upload leaves out a nested path that became a volume.
     */
    Outcome classify(BindSource source) throws BindProblem {
        var choice = source.explicitBindMode();
        var outcome = choice.isPresent() ? classifyExplicit(source, choice.get()) : infer(source);
        if (outcome instanceof Outcome.Volume || outcome instanceof Outcome.NodeDirectory) {
            volumes.add(realPath(source.path()));
        }
        return outcome;
    }

    /**
     * What earlier deploys did with a path that already has a volume.
     *
     * @param volumeRoot the path that the volume replaces: the classified path, or a directory that contains it
     * @param boundDirectly whether the compose file binds the classified path itself
     * @param synced whether the volume currently receives project files
     * @param pathMounted whether tasks currently mount the classified path from that volume
     * @param volumeInUse whether tasks currently mount any part of that volume
     */
    record History(
            BindSource volumeRoot, boolean boundDirectly, boolean synced, boolean pathMounted, boolean volumeInUse) {}

    /**
     * Classifies a path that already has a volume, and decides which files are sent to that volume. Classify nested
     * paths before their parent directories.
     */
    Outcome classify(BindSource source, History history) throws BindProblem {
        boolean isVolumeRoot = source.path().equals(history.volumeRoot().path());
        if (isVolumeRoot && Files.isRegularFile(source.path())) {
            throw BindProblem.invalid(
                    "`" + source.name() + "` is a file here, but an earlier deploy made it a volume",
                    "bind the file with `x-bind: upload`, or remove the stack, save the volume with `stackctl volume export`, and delete it with `stackctl volume rm`");
        }
        var choice = source.explicitBindMode().filter(value -> history.boundDirectly() || value.equals("data"));
        var outcome = choice.isPresent()
                ? classifyExplicit(source, choice.get())
                : classifyExisting(source, history, isVolumeRoot);
        if (isVolumeRoot || choice.equals(Optional.of("data"))) {
            volumes.add(realPath(source.path()));
        }
        return outcome;
    }

    private Outcome classifyExisting(BindSource source, History history, boolean isVolumeRoot) throws BindProblem {
        var git = workTree(source);
        boolean volumeIsMissingOrIgnored = isMissing(history.volumeRoot()) || isIgnored(history.volumeRoot(), git);
        if (isMissing(source)) {
            boolean mustExist = !source.isCreatedIfMissing() || PathHints.isNamedLikeFile(source.path());
            if (mustExist
                    && !isVolumeRoot
                    && !history.pathMounted()
                    && !volumeIsMissingOrIgnored
                    && !isMissingOrEmpty(history.volumeRoot().path())) {
                throw missing(source);
            }
            return Outcome.Volume.MISSING;
        }
        boolean directory = Files.isDirectory(source.path());
        if (source.origin() == Origin.HOME) {
            return new Outcome.Volume("as in an earlier deploy");
        }
        // After `stackctl rm`, nothing records that the path was an upload, so files that would not be synced to the
        // volume become an upload again.
        boolean unmountedReadOnlySubpath = !isVolumeRoot && !source.writable() && !history.pathMounted();
        if (unmountedReadOnlySubpath && !directory && (!volumeIsMissingOrIgnored || !history.volumeInUse())) {
            return upload(source);
        }
        boolean ignored = isIgnored(source, git);
        var tree = scan(source, git, directory);
        if (volumeIsMissingOrIgnored
                || (directory && (ignored || (tree.isEmpty() && !tree.ignored().isEmpty())))) {
            boolean hasFiles = unmountedReadOnlySubpath && !isMissingOrEmpty(source.path());
            if (hasFiles && !history.volumeInUse()) {
                return upload(source);
            }
            if (hasFiles && !volumeIsMissingOrIgnored) {
                throw BindProblem.ambiguous(
                        source.name(),
                        "git ignores its files, and it is part of the volume for `"
                                + history.volumeRoot().name() + "`",
                        true);
            }
            return new Outcome.Volume(ignored ? "ignored by git" : "its contents are ignored by git");
        }
        if (tree.isEmpty()) {
            // If the volume is synced, send an empty archive, which deletes the project files that remain in it.
            return history.synced() ? Outcome.Volume.synced(tree) : Outcome.Volume.EMPTY;
        }
        var warning = directory ? dataWarning(source, git, tree) : fileDataWarning(source);
        if (warning.isPresent() && isVolumeRoot && history.synced() && history.boundDirectly()) {
            throw BindProblem.ambiguous(source.name(), warning.get(), true);
        }
        return warning.isPresent() ? new Outcome.Volume("as in an earlier deploy") : Outcome.Volume.synced(tree);
    }

    /** Returns the outcome of a file that has a volume of its own. */
    Outcome fileVolume(BindSource source, SingleFiles.Content content) throws BindProblem {
        if (content == SingleFiles.Content.EMPTY) {
            volumes.add(realPath(source.path()));
            return Outcome.Volume.synced(BoundTree.emptyFile(source, SingleFiles.emptyFileMode(source.path())));
        }
        if (isMissing(source)) {
            throw missing(source);
        }
        return Outcome.Volume.synced(uploadTree(source, workTree(source)));
    }

    /** Returns the outcome of a path that must stay an upload. Fails if the local path is missing or ambiguous. */
    Outcome upload(BindSource source) throws BindProblem {
        if (isMissing(source)) {
            throw missing(source);
        }
        var git = workTree(source);
        var tree = uploadTree(source, git);
        var warning = tree.isDirectory() ? dataWarning(source, git, tree) : Optional.<String>empty();
        if (warning.isPresent() || source.origin() == Origin.HOME) {
            throw BindProblem.ambiguous(
                    source.name(),
                    warning.orElse("it is in your home directory, outside the project"),
                    tree.isDirectory());
        }
        return new Outcome.Upload(tree);
    }

    private Outcome classifyExplicit(BindSource source, String choice) throws BindProblem {
        boolean absolute = source.mounts().stream()
                .allMatch(mount -> mount.project().orElseThrow().written().startsWith("/"));
        if (choice.equals("node") && !absolute) {
            throw BindProblem.invalid(
                    "`x-bind: node` needs an absolute source, not `" + source.name() + "`",
                    "use the absolute path on the node");
        }
        if (List.of("data", "sync").contains(choice) && Files.isRegularFile(source.path())) {
            throw BindProblem.invalid(
                    "`x-bind: " + choice + "` needs a directory, but `" + source.name() + "` is a file",
                    "bind the directory that contains it");
        }
        if (choice.equals("sync") && source.origin() == Origin.ABSOLUTE) {
            throw BindProblem.invalid(
                    "`x-bind: sync` needs a relative source, not `" + source.name() + "`",
                    "write the path relative to the compose file");
        }
        if (List.of("upload", "sync").contains(choice) && isMissing(source)) {
            throw missing(source);
        }
        return switch (choice) {
            case "node" -> new Outcome.NodePath(true);
            case "data" ->
                source.origin() == Origin.ABSOLUTE ? new Outcome.NodeDirectory() : new Outcome.Volume("x-bind: data");
            case "sync" -> Outcome.Volume.synced(uploadTree(source, workTree(source)));
            default -> new Outcome.Upload(uploadTree(source, workTree(source)));
        };
    }

    private Outcome infer(BindSource source) throws BindProblem {
        if (source.origin() == Origin.ABSOLUTE) {
            return classifyAbsolute(source);
        }
        if (isMissing(source)) {
            if (!source.isCreatedIfMissing() || PathHints.isNamedLikeFile(source.path())) {
                throw missing(source);
            }
            return Outcome.Volume.MISSING;
        }
        boolean directory = Files.isDirectory(source.path());
        if (source.origin() == Origin.HOME) {
            if (isMissingOrEmpty(source.path())) {
                return Outcome.Volume.EMPTY;
            }
            throw BindProblem.ambiguous(source.name(), "it is in your home directory, outside the project", directory);
        }
        var git = workTree(source);
        if (directory && source.writable() && isIgnored(source, git)) {
            return new Outcome.Volume("ignored by git");
        }
        var tree = source.writable() ? scan(source, git, !isIgnored(source, git)) : uploadTree(source, git);
        if (source.writable() && tree.isEmpty()) {
            return tree.ignored().isEmpty()
                    ? Outcome.Volume.EMPTY
                    : new Outcome.Volume("its contents are ignored by git");
        }
        var warning = directory ? dataWarning(source, git, tree) : fileDataWarning(source);
        if (warning.isPresent()) {
            throw BindProblem.ambiguous(source.name(), warning.get(), directory);
        }
        return directory && source.writable() ? Outcome.Volume.synced(tree) : new Outcome.Upload(tree);
    }

    /**
     * Classifies an absolute path. A writable directory gets the same outcome on every client, whether or not that
     * client has the path.
     */
    private static Outcome classifyAbsolute(BindSource source) {
        var path = source.path();
        if (PathHints.isNamedLikeFile(path)) {
            return new Outcome.NodePath(false);
        }
        if (PathHints.isSystem(path) || path.toString().contains("{{")) {
            return new Outcome.NodePath(true);
        }
        if (source.writable()) {
            return source.isCreatedIfMissing() ? new Outcome.NodeDirectory() : new Outcome.NodePath(false);
        }
        // If the client has files at this path, do not create it on the node: tasks would silently get an empty
        // directory instead.
        return new Outcome.NodePath(isMissingOrEmpty(path));
    }

    private static Optional<String> fileDataWarning(BindSource source) {
        return source.writable() && SingleFiles.isState(source.path())
                ? Optional.of("it is writable and looks like a program's state")
                : Optional.empty();
    }

    private static Optional<String> dataWarning(BindSource source, WorkTree git, BoundTree tree) {
        var state = tree.files().stream()
                .filter(file -> source.writable() || !git.tracks(file))
                .filter(PathHints::isStateFile)
                .findFirst();
        if (state.isPresent()) {
            return Optional.of("it contains `" + PathHints.name(state.get()) + "`, which looks like a program's state");
        }
        var path = realPath(source.path());
        if (!source.writable()) {
            boolean ignoredData =
                    PathHints.isNamedLikeData(path) && tree.files().stream().anyMatch(git::ignores);
            return ignoredData ? Optional.of("it is ignored by git and named like a data directory") : Optional.empty();
        }
        var targets = source.mounts().stream()
                .filter(mount -> !mount.readOnly())
                .map(mount -> Path.of(mount.target()).normalize())
                .toList();
        var dataTarget = targets.stream().filter(PathHints::isDataTarget).findFirst();
        if (dataTarget.isPresent()) {
            return Optional.of("it has files, and is writable at " + dataTarget.get() + ", where programs keep data");
        }
        if (targets.stream().allMatch(PathHints::isConfigurationTarget)) {
            return Optional.empty();
        }
        // Warn even if Git tracks files in the directory: one committed file must not cause local data to be uploaded.
        if (PathHints.isNamedLikeData(path)) {
            return Optional.of("it has files, is writable, and is named like a data directory");
        }
        return !git.tracks(path) && git.isUntracked(path)
                ? Optional.of("it is writable, and git neither tracks nor ignores its files")
                : Optional.empty();
    }

    /**
     * Scans the files to upload. If Git ignores all of them, as is common for build output and certificates, they are
     * included anyway, because the bind would otherwise be empty.
     */
    private BoundTree uploadTree(BindSource source, WorkTree git) throws BindProblem {
        var tree = scan(source, git, !isIgnored(source, git));
        return tree.isEmpty() && !tree.ignored().isEmpty() ? scan(source, git, false) : tree;
    }

    private BoundTree scan(BindSource source, WorkTree git, boolean skipIgnored) throws BindProblem {
        // A path outside the project is allowed if the compose file names it, but not if a symlink in the project
        // merely points to it.
        var allowedRoots = source.path().startsWith(project.root())
                ? List.of(project.root())
                : List.of(project.root(), realPath(source.path()));
        Predicate<Path> ignores = skipIgnored ? git::ignores : _ -> false;
        var nestedVolumes = volumes.stream()
                .filter(volume -> !realPath(source.path()).startsWith(volume))
                .toList();
        return BoundTree.scan(source, new BoundTree.Rules(allowedRoots, ignores, git::tracks, nestedVolumes));
    }

    private static boolean isIgnored(BindSource source, WorkTree git) {
        return git.ignores(source.path()) || git.ignores(realPath(source.path()));
    }

    /**
     * A directory needs the index. Without it, untracked data would be uploaded, and tracked files that match an ignore
     * pattern would be left out, which deletes them from a synced volume.
     */
    private WorkTree workTree(BindSource source) throws BindProblem {
        var git = project.treeFor(source);
        if (git.isIndexUnreadable() && Files.isDirectory(source.path()) && !isMissingOrEmpty(source.path())) {
            throw BindProblem.invalid(
                    "cannot tell which files of `" + source.name() + "` git tracks: the index of the repository at "
                            + git.root() + " is unreadable or damaged, or lists over a million files",
                    "run `git status` there to see the cause, or deploy from a new clone; if the repository is that"
                            + " large, give the new clone a sparse index with the project and every bound directory");
        }
        return git;
    }

    private static boolean isMissing(BindSource source) {
        return Files.notExists(source.path(), LinkOption.NOFOLLOW_LINKS);
    }

    private static BindProblem missing(BindSource source) {
        return BindProblem.invalid(
                "`" + source.name() + "` does not exist",
                "create it; for a directory that starts empty, use the long syntax with `x-bind: data`");
    }

    static boolean isMissingOrEmpty(Path path) {
        try (var children = Files.list(path)) {
            return children.allMatch(PathHints::isPlaceholder);
        } catch (IOException _) {
            return Files.notExists(path);
        }
    }

    /** Resolves symlinks. Returns the path unchanged if that fails. */
    static Path realPath(Path path) {
        try {
            return path.toRealPath();
        } catch (IOException _) {
            return path;
        }
    }
}
