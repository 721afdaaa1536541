package io.stackctl.cli.binds;

import io.stackctl.cli.framework.FileErrors;
import io.stackctl.cluster.Bytes;
import io.stackctl.spec.ContentVersion;
import io.stackctl.spec.archive.ArchiveEntry;
import io.stackctl.spec.archive.ArchiveLimits;
import io.stackctl.spec.archive.Manifest;
import io.stackctl.text.Sha256;
import io.stackctl.wire.ArchiveCodec;
import io.stackctl.wire.StoredArchive;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.security.DigestOutputStream;
import java.util.Collection;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** The files of a bind mount source that would be uploaded. Their contents are read only when they are packed. */
final class BoundTree {
    static final String TOO_LARGE_HINT =
            "copy the files into the image, list them in .gitignore, or use `x-bind: data` and `stackctl volume import`";

    private static final List<String> NEVER_UPLOADED = List.of(".git", ".DS_Store");

    /** Permissions and the sticky bit. Nodes would ignore set-user-ID and set-group-ID bits. */
    private static final int MODE_BITS = 01777;

    private static final int GROUP_AND_OTHER_WRITE_BITS = 0022;

    private static final int MOUNT_POINT_MODE = 0755;

    private final BindSource source;
    private final Rules rules;

    /** Directories, links and generated empty files, by path in the archive. */
    private final TreeMap<String, ArchiveEntry> entries = new TreeMap<>();

    private final TreeMap<String, Path> files = new TreeMap<>();
    private final TreeSet<String> ignored = new TreeSet<>();
    /** The deployed entries that the client lacks, by path in the archive. */
    private final TreeMap<String, KeptFile> kept = new TreeMap<>();

    private boolean leftOutFiles;
    private long bytes;

    /**
     * What a tree may contain.
     *
     * @param allowedRoots the real directories that symlinks may point into
     * @param volumes directories that became volumes, whose contents are left out
     */
    record Rules(List<Path> allowedRoots, Predicate<Path> ignores, Predicate<Path> tracks, Collection<Path> volumes) {}

    /** A packed tree. */
    record Archive(ContentVersion version, Bytes content, Optional<LargeUpload> largeUpload) {}

    private BoundTree(BindSource source, Rules rules) {
        this.source = source;
        this.rules = rules;
    }

    static BoundTree scan(BindSource source, Rules rules) throws BindProblem {
        var tree = new BoundTree(source, rules);
        try {
            tree.add(ArchiveEntry.ROOT, tree.resolveLink(ArchiveEntry.ROOT, source.path()), true);
        } catch (IOException failure) {
            throw tree.unreadable(ArchiveEntry.ROOT, failure);
        }
        return tree;
    }

    /** Returns a tree that has no entries until some are {@linkplain #keep kept}. */
    static BoundTree empty(BindSource source) {
        return new BoundTree(source, new Rules(List.of(), _ -> false, _ -> false, List.of()));
    }

    /** Returns an empty file, whatever the client has at the source's path. */
    static BoundTree emptyFile(BindSource source, int mode) {
        var tree = empty(source);
        tree.entries.put(ArchiveEntry.ROOT, regular(ArchiveEntry.ROOT, mode, new byte[0]));
        return tree;
    }

    /** Adds a deployed entry, unless the client has its path or has something other than a directory above it. Add parents first. */
    void keep(KeptFile file) {
        String path = file.entry().path();
        if (contains(path)
                || !(path.equals(ArchiveEntry.ROOT)
                        || entries.get(path.substring(0, path.lastIndexOf('/'))) instanceof ArchiveEntry.Directory)) {
            return;
        }
        if (!(file.entry() instanceof ArchiveEntry.Regular)) {
            entries.put(path, file.entry());
        }
        kept.put(path, file);
    }

    boolean contains(String path) {
        return entries.containsKey(path) || files.containsKey(path);
    }

    boolean hasKeptFiles() {
        return !kept.isEmpty();
    }

    /** Whether the client has files that were left out because Git ignores them. */
    boolean hasLeftOutFiles() {
        return leftOutFiles;
    }

    /** The paths in the archive of the client's regular files that match. */
    List<String> archivePathsOf(Predicate<Path> filter) {
        return files.entrySet().stream()
                .filter(file -> filter.test(file.getValue()))
                .map(Map.Entry::getKey)
                .toList();
    }

    private Stream<ArchiveEntry.Regular> keptFiles() {
        return kept.values().stream()
                .map(KeptFile::entry)
                .filter(ArchiveEntry.Regular.class::isInstance)
                .map(ArchiveEntry.Regular.class::cast);
    }

    int fileCount() {
        return files.size() + (int) keptFiles().count();
    }

    boolean isEmptyFile() {
        return entries.get(ArchiveEntry.ROOT) instanceof ArchiveEntry.Regular;
    }

    /**
     * Merges the trees of several paths under {@code directory}. In {@code trees}, parent directories must come first.
     */
    static BoundTree union(BindSource source, Path directory, List<BoundTree> trees) {
        var union = new BoundTree(source, trees.getFirst().rules);
        for (var tree : trees) {
            var prefix = Path.of(ArchiveEntry.ROOT);
            for (var part : directory.relativize(tree.source.path())) {
                if (!(union.entries.get(prefix.toString()) instanceof ArchiveEntry.Directory)) {
                    union.entries.put(
                            prefix.toString(), new ArchiveEntry.Directory(prefix.toString(), MOUNT_POINT_MODE));
                }
                prefix = prefix.resolve(part);
            }
            union.addAll(prefix.toString(), tree);
        }
        union.bytes = union.files.values().stream()
                .mapToLong(file -> file.toFile().length())
                .sum();
        return union;
    }

    private void addAll(String prefix, BoundTree tree) {
        UnaryOperator<String> relocate = name -> prefix + name.substring(ArchiveEntry.ROOT.length());
        tree.entries.forEach((name, entry) -> entries.put(
                relocate.apply(name),
                switch (entry) {
                    case ArchiveEntry.Directory directory ->
                        new ArchiveEntry.Directory(relocate.apply(name), directory.mode());
                    case ArchiveEntry.Link link -> new ArchiveEntry.Link(relocate.apply(name), link.target());
                    case ArchiveEntry.Regular file -> regular(relocate.apply(name), file.mode(), new byte[0]);
                }));
        tree.files.forEach((name, file) -> files.put(relocate.apply(name), file));
        tree.kept.forEach((name, file) -> kept.put(relocate.apply(name), file.at(relocate.apply(name))));
        kept.keySet().removeAll(files.keySet());
    }

    /**
     * {@code preserveSymlinks} is false inside a symlink that was replaced with its target, because relative symlinks there
     * would resolve to different paths.
     */
    private void add(String name, Path path, boolean preserveSymlinks) throws BindProblem {
        if (entries.size() + files.size() >= ArchiveLimits.ENTRIES) {
            throw BindProblem.invalid(
                    "`" + source.name() + "` has more than " + ArchiveLimits.ENTRIES + " files", TOO_LARGE_HINT);
        }
        if (name.length() > ArchiveLimits.PATH_LENGTH) {
            throw BindProblem.invalid(
                    "`" + source.name() + "` has a path of more than " + ArchiveLimits.PATH_LENGTH + " characters",
                    "shorten it, and check for links that form a cycle");
        }
        try {
            var attributes = Files.readAttributes(path, BasicFileAttributes.class, LinkOption.NOFOLLOW_LINKS);
            if (attributes.isSymbolicLink()) {
                addLink(name, path, preserveSymlinks);
            } else if (attributes.isDirectory()) {
                addDirectory(name, path, preserveSymlinks);
            } else if (attributes.isRegularFile()) {
                files.put(name, path);
                bytes += attributes.size();
            } else {
                throw BindProblem.invalid(
                        "`" + displayName(name) + "` is a device, socket or pipe, which cannot be uploaded",
                        "remove it or list it in .gitignore; to use a device of the node, bind its absolute path");
            }
        } catch (IOException failure) {
            throw unreadable(name, failure);
        }
    }

    private void addDirectory(String name, Path directory, boolean preserveSymlinks) throws IOException, BindProblem {
        entries.put(name, new ArchiveEntry.Directory(name, mode(directory)));
        try (var children = Files.newDirectoryStream(directory)) {
            for (var child : children) {
                var childName = name + "/" + PathHints.name(child);
                if (isIncluded(childName, child)) {
                    add(childName, child, preserveSymlinks);
                }
            }
        } catch (DirectoryIteratorException failure) {
            throw unreadable(name, new IOException(failure.getMessage(), failure));
        }
    }

    private boolean isIncluded(String name, Path path) {
        for (var part : path) {
            if (NEVER_UPLOADED.contains(part.toString())) {
                return false;
            }
        }
        if (rules.volumes().stream().anyMatch(path::startsWith)) {
            return false;
        }
        boolean included = !rules.ignores().test(path);
        if (!included && !leftOutFiles) {
            leftOutFiles = !PathHints.isPlaceholder(path) && !BindClassifier.isMissingOrEmpty(path);
        }
        if (!included && ignored.size() < ArchiveLimits.ENTRIES) {
            ignored.add(displayName(name));
        }
        return included;
    }

    /** A link to another part of the project is replaced with its target, because only the bound path reaches the node. */
    private void addLink(String name, Path path, boolean preserveSymlinks) throws IOException, BindProblem {
        var link = new ArchiveEntry.Link(name, Files.readSymbolicLink(path).toString());
        if (preserveSymlinks && link.staysInside() && link.target().length() <= ArchiveLimits.PATH_LENGTH) {
            entries.put(name, link);
            return;
        }
        var target = resolveLink(name, path);
        if (path.startsWith(target)) {
            throw BindProblem.invalid(
                    "the link `" + displayName(name) + "` leads to a directory that contains it",
                    "remove it or list it in .gitignore");
        }
        if (isIncluded(name, target)) {
            add(name, target, false);
        }
    }

    private Path resolveLink(String name, Path path) throws IOException, BindProblem {
        if (!Files.exists(path) || rules.allowedRoots().stream().noneMatch(path.toRealPath()::startsWith)) {
            throw BindProblem.invalid(
                    "the link `" + displayName(name) + "` "
                            + (Files.exists(path) ? "leaves the project" : "does not point to a file of the project"),
                    "replace it with a copy of its target, or list it in .gitignore");
        }
        return path.toRealPath();
    }

    boolean isDirectory() {
        return entries.get(ArchiveEntry.ROOT) instanceof ArchiveEntry.Directory;
    }

    /** Whether the tree has nothing but directories and placeholder files. */
    boolean isEmpty() {
        return isDirectory()
                && files.values().stream().allMatch(PathHints::isPlaceholder)
                && entries.values().stream().noneMatch(ArchiveEntry.Link.class::isInstance);
    }

    /** The real paths of the regular files. */
    List<Path> files() {
        return List.copyOf(files.values());
    }

    long bytes() {
        return bytes + keptFiles().mapToLong(ArchiveEntry.Regular::size).sum();
    }

    /** The files and directories that were left out because Git ignores them. */
    SortedSet<String> ignored() {
        return new TreeSet<>(ignored);
    }

    /**
     * Packs the tree. The archive depends only on names, modes and contents.
     *
     * @param mountPoints paths in the archive that must exist, because the engine cannot create them in a read-only mount; true for a
     *     directory
     */
    Archive pack(Map<String, Boolean> mountPoints) throws BindProblem {
        if (deployedLargeUpload().isPresent()) {
            return packLarge(mountPoints);
        }
        var all = entriesWithKeptFiles();
        var contents = new TreeMap<String, byte[]>();
        keptFiles().forEach(file -> contents.put(file.path(), keptContent(file)));
        int remaining = ArchiveLimits.UNPACKED_BYTES;
        for (var file : files.entrySet()) {
            try (var in = Files.newInputStream(file.getValue(), LinkOption.NOFOLLOW_LINKS)) {
                var content = bytes > ArchiveLimits.UNPACKED_BYTES ? new byte[0] : in.readNBytes(remaining + 1);
                remaining -= content.length;
                if (bytes > ArchiveLimits.UNPACKED_BYTES || remaining < 0) {
                    throw BindProblem.invalid(
                            "`" + source.name() + "` is larger than " + (ArchiveLimits.UNPACKED_BYTES >> 20) + " MiB",
                            TOO_LARGE_HINT);
                }
                contents.put(file.getKey(), content);
                all.put(file.getKey(), regular(file.getKey(), mode(file.getValue()), content));
            } catch (IOException failure) {
                throw unreadable(file.getKey(), failure);
            }
        }
        mountPoints.forEach((path, directory) -> addMountPoint(all, path, directory));
        var manifest = new Manifest(List.copyOf(all.values()));
        return new Archive(
                ArchiveCodec.version(manifest),
                Bytes.of(ArchiveCodec.pack(manifest, List.copyOf(contents.values()))),
                Optional.empty());
    }

    /**
     * Like {@link #pack}, but the file contents are sent separately to the image store, and are never held in memory.
     */
    Archive packLarge(Map<String, Boolean> mountPoints) throws BindProblem {
        var all = entriesWithKeptFiles();
        long remaining = ArchiveLimits.STORED_BYTES;
        for (var file : files.entrySet()) {
            var hash = Sha256.newDigest();
            try (var in = Files.newInputStream(file.getValue(), LinkOption.NOFOLLOW_LINKS);
                    var sink = new DigestOutputStream(OutputStream.nullOutputStream(), hash)) {
                long size = bytes > ArchiveLimits.STORED_BYTES ? bytes : in.transferTo(sink);
                remaining -= size;
                if (remaining < 0) {
                    throw BindProblem.invalid(
                            "`" + source.name() + "` is larger than " + (ArchiveLimits.STORED_BYTES >> 20) + " MiB",
                            TOO_LARGE_HINT);
                }
                all.put(
                        file.getKey(),
                        new ArchiveEntry.Regular(
                                file.getKey(),
                                mode(file.getValue()),
                                (int) size,
                                HexFormat.of().formatHex(hash.digest())));
            } catch (IOException failure) {
                throw unreadable(file.getKey(), failure);
            }
        }
        mountPoints.forEach((path, directory) -> addMountPoint(all, path, directory));
        StoredArchive.Sources sources = this::open;
        try {
            var manifest = new Manifest(List.copyOf(all.values()));
            var stored = deployedLargeUpload().isPresent()
                    ? deployedLargeUpload().get()
                    : StoredArchive.of(manifest, sources);
            if (!stored.manifest().equals(manifest)) {
                throw BindProblem.invalid(
                        "`" + source.name()
                                + "` has changed, and lacks deployed files that git ignores; they cannot be kept, because it is a large upload",
                        "deploy from a directory that has them; " + IgnoredUploads.removalHint(source));
            }
            return new Archive(
                    stored.version(),
                    Bytes.of(stored.content()),
                    Optional.of(new LargeUpload(source.name(), stored, sources)));
        } catch (IOException failure) {
            throw unreadable(ArchiveEntry.ROOT, failure);
        }
    }

    private SortedMap<String, ArchiveEntry> entriesWithKeptFiles() {
        var all = new TreeMap<>(entries);
        keptFiles().forEach(file -> all.put(file.path(), file));
        return all;
    }

    private Optional<StoredArchive> deployedLargeUpload() {
        return kept.values().stream()
                .flatMap(file -> file.largeUpload().stream())
                .findFirst();
    }

    private byte[] keptContent(ArchiveEntry.Regular file) {
        return Objects.requireNonNull(kept.get(file.path())).content().toArray();
    }

    private InputStream open(ArchiveEntry.Regular file) throws IOException {
        Path local = files.get(file.path());
        if (local != null) {
            return Files.newInputStream(local, LinkOption.NOFOLLOW_LINKS);
        }
        if (deployedLargeUpload().isPresent()) {
            throw new IOException("neither the managers nor this directory have " + displayName(file.path()));
        }
        return new ByteArrayInputStream(keptContent(file));
    }

    /**
     * Adds the path and its parents if they are missing, and returns whether the path is a directory. A file mount
     * point is empty, so it needs only a manifest entry.
     */
    private static boolean addMountPoint(Map<String, ArchiveEntry> all, String path, boolean directory) {
        if (!all.containsKey(path) && addMountPoint(all, path.substring(0, path.lastIndexOf('/')), true)) {
            all.put(
                    path,
                    directory
                            ? new ArchiveEntry.Directory(path, MOUNT_POINT_MODE)
                            : regular(path, MOUNT_POINT_MODE, new byte[0]));
        }
        return all.get(path) instanceof ArchiveEntry.Directory;
    }

    private static ArchiveEntry regular(String path, int mode, byte[] content) {
        return new ArchiveEntry.Regular(path, mode, content.length, ArchiveCodec.digest(content));
    }

    /**
     * Returns the mode to archive. For a path that Git tracks, clears the group and other write bits: Git does not
     * record them, so they only reflect the checkout's umask.
     */
    private int mode(Path path) throws IOException {
        int mode = (int) Files.getAttribute(path, "unix:mode", LinkOption.NOFOLLOW_LINKS) & MODE_BITS;
        return rules.tracks().test(path) ? mode & ~GROUP_AND_OTHER_WRITE_BITS : mode;
    }

    private String displayName(String name) {
        return source.name() + name.substring(ArchiveEntry.ROOT.length());
    }

    private BindProblem unreadable(String name, IOException failure) {
        return BindProblem.invalid(
                "cannot read `" + displayName(name) + "`: " + FileErrors.reason(failure),
                "if a container wrote it, list it in .gitignore or use `x-bind: data`");
    }
}
