package io.stackctl.cli.binds;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** What identifies the repository of a work tree. A submodule is a repository of its own. */
public final class GitClone {
    private final Path gitDirectory;
    private final List<String> remotes;

    private GitClone(Path root) {
        this.gitDirectory = WorkTree.commonDirectory(root);
        this.remotes = List.copyOf(GitRemotes.of(WorkTree.text(gitDirectory.resolve("config")), root));
    }

    /** Empty outside a work tree, and without a remote. */
    public static Optional<GitClone> containing(Path directory) {
        return WorkTree.repositoryRoot(BindClassifier.realPath(directory))
                .map(GitClone::new)
                .filter(found -> !found.remotes.isEmpty());
    }

    /** The directory's path in its work tree, with or without a remote; the empty string for the root. */
    public static Optional<String> pathOf(Path directory) {
        Path real = BindClassifier.realPath(directory);
        return WorkTree.repositoryRoot(real).map(root -> root.relativize(real).toString());
    }

    /** A file's Git tracking status. */
    public enum Tracking {
        UNTRACKED,
        /** Its size has changed, as when a pipeline appends its secrets. */
        MODIFIED,
        AS_TRACKED
    }

    public static Tracking tracking(Path file) {
        return WorkTree.trackedSize(
                        BindClassifier.realPath(file.resolveSibling("")).resolve(String.valueOf(file.getFileName())))
                .map(size -> size == file.toFile().length() ? Tracking.AS_TRACKED : Tracking.MODIFIED)
                .orElse(Tracking.UNTRACKED);
    }

    /** The remotes as {@code HOST/PATH}, without credentials. */
    public List<String> remotes() {
        return remotes;
    }

    public boolean hasCommit(String id) {
        return GitObjects.contains(gitDirectory.resolve("objects"), id);
    }
}
