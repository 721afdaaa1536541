package io.stackctl.cli.binds;

import io.stackctl.cli.binds.BindSource.Origin;
import io.stackctl.compose.model.ComposeFile;
import io.stackctl.compose.model.Mount;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Groups the binds of a project by their resolved source path.
 *
 * @param directory the project directory, as the loader resolved relative paths against it
 * @param realDirectory the same directory with symlinks resolved
 */
record BindSources(Path directory, Path realDirectory) {
    /** Returns the bind mount sources, with nested paths before their parent directories. */
    List<BindSource> of(ComposeFile file, Path root) {
        var mounts = new TreeMap<Path, List<Mount>>(Comparator.reverseOrder());
        file.services().values().stream()
                .flatMap(service -> service.mounts().stream())
                .filter(mount -> mount.project().isPresent()
                        && isAbsoluteUnixPath(source(mount))
                        && isAbsoluteUnixPath(mount.target()))
                .forEach(mount -> mounts.computeIfAbsent(path(source(mount)), _ -> new ArrayList<>())
                        .add(mount));
        var sources = new ArrayList<BindSource>();
        mounts.forEach((path, pathMounts) -> sources.add(source(path, pathMounts, root)));
        return sources;
    }

    /**
     * Returns the source with this {@link BindSource#name} and an empty list of mounts. The location of the home
     * directory is derived from a bound path that starts with {@code ~}.
     */
    Optional<BindSource> findByName(String name, List<BindSource> bound) {
        if (!isAbsoluteUnixPath("/" + name) || name.startsWith("/")) {
            return Optional.empty();
        }
        if (!name.startsWith("~")) {
            return Optional.of(
                    new BindSource(path(directory.resolve(name).toString()), name, Origin.PROJECT, List.of()));
        }
        return bound.stream()
                .filter(source -> source.origin() == Origin.HOME)
                .findFirst()
                .map(source -> source.path()
                        .resolve(Path.of(source.name()).relativize(Path.of(name)))
                        .normalize())
                .map(path -> new BindSource(path, name, Origin.HOME, List.of()));
    }

    static String source(Mount mount) {
        return mount.source().orElseThrow().value();
    }

    /** Returns false for Windows paths and invalid paths, which are left for the node to validate. */
    static boolean isAbsoluteUnixPath(String text) {
        return text.startsWith("/") && text.indexOf(0) < 0;
    }

    /**
     * Resolves symlinks above the project directory, so that project paths can be compared with the real targets of
     * symlinks inside the project.
     */
    Path path(String source) {
        var path = Path.of(source).normalize();
        if (path.startsWith(directory)) {
            return realDirectory.resolve(directory.relativize(path));
        }
        // A path built from $PWD may reach the project directory through symlinks, so look for an ancestor that
        // resolves to it.
        for (var ancestor = path;
                ancestor != null && realDirectory.getNameCount() > 0;
                ancestor = ancestor.getParent()) {
            if (BindClassifier.realPath(ancestor).equals(realDirectory)) {
                return realDirectory.resolve(ancestor.relativize(path));
            }
        }
        return path;
    }

    private BindSource source(Path path, List<Mount> mounts, Path root) {
        var written = mounts.stream()
                .map(mount -> mount.project().orElseThrow().written())
                .toList();
        boolean relative = written.stream().anyMatch(text -> !text.startsWith("/") && !text.startsWith("~"));
        // ${PWD}/conf and ${PWD}/../conf are absolute, but mean the project's files.
        boolean inside = path.startsWith(realDirectory)
                || (path.startsWith(root) && written.stream().anyMatch(text -> text.contains("/../")));
        if (relative || (inside && realDirectory.getNameCount() > 0)) {
            var name = (path.startsWith(realDirectory) ? realDirectory : directory)
                    .relativize(path)
                    .toString();
            return new BindSource(
                    path, name.isEmpty() ? "." : name.startsWith("..") ? name : "./" + name, Origin.PROJECT, mounts);
        }
        return written.stream()
                .filter(text -> text.startsWith("~"))
                .findFirst()
                .map(text -> new BindSource(path, Path.of(text).normalize().toString(), Origin.HOME, mounts))
                .orElseGet(() -> new BindSource(path, path.toString(), Origin.ABSOLUTE, mounts));
    }
}
