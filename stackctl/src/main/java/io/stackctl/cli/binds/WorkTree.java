package io.stackctl.cli.binds;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeSet;

/**
 * Knows which files Git tracks and ignores. It reads Git's files directly, so the result is the same on a CI runner without Git, and
 * {@code .gitignore} applies in a source archive too. For the same reason, it does not read the user's global ignore file.
 */
final class WorkTree {
    private static final String GIT = ".git";
    private static final int MAX_TEXT_BYTES = 1 << 20;
    private static final int SHA1_BYTES = 20;
    private static final int SHA256_BYTES = 32;

    private final Path root;
    private final NavigableSet<String> tracked;
    private final boolean indexUnreadable;
    private final List<IgnorePattern> infoExcludePatterns;
    private final Map<Path, List<IgnorePattern>> patterns = new HashMap<>();
    private final Map<Path, Boolean> ignoredDirectories = new HashMap<>();

    private final Map<Path, WorkTree> treesByDirectory = new HashMap<>();

    private WorkTree(Path root, Optional<NavigableSet<String>> index, List<IgnorePattern> infoExcludePatterns) {
        this.root = root;
        this.tracked = index.orElseGet(TreeSet::new);
        this.indexUnreadable = index.isEmpty();
        this.infoExcludePatterns = infoExcludePatterns;
    }

    /**
     * Returns the Git work tree that contains the directory, which must be absolute. Outside a repository, the
     * directory itself is the root.
     */
    static WorkTree containing(Path directory) {
        Path root = repositoryRoot(directory).orElse(null);
        if (root == null) {
            return new WorkTree(directory, Optional.of(new TreeSet<>()), List.of());
        }
        Path common = commonDirectory(root);

        return new WorkTree(
                root,
                GitIndex.read(gitDirectory(root).resolve("index"), hashBytes(root)),
                patterns(common.resolve("info/exclude")));
    }

    private static int hashBytes(Path root) {
        return text(commonDirectory(root).resolve("config")).contains("objectformat = sha256")
                ? SHA256_BYTES
                : SHA1_BYTES;
    }

    /** The size with which the index has the file; empty if Git does not track it. */
    static Optional<Long> trackedSize(Path file) {
        return repositoryRoot(file.resolveSibling("")).flatMap(root -> {
            String name = root.relativize(file).toString();
            var found = new ArrayList<Long>();
            var _ = GitIndex.read(gitDirectory(root).resolve("index"), hashBytes(root), (path, size) -> {
                if (path.equals(name)) {
                    found.add(size);
                }
            });
            return found.stream().findFirst();
        });
    }

    /** Names the directory alike in every clone of its repository. */
    static String origin(Path directory) {
        return repositoryRoot(directory)
                .flatMap(root -> GitRemotes.of(text(commonDirectory(root).resolve("config")), root).stream()
                        .findFirst()
                        .map(name -> name.substring(name.lastIndexOf('/') + 1) + "/" + root.relativize(directory)))
                .orElse(directory.toString());
    }

    static Optional<Path> repositoryRoot(Path directory) {
        for (Path root = directory; root != null; root = root.getParent()) {
            if (Files.exists(root.resolve(GIT))) {
                return Optional.of(root);
            }
        }
        return Optional.empty();
    }

    private static Path gitDirectory(Path root) {
        Path git = root.resolve(GIT);
        return Files.isDirectory(git) ? git : root.resolve(text(git).strip().replaceFirst("^gitdir: ", ""));
    }

    static Path commonDirectory(Path root) {
        return gitDirectory(root)
                .resolve(text(gitDirectory(root).resolve("commondir")).strip());
    }

    /** The submodule that contains the path, or else this tree. */
    private WorkTree treeOf(Path path) {
        Path directory = path.getParent();
        if (directory == null || directory.equals(root) || !directory.startsWith(root)) {
            return this;
        }
        WorkTree tree = treesByDirectory.get(directory);
        if (tree == null) {
            WorkTree outer = treeOf(directory);
            tree = outer.tracksItself(directory) && Files.exists(directory.resolve(GIT))
                    ? containing(directory)
                    : outer;
            treesByDirectory.put(directory, tree);
        }
        return tree;
    }

    /** This tree if it contains the source, or else the source's own. */
    WorkTree treeFor(BindSource source) {
        return source.path().startsWith(root) ? this : containing(BindClassifier.realPath(source.path()));
    }

    Path root() {
        return root;
    }

    /** If so, no file counts as tracked. */
    boolean isIndexUnreadable() {
        return indexUnreadable;
    }

    /** Whether the path is a tracked file or contains one. */
    boolean tracks(Path path) {
        return treeOf(path).tracksItself(path);
    }

    private boolean tracksItself(Path path) {
        if (!path.startsWith(root) || path.equals(root)) {
            return path.equals(root) && !tracked.isEmpty();
        }
        var name = root.relativize(path).toString();
        var descendant = tracked.ceiling(name + "/");
        return tracked.contains(name) || (descendant != null && descendant.startsWith(name + "/"));
    }

    /**
     * Whether Git tracks files in this work tree, but none at the path. The contents of a submodule count as tracked.
     */
    boolean isUntracked(Path path) {
        for (var ancestor = path; ancestor != null && ancestor.startsWith(root); ancestor = ancestor.getParent()) {
            if (tracked.contains(root.relativize(ancestor).toString())) {
                return false;
            }
        }
        return !tracked.isEmpty() && path.startsWith(root) && !tracks(path);
    }

    boolean ignores(Path path) {
        return ignores(path, Files.isDirectory(path, LinkOption.NOFOLLOW_LINKS));
    }

    /** Like {@link #ignores(Path)}, for a path that need not exist. */
    boolean ignores(Path path, boolean directory) {
        return !tracks(path) && treeOf(path).matches(path, directory);
    }

    private boolean matches(Path path, boolean directory) {
        var parent = path.getParent();
        if (parent == null || !parent.startsWith(root)) {
            return false;
        }
        var parentIgnored = ignoredDirectories.get(parent);
        if (parentIgnored == null) {
            parentIgnored = matches(parent, true);
            ignoredDirectories.put(parent, parentIgnored);
        }
        if (parentIgnored) {
            return true;
        }
        // The last matching line of the nearest .gitignore file decides.
        for (var base = parent; base != null && base.startsWith(root); base = base.getParent()) {
            var names = List.of(base.relativize(path).toString().split("/", -1));
            for (var pattern : patterns.computeIfAbsent(base, this::patternsOf).reversed()) {
                if (pattern.matches(names, directory)) {
                    return !pattern.negated();
                }
            }
        }
        return false;
    }

    private List<IgnorePattern> patternsOf(Path directory) {
        var all = new ArrayList<>(directory.equals(root) ? infoExcludePatterns : List.of());
        all.addAll(patterns(directory.resolve(".gitignore")));
        return all;
    }

    private static List<IgnorePattern> patterns(Path file) {
        return text(file)
                .replace("\uFEFF", "")
                .lines()
                .flatMap(line -> IgnorePattern.parse(line).stream())
                .toList();
    }

    /** Like Git, treats an unreadable file as empty. */
    static String text(Path file) {
        if (!Files.isRegularFile(file)) {
            return "";
        }
        try (var in = Files.newInputStream(file)) {
            return new String(in.readNBytes(MAX_TEXT_BYTES), StandardCharsets.UTF_8).replace("\0", "");
        } catch (IOException _) {
            return "";
        }
    }
}
